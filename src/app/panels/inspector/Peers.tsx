/** A table of the messages that the node exchanged with each other node. */
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { useActions, useView, formatNumber } from "../../parts/page/index.ts";
import { Button, NodeName, Observed } from "../../parts/controls/index.ts";
import { peersOf } from "./peers.ts";

const text = inspectorText.peers;
const LISTED = 8;

export function Peers(props: { timeline: Timeline; uuid: string; cluster: Cluster }) {
  useView((view) => view.version);
  const actions = useActions();
  const peers = peersOf(props.timeline, props.uuid);
  if (peers.length === 0) return null;
  return (
    <section className="section">
      <h3>
        {text.title} <Observed />
      </h3>
      <table className="figures">
        <thead>
          <tr>
            <th scope="col">{text.peer}</th>
            <th scope="col" className="number">
              {text.received}
            </th>
            <th scope="col" className="number">
              {text.sent}
            </th>
          </tr>
        </thead>
        <tbody>
          {peers.slice(0, LISTED).map((peer) => (
            <tr key={peer.uuid}>
              <th scope="row">
                <Button
                  className="link"
                  disabled={!props.cluster.nodes.has(peer.uuid)}
                  onClick={() => actions.select(peer.uuid)}
                >
                  <NodeName cluster={props.cluster} uuid={peer.uuid} />
                </Button>
              </th>
              <td className="number">{formatNumber(peer.received)}</td>
              <td className="number">{formatNumber(peer.sent)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {peers.length > LISTED && <p className="hint">{text.more(LISTED, peers.length)}</p>}
    </section>
  );
}
