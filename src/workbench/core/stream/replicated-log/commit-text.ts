/** Says why an entry is committed, or why it has to wait. */
import { inWords, plural } from "#viewer/core/base/index.ts";

export interface Sentence {
  readonly headline: string;
  readonly explanation: string;
}

type CommitReason =
  | {
      readonly leader: string;
      readonly copies: number;
      readonly voters: number;
      /** The lowest index, if several entries are committed together. */
      readonly first?: number;
    }
  | { readonly withIndex: number };

/**
 * Says why an entry is committed: a majority has it, or a later entry commits it too. Both name
 * Raft's rule that a leader counts the copies only of entries from its own term.
 */
export function commitSentence(index: number, reason: CommitReason): Sentence {
  if ("withIndex" in reason) {
    return {
      headline: `Entry ${index} is committed with entry ${reason.withIndex},`,
      explanation: "which is from the leader’s own term.",
    };
  }

  const { leader, copies, voters, first = index } = reason;
  const which = first < index ? `Entries ${first} to ${index} are` : `Entry ${index} is`;
  const stored = `${share(copies, voters)} ${plural(copies, "has", "have")} stored ${first < index ? `entry ${index}` : "it"}`;

  return {
    headline: `${which} committed:`,
    explanation: `${stored}, and it is from ${leader}’s own term.`,
  };
}

/** Says why copies don't commit an entry that the leader of `term` has inherited, and what does. */
export function whyEarlierTermWaits(term: number): string {
  return `It is from an earlier term, so it commits only with an entry of term ${term}, such as the next write.`;
}

/** A count in words: "three of five", or "three members" if the voters are unknown. */
export function share(count: number, voters: number): string {
  if (voters === 0) return `${inWords(count)} ${plural(count, "member")}`;
  return voters > 9 || count === 0
    ? `${count} of ${voters}`
    : `${inWords(count)} of ${inWords(voters)}`;
}
