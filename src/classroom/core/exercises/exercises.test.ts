import { describe, expect, test } from "vitest";
import { role } from "../lessons/condition.ts";
import { read } from "../lessons/lesson.ts";
import { solve } from "#tests/support/core/exercise-solutions.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type PlayedStep,
  act,
  after,
  all,
  committed,
  host,
  leads,
  logTerms,
  partition,
  write,
} from "../lessons/index.ts";
import { checkSetup, decodeRun, encodeRun, seconds } from "../simulation/index.ts";
import { EXERCISES } from "./catalogue.ts";
import type { Exercise } from "./exercise.ts";
import { OFFERED_IN_VERSION_2 } from "./allowed-actions.ts";
import { Judge, startOf } from "./judge.ts";

/** With the actions of earlier links, which a goal must cope with too. */
function exerciseOf(id: string): Exercise {
  const found = EXERCISES.find((exercise) => exercise.id === id);
  return { ...requireValue(found, `the exercise ${id}`), alsoAllows: OFFERED_IN_VERSION_2 };
}

test("there are at least eight exercises, each with its own id, from easy to hard", () => {
  expect(EXERCISES.length).toBeGreaterThanOrEqual(8);
  expect(new Set(EXERCISES.map(({ id }) => id)).size).toBe(EXERCISES.length);
  const levels = EXERCISES.map(({ level }) => ["easy", "medium", "hard"].indexOf(level));
  expect(levels).toEqual(levels.toSorted((a, b) => a - b));
});

describe.each(EXERCISES)("the exercise $id", (exercise) => {
  test("has a short task, a section of the paper and hints", () => {
    expect(exercise.id).toMatch(/^[a-z\d-]+$/);
    expect(checkSetup(exercise.setup).ok).toBe(true);
    expect(exercise.task.split(/[.:] /).length).toBeLessThanOrEqual(3);
    expect(exercise.section).toMatch(/^\d(\.\d)*$/);
    expect(exercise.hints.length).toBeGreaterThanOrEqual(2);
  });

  test("is done by its solution, also as a link", () => {
    const run = solve(exercise);
    const text = encodeRun(run);
    expect(text.length).toBeLessThan(2_000);
    const handedIn = decodeRun(text);
    const judgement = new Judge(exercise).follow(run);
    expect(judgement?.type).toBe("done");
    expect(handedIn.ok && new Judge(exercise).follow(handedIn.value)).toEqual(judgement);
  });

  test("is not done by an untouched cluster", () => {
    const start = startOf(exercise);
    for (const until of [start.until, start.until + seconds(60)]) {
      const judgement = new Judge(exercise).follow({ ...start, until });
      expect(judgement?.type === "open" && judgement.missing).toMatch(/^[A-Z].*\.$/);
    }
  });
});

const EVERYBODY = [1, 2, 3, 4, 5];

test.each<readonly [string, string, PlayedStep, string]>([
  [
    "another-leader",
    "another server wins",
    { actions: [host("time-out-now", 2)], until: leads(2) },
    "S2 leads, not S3.",
  ],
  [
    "no-leader",
    "it is not over yet",
    { actions: [1, 2, 3].map((node) => host("crash", node)), until: after(9.9) },
    "No leader for 9.9 of 10\u{a0}s.",
  ],
  [
    "no-leader",
    "a majority is left",
    { actions: [host("crash", 1), host("crash", 2)], until: after(20) },
    "S3 leads.",
  ],
  [
    "no-leader",
    "the old leader is cut off and does not know it",
    { actions: [partition([1, 2], [3, 4], [5])], until: after(20) },
    "S1 reaches no majority, but is still the leader of term 1.",
  ],
  [
    "two-leaders",
    "the network is repaired too early",
    {
      actions: [
        partition([1, 2], [3, 4, 5]),
        host("time-out-now", 3),
        act({ type: "heal" }, all(leads(3), after(4))),
      ],
      until: after(5),
    },
    "Only S3 leads.",
  ],
  [
    "send-snapshot",
    "a follower compacts its own log",
    { actions: [host("compact", 5)], until: after(5) },
    "S1 still has all entries of its log.",
  ],
  [
    "split-vote",
    "one candidate gets all votes",
    { actions: [host("time-out-now", 3)], until: after(3) },
    "S3 has a majority of the votes in term 2.",
  ],
  [
    "lost-write",
    "the old leader returns before there is another",
    {
      actions: [host("isolate", 1), write(1, "x", "blue"), host("reconnect", 1, after(1))],
      until: after(10),
    },
    "x = blue is still in the log of S1, S2, S3, S4 and S5.",
  ],
  [
    "late-commit",
    "the write was committed before its client gave up",
    {
      actions: [write(2, "x", "blue"), host("crash", 2, after(0.1))],
      until: all(committed(2, 1), after(10)),
    },
    "No client has given up on an uncommitted write.",
  ],
  [
    "late-commit",
    "the write is overwritten",
    {
      actions: [host("isolate", 1), write(1, "x", "blue"), host("reconnect", 1, after(15))],
      until: after(5),
    },
    "x = blue is not committed.",
  ],
  [
    "nobody-wins",
    "servers were stopped",
    { actions: [1, 2, 3].map((node) => host("crash", node)), until: after(12) },
    "S1, S2 and S3 do not run.",
  ],
  [
    "disruptive-server",
    "the new term is the next one",
    { actions: [host("time-out-now", 5)], until: role(1, "follower") },
    "There is no leader that could step down.",
  ],
  [
    "disruptive-server",
    "the others have elected a leader in a later term",
    {
      actions: [
        host("isolate", 1),
        host("time-out-now", 2),
        host("time-out-now", 3, all(leads(2), after(2))),
        host("time-out-now", 4, all(leads(3), after(2))),
        host("reconnect", 1, leads(4)),
      ],
      until: role(1, "follower"),
    },
    "S4 leads term 4. The latest term of a server is 4.",
  ],
  [
    "tolerate-two",
    "the write came before the second failure",
    {
      actions: [
        act({ type: "add-voter" }),
        act({ type: "add-voter" }, committed(2, 1)),
        host("crash", 2, committed(3, ...EVERYBODY)),
        write(1, "x", "1"),
        host("crash", 3, committed(4, 1)),
      ],
      until: after(5),
    },
    "S2 and S3 are down. No write was committed since.",
  ],
  [
    "figure-7-e",
    "all servers have the entries of (e)",
    {
      actions: [
        host("time-out-now", 4),
        ...["3", "4", "5"].map((value) => write(4, "x", value, leads(4))),
      ],
      until: all(...EVERYBODY.map((node) => logTerms(node, 1, 1, 1, 4, 4, 4, 4))),
    },
    "No log is 1 1 1 4 4 5 5 6 6 6.",
  ],
  [
    "lost-majority",
    "the leader stays up and commits the entry",
    {
      actions: [
        host("restart", 1),
        host("time-out-now", 1),
        host("time-out-now", 1, role(1, "candidate", 3)),
        host("restart", 5, committed(3, 1, 2, 3, 4)),
      ],
      until: all(committed(3, ...EVERYBODY)),
    },
    "Each entry on a majority of the servers is committed.",
  ],
  [
    "stale-read",
    "the leader’s clock is right, so that it steps down in time",
    {
      actions: [
        host("isolate", 1),
        write(2, "x", "green", leads(2)),
        read(1, "x", committed(4, 2)),
        read(2, "x"),
      ],
      until: after(10),
    },
    "A client got x = green, which was the newest value.",
  ],
  [
    "lost-majority",
    "the entry is committed and goes into a snapshot",
    {
      actions: [
        host("time-out-now", 2),
        host("time-out-now", 2, after(4)),
        host("compact", 2, committed(3, 2)),
      ],
      until: after(1),
    },
    "Each entry on a majority of the servers is committed.",
  ],
])("a near miss is refused: %s, where %s", (id, _, script, missing) => {
  const exercise = exerciseOf(id);
  expect(new Judge(exercise).follow(solve(exercise, script))).toEqual({ type: "open", missing });
});

test("a link that switches CheckQuorum off under a lease is judged with it on", () => {
  const exercise = exerciseOf("stale-read");
  const { setup, actions, until } = startOf(exercise);

  const more = [
    { at: until, action: { type: "check-quorum", on: false } },
    { at: until, action: { type: "read", node: 1, key: "x" } },
  ] as const;

  expect(
    new Judge(exercise).follow({ setup, actions: [...actions, ...more], until: until + 1 }),
  ).toEqual({
    type: "open",
    missing: "A client got x = red, which was the newest value.",
  });
});
