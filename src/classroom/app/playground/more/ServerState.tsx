/** Shows the state variables of Figure 2 of the Raft paper, for one server or as a table of all. */
import { displayText } from "#viewer/core/base/index.ts";
import { Fact } from "#workbench/app/ui/controls/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { type SimulatedNode, type SimulationState, simulationOf } from "../../simulation-view.ts";
import { moreText, stateText as text } from "../../simulation.text.ts";
import { targetOf } from "../targets.ts";
import { existingNodes, simulatedName } from "../use-simulation.ts";

const KEY_LIMIT = 50;
const LINE_LENGTH = 160;

function factsOf(server: SimulatedNode, state: SimulationState): readonly (readonly string[])[] {
  const { votedFor, term, commitIndex, applied } = server;
  return [
    [moreText.groups.server, server.name],
    [text.role, text.roleOf(server)],
    [text.term, `${term}`],
    [text.votedFor, votedFor === undefined ? text.nobody : simulatedName(state, votedFor)],
    [text.commitIndex, `${commitIndex}`],
    [text.applied, `${applied}`],
  ];
}

export function ServerState() {
  const state = useAppStore((appState) => simulationOf(appState)?.state);
  const server = useAppStore(({ selected }) => state && targetOf(state, selected));
  if (state === undefined || server === undefined) return null;

  const { ballot, snapshotIndex, keys, followers, log } = server;
  const facts = [
    ...factsOf(server, state),
    ...(ballot && server.status === "running" ? [[text.votes, text.voteCount(ballot)]] : []),
    ...(snapshotIndex > 0 ? [[text.snapshot, text.upTo(snapshotIndex)]] : []),
    [text.stored, ...keys.slice(0, KEY_LIMIT).map(({ key, value }) => `${key} = ${value}`)],
    ...followers.map((each) => [simulatedName(state, each.uuid), text.progress(each)]),
    [text.log, ...log.map(text.entry).toReversed()],
  ];

  return <FactList facts={facts} />;
}

/** A definition list. Each fact is an array of a title followed by its lines. */
export function FactList({ facts }: { facts: readonly (readonly string[])[] }) {
  return (
    <dl>
      {facts.map(([title = "", ...lines]) => (
        <Fact key={title} title={title}>
          {lines.length === 0 && text.nothing}
          {lines.map((line) => (
            <p key={line} className="wrap">
              {displayText(line, LINE_LENGTH)}
            </p>
          ))}
        </Fact>
      ))}
    </dl>
  );
}

export function AllVotes({ state }: { state: SimulationState }) {
  const rows = existingNodes(state).map((server) => factsOf(server, state));
  return (
    <table className="all-votes">
      <thead>
        <tr>
          {rows[0]?.map(([title]) => (
            <th key={title}>{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row[0]?.[1]}>
            {row.map(([title, value]) => (
              <td key={title}>{value}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
