/** The title, the section of the paper and the advice for each rule that is checked. */
import type { RuleKind } from "#workbench/core/history/detect/violation.ts";

interface Rule {
  readonly title: string;
  /** The section of the extended Raft paper. */
  readonly section: string;
  /** What to look for in the program. */
  readonly advice: string;
  /**
   * A violation is only a note: it is not unsafe by itself, or unreported messages may explain it.
   */
  readonly isNote?: true;
}

export const RULES: Readonly<Record<RuleKind, Rule>> = {
  "two-leaders": {
    title: "Two leaders in one term",
    section: "§5.2",
    advice:
      "Count a vote only in the term that asked for it, and check that the node still leads " +
      "each time that it builds a message.",
  },
  "unelected-leader": {
    title: "Acts as leader without an election",
    section: "§5.2",
    advice:
      "Each time that a message is built, check under the same lock that the node still leads.",
    isNote: true,
  },
  "too-few-votes": {
    title: "Leads without a majority of the votes",
    section: "§5.2",
    advice:
      "Count only votes that were granted in this term, each once. A majority is more than half " +
      "of all nodes, the candidate included.",
  },
  "two-votes": {
    title: "Two votes in one term",
    section: "§5.2",
    advice: "Clear votedFor only when the term grows, and persist it before the node answers.",
  },
  "stale-vote": {
    title: "Vote for a log that is behind",
    section: "§5.4.1",
    advice:
      "Compare the last terms first, and the lengths only if those are equal. After a restart, " +
      "check that the voter has its whole log again.",
  },
  "missing-entry": {
    title: "Leader lacks a committed entry",
    section: "§5.4",
    advice:
      "Check how voters compare logs, when entries are committed, and that logs are persisted.",
  },
  "log-mismatch": {
    title: "Logs differ where they must match",
    section: "§5.3",
    advice:
      "A follower must check prevLogIndex and prevLogTerm, then put each entry at its own index. " +
      "A leader must take both from the entry before those that it sends.",
  },
  "unmade-entry": {
    title: "Follower has an entry that its leader never made",
    section: "§5.3",
    advice: "A message may come twice: append only the entries that the log does not have yet.",
  },
  "replaced-entry": {
    title: "Committed entry replaced",
    section: "§5.4.3",
    advice: "Cut a log only where an entry conflicts: a late message may have fewer entries.",
  },
  "relabelled-entry": {
    title: "An entry is stored under another term",
    section: "§5.3",
    advice:
      "Write once. Until then the leader sends the entry again and again. The follower still counts for commits.",
    isNote: true,
  },
  "lost-entry": {
    title: "Node lost an entry",
    section: "§5.3",
    advice:
      "Persist the log at each change, and cut it only where an entry conflicts. After a " +
      "snapshot, the last index and term may be those of the snapshot.",
  },
  "old-term-commit": {
    title: "Entry of an old term committed",
    section: "§5.4.2",
    advice: "Count copies only of entries of the leader's own term.",
  },
  "early-commit": {
    title: "Entry committed without a majority",
    section: "§5.3",
    advice:
      "Set matchIndex from the request that was answered, reset it after each election, and " +
      "count each follower once.",
    isNote: true,
  },
  "contradictory-message": {
    title: "Message contradicts itself",
    section: "§5.3",
    advice:
      "Build a message under one lock, after checking that term and role are still the same. If " +
      "terms go back in the log itself, a follower has appended entries that it already had.",
  },
  "different-commands": {
    title: "Different commands applied at one index",
    section: "§5.4.3",
    advice:
      "A follower may commit only as far as the request has shown its log to match: the smaller " +
      "of leaderCommit and the index of the last new entry. It must replace each entry that " +
      "conflicts, and keep its log over a restart.",
  },
  "applied-out-of-order": {
    title: "Commands applied out of order",
    section: "§5.3",
    advice: "Apply entries and snapshots from one place, and move lastApplied with each of them.",
  },
  "forgotten-term": {
    title: "Node forgot its term in a restart",
    section: "§5.1",
    advice: "Persist the term at each change, and read it back before the node does anything.",
    isNote: true,
  },
  "old-term-accepted": {
    title: "Request of an old term accepted",
    section: "§5.1",
    advice: "Refuse a request whose term is older than the node's own.",
    isNote: true,
  },
  "old-term-reply": {
    title: "Reply with an older term than its request",
    section: "§5.1",
    advice: "Take over a newer term first, even to refuse the request, and then fill in the reply.",
    isNote: true,
  },
  "ignored-term": {
    title: "Leader ignored a newer term",
    section: "§5.1",
    advice: "Become a follower at any message with a newer term, also a reply.",
    isNote: true,
  },
  "endless-elections": {
    title: "Elections without end",
    section: "§5.2",
    advice: "Draw a new random timeout for each election, and clear votedFor when the term grows.",
  },
  "failed-elections": {
    title: "Elections fail until the end",
    section: "§5.2",
    advice: "See who refuses whom, and who never stands.",
    isNote: true,
  },
  "unused-majority": {
    title: "Elected, but not seen to lead",
    section: "§5.2",
    advice: "Count the candidate's own vote, and don't wait for the replies of the others.",
    isNote: true,
  },
  "needless-elections": {
    title: "Elections despite heartbeats",
    section: "§5.2",
    advice: "Restart the election timer at each message of the current leader.",
    isNote: true,
  },
  "restarted-timer": {
    title: "Refused vote restarted a timer",
    section: "§5.2",
    advice: "Restart the election timer only if the vote is granted.",
    isNote: true,
  },
  "silent-leader": {
    title: "Leader sends no heartbeats",
    section: "§5.2",
    advice: "Send to each follower by itself, and hold no lock while a call or a channel waits.",
    isNote: true,
  },
  "stuck-commit": {
    title: "Commit index stands still",
    section: "§5.3",
    advice: "After each successful reply, move matchIndex and count again, the leader included.",
    isNote: true,
  },
  stalled: {
    title: "Where progress stopped",
    section: "§5",
    advice: "",
    isNote: true,
  },
};
