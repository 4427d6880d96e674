/** The model solution of each exercise. The page and the command line know none. */
import { requireValue } from "#viewer/core/base/index.ts";
import { beginningOf } from "#classroom/core/exercises/judge.ts";
import type { Exercise } from "#classroom/core/exercises/index.ts";
import { act, host, partition, read, write } from "#classroom/core/lessons/lesson.ts";
import {
  after,
  all,
  answered,
  committed,
  leads,
  logEnd,
  logTerms,
  reachedTerm,
  role,
  snapshot,
  voters,
} from "#classroom/core/lessons/condition.ts";
import { type PlayedStep, playStep } from "#classroom/core/lessons/index.ts";
import type { Run } from "#classroom/core/simulation/index.ts";

/** By the exercise's id, with actions that the page offers. */
const SOLUTIONS: Readonly<Record<string, PlayedStep>> = {
  "another-leader": { actions: [host("time-out-now", 3)], until: leads(3) },
  "no-leader": {
    actions: [host("crash", 1), host("crash", 2), host("crash", 3)],
    until: after(10),
  },
  "two-leaders": {
    actions: [partition([1, 2], [3, 4, 5]), host("time-out-now", 3)],
    until: all(leads(3), after(8)),
  },
  "split-vote": {
    actions: [host("crash", 1), act({ type: "align-timers" })],
    until: after(5),
  },
  "nobody-wins": {
    actions: [partition([1, 2], [3, 4], [5]), host("time-out-now", 2)],
    until: after(12),
  },
  "disruptive-server": {
    actions: [host("isolate", 5), host("reconnect", 5, reachedTerm(5, 4))],
    until: role(1, "follower"),
  },
  "send-snapshot": {
    actions: [
      host("crash", 5),
      write(1, "x", "1"),
      host("compact", 1, committed(2, 1)),
      host("restart", 5),
    ],
    until: snapshot(5, 2),
  },
  "lost-write": {
    actions: [
      host("isolate", 1),
      write(1, "x", "blue"),
      host("time-out-now", 3),
      host("reconnect", 1, leads(3)),
    ],
    until: logTerms(1, 1, 2),
  },
  "late-commit": {
    actions: [
      ...[3, 4, 5].map((node) => host("crash", node)),
      write(1, "x", "blue"),
      host("restart", 3, answered),
    ],
    until: committed(2, 1, 2),
  },
  "tolerate-two": {
    actions: [
      act({ type: "add-voter" }),
      act({ type: "add-voter" }, committed(2, 1)),
      host("crash", 2, all(voters([1, 2, 3, 4, 5], 1), committed(3, 5))),
      host("crash", 3),
      write(1, "x", "1"),
    ],
    until: committed(4, 1),
  },
  "figure-7-e": {
    actions: [
      host("time-out-now", 4),
      write(4, "x", "3", leads(4)),
      host("isolate", 4, all(...[1, 2, 3].map((node) => logTerms(node, 1, 1, 1, 4, 4)))),
      write(4, "x", "4"),
      write(4, "x", "5"),
      host("time-out-now", 1),
      write(1, "x", "6", leads(1)),
      host("time-out-now", 2, logEnd(7, 1, 2, 3)),
      write(2, "x", "7", leads(2)),
      write(2, "x", "8"),
    ],
    until: logEnd(10, 2),
  },
  "lost-majority": {
    actions: [
      host("restart", 1),
      host("time-out-now", 1),
      host("time-out-now", 1, role(1, "candidate", 3)),
      host("crash", 1, logTerms(3, 1, 2)),
      host("restart", 5),
      host("time-out-now", 5),
      host("time-out-now", 5, role(5, "candidate", 4)),
    ],
    until: all(leads(5, 5), logTerms(3, 1, 3, 5), committed(3, 5)),
  },
  "stale-read": {
    actions: [
      act({ type: "clock-speed", node: 1, speed: 100 }),
      host("isolate", 1),
      write(2, "x", "green", leads(2)),
      read(1, "x", all(committed(4, 2), answered)),
    ],
    until: all(answered, after(1)),
  },
};

/** The run after `script`, played from where the viewer takes over. */
export function solve(exercise: Exercise, script = SOLUTIONS[exercise.id]): Run {
  const { id, setup } = exercise;
  const played = requireValue(script, `the solution of ${id}`);
  const { world, actions } = playStep(id, played, beginningOf(exercise));
  return { setup, actions, until: world.now };
}
