/** Lesson 4: leaders crash until the logs look like Figure 7, and the next leader repairs them. */

import { seconds, setupOf } from "../simulation/index.ts";
import { after, all, committed, leads, logEnd, logTerms, logs, role, status } from "./condition.ts";
import { type Lesson, act, host, once, write } from "./lesson.ts";

const TOP = 1;
const A = 2;
const B = 3;
const C = 4;
const D = 5;
const E = 6;
const F = 7;

/** The logs of the figure: the leader for term 8 first, then the possible followers. */
export const FIGURE_7: readonly (readonly number[])[] = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/** The entries that server f writes in terms 2 and 3, which no other server gets. */
const F_ALONE = [4, 5, 6, 7, 8, 9, 10, 11].map((index) => ({ index, term: index < 7 ? 2 : 3 }));

const REPAIRED = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];

export const LOG_REPAIR: Lesson = {
  id: "log-repair",
  title: "Leader crash and log repair",
  summary: "Seven different logs, and one leader that repairs them (Figure 7)",
  minutes: 7,
  view: "logs",
  setup: setupOf({
    pace: "classroom",
    seed: 11,
    voters: 7,
    names: ["top", "a", "b", "c", "d", "e", "f"],
    clients: { timeout: seconds(15) },
  }),
  steps: [
    {
      id: "term-1",
      title: "top leads term 1",
      text: [
        "These seven servers are named as in Figure 7 of the Raft paper.",
        once(leads(TOP), "**top** became the leader of term 1."),
        once(committed(3, TOP, A, B, C, D, E, F), "All seven logs have the same three entries."),
      ],
      speed: 3,
      actions: [host("time-out-now", TOP), write(TOP, "x", "1", leads(TOP)), write(TOP, "x", "2")],
      until: committed(3, TOP, A, B, C, D, E, F),
    },
    {
      id: "terms-2-and-3",
      title: "f writes alone",
      text: [
        "So far, all seven logs were the same.",
        once(
          leads(F, 2),
          "**top** crashed. **f** was elected leader of term 2 and lost its connection at once.",
        ),
        once(logEnd(6, F), "It added three entries that nobody else got, and crashed."),
        once(
          logEnd(11, F),
          "**f** restarted and led term 3. The same happened again, with five entries.",
        ),
      ],
      speed: 3,
      actions: [
        host("crash", TOP),
        host("time-out-now", F),
        host("isolate", F, leads(F, 2)),
        write(F, "f", "1"),
        write(F, "f", "2"),
        host("crash", F, logEnd(6, F)),
        host("reconnect", F),
        host("restart", F),
        host("time-out-now", F),
        host("isolate", F, leads(F, 3)),
        ...["3", "4", "5", "6"].map((value) => write(F, "f", value)),
        host("crash", F, logEnd(11, F)),
        host("reconnect", F),
        host("restart", TOP),
      ],
      until: after(0.2),
      prediction: {
        question: "Which of f’s entries from terms 2 and 3 are committed?",
        about: F_ALONE,
        choices: ["All eight", "Only those from term 3", "None"],
        answer: 2,
        because:
          "No entry is committed before a majority has it. One server out of seven is not a " +
          "majority.",
      },
    },
    {
      id: "term-4",
      title: "e leads term 4",
      text: [
        "**f** has crashed, and **top** is back.",
        once(leads(E, 4), "**e** was elected leader of term 4."),
        once(status(B, "stopped"), "**b** got the first of its entries and crashed."),
        once(
          logEnd(7, E),
          "The second entry reached a majority. Then **e** was cut off, added two more and " +
            "crashed.",
        ),
      ],
      speed: 3,
      actions: [
        host("time-out-now", E),
        host("crash", B, logEnd(4, TOP, A, B, C, D, E)),
        write(E, "x", "4"),
        host("isolate", E, logEnd(5, TOP, A, C, D, E)),
        write(E, "e", "1"),
        write(E, "e", "2"),
        host("crash", E, logEnd(7, E)),
        host("reconnect", E),
      ],
      until: after(0.2),
    },
    {
      id: "terms-5-and-6",
      title: "a leads, then c",
      text: [
        "**b**, **e** and **f** have crashed. That left four of seven servers: just a majority.",
        once(leads(A, 5), "**a** was elected leader of term 5."),
        once(leads(C, 6), "Then **c** was elected leader of term 6."),
        once(
          logEnd(11, C),
          "First **a** crashed, then **c** was cut off. So each entry reached fewer servers " +
            "than the one before.",
        ),
      ],
      speed: 3,
      actions: [
        host("time-out-now", A),
        write(A, "x", "5", leads(A, 5)),
        host("time-out-now", C, logEnd(7, TOP, A, C, D)),
        write(C, "x", "6", leads(C, 6)),
        host("crash", A, logEnd(9, TOP, A, C, D)),
        write(C, "x", "7"),
        host("isolate", C, logEnd(10, TOP, C, D)),
        write(C, "c", "1"),
        host("crash", C, logEnd(11, C)),
        host("reconnect", C),
      ],
      until: after(0.2),
    },
    {
      id: "term-7",
      title: "d writes alone",
      text: [
        "Only **top** and **d** were left, so we restart **b** and **e**.",
        once(leads(D, 7), "With their votes, **d** was elected leader of term 7."),
        once(logEnd(12, D), "It added two entries that nobody else got, and crashed."),
        once(after(0.1), "The crashed servers have restarted. These are the logs of Figure 7."),
      ],
      speed: 3,
      actions: [
        host("restart", B),
        host("restart", E),
        host("time-out-now", D),
        host("isolate", D, leads(D, 7)),
        write(D, "d", "1"),
        host("crash", D, logEnd(12, D)),
        host("reconnect", D),
        act({ type: "resume-all" }),
      ],
      until: all(after(0.2), logs(FIGURE_7)),
    },
    {
      id: "election",
      title: "top asks for votes",
      text: [
        "These are the seven logs of Figure 7 in the Raft paper.",
        once(
          role(TOP, "candidate", 8),
          "**top** has just started term 8 and asks the other six for their votes.",
        ),
        "A server refuses if its own log is **more up to date**. It compares the last " +
          "entries: the later term wins. With equal terms, the longer log wins.",
      ],
      marks: "votes",
      actions: [host("time-out-now", TOP)],
      until: leads(TOP, 8),
      prediction: {
        question: "Who will vote for top?",
        asked: after(0.4),
        choices: ["All six", "a, b, e and f", "Only a and b"],
        answer: 1,
        because:
          "**c** has one more entry from term 6, and **d** ends with term 7. **f** has a " +
          "longer log, but it ends with term 3.",
      },
    },
    {
      id: "repair",
      title: "top repairs the logs",
      text: [
        "**top** leads term 8 and has added an entry.",
        "For each follower, **top** keeps a **nextIndex**: the entry to send next. It also " +
          "sends the index and term of the entry before.",
        once(
          after(0.4),
          "A follower without that entry refuses. Then **top** retries one entry earlier, or " +
            "from the end of a shorter log.",
        ),
      ],
      marks: "progress",
      speed: 2,
      until: all(...[TOP, A, B, C, D, E, F].map((node) => logTerms(node, ...REPAIRED))),
      prediction: {
        question: "What will happen to the entries from terms 2, 3 and 7?",
        choices: ["They are replaced", "top copies them", "They stay at the end"],
        answer: 0,
        because:
          "A leader only appends: it never overwrites or deletes its own entries. Followers " +
          "do. Those entries were not committed, so nobody relies on them.",
      },
    },
    {
      id: "agreed",
      title: "Seven equal logs",
      text: [
        "Two logs that have an entry with the same **index and term** are identical up to " +
          "there. This is **Log Matching**.",
        once(
          after(0.5),
          "A client writes at **f**. In the paper, **f** redirects it to **top**. Here **f** " +
            "forwards the write, like etcd, a database built on Raft.",
        ),
        once(committed(12, TOP, A, B, C, D, E, F), "All seven servers have the new entry."),
      ],
      speed: 2,
      actions: [write(F, "x", "8")],
      until: committed(12, TOP, A, B, C, D, E, F),
    },
  ],
};
