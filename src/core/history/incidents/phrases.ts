/** Phrases that the kinds of incident share. */
import { type Duration, type Instant, listOf } from "../../base/index.ts";
import { formatDuration } from "../../stream/analysis/index.ts";
import type { MessageLosses, RankedStep, SentenceContext } from "./incident.ts";

export const CAUSE_UNKNOWN = "The cause is unknown.";

/** Says why a leader was lost if the source gave no cause: a probable partition, or “unknown”. */
export function unreportedCause(
  uuid: string,
  at: Instant,
  { wasSplitOff, nameOf }: SentenceContext,
): string {
  return wasSplitOff?.(uuid, at) === true
    ? `The cluster had split, and ${nameOf(uuid)} was probably cut off from the majority.`
    : CAUSE_UNKNOWN;
}

/**
 * Returns a phrase such as “ for 3.7 s”. If only a part of the time was seen (`isPart`), it adds
 * “or longer”, or returns "" if that part has no length.
 */
export function durationPhrase(word: string, lasted: Duration, isPart: boolean): string {
  if (isPart && roundsToZero(lasted)) return "";
  return ` ${word} ${formatDuration(lasted)}${isPart ? " or longer" : ""}`;
}

/** Whether the duration would be written as “0 ms”. */
export function roundsToZero(span: Duration): boolean {
  return Math.round(span) === 0;
}

const NAMES = 4;

/** Joins names as “a, b and c”, and shortens a long list to “a, b, c, d and 9 more”. */
export function namesText(names: readonly string[]): string {
  const more = names.length - NAMES;
  return listOf(more > 1 ? [...names.slice(0, NAMES), `${more} more`] : names);
}

export function unseenEndStep(at: Instant): RankedStep {
  return { at, status: "unknown", text: "what came next was not seen", rank: 3, isOpenEnd: true };
}

/** Counts a node's messages during a group of incidents, and how many of them were lost. */
export function lossesIn(uuid: string, { group, now, lossesOf }: SentenceContext): MessageLosses {
  return lossesOf?.(uuid, group.begin, group.end ?? now) ?? { total: 0, lost: 0 };
}

/** Returns a phrase such as “: 12 of 14 messages lost”, or "" if the node lost none. */
export function lossText(uuid: string, story: SentenceContext): string {
  const { lost, total } = lossesIn(uuid, story);
  return lost === 0 ? "" : `: ${lost} of ${total} messages lost`;
}
