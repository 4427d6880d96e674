/** Short scripts for violations that random runs also find, but in ways that are hard to follow. */
import type { HostActionType } from "../inputs/action.ts";
import type { FailureScript, ScriptedAction } from "./play-script.ts";
import { partitionAt, writes } from "./scripts.ts";

function on(at: number, type: HostActionType, node: number): ScriptedAction {
  return [at, { type, node }];
}

const timeOut = (at: number, node: number): ScriptedAction => on(at, "time-out-now", node);

const TWO_CANDIDATES = [timeOut(1, 1), timeOut(5, 2)];
const WRITE_ALONE = [timeOut(1, 1), on(100, "isolate", 1), ...writes(110, 1, "A")];
const WRITE_WITHOUT_3 = [timeOut(1, 1), on(100, "isolate", 3), ...writes(110, 1, "A")];

export const SHORT_SCRIPTS: readonly FailureScript[] = [
  { faults: ["votes-twice", "counts-refused-votes"], actions: TWO_CANDIDATES, until: 100 },
  { faults: ["pre-vote-elects"], setup: { preVote: true }, actions: TWO_CANDIDATES, until: 100 },
  {
    faults: ["minority-elects"],
    setup: { voters: 4 },
    actions: [partitionAt(0, [1, 4], [2, 3]), ...TWO_CANDIDATES],
    until: 100,
  },
  {
    // Node 2 votes in term 1, and then becomes a candidate in the same term.
    faults: ["forgets-term", "same-term-election"],
    actions: [
      partitionAt(0, [1, 2], [3]),
      timeOut(1, 1),
      on(25, "crash", 2),
      partitionAt(28, [1], [2, 3]),
      on(35, "restart", 2),
      timeOut(40, 2),
    ],
    until: 100,
  },
  {
    // Node 1 adds a vote of term 1 to one of term 2.
    faults: ["keeps-votes"],
    setup: { voters: 5 },
    actions: [
      partitionAt(0, [1, 2], [3, 4, 5]),
      timeOut(1, 1),
      partitionAt(30, [1, 3], [2, 4, 5]),
      timeOut(40, 1),
      timeOut(70, 2),
    ],
    until: 100,
  },
  { faults: ["keeps-leading"], actions: [timeOut(1, 1), timeOut(100, 2)], until: 200 },
  {
    faults: ["votes-for-outdated"],
    actions: [...WRITE_WITHOUT_3, on(160, "reconnect", 3), timeOut(170, 3)],
    until: 200,
  },
  {
    // Node 2 crashes and loses an entry that was committed with its acknowledgement.
    faults: ["forgets-tail", "acknowledges-before-disk"],
    actions: [
      ...WRITE_WITHOUT_3,
      on(135, "crash", 2),
      on(150, "restart", 2),
      on(160, "reconnect", 3),
      timeOut(170, 3),
    ],
    until: 200,
  },
  {
    faults: ["counts-sent", "overwrites-own-log"],
    actions: [...WRITE_ALONE, ...writes(130, 1, "B"), timeOut(150, 2)],
    until: 200,
  },
  {
    // Node 3 refuses the first entry of term 2, because it lacks A.
    faults: ["counts-refused-appends"],
    actions: [
      ...WRITE_WITHOUT_3,
      on(160, "crash", 1),
      on(165, "reconnect", 3),
      timeOut(170, 2),
      on(215, "isolate", 2),
      on(225, "restart", 1),
      timeOut(230, 1),
      timeOut(260, 1),
    ],
    until: 300,
  },
  {
    // Node 1 appends an entry of term 3 behind its own entry 2, which no other node has.
    faults: ["skips-consistency-check"],
    actions: [...WRITE_ALONE, timeOut(130, 2), on(200, "reconnect", 1), timeOut(210, 3)],
    until: 300,
  },
  {
    faults: ["heartbeat-commits-all"],
    actions: [...WRITE_ALONE, timeOut(130, 2), on(1_140, "reconnect", 1)],
    until: 1_200,
  },
  {
    faults: ["commits-on-receipt"],
    setup: { voters: 5 },
    actions: [
      timeOut(1, 1),
      partitionAt(100, [1, 2], [3, 4, 5]),
      ...writes(110, 1, "A"),
      timeOut(150, 3),
    ],
    until: 200,
  },
];
