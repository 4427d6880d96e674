/** Lesson 9: how snapshots shorten the log, and help a node that fell behind. */

import { setupOf } from "../simulation/index.ts";
import { after, all, committed, inFlight, logEnd, role, snapshot, status } from "./condition.ts";
import { type Lesson, SERVERS, firstLeader, host, once, write } from "./lesson.ts";

export const SNAPSHOTS: Lesson = {
  id: "snapshots",
  title: "Snapshots",
  summary: "How logs are kept short, and how a server far behind catches up",
  minutes: 4,
  view: "logs",
  hasCommands: true,
  setup: setupOf({ names: SERVERS, pace: "classroom", seed: 1 }),
  steps: [
    firstLeader(
      "1",
      once(
        committed(2, 1, 2, 3, 4, 5),
        "S1 leads. A client has set x to 1, and all five servers have the entry.",
      ),
    ),
    {
      id: "behind",
      title: "S5 misses four writes",
      text: [
        "So far, all five logs were the same.",
        once(status(5, "stopped"), "S5 has crashed."),
        once(committed(6, 1), "In the meantime, clients have written four more values."),
      ],
      speed: 2,
      actions: [
        host("crash", 5),
        write(1, "x", "2"),
        write(1, "y", "3"),
        write(1, "x", "4"),
        write(1, "z", "5"),
      ],
      until: committed(6, 1, 2, 3, 4),
    },
    {
      id: "compact",
      title: "S1 saves a snapshot",
      text: [
        "A log cannot grow for ever.",
        once(
          snapshot(1, 6),
          "S1 has saved the state of its data as a **snapshot**. It stands for entries 1 to " +
            "6, which S1 has deleted.",
        ),
      ],
      actions: [host("compact", 1)],
      until: all(snapshot(1, 6), after(1)),
      prediction: {
        question: "x was set to 1, then 2, then 4. What does the snapshot hold about x?",
        asked: after(0.2),
        choices: ["All three writes", "Only that x is 4", "Nothing about x"],
        answer: 1,
        because:
          "A snapshot holds the state, not the history. It also holds the index and term of " +
          "its last entry.",
      },
    },
    {
      id: "returns",
      title: "S5 is back",
      text: [
        "When S5 crashed, its log ended with entry 2.",
        once(
          role(5, "follower"),
          "S5 has restarted. It needs entry 3, but S1 has deleted that entry.",
        ),
      ],
      actions: [host("restart", 5)],
      until: inFlight("install-snapshot"),
      prediction: {
        question: "What will S1 send?",
        asked: after(0.5),
        choices: ["Entries 3 to 6, from S2", "Nothing", "Its snapshot"],
        answer: 2,
        because: "The entries are gone, but **InstallSnapshot** brings S5 their result.",
      },
    },
    {
      id: "installed",
      title: "The snapshot reaches S5",
      text: [
        "S1 has sent its snapshot to S5, in an **InstallSnapshot** message.",
        once(committed(6, 5), "S5 has saved the snapshot in place of its log."),
      ],
      until: all(snapshot(5, 6), committed(6, 5)),
    },
    {
      id: "on",
      title: "A client writes again",
      text: [
        "S5 has caught up.",
        once(logEnd(7, 1), "A client has asked S1 to set x to 6."),
        once(committed(7, 1, 2, 3, 4, 5), "S5 got the new entry like all the others."),
      ],
      speed: 2,
      actions: [write(1, "x", "6")],
      until: committed(7, 1, 2, 3, 4, 5),
    },
  ],
};
