/**
 * The rules of Raft that can be switched off. Doing so shows students what a rule is for, and tests
 * that the checks notice its absence.
 */

/** The properties of the paper's Figure 3, linearizability and liveness. */
export type RaftProperty =
  | "ElectionSafety"
  | "LeaderAppendOnly"
  | "LogMatching"
  | "LeaderCompleteness"
  | "StateMachineSafety"
  | "Linearizability"
  | "Liveness";

interface FaultDescription {
  readonly title: string;
  /** Explains to a student which rule is left out. */
  readonly sentence: string;
  readonly violates: RaftProperty;
  /** Options without which the rule has no effect. */
  readonly requires?: {
    readonly preVote?: true;
    readonly checkQuorum?: true;
    readonly readOnly?: "lease";
  };
}

const DESCRIPTIONS = {
  // Elections and terms.
  "votes-twice": {
    title: "Votes twice",
    sentence: "A node votes for whoever asks, even when it has voted for another in this term.",
    violates: "ElectionSafety",
  },
  "forgets-vote": {
    title: "The vote is not written down",
    sentence: "A node does not write its vote to disk, and after a crash it can vote again.",
    violates: "ElectionSafety",
  },
  "forgets-term": {
    title: "The term is not written down",
    sentence: "After a crash a node is back in the term of its last entry, and votes anew.",
    violates: "ElectionSafety",
  },
  "votes-for-outdated": {
    title: "No up-to-date check",
    sentence:
      "A node votes for a candidate even when the candidate's log lacks entries of its own.",
    violates: "LeaderCompleteness",
  },
  "counts-old-votes": {
    title: "Counts votes of old terms",
    sentence:
      "A candidate counts every vote that arrives, even one that was given in an older term.",
    violates: "ElectionSafety",
  },
  "keeps-votes": {
    title: "Keeps votes from the last election",
    sentence: "A candidate that starts a new election keeps the votes of the one before.",
    violates: "ElectionSafety",
  },
  "counts-refused-votes": {
    title: "Every answer is a vote",
    sentence: "A candidate counts a refused vote like a granted one.",
    violates: "ElectionSafety",
  },
  "minority-elects": {
    title: "Half is enough",
    sentence: "Half of the voters, rounded down, make a quorum; it takes one more for a majority.",
    violates: "ElectionSafety",
  },
  "same-term-election": {
    title: "Stands again in the same term",
    sentence: "A candidate does not begin a new term, and votes for itself in one it has voted in.",
    violates: "ElectionSafety",
  },
  "transfer-votes-twice": {
    title: "The successor votes twice",
    sentence: "A node that the leader asks to take over stands in the term that it has voted in.",
    violates: "ElectionSafety",
  },
  "keeps-leading": {
    title: "Does not step down",
    sentence:
      "A leader that hears of a higher term takes the term over, and goes on leading in it.",
    violates: "ElectionSafety",
  },
  "pre-vote-elects": {
    title: "A pre-vote is a vote",
    sentence:
      "Who would be elected leads at once, without the election that the pre-vote asks for.",
    violates: "ElectionSafety",
    requires: { preVote: true },
  },
  "fixed-timeouts": {
    title: "All timeouts are equal",
    sentence: "Election timeouts are not random: the nodes stand together and split the vote.",
    violates: "Liveness",
  },

  // Logs, commits, snapshots, reads and the disk.
  "commits-old-terms": {
    title: "Commits old terms by counting",
    sentence: "A leader commits an entry of an older term as soon as a majority has it (Figure 8).",
    violates: "LeaderCompleteness",
  },
  "acknowledges-before-disk": {
    title: "Answers before it writes",
    sentence: "A node says that it has entries before they are on disk; a crash takes them away.",
    violates: "LeaderCompleteness",
  },
  "forgets-tail": {
    title: "The end of the log is lost",
    sentence: "A node that starts again has lost the last entry that it had written.",
    violates: "LeaderCompleteness",
  },
  "truncates-at-first": {
    title: "Cuts without a conflict",
    sentence:
      "A follower drops all behind the first entry of a message, even when nothing differs.",
    violates: "LeaderCompleteness",
  },
  "skips-consistency-check": {
    title: "No consistency check",
    sentence: "A follower appends without looking whether the entry before is the leader's.",
    violates: "LogMatching",
  },
  "heartbeat-commits-all": {
    title: "Heartbeats commit everything",
    sentence: "A heartbeat commits a follower's entries, even those that differ from the leader's.",
    violates: "StateMachineSafety",
  },
  "commits-on-receipt": {
    title: "Commits at once",
    sentence: "A follower takes every entry that it receives for committed.",
    violates: "StateMachineSafety",
  },
  "counts-sent": {
    title: "Sent is stored",
    sentence: "A leader counts an entry as stored on a follower as soon as it has sent it.",
    violates: "LeaderCompleteness",
  },
  "counts-refused-appends": {
    title: "Every answer is an acknowledgement",
    sentence: "A leader counts a refused append-entries like one that was done.",
    violates: "LeaderCompleteness",
  },
  "overwrites-own-log": {
    title: "The leader overwrites",
    sentence: "A leader puts a new entry behind the committed ones, over those that are not yet.",
    violates: "LeaderAppendOnly",
  },
  "accepts-old-terms": {
    title: "Obeys an outdated leader",
    sentence: "A follower appends what a leader of an older term sends.",
    violates: "LeaderCompleteness",
  },
  "old-snapshot-wipes-log": {
    title: "An old snapshot wipes the log",
    sentence: "A follower takes every snapshot, even one that is older than what it has committed.",
    violates: "LeaderCompleteness",
  },
  "snapshot-keeps-tail": {
    title: "A snapshot keeps the tail",
    sentence: "A follower keeps and acknowledges entries after a snapshot that contradicts them.",
    violates: "StateMachineSafety",
  },
  "reads-without-quorum": {
    title: "Reads without asking",
    sentence: "A leader answers a read at once, without making sure that it still leads.",
    violates: "Linearizability",
  },
  "reads-before-commit": {
    title: "Reads too early",
    sentence: "A new leader answers reads before it has committed anything of its own term.",
    violates: "Linearizability",
  },
  "lease-never-ends": {
    title: "A lease without end",
    sentence: "A leader reads by its lease, but does not check that a quorum still hears it.",
    violates: "Linearizability",
    requires: { checkQuorum: true, readOnly: "lease" },
  },

  // Membership changes.
  "two-changes-at-once": {
    title: "Two changes at once",
    sentence: "A leader takes the next change of members before the one before is applied.",
    violates: "LeaderCompleteness",
  },
  "changes-before-own-entry": {
    title: "A change before the no-op",
    sentence: "A new leader changes members before an entry of its own term is committed.",
    violates: "LeaderCompleteness",
  },
  "many-changes-in-one-step": {
    title: "Many changes in one step",
    sentence: "Several voters are changed in one step, without the joint membership in between.",
    violates: "ElectionSafety",
  },
  "new-voters-decide": {
    title: "Only the new voters decide",
    sentence: "While the membership is joint, the majority of the old voters is not asked.",
    violates: "ElectionSafety",
  },
  "learners-count": {
    title: "Learners count",
    sentence: "A leader counts learners like voters when it commits.",
    violates: "LeaderCompleteness",
  },
  "snapshot-without-membership": {
    title: "A snapshot without members",
    sentence:
      "A snapshot does not tell who the members are: the membership is that of the one before.",
    violates: "ElectionSafety",
  },
} as const satisfies Readonly<Record<string, FaultDescription>>;

export type FaultId = keyof typeof DESCRIPTIONS;

export interface Fault extends FaultDescription {
  readonly id: FaultId;
}

export const FAULTS: readonly Fault[] = Object.entries(DESCRIPTIONS).map(([id, description]) => ({
  id: id as FaultId,
  ...description,
}));
