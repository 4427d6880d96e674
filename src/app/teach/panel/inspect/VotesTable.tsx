/** A table of terms, votes and commit indexes. */
import { logsText } from "../../simulation.text.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { useActions, useView } from "../../../parts/page/index.ts";
import { Button, NodeName } from "../../../parts/controls/index.ts";
import { existingNodes } from "../use-simulation.ts";

const FIGURES = new Set(["term", "commit", "applied"]);

export function VotesTable({ state }: { state: SimulationState }) {
  const cluster = useView((view) => view.cluster);
  const actions = useActions();
  return (
    <section className="section">
      <h2 id="votes-title">{logsText.votes}</h2>
      <div className="table-scroller">
        <table className="votes small" aria-labelledby="votes-title">
          <thead>
            <tr>
              {Object.entries(logsText.voteColumns).map(([name, title]) => (
                <th key={name} scope="col" className={FIGURES.has(name) ? "number" : undefined}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {existingNodes(state).map((node) => (
              <tr key={node.uuid}>
                <th scope="row">
                  <Button className="link" onClick={() => actions.select(node.uuid)}>
                    <NodeName cluster={cluster} uuid={node.uuid} />
                  </Button>
                </th>
                <td>{stateOf(node)}</td>
                <td className="number">{node.term}</td>
                <td>
                  {node.votedFor === undefined ? (
                    logsText.nobody
                  ) : (
                    <NodeName cluster={cluster} uuid={node.votedFor} />
                  )}
                </td>
                <td className="number">{node.commitIndex}</td>
                <td className="number">{node.applied}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {existingNodes(state).map((node) => (
        <BallotLine key={node.uuid} node={node} />
      ))}
    </section>
  );
}

function stateOf({ status, role, isLearner }: SimulatedNode): string {
  if (status !== "running") return status;
  return isLearner ? logsText.learner(role) : role;
}

function BallotLine({ node }: { node: SimulatedNode }) {
  const { ballot, name } = node;
  if (ballot === undefined || node.status !== "running") return null;
  const { granted, refused, needed } = ballot;
  return (
    <p className="hint">
      <bdi>{name}</bdi> {logsText.voteCount(granted.length, needed, refused.length)}
    </p>
  );
}
