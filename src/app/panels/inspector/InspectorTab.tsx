/** The inspector: everything that is known about the selected node. */
import type { MountedStage } from "../../store/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { useView } from "../../parts/page/index.ts";
import { NodeFacts } from "./NodeFacts.tsx";
import { NodeHead } from "./NodeHead.tsx";
import { Peers } from "./Peers.tsx";
import { RaftSection } from "./RaftSection.tsx";
import { RoleHistory } from "./RoleHistory.tsx";

export function InspectorTab({ stage }: { stage: MountedStage | undefined }) {
  const selected = useView((view) => view.selected);
  const cluster = useView((view) => view.cluster);
  const timeline = useView((view) => view.session?.timeline);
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
      <NodeFacts node={node} timeline={timeline} />
      {node.raft !== undefined && <RaftSection facts={node.raft} cluster={cluster} />}
      {timeline !== undefined && (
        <>
          <RoleHistory key={`history ${node.uuid}`} timeline={timeline} uuid={node.uuid} />
          <Peers timeline={timeline} uuid={node.uuid} cluster={cluster} />
        </>
      )}
    </div>
  );
}
