/**
 * Makes one slide for many writes that came in quick succession (a *burst*), so that a speaker need
 * not click through each of them.
 *
 * For example, a script writes five values, which become the entries 7 to 11. The clicker replays
 * the write of entry 7 step by step. The next click shows the step that is made here: "5 writes,
 * entries 7 to 11", with the members' logs as they were after entry 11.
 */
import type {
  ReplayStep,
  WriteReplay,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { type Cluster, isLearner } from "#viewer/core/cluster/index.ts";
import { nameIn } from "#workbench/core/stream/replicated-log/index.ts";
import { clickerText as text } from "./clicker.text.ts";

/**
 * Takes the replay of the burst's first write. `last` is the index of the burst's last entry, `end`
 * the last step of that entry's replay, and `now` the newest state of the cluster. Returns undefined
 * if the burst has no other write.
 */
export function sumUpBurst(
  { entry: { index, term }, steps }: WriteReplay,
  last: number,
  end: ReplayStep,
  now: Cluster,
): ReplayStep | undefined {
  const { write } = end;
  if (write === undefined) return undefined;

  const kinds = Array.from(
    { length: last - index + 1 },
    (_, n) => nameIn(write.logs, { index: index + n, term })?.kind,
  );
  const count = kinds.filter((kind = "write") => kind === "write").length;
  if (count < 2) return undefined;

  // If the members have changed, an entry of an unknown kind may be that change.
  const areWrites = !kinds.includes(undefined) || membersOf(now) === membersOf(steps[0]?.cluster);
  const label = areWrites ? text.burst(count, index, last) : text.burstOfEntries(index, last);
  return {
    ...end,
    write: { ...write, caption: { lead: "", rest: "" } },
    offset: end.at - (steps[0]?.at ?? end.at),
    isUnnumbered: true,
    messages: [],
    requests: [],
    tallies: [],
    label,
    headline: `${label}.`,
    explanation: text.burstOutcome,
  };
}

function membersOf(cluster: Cluster | undefined): string {
  const nodes = [...(cluster?.nodes.values() ?? [])];
  return nodes
    .map((node) => `${node.uuid} ${isLearner(node)}`)
    .toSorted()
    .join();
}
