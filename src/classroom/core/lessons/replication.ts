/** Lesson 3: how a write is replicated to a majority, and what "committed" means. */

import { seconds, setupOf } from "../simulation/index.ts";
import { after, all, answered, committed, inFlight, leads, logEnd, status } from "./condition.ts";
import { type Lesson, SERVERS, firstLeader, host, once, write } from "./lesson.ts";

export const REPLICATION: Lesson = {
  id: "replication",
  title: "Replication and commit",
  summary: "When a write is safe: no sooner and no later",
  minutes: 5,
  view: "both",
  hasCommands: true,
  setup: setupOf({ names: SERVERS, pace: "classroom", seed: 5, clients: { timeout: seconds(60) } }),
  steps: [
    {
      ...firstLeader(
        undefined,
        once(
          leads(1),
          "S1 became the leader of term 1. It opened the term with an empty entry, the " +
            "**no-op**.",
        ),
        once(
          committed(1, 1),
          "The no-op is **committed**: a majority has stored it, and it is from S1’s own term. " +
            "Its dashed frame is gone.",
        ),
      ),
      title: "S1 becomes the leader",
      isAboutLogs: true,
      speed: 2,
    },
    {
      id: "write",
      title: "A client writes",
      text: [
        "So far, all logs were the same.",
        once(
          logEnd(2, 1),
          "A client asked S1 to set x to red. S1 has written **x = red** into its own log.",
        ),
        once(
          inFlight("append-entries"),
          "Now it sends the entry to its four followers, in **AppendEntries** messages.",
        ),
      ],
      isAboutLogs: true,
      actions: [write(1, "x", "red")],
      until: all(logEnd(2, 1), inFlight("append-entries")),
    },
    {
      id: "commit",
      title: "S1 copies the entry",
      text: [
        "The entry **x = red** is on its way to the four followers.",
        once(after(0.5), "Each of them saves it to disk before it answers."),
      ],
      until: all(committed(2, 1), answered),
      prediction: {
        question: "When may S1 tell the client that x is saved?",
        about: [{ index: 2, term: 1 }],
        choices: ["At once", "When two followers have stored it", "When all four have stored it"],
        answer: 1,
        because:
          "Then a majority has stored it, and it is from S1’s own term. " +
          "Every later leader will have it.",
      },
    },
    {
      id: "learn",
      title: "The followers learn of it",
      text: [
        "S1 was the first to know that **x = red** is committed. The green bars show how far " +
          "each server knows it.",
        once(after(0.3), "The next message from S1 carries its **commit index**."),
        once(
          committed(2, 1, 2, 3, 4, 5),
          "Now all five know it. Each has applied the entry to its data, the **state machine**: " +
            "x is red.",
        ),
      ],
      isAboutLogs: true,
      marks: "commit-index",
      hasValues: true,
      speed: 2,
      until: committed(2, 1, 2, 3, 4, 5),
    },
    {
      id: "two-down",
      title: "Two servers crash",
      text: [
        "All five servers have x = red.",
        once(status(5, "stopped"), "S4 and S5 have crashed."),
        once(logEnd(3, 1), "A client asked S1 to set x to green."),
      ],
      actions: [host("crash", 4), host("crash", 5), write(1, "x", "green")],
      until: all(committed(3, 1), answered),
      prediction: {
        question: "What will happen to this write?",
        asked: after(0.5),
        about: [{ index: 3, term: 1 }],
        choices: ["It is committed", "It is refused", "It waits for S4 or S5"],
        answer: 0,
        because:
          "Three of five servers are a majority. Five can survive two failures, and six no " +
          "more than that. So clusters have an **odd number** of servers.",
      },
    },
    {
      id: "three-down",
      title: "A third server crashes",
      text: [
        "Three servers were enough to commit x = green.",
        once(status(3, "stopped"), "S3 has crashed, like S4 and S5."),
        once(logEnd(4, 1), "A client asked S1 to set x to blue."),
      ],
      isAboutLogs: true,
      speed: 2,
      actions: [host("crash", 3), write(1, "x", "blue")],
      until: after(8),
      prediction: {
        question: "What will happen to this write?",
        asked: after(0.5),
        about: [{ index: 4, term: 1 }],
        choices: ["It is committed", "It is refused", "It waits in the log"],
        answer: 2,
        because:
          "Two of five are not a majority. The client gets no answer: Raft would rather " +
          "stop than lie.",
      },
    },
    {
      id: "one-back",
      title: "S3 is back",
      text: [
        "Blue had to wait for a third server.",
        once(after(2), "S3 has restarted. When it answers, S1 sends the entry again."),
        once(committed(4, 1), "Now the entry is committed, and the client has its answer."),
        "A client that gets no answer **retries**. Each command has a **serial number**, so the " +
          "state machine skips a **duplicate**.",
      ],
      isAboutLogs: true,
      speed: 2,
      actions: [host("restart", 3)],
      until: all(committed(4, 1, 3), answered),
    },
  ],
};
