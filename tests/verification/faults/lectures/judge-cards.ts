/** Finds claims that may each be true, but are joined or parted wrongly. */
import type { Stream } from "../../laws/stream.ts";
import { REPORTS_MS } from "./agreement.ts";
import { type Claim, isSpell } from "./claims.ts";
import { type Hearing, between, longestRun, momentsIn, testOf, trueTimes } from "./judge-claims.ts";
import type { Card } from "./surfaces.ts";

const EFFECTS: ReadonlySet<Claim["type"]> = new Set([
  "no leader",
  "two leaders",
  "no majority",
  "lacks majority",
  "no commit",
  "won",
]);

/** A cause may be noticed after its effect, but must not have happened after it. */
export function* lateCauses(
  cards: readonly Pick<Card, "causeClaim" | "claims">[],
  hearing: Hearing,
): Generator<string> {
  for (const { causeClaim: cause, claims } of cards) {
    if (cause === undefined || EFFECTS.has(cause.type)) continue;
    const effect = claims.find((each) => EFFECTS.has(each.type) && precedes(each, cause, hearing));
    if (effect !== undefined) yield `${beginText(cause)} is blamed for ${beginText(effect)}`;
  }
}

function precedes(effect: Claim, cause: Claim, { truth, watchedAt }: Hearing): boolean {
  const before = momentsIn(truth, effect.from, cause.from);
  const causedAt = isSpell(cause)
    ? (before.find(testOf(cause, watchedAt))?.at ?? cause.from)
    : Math.min(cause.from, ...trueTimes(cause, truth));
  if (!isSpell(effect)) return effect.from < causedAt - REPORTS_MS;
  return longestRun(between(before, effect.from, causedAt), testOf(effect, watchedAt)) > REPORTS_MS;
}

/**
 * Finds a time without a leader that ends and soon begins again, though nobody led in between.
 * Only a viewer who lost the connection can't know that.
 */
export function* brokenOutages(
  claims: readonly Claim[],
  stream: Stream,
  { truth, delayMs }: Hearing,
): Generator<string> {
  const outages = claims
    .filter(isSpell)
    .filter(({ type }) => type === "no leader")
    .toSorted((a, b) => a.from - b.from);
  for (const [index, next] of outages.entries()) {
    const end = outages[index - 1]?.until;
    if (end === undefined || next.from > end + delayMs) continue;
    const since = end - delayMs;
    const until = next.from + 1;
    const wasLed =
      momentsIn(truth, since, until).some(({ claimants }) => claimants.length > 0) ||
      between(truth.events, since, until).some(({ type }) => type === "won");
    const wasLost = between(stream, since, until).some(({ gap }) => gap !== undefined);
    if (!wasLed && !wasLost) yield `${beginText(next)} only continues the outage before it`;
  }
}

function beginText({ type, members, from }: Claim): string {
  return `"${[type, ...members].join(" ")}" at ${(from / 1_000).toFixed(1)}`;
}
