/** The inspector's head: the node's name and status, a button to pin it, and warnings. */
import { useSyncExternalStore } from "react";
import {
  type ClusterNode,
  isIsolated,
  isUnreachable,
  nameOf,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { nodeStatusText } from "#viewer/core/picture/scene/index.ts";
import { Button, Icon, StatusGlyph } from "../../ui/controls/index.ts";

export function NodeHead(props: { node: ClusterNode; stage: StageControls | undefined }) {
  const { node, stage } = props;
  const status = statusOf(node);
  const isOld = useAppStore((state) => state.isLastKnown) || node.isStale;
  const text = useAppStore(({ cluster }) => nodeStatusText(node, cluster, isOld));

  return (
    <header className={isOld ? "node-head row stale" : "node-head row"}>
      <StatusGlyph status={status} />
      <div className="node-title">
        <h2>
          <bdi translate="no" className="name">
            {nameOf(node)}
          </bdi>
        </h2>
        <p className="muted">
          {node.isInactive && node.role !== "unknown"
            ? `${text}${inspectorText.roleBefore(node.role)}`
            : text}
        </p>
      </div>
      {stage !== undefined && <PinButton stage={stage} uuid={node.uuid} />}
      <Warnings node={node} />
    </header>
  );
}

function PinButton({ stage, uuid }: { stage: StageControls; uuid: string }) {
  const isPinned = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.isPinned(uuid),
  );

  return (
    <Button
      aria-pressed={isPinned}
      title={isPinned ? inspectorText.unpinHint : inspectorText.pinHint}
      onClick={() => stage.pin(uuid, !isPinned)}
    >
      <Icon name="pin" />
      {isPinned ? inspectorText.unpin : inspectorText.pin}
    </Button>
  );
}

function Warnings({ node }: { node: ClusterNode }) {
  const { stale, notDescribed, isolated, unreachable, severalRoles } = inspectorText.warnings;
  const warnings = [
    [node.isStale, "note-box small", "clock", stale],
    [!node.isDescribed, "note-box small", "unknown", notDescribed],
    [isIsolated(node), "note-box alarm small", "bad", isolated],
    [isUnreachable(node), "note-box small", "source", unreachable],
    [node.hasSeveralRoles, "note-box alarm small", "warning", severalRoles],
  ] as const;

  return warnings
    .filter(([applies]) => applies)
    .map(([, className, icon, text]) => (
      <p key={icon} className={className}>
        <Icon name={icon} />
        {text}
      </p>
    ));
}
