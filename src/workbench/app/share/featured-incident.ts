/** Chooses the incident that a shared time range is about, and the instant that tells it best. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Election, Episode } from "#workbench/core/history/explain/index.ts";
import { isOutage, mainIncident } from "#workbench/core/history/tell/cards/index.ts";

const ABOUT_ELECTIONS: ReadonlySet<string> = new Set([
  "leaderless",
  "leader-change",
  "election",
  "flapping",
]);
/** By this time after a win, the other members are reported as followers. */
const SETTLED_MS = 1_000;

/** Prefers an outage: it matters more than the failure of the node that caused it. */
export function featuredCard<Card extends Episode>(cards: readonly Card[]): Card | undefined {
  return cards.findLast(isOutage) ?? cards.at(-1);
}

/** The election that settled a card's incident. Undefined if its title is about something else. */
export function settlingElection(card: Episode, last: Instant): Election | undefined {
  const { type, end, cutOff } = mainIncident(card, last);
  const isSettled = type === "flapping" || (end !== undefined && cutOff !== true);
  if (!ABOUT_ELECTIONS.has(type) || !isSettled) return undefined;
  return card.elections.findLast(({ winner, to }) => winner !== undefined && to !== undefined);
}

/** The middle of the incident that a card's title names, or `last` if that still goes on. */
export function middleOfIncident(card: Episode, last: Instant): Instant {
  const { begin, end } = mainIncident(card, last);
  return end === undefined ? last : instant((begin + end) / 2);
}

/**
 * The instant at which to show the election that was won at about `wonAt`: just after its win, and
 * before the next one begins.
 */
export function instantAfterWin(
  elections: readonly Election[],
  wonAt: number,
  last: Instant,
): Instant | undefined {
  const [won] = elections
    .flatMap(({ winner, to }) => (winner === undefined || to === undefined ? [] : to))
    .toSorted((a, b) => Math.abs(a - wonAt) - Math.abs(b - wonAt));
  if (won === undefined) return undefined;

  const next = elections.find(({ from }) => from > won)?.from ?? Infinity;
  return instant(Math.min(last, won + SETTLED_MS, (won + next) / 2));
}

/**
 * The instant at which the page's sentence tells of a card's incident: just after the election that
 * settled it, or else while it lasts.
 */
export function tellingInstant(card: Episode, last: Instant): Instant {
  const wonAt = settlingElection(card, last)?.to;
  if (wonAt !== undefined) return instant(Math.min(last, wonAt + SETTLED_MS));
  return mainIncident(card, last).cutOff === true ? last : middleOfIncident(card, last);
}
