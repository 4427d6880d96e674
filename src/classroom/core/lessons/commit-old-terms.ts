/** Lesson 6: why a leader does not commit old entries by counting copies (the paper's Figure 8). */

import { PACES, seconds, setupOf } from "../simulation/index.ts";
import { after, all, committed, leads, logEnd, logTerms, logs, role } from "./condition.ts";
import { type Lesson, SERVERS, type StepAction, act, host, once, partition } from "./lesson.ts";

/** The terms in the five logs, for the parts of the figure that this lesson shows. */
export const FIGURE_8: Readonly<Record<"a" | "b" | "c" | "e", readonly (readonly number[])[]>> = {
  a: [[1, 2], [1, 2], [1], [1], [1]],
  b: [[1, 2], [1, 2], [1], [1], [1, 3]],
  c: [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]],
  e: [[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]],
};

const SIDES = partition([1, 2], [3, 4, 5]);

/** S1 and S5 each restart in an old term, and need two elections to get past the other's term. */
const S1_STANDS = [host("restart", 1), ...standsTwice(1, 3)];
const S5_STANDS = [act({ type: "heal" }), host("restart", 5), ...standsTwice(5, 4)];

function standsTwice(node: number, firstTerm: number): readonly StepAction[] {
  return [
    host("time-out-now", node),
    host("time-out-now", node, role(node, "candidate", firstTerm)),
  ];
}

export const COMMIT_OLD_TERMS: Lesson = {
  id: "old-terms",
  title: "Entries from older terms",
  summary: "An entry on a majority of servers: is it safe? (Figure 8)",
  minutes: 7,
  view: "logs",
  setup: setupOf({
    // Keeps nodes from starting elections by themselves while the figure is set up.
    pace: { ...PACES.classroom, election: seconds(20) },
    seed: 4,
    names: SERVERS,
    entriesPerMessage: 1,
  }),
  steps: [
    {
      id: "term-1",
      title: "S3 leads term 1",
      text: [
        "These five servers are named as in Figure 8 of the Raft paper.",
        once(leads(3), "S3 was elected leader of term 1. It opened the term with an entry."),
        once(
          committed(1, 1, 2, 3, 4, 5),
          "The entry is committed: all five have stored it, and it is from S3’s own term.",
        ),
      ],
      speed: 3,
      actions: [host("time-out-now", 3)],
      until: committed(1, 1, 2, 3, 4, 5),
    },
    {
      id: "a",
      title: "(a) S1 leads term 2",
      text: [
        "So far, S3 was the leader.",
        once(leads(1, 2), "S1 was elected leader of term 2 and added an entry at index 2."),
        once(logEnd(2, 2), "The network broke at once. Only S2 got the entry."),
      ],
      speed: 2,
      actions: [host("time-out-now", 1), { ...SIDES, when: leads(1, 2) }],
      until: logs(FIGURE_8.a),
    },
    {
      id: "b",
      title: "(b) S5 asks for votes",
      text: [
        "The entry from term 2 is on S1 and S2.",
        once(
          role(5, "candidate", 3),
          "S1 has crashed, and the network is repaired. S5 started term 3 and asks for votes. " +
            "It does not have that entry.",
        ),
      ],
      speed: 2,
      actions: [
        host("crash", 1),
        act({ type: "heal" }),
        host("time-out-now", 5),
        host("isolate", 5, leads(5, 3)),
        host("crash", 5, logTerms(5, 1, 3)),
        act({ type: "heal" }),
      ],
      until: logs(FIGURE_8.b),
      prediction: {
        question: "Who will vote for S5?",
        asked: after(0.4),
        choices: ["S3 and S4", "S2, S3 and S4", "Nobody"],
        answer: 0,
        because:
          "S2 refuses: its last entry is from a later term than S5’s. With S3, S4 and its own " +
          "vote, S5 has three of five.",
      },
    },
    {
      id: "c",
      title: "(c) S1 is back",
      text: [
        "S5 led term 3, added its own entry at index 2, and crashed.",
        once(leads(1, 4), "S1 restarted and was elected leader of term 4."),
        once(
          logTerms(3, 1, 2),
          "S1 went on copying its log. Its entry from term 2 has now reached S3. Its newest " +
            "entry, from term 4, is still on S1 alone.",
        ),
      ],
      speed: 2,
      actions: [
        ...S1_STANDS,
        act({ type: "cut", from: 1, to: 2 }, leads(1, 4)),
        act({ type: "cut", from: 1, to: 4 }),
        act({ type: "cut", from: 1, to: 3 }, logTerms(3, 1, 2)),
      ],
      until: all(after(1.6), logs(FIGURE_8.c)),
      prediction: {
        question: "Three of five servers now have the entry from term 2. Is it committed?",
        about: [{ index: 2, term: 2 }],
        choices: [
          "Yes, it is on a majority",
          "No, a later leader could replace it",
          "No, not until all five have it",
        ],
        answer: 1,
        because:
          "A leader counts copies only for entries from its own term. An older entry can " +
          "still be overwritten.",
      },
    },
    {
      id: "d",
      title: "(d) S5 is back",
      text: [
        "The entry from term 2 is on three of five servers.",
        once(
          role(5, "candidate", 5),
          "S1 has crashed. S5 restarted and asks for votes in term 5. The last entry in its " +
            "log is from term 3.",
        ),
      ],
      speed: 2,
      actions: [
        host("crash", 1),
        ...S5_STANDS,
        host("restart", 1, all(leads(5, 5), logEnd(3, 2, 3, 4))),
      ],
      until: all(...[1, 2, 3, 4, 5].map((node) => logTerms(node, 1, 3, 5))),
      prediction: {
        question: "Can S5 win the election?",
        asked: after(0.4),
        choices: ["Yes", "No", "Only with S1’s vote"],
        answer: 0,
        because:
          "Votes depend on the last entry: term 3 is later than term 2. So S5 wins and " +
          "replaces the entry from term 2.",
      },
    },
    {
      id: "e",
      title: "(e) S1 does not crash",
      text: [
        "We go back to (c). This time, S1 stays up.",
        once(logEnd(3, 2), "Its entry from term 4 has reached S2. S3 gets it next."),
      ],
      speed: 2,
      actions: [host("reconnect", 2), host("reconnect", 3)],
      until: all(committed(3, 1), logs(FIGURE_8.e)),
      continuesFrom: "c",
      prediction: {
        question: "What is committed when S3 has it, too?",
        about: [
          { index: 2, term: 2 },
          { index: 3, term: 4 },
        ],
        choices: ["That entry and all before it", "That entry alone", "Nothing, until S4 has it"],
        answer: 0,
        because:
          "Three of five have then stored it, and it is from S1’s own term. All entries before " +
          "it are committed with it.",
      },
    },
    {
      id: "refused",
      title: "S5 asks for votes again",
      text: [
        "The entry from term 4 is committed.",
        once(
          role(5, "candidate", 5),
          "S1 has crashed. S5 restarted and asks for votes, as in (d).",
        ),
        once(
          after(2),
          "S2 and S3 refuse: their last entries are from term 4. S5 can no longer win.",
        ),
        "Every later leader has every committed entry. This is **Leader Completeness**.",
      ],
      marks: "votes",
      speed: 2,
      actions: [host("crash", 1), ...S5_STANDS],
      until: all(role(5, "candidate", 5), after(4)),
    },
    {
      id: "modified",
      title: "Modified Raft: counting old terms",
      text: [
        "We go back to (b) and switch off one rule: S1 commits whatever a majority has. " +
          "This is not Raft.",
        once(leads(1, 4), "S1 was elected leader of term 4."),
        once(
          role(5, "candidate", 5),
          "S1 copied its entry from term 2 to S3, committed and applied it, and crashed. S5 " +
            "asks for votes.",
        ),
      ],
      speed: 2,
      actions: [
        act({ type: "break-rules", faults: ["commits-old-terms"] }),
        ...S1_STANDS,
        act({ type: "cut", from: 1, to: 4 }, leads(1, 4)),
        act({ type: "cut", from: 1, to: 3 }, logTerms(3, 1, 2)),
        host("crash", 1, committed(2, 1)),
        ...S5_STANDS,
      ],
      until: all(leads(5, 5), committed(3, 5)),
      continuesFrom: "b",
      prediction: {
        question: "Which entry will S5 apply at index 2?",
        choices: ["The one from term 2", "Its own, from term 3", "None"],
        answer: 1,
        because:
          "Then two servers have applied different entries at the same index. This breaks " +
          "**State Machine Safety**.",
      },
    },
  ],
};
