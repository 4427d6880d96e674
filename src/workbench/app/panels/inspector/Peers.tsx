/** A table of the messages that the node exchanged with each other node. */
import { useCallback } from "react";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { Button, NodeName, Observed } from "../../ui/controls/index.ts";
import { formatNumber, useActions, useEventLogValue } from "../../ui/page/index.ts";
import { inspectorText } from "./inspector.text.ts";

const text = inspectorText.peers;
const LISTED = 8;

export function Peers(props: { eventLog: EventLog; uuid: string; cluster: Cluster }) {
  const { eventLog, uuid } = props;
  const actions = useActions();
  const peers = useEventLogValue(useCallback(() => peersOf(eventLog, uuid), [eventLog, uuid]));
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

interface Peer {
  readonly uuid: string;
  /** The number of messages from the inspected node to this peer. */
  readonly sent: number;
  /** The number of messages from this peer to the inspected node. */
  readonly received: number;
}

/**
 * How many messages a node exchanged with each other node. The busiest first. A node that sends to
 * itself is its own peer.
 */
export function peersOf({ uuids, traffic }: EventLog, uuid: string): readonly Peer[] {
  const number = uuids.find(uuid);
  const peers = new Map<number, Peer>();

  const add = (peer: number, sent: number, received: number): void => {
    const before = peers.get(peer) ?? { uuid: uuids.textOf(peer), sent: 0, received: 0 };
    peers.set(peer, {
      ...before,
      sent: before.sent + sent,
      received: before.received + received,
    });
  };

  const { source, target, count } = traffic.edges;
  for (const [edge, from] of source.entries()) {
    const to = target[edge] ?? 0;
    if (from === number) add(to, count[edge] ?? 0, 0);
    if (to === number) add(from, 0, count[edge] ?? 0);
  }

  return [...peers.values()].toSorted((a, b) => b.sent + b.received - (a.sent + a.received));
}
