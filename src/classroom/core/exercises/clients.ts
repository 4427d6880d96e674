/** The exercise about clients: a timeout doesn't mean that a write has failed. */
import type { Operation } from "../simulation/index.ts";
import { briskCluster, ledByS1 } from "./clusters.ts";
import { type Exercise, type WorldCheck, met, reached, toDo } from "./exercise.ts";

type Serial = Pick<Operation, "client" | "sequence">;

const serialOf = ({ client, sequence }: Serial): string => `${client}.${sequence}`;

/** Checks for a write that is committed after its client gave up, and while no retry is waiting. */
function committedUnanswered(): WorldCheck {
  const applied = new Set<string>();
  return ({ hosts, clients }, { ended }) => {
    const waiting = new Set(clients.map(({ pending }) => pending && serialOf(pending)));
    const lastAttempts = new Map(ended.map((each) => [serialOf(each), each]));
    const abandoned = [...lastAttempts.values()]
      .filter(({ kind, returned }) => kind === "write" && returned === undefined)
      .filter((each) => !applied.has(serialOf(each)) && !waiting.has(serialOf(each)));
    for (const { machine } of hosts) {
      for (const session of machine.sessions) applied.add(serialOf(session));
    }

    const late = abandoned.find((each) => applied.has(serialOf(each)));
    const shown = late ?? abandoned.at(-1);
    const commit = "commit that write, without a retry";
    if (shown === undefined) {
      const missing = "No client has given up on an uncommitted write.";
      return [toDo("let a client give up on an uncommitted write", missing), toDo(commit)];
    }

    const pair = `${shown.key} = ${shown.value}`;
    return [
      met(`The client gave up on ${pair}.`),
      late ? met("It was committed after all.") : toDo(commit, `${pair} is not committed.`),
    ];
  };
}

export const LATE_COMMIT: Exercise = {
  id: "late-commit",
  title: "Committed after all",
  task: "Commit a write whose client has given up.",
  level: "medium",
  section: "8",
  setup: briskCluster(13),
  start: ledByS1(),
  alsoAllows: [],
  goal: reached(committedUnanswered),
  hints: [
    "A client waits for six seconds. An entry waits until it is committed or overwritten.",
    "Keep S1 from a majority, but don’t let the others elect a leader that lacks the entry.",
    "Crash three followers and write a value at S1. When the client has given up, restart one.",
  ],
};
