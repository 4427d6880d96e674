/** The inspector: everything that is known about the selected node. */
import { useAppStore } from "../../ui/page/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { NodeFacts, RaftSection } from "./NodeFacts.tsx";
import { NodeHead } from "./NodeHead.tsx";
import { Peers } from "./Peers.tsx";
import { RoleHistory } from "./RoleHistory.tsx";
import { inspectorText } from "./inspector.text.ts";
import "./inspector.css";

export function InspectorTab({ stage }: { stage: StageControls | undefined }) {
  const selected = useAppStore((state) => state.selected);
  const cluster = useAppStore((state) => state.cluster);
  const eventLog = useAppStore((state) => state.session?.eventLog);
  const node = selected === undefined ? undefined : cluster.nodes.get(selected);
  if (node === undefined) {
    const { title, text } = inspectorText[selected === undefined ? "noSelection" : "nodeLeft"];
    return (
      <div className="blank muted">
        <p className="blank-title">{title}</p>
        <p>{text}</p>
      </div>
    );
  }

  return (
    <div className="pane inspector">
      <NodeHead node={node} stage={stage} />
      <NodeFacts node={node} eventLog={eventLog} />
      <RaftSection node={node} cluster={cluster} />
      {eventLog !== undefined && (
        <>
          <RoleHistory key={`history ${node.uuid}`} eventLog={eventLog} uuid={node.uuid} />
          <Peers eventLog={eventLog} uuid={node.uuid} cluster={cluster} />
        </>
      )}
    </div>
  );
}
