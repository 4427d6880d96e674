/**
 * The script of the recorded lecture, for a class that knows no word of Raft: each word and symbol is
 * named before it is used. What “we” do is not in the stream. It is from the operator's schedule,
 * `tests/fixtures/lectures/pfsd-lecture-truth.txt.gz`.
 */
import type {
  ReplayStep,
  ReturnView,
  WriteView,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";

/** What a picture may show beside the members. The opening adds the first five one by one. */
export type Part =
  | "roles"
  | "heartbeats"
  | "timers"
  | "terms"
  | "log"
  | "commits"
  | "copies"
  | "overwritten";

/** A step of a replay: the phase of its write or return, or else its kind. */
type StepName = ReturnView["phase"] | WriteView["phase"] | ReplayStep["kind"];

export interface Slide {
  readonly says: readonly [headline: string, explanation?: string];
  /**
   * The step in the picture, and how many of that name come before it. Without one, the picture is
   * the cluster at the chapter's `time`. Links name the first slide of each step.
   */
  readonly step?: readonly [name: StepName, earlier?: number];
  /** The title of the chapter whose picture it is, if that is another. */
  readonly from?: string;
  /** In place of the chapter's parts. */
  readonly shows?: readonly Part[];
  /** Its words point at the graph, which a window too small for both then shows instead of the log. */
  readonly isOfGraph?: true;
  /** Its name in a link, if no step names it. Links are stored, so a name never changes. */
  readonly link?: string;
  /** The question that is asked over the slide before, and that this one answers. */
  readonly asked?: readonly [link: string, question: string];
}

export interface Chapter {
  readonly title: string;
  /** The time of day, in UTC, just before the operator acts. */
  readonly time: string;
  /** The chapter opens once the recording has been read this far: nothing later changes its slides. */
  readonly until: string;
  /** A write, or the first election or return after `time`. The opening and the summary have none. */
  readonly replay?: EntryId | "election" | "return";
  readonly shows: readonly Part[];
  /** They skip the replay's steps that repeat a rule, or that tell of a quirk of pfsd. */
  readonly slides: readonly Slide[];
}

const GRAPH = ["roles", "terms"] as const;
const LOGS = [...GRAPH, "log", "commits"] as const;
const COPIES = [...LOGS, "copies"] as const;

export const CHAPTERS: readonly Chapter[] = [
  {
    title: "The cluster",
    time: "18:07:03",
    until: "18:07:04",
    shows: [],
    slides: [
      {
        link: "cluster",
        says: [
          "One server can crash, so we keep our files on five: a cluster.",
          "Raft is the set of rules that keeps them alike. We recorded real ones. Press › to go on.",
        ],
      },
      {
        link: "leader",
        says: [
          "One server is the leader, drawn in gold.",
          "It decides the order of all changes to the data. The blue ones are its followers.",
        ],
        shows: ["roles"],
      },
      {
        link: "heartbeats",
        says: [
          "The leader sends heartbeats, again and again.",
          "These messages tell the followers that it is still there.",
        ],
        shows: ["roles", "heartbeats"],
      },
      {
        link: "timers",
        says: [
          "Each follower has a timer: the thin ring around it.",
          "Each heartbeat refills it. If it drains away, the follower takes the leader for dead.",
        ],
        shows: ["roles", "heartbeats", "timers"],
      },
      {
        link: "terms",
        says: [
          "Time is divided into numbered terms, each with at most one leader.",
          "This is term 1. A new leader will need a higher term.",
        ],
        shows: [...GRAPH, "heartbeats", "timers"],
      },
      {
        link: "log",
        says: [
          "Each server keeps a log: a row of changes, called entries.",
          "The index on top numbers them. The 1 says that entries 1 to 9 were made in term 1.",
        ],
        shows: [...GRAPH, "heartbeats", "timers", "log"],
      },
    ],
  },
  {
    title: "A write",
    time: "18:07:03",
    until: "18:07:06",
    replay: { index: 10, term: 1 },
    shows: COPIES,
    slides: [
      {
        link: "write",
        says: [
          "We ask host-3 to make a folder.",
          "A request to change the data is called a write.",
        ],
        shows: [...GRAPH, "log"],
      },
      {
        step: ["passed"],
        says: ["host-3 passes the write to the leader.", "Only the leader makes new entries."],
        isOfGraph: true,
        shows: [...GRAPH, "log"],
      },
      {
        step: ["appended"],
        says: [
          "The leader adds it to its log, as entry 10.",
          "We call this write K; the 1 above it is its term. A dashed entry is not final yet.",
        ],
        shows: [...GRAPH, "log"],
      },
      {
        step: ["sent"],
        says: [
          "The leader sends the entry to its followers.",
          "A blue mark in a log means that the entry is on its way.",
        ],
        shows: [...GRAPH, "log"],
      },
      {
        step: ["sent"],
        link: "majority",
        says: [
          "The leader waits until a majority has K: more than half.",
          "That is three of five. Its squares count the copies, and the wedge marks the third.",
        ],
        isOfGraph: true,
        shows: [...GRAPH, "log", "copies"],
      },
      {
        asked: ["is-it-a-majority", "Suppose only two followers store K. Is that a majority?"],
        step: ["committed"],
        says: [
          "Yes: with the leader’s own copy, three of five have K.",
          "The leader commits K: it is final, and drawn filled in.",
        ],
        shows: [...GRAPH, "log", "copies"],
      },
      {
        step: ["stored"],
        says: [
          "host-3 and host-4 store it too.",
          "The dashed arrows are their answers. The leader did not have to wait for them.",
        ],
        isOfGraph: true,
        shows: [...GRAPH, "log", "copies"],
      },
      {
        step: ["learnt"],
        says: [
          "The leader tells its followers that K is committed.",
          "A green line shows how much of its log each server knows to be committed.",
        ],
      },
      {
        step: ["applied"],
        says: [
          "Now each server makes the folder.",
          "All five have the same log, and so the same data.",
        ],
      },
    ],
  },
  {
    title: "A crash",
    time: "18:07:37",
    until: "18:07:50",
    replay: "election",
    shows: [...GRAPH, "timers"],
    slides: [
      {
        link: "crash",
        says: [
          "What if the leader fails?",
          "We are about to crash host-1. A timer may run out anywhere in its dashed part.",
        ],
      },
      {
        step: ["role"],
        says: [
          "host-1 is down, so its heartbeats stop.",
          "Nothing refills the timers now. The table notes what each server does in each term.",
        ],
      },
      {
        step: ["role", 1],
        says: [
          "host-3’s timer runs out first, a split second before host-5’s.",
          "Timers are random, from 3 to 6 seconds, so that they seldom run out together.",
        ],
      },
      {
        step: ["role", 2],
        says: [
          "host-3 becomes a candidate (a diamond) for leader of term 2.",
          "It asks for votes, and needs a majority. So far it has its own, in green: 1 of 5.",
        ],
      },
      {
        step: ["role", 3],
        says: [
          "An election can fail: here all four end up voting for themselves.",
          "Our servers’ program, pfsd, gives no vote while a timer runs. Nobody wins term 2.",
        ],
      },
      {
        step: ["role", 4],
        says: [
          "Each candidate waits for a random time, and host-2’s is the shortest.",
          "It starts term 3, and asks for votes again.",
        ],
      },
      {
        asked: ["vote-again", "The other three have already voted in term 2. May they vote again?"],
        step: ["answer"],
        says: [
          "Yes: a server has one vote in each term.",
          "All three move to term 3, and vote for host-2.",
        ],
      },
      {
        step: ["role", 5],
        says: [
          "host-2 is elected leader, with 4 of 5 votes.",
          "It sends heartbeats, and the servers work on without host-1.",
        ],
      },
    ],
  },
  {
    title: "A cut",
    time: "18:09:09",
    until: "18:10:50",
    replay: { index: 11, term: 3 },
    shows: [...LOGS, "overwritten"],
    slides: [
      {
        link: "cut",
        says: [
          "host-1 is back. What if the network fails?",
          "We are about to cut the leader off from the others, and to send it a write.",
        ],
      },
      {
        step: ["appended"],
        says: [
          "No message crosses the red line.",
          "host-2 adds write W to its log, but can’t commit it: one of five is no majority.",
        ],
      },
      {
        step: ["elected"],
        says: [
          "Without heartbeats, the other four elect host-3 in term 5.",
          "(Nobody won term 4.) host-2 hears nothing of that, and still acts as leader.",
        ],
      },
      {
        step: ["replaced"],
        says: [
          "We send write G to the other side.",
          "host-3 has a majority, and commits G as its own entry 11.",
        ],
      },
      {
        step: ["sent"],
        says: [
          "We mend the network.",
          "host-2 sends W to the others, still as the leader of term 3.",
        ],
        isOfGraph: true,
      },
      {
        step: ["refused"],
        says: [
          "host-4 refuses, because it is in the newer term 5.",
          "That deposes host-2: a leader that learns of a newer term stops leading.",
        ],
        isOfGraph: true,
      },
      {
        asked: ["which-stays", "The logs disagree about entry 11: W or G. Which stays?"],
        step: ["overwritten"],
        says: [
          "G stays: it is committed, and W never was.",
          "The leader overwrites W in host-2’s log, where a small tag recalls it.",
        ],
      },
    ],
  },
  {
    title: "A restart",
    time: "18:12:28",
    until: "18:12:35",
    replay: "return",
    shows: LOGS,
    slides: [
      {
        link: "restart",
        says: [
          "How does a follower catch up?",
          "We have crashed host-5, and it has missed write H.",
        ],
      },
      {
        step: ["lacks"],
        says: [
          "We restart host-5.",
          "It has kept its log, but not its green line. It lacks entry 12.",
        ],
      },
      {
        step: ["checks"],
        says: [
          "The leader sends entry 12, and names the entry before it.",
          "That is 11, of term 5 (framed). A follower accepts only if it has that entry too.",
        ],
      },
      {
        asked: ["accept-entry", "Compare the two frames. Will host-5 accept entry 12?"],
        step: ["accepts"],
        says: ["Yes: its entry 11 is of term 5 too.", "host-5 stores entry 12, and has caught up."],
      },
    ],
  },
  {
    title: "An old leader",
    time: "18:15:08",
    until: "18:15:15",
    replay: "return",
    shows: GRAPH,
    slides: [
      {
        link: "old-leader",
        says: [
          "Later, host-4 leads term 9, and we pause its program.",
          "The others can’t reach it, so they elect host-1, in term 11.",
        ],
      },
      {
        step: ["claims"],
        says: [
          "We let host-4 run again.",
          "It still takes itself for the leader of term 9, and sends a heartbeat to host-5.",
        ],
      },
      {
        asked: ["follow-old-leader", "Two servers now act as leader. Will host-5 follow host-4?"],
        step: ["refuses"],
        says: ["No: host-5 is in term 11.", "A server refuses every message from an older term."],
      },
      {
        step: ["follows"],
        says: [
          "host-4 hears from host-1, and follows it in term 11.",
          "There is one leader again.",
        ],
      },
    ],
  },
  {
    title: "No majority",
    time: "18:16:40",
    until: "18:19:33",
    replay: { index: 13, term: 11 },
    shows: COPIES,
    slides: [
      {
        link: "no-majority",
        says: [
          "What if most servers fail?",
          "We are about to crash three followers, and to send a write.",
        ],
      },
      {
        step: ["appended"],
        says: ["Three servers are down.", "The leader adds write Q to its log, as entry 13."],
      },
      {
        step: ["stored"],
        says: [
          "Only host-2 can store it, and two of five are no majority.",
          "Nothing can be committed until a third server is back.",
        ],
      },
      {
        step: ["elected", 1],
        says: [
          "We restart host-5. It hears no heartbeat in time, and starts term 12.",
          "That newer term deposes host-1.",
        ],
        shows: LOGS,
      },
      {
        step: ["elected", 2],
        says: [
          "After three failed elections, the three that run elect host-2.",
          "That is term 15. Q is still in its log, and still not committed.",
        ],
        shows: LOGS,
      },
      {
        step: ["stored", 1],
        says: [
          "host-2 has sent Q to host-5, which stores it.",
          "Three of five now have Q, which was made in term 11.",
        ],
      },
      {
        asked: [
          "commit-old-entry",
          "A majority has Q, from an earlier term. Does host-2 commit it?",
        ],
        step: ["stored", 1],
        link: "own-term",
        says: [
          "No: a majority is enough only for an entry of the leader’s own term.",
          "A later leader might still overwrite an older one, until a new entry is committed after it.",
        ],
      },
      {
        step: ["committed"],
        says: [
          "All five are back, and we send write M.",
          "M is of term 15. Once a majority has it, the leader commits it, and Q along with it.",
        ],
        shows: LOGS,
      },
      {
        step: ["applied"],
        says: [
          "All five carry out Q, minutes after we asked for it.",
          "We had got an error long before. A write that seems to have failed may still succeed.",
        ],
        shows: LOGS,
      },
    ],
  },
  {
    title: "Looking back",
    time: "18:18:47",
    until: "18:19:33",
    replay: "return",
    shows: LOGS,
    slides: [
      {
        step: ["lacks"],
        says: [
          "Let’s go back a minute, to host-4’s restart. How did it get Q?",
          "The new leader doesn’t know how long host-4’s log is.",
        ],
      },
      {
        step: ["checks"],
        says: [
          "The leader’s heartbeat names its last entry: 13, of term 11.",
          "host-4 checks its log for that entry.",
        ],
      },
      {
        asked: ["accept-gap", "Compare the two frames. Will host-4 accept?"],
        step: ["refuses"],
        says: ["No: its log ends at entry 12.", "It refuses, because a log must have no gaps."],
      },
      {
        step: ["checks", 1],
        says: [
          "The leader steps back by one entry.",
          "It sends entry 13, and names entry 12 as the one before it.",
        ],
      },
      {
        step: ["accepts"],
        says: [
          "Entry 12 matches, so host-4 stores Q.",
          "A leader steps back until the logs match, and sends all that follows.",
        ],
      },
    ],
  },
  {
    title: "Three rules",
    time: "18:19:33",
    until: "18:19:33",
    shows: LOGS,
    slides: [
      {
        from: "A crash",
        step: ["role", 5],
        link: "rule-1",
        says: [
          "Rule 1: A leader needs the votes of a majority.",
          "Each server has one vote in a term, so no term has two leaders.",
        ],
        shows: GRAPH,
      },
      {
        from: "A write",
        step: ["committed"],
        link: "rule-2",
        says: [
          "Rule 2: A leader commits its new entry once a majority has it.",
          "So five servers can go on with two of them down.",
        ],
        shows: COPIES,
      },
      {
        from: "A cut",
        step: ["overwritten"],
        link: "rule-3",
        says: [
          "Rule 3: The followers’ logs are made to match the leader’s.",
          "An entry like W may be overwritten, but a committed one never is.",
        ],
        shows: [...LOGS, "overwritten"],
      },
      {
        from: "A write",
        step: ["applied"],
        link: "end",
        says: [
          "That is Raft: one leader, one log, and a majority to decide.",
          "This is the end of the recorded lecture.",
        ],
      },
    ],
  },
];
