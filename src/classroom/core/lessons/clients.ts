/** Lesson 11: how a client finds the leader, what a timeout means, and when a retry is safe. */

import { PACES, seconds, setupOf } from "../simulation/index.ts";
import { after, all, answered, committed, inFlight, leads, logEnd, status } from "./condition.ts";
import { type Lesson, SERVERS, act, firstLeader, host, once, write } from "./lesson.ts";

/** Retries the lesson's second request, x = B, which got no answer. */
const retryOfB = (keepsSerial: boolean) => act({ type: "retry", node: 3, request: 2, keepsSerial });

const SURVIVORS = [2, 3, 4, 5];

export const CLIENTS: Lesson = {
  id: "clients",
  title: "Clients and retries",
  summary: "What a timeout means, and how to ask again safely",
  minutes: 5,
  view: "both",
  hasCommands: true,
  setup: setupOf({
    names: SERVERS,
    // A long election timeout, so that the client gives up before anybody starts an election.
    pace: { ...PACES.classroom, election: seconds(12) },
    seed: 11,
    clients: { timeout: seconds(8) },
  }),
  steps: [
    firstLeader(
      undefined,
      once(leads(1), "S1 leads. A new client knows the five servers, but not which of them leads."),
    ),
    {
      id: "find-leader",
      client: "client 1",
      opensWithClient: true,
      title: "A client looks for the leader",
      text: [
        "A new client picks any server.",
        once(after(0.1), "It chose S3, a follower, to set x to A."),
      ],
      actions: [write(3, "x", "A", after(0.2))],
      until: all(committed(2, 1, ...SURVIVORS), answered),
      prediction: {
        question: "Which server adds the write to its log first?",
        choices: ["S1, the leader", "S3, which was asked", "All five at once"],
        answer: 0,
        because:
          "Only a leader creates entries, so S3 passes the write on. In the paper, a follower " +
          "**redirects** the client instead: it refuses, and names the leader.",
      },
    },
    {
      id: "timeout",
      client: "client 1",
      title: "No answer comes",
      text: [
        "So far, x was A on all five servers.",
        once(logEnd(3, 1), "The client asked S1 to set x to B."),
        once(status(1, "stopped"), "S1 crashed before it could answer."),
        once(answered, "After eight seconds the client gave up: a **timeout**."),
      ],
      speed: 2,
      actions: [
        write(1, "x", "B"),
        host("crash", 1, all(logEnd(3, 1), inFlight("append-entries"))),
      ],
      until: all(answered, after(9)),
      prediction: {
        question: "What does the client know about its write?",
        choices: ["It has failed", "It is saved", "Nothing"],
        answer: 2,
        because:
          "S1 may have crashed before or after it sent the entry. To the client, both look the same.",
      },
    },
    {
      id: "after-all",
      title: "The write commits after all",
      text: [
        "S1 had sent **x = B** to its followers before it crashed.",
        once(leads(3), "S3 has won term 2, with that entry in its log."),
        once(
          committed(4, ...SURVIVORS),
          "S3 has committed its no-op, and with it x = B. Nobody tells the client.",
        ),
      ],
      isAboutLogs: true,
      speed: 2,
      actions: [host("time-out-now", 3)],
      until: committed(4, ...SURVIVORS),
    },
    {
      id: "another",
      client: "client 2",
      title: "Another client writes",
      text: [
        "The first client still doesn’t know that x became B.",
        once(logEnd(5, 3), "A second client asked S3 to set x to C."),
        once(committed(5, ...SURVIVORS), "That write is committed and confirmed. Now x is C."),
      ],
      speed: 2,
      actions: [write(3, "x", "C")],
      until: all(committed(5, ...SURVIVORS), answered),
    },
    {
      id: "twice",
      client: "client 1",
      title: "A retry without its serial number",
      text: [
        "A client that gets no answer tries another server.",
        "The write x = B was committed, and then another client’s x = C.",
        once(
          logEnd(6, 3),
          "The first client sent **x = B** again, to S3. Its **serial number** (#) is new, so nothing marks it as a retry.",
        ),
      ],
      isAboutLogs: true,
      hasValues: true,
      actions: [retryOfB(false)],
      until: all(committed(6, ...SURVIVORS), answered),
      prediction: {
        question: "What will x be in the end?",
        choices: ["B", "C", "The servers will disagree"],
        answer: 0,
        because:
          "The retry looks like a new command, so x = B is **applied twice** and overwrites " +
          "x = C. A payment would be made twice.",
      },
    },
    {
      id: "once",
      client: "client 1",
      title: "A retry with its serial number",
      text: [
        "We go back to before the retry, when x was C.",
        "Each state machine remembers every client’s latest **serial number** and its answer.",
        once(logEnd(6, 3), "The client sent **x = B** again, with the same number."),
      ],
      isAboutLogs: true,
      hasValues: true,
      actions: [retryOfB(true)],
      until: all(committed(6, ...SURVIVORS), answered),
      continuesFrom: "another",
      prediction: {
        question: "What will happen to this retry?",
        choices: ["It is refused", "It sets x to B", "It is confirmed but skipped"],
        answer: 2,
        because:
          "Every state machine knows #2 from entry 3, and skips entry 6. The client " +
          "gets the remembered answer. Its write took effect **exactly once**.",
      },
    },
  ],
};
