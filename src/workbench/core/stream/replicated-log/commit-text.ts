/** Says how many members have an entry, and why it has to wait. */
import { inWords, plural } from "#viewer/core/base/index.ts";

export interface Sentence {
  readonly headline: string;
  readonly explanation: string;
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
