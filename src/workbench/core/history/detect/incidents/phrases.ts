/** Phrases that the kinds of incident share. */
import {
  type Duration,
  type Instant,
  listOf,
  formatDuration,
  formatWholeSeconds,
} from "#viewer/core/base/index.ts";
import type { IncidentBase, MessageLosses, RankedStep, SentenceContext } from "./incident.ts";

export const CAUSE_UNKNOWN = "The cause is unknown.";

/** How the true length of something relates to the time for which it was seen. */
export type Bound = "exact" | "or longer" | "or less" | "none";

export function boundOf(
  spells: readonly Pick<IncidentBase, "beganUnseen" | "cutOff" | "endedUnseen" | "heardAfter">[],
): Bound {
  const mayBeLonger = spells.some(
    ({ beganUnseen, cutOff, heardAfter }) => beganUnseen ?? cutOff ?? heardAfter !== undefined,
  );
  if (spells.some(({ endedUnseen }) => endedUnseen)) return mayBeLonger ? "none" : "or less";
  return mayBeLonger ? "or longer" : "exact";
}

/** Writes a length, such as “3.7 s or longer”. It is empty if the bound says nothing. */
export function lengthText(lasted: Duration, bound: Bound): string {
  if (bound === "none" || (bound !== "exact" && roundsToZero(lasted))) return "";
  return `${formatDuration(lasted)}${bound === "exact" ? "" : ` ${bound}`}`;
}

/** Whether the duration would be written as “0 ms”. */
export function roundsToZero(span: Duration): boolean {
  return Math.round(span) === 0;
}

/** The caveat for an incident whose beginning was heard late. Empty for any other. */
export function heardLateText({ heardAfter, wasBehind }: IncidentBase): string {
  if (heardAfter === undefined) return "";
  if (wasBehind) return "This was read while the page was behind, so its times are uncertain.";

  const silence = formatWholeSeconds(heardAfter) || formatDuration(heardAfter);
  return `This was heard after ${silence} without data, so its times and order are uncertain.`;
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
function lossesIn(uuid: string, { group, now, lossesOf }: SentenceContext): MessageLosses {
  return lossesOf?.(uuid, group.begin, group.end ?? now) ?? { total: 0, lost: 0 };
}

/** Returns a phrase such as “: 12 of 14 messages lost”, or "" if the node lost none. */
export function lossText(uuid: string, story: SentenceContext): string {
  const { lost, total } = lossesIn(uuid, story);
  return lost === 0 ? "" : `: ${lost} of ${total} messages lost`;
}
