/** Lesson 1: how a cluster elects a leader, and a new one after a crash. */

import { setupOf } from "../simulation/index.ts";
import { after, all, inFlight, leads, reachedTerm, role, someone, status } from "./condition.ts";
import { type Lesson, SERVERS, host, once } from "./lesson.ts";

export const ELECTION_LESSON: Lesson = {
  id: "election",
  title: "Election",
  summary: "How servers choose a leader, and a new one when it fails",
  minutes: 4,
  view: "picture",
  setup: setupOf({ names: SERVERS, pace: "classroom", seed: 8 }),
  steps: [
    {
      id: "waiting",
      title: "Five followers wait for a leader",
      text: [
        "Five servers have just started. All are followers.",
        once(
          after(2),
          "Each has picked a random time to wait for a leader: its **election timeout**. " +
            "The ring around it shows the time left.",
        ),
      ],
      speed: 2,
      until: someone("candidate"),
      prediction: {
        question: "Which server will start an election first?",
        asked: after(4),
        choices: ["S1", "All five at the same time", "The one whose timer runs out first"],
        answer: 2,
        because:
          "It is pure chance: the server with the shortest timeout goes first. Its number " +
          "does not matter.",
      },
    },
    {
      id: "votes",
      title: "A candidate asks for votes",
      text: [
        "S2’s election timer ran out first.",
        "S2 became a **candidate**: it started term 1 and voted for itself.",
        once(
          after(0.4),
          "Now it is asking the other four for their votes, with **RequestVote** messages. " +
            "Each server has one vote per term, for the first candidate whose log is up to date.",
        ),
      ],
      until: someone("leader"),
      prediction: {
        question: "How many of the five votes does S2 need to win, including its own?",
        choices: ["2 votes", "3 votes", "5 votes"],
        hidesMajority: true,
        answer: 1,
        because:
          "Three of five are a **majority**. Two majorities always share a server, so a " +
          "term never has two leaders.",
      },
    },
    {
      id: "heartbeats",
      title: "The leader sends heartbeats",
      text: [
        "S2 won three votes and became the **leader** of term 1.",
        once(
          inFlight("heartbeat"),
          "It first sent an empty entry that opens its term. Now it sends **heartbeats** at " +
            "regular intervals: these are AppendEntries messages without entries.",
        ),
        once(
          after(5),
          "Each of them resets the receiver’s election timer, so nobody else starts an " +
            "election.",
        ),
      ],
      speed: 2,
      until: after(7),
    },
    {
      id: "crash",
      title: "The leader crashes",
      text: [
        "So far, S2’s heartbeats arrived in time.",
        once(status(2, "stopped"), "S2 has crashed without warning."),
        once(
          after(1),
          "The other four get no message about it. They only stop hearing heartbeats.",
        ),
      ],
      speed: 2,
      actions: [host("crash", 2)],
      until: someone("candidate"),
      prediction: {
        question: "What happens next?",
        asked: after(2),
        choices: [
          "Nothing, until a timer runs out",
          "The others elect a leader at once",
          "The server with most votes leads",
        ],
        answer: 0,
        because:
          "To the others, a slow leader and a crashed one look the same. All they can do is " +
          "wait for their timeout.",
      },
    },
    {
      id: "successor",
      title: "S3 asks for votes",
      text: [
        "S3’s election timer ran out first, so S3 started term 2.",
        once(
          after(0.5),
          "Only four servers are running. S2 cannot vote, but it still counts as one of the " +
            "five: a majority is still three.",
        ),
        once(leads(3, 2), "S3 has three votes. It is the new leader."),
      ],
      until: someone("leader"),
    },
    {
      id: "return",
      title: "The old leader is back",
      text: [
        "S3 won term 2 while S2 was down.",
        once(
          role(2, "follower"),
          "S2 has restarted as a follower, like every server. Its disk still holds its log, " +
            "term 1 and its vote. So it can never vote twice in a term.",
        ),
      ],
      speed: 2,
      actions: [host("restart", 2)],
      until: all(reachedTerm(2, 2), after(3)),
      prediction: {
        question: "What will S2 be when it hears of term 2?",
        asked: after(0.3),
        choices: ["The leader again", "A second leader", "A follower of S3"],
        answer: 2,
        because:
          "A server that sees a higher term moves to it as a follower. It rejects any request " +
          "of an older term. There are only three states: **follower**, " +
          "**candidate** and **leader**.",
      },
    },
  ],
};
