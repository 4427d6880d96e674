/** The Raft state that the node reports about itself, if it does. */
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import { RAFT_NUMBERS, type RaftFacts } from "../../../core/stream/protocol/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { Fact, NodeName } from "../../parts/controls/index.ts";

const text = inspectorText.raft;

export function RaftSection({ facts, cluster }: { facts: RaftFacts; cluster: Cluster }) {
  return (
    <section className="section">
      <h3>{text.title}</h3>
      <dl className="facts">
        {RAFT_NUMBERS.map((name) => {
          const value = facts[name];
          if (value === undefined) return null;
          return (
            <Fact key={name} title={text.facts[name]}>
              {name === "electionTimeoutMs" ? `${value} ms` : String(value)}
            </Fact>
          );
        })}
        {facts.votedFor !== undefined && (
          <Fact title={text.facts.votedFor}>
            <NodeName cluster={cluster} uuid={facts.votedFor} />
          </Fact>
        )}
      </dl>
    </section>
  );
}
