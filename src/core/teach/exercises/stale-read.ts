/** Exercise: a lease holds only as long as clocks run at the same speed. */

import { all, answered, committed, leads, write } from "../lessons/index.ts";
import { EMPTY_MACHINE, type Operation, applyEntry, valueOf } from "../simulation/index.ts";
import { briskCluster, leadersOf, ledByS1 } from "./clusters.ts";
import { type Exercise, type WorldCheck, met, reached, toDo } from "./exercise.ts";

/** A read is stale if its answer was never the committed value while the client waited. */
function answeredStale(): WorldCheck {
  /** The state machine after each committed entry, by index. */
  const states = [EMPTY_MACHINE];
  /** The commit index at which each operation began. */
  const began = new Map<string, number>();
  const keyOf = ({ client, sequence }: Operation): string => `${client}.${sequence}`;
  let checked = 0;
  let last: Operation | undefined;
  return (world, { ended, committed }) => {
    const before = states.length - 1;
    for (const entry of committed.slice(before)) {
      states.push(applyEntry(states.at(-1) ?? EMPTY_MACHINE, entry));
    }
    for (const { pending } of world.clients) {
      if (pending && !began.has(keyOf(pending))) began.set(keyOf(pending), before);
    }
    const reads = ended.slice(checked).filter((one) => one.kind === "read" && "returned" in one);
    checked = ended.length;
    const stale = reads.find((one) =>
      states
        .slice(began.get(keyOf(one)) ?? before)
        .every((at) => valueOf(at, one.key) !== one.result),
    );
    last = stale ?? reads.at(-1) ?? last;
    const got = last && `A client got ${last.key} = ${last.result ?? "nothing"}`;
    const missing = got ? `${got}, which was the newest value.` : "No client has read a value.";
    const isWriteAfter = (applied: number): boolean =>
      committed.slice(applied).some(({ data }) => data.type === "normal");
    const latest = committed.at(-1)?.term ?? 0;
    const isBehind = leadersOf(world).some(
      ({ raft, machine }) => raft.term < latest && isWriteAfter(machine.applied),
    );
    return [
      stale || isBehind
        ? met("A new leader has committed a write that the old leader does not know of.")
        : toDo("let a new leader commit a write while the old one still leads", missing),
      stale ? met(`${got}, an old value.`) : toDo("read the old value at the old leader", missing),
    ];
  };
}

export const STALE_READ: Exercise = {
  id: "stale-read",
  title: "A stale read",
  task:
    "S1 answers reads at once, without asking the others, while its lease lasts. " +
    "Make it answer with an old value.",
  level: "hard",
  section: "8",
  setup: briskCluster(12, { readOnly: "lease", checkQuorum: true }),
  start: {
    actions: [...(ledByS1().actions ?? []), write(1, "x", "red", leads(1))],
    until: all(committed(2, 1, 2, 3, 4, 5), answered),
  },
  alsoAllows: ["clock-speed"],
  goal: reached(answeredStale),
  hints: [
    "The lease ends when S1 has heard no majority for an election timeout, by its own clock.",
    "Under “More”, set the clock of S1 to 10 times slower. Then cut S1 off.",
    "When another server leads, write a new value of x there. Then read x at S1.",
  ],
};
