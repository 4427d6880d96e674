/** Says why an entry is committed. */
import { plural } from "#viewer/core/base/index.ts";
import { type Sentence, share } from "./commit-text.ts";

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
