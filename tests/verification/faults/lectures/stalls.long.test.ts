/** A viewer's tab is suspended, and then reads all that has waited at once, without timestamps. */
import { expect, it } from "vitest";
import { situationInView } from "#workbench/app/store/index.ts";
import { SourceClock } from "#workbench/app/store/source-clock.ts";
import { DELAY_TICK_MS, OwnDelay, instant } from "#viewer/core/base/index.ts";
import { boundOf } from "#workbench/core/history/detect/incidents/index.ts";
import type { Stream } from "../../laws/stream.ts";
import { type Claim, claimText, claimsOfIncident, isSpell } from "./claims.ts";
import { type Hearing, judgeClaim } from "./judge-claims.ts";
import { drawLecture } from "./lecture.ts";
import { type PlayedLecture, play } from "./play.ts";
import { watchedIn } from "./score.ts";
import { type Card, ViewedPage } from "./surfaces.ts";

const STALL_MS = 12_000;
/** How long the page takes to read what has waited. */
const BURST_MS = 200;

function suspended(stream: Stream, wakeAt: number): Stream {
  const from = wakeAt - STALL_MS;
  return stream.map((line) => {
    const share = (line.at - from) / (STALL_MS + BURST_MS);
    return {
      ...line,
      at: share > 0 && share < 1 ? wakeAt + share * BURST_MS : line.at,
      messages: line.messages.map((message) => {
        const { ts: _, ...undated } = message;
        return undated;
      }),
    };
  });
}

function mistakesIn(claims: readonly Claim[], hearing: Hearing): readonly string[] {
  return claims.flatMap((claim) => {
    const ruling = judgeClaim(claim, hearing);
    return ruling === undefined ? [] : `${ruling}: ${claimText(claim)}`;
  });
}

/** A card with something that was heard late dates no step. Its exact lengths must still be true. */
function mistakesOn({ claims, incidents }: Card, hearing: Hearing): readonly string[] {
  if (incidents.every(({ heardAfter }) => heardAfter === undefined)) {
    return mistakesIn(claims, hearing);
  }

  const exact = incidents.filter((each) => boundOf([each]) === "exact");
  const ongoing = claims.filter(
    (each) => isSpell(each) && each.until === undefined && each.mayBeginEarlier,
  );

  return [
    ...mistakesIn(claims, { ...hearing, delayMs: hearing.delayMs + STALL_MS }),
    ...mistakesIn([...exact.flatMap(claimsOfIncident), ...ongoing], hearing),
  ];
}

function headerClaims({ page }: ViewedPage, now: number): readonly Claim[] {
  const { kind, begin, beganUnseen, viewer } = situationInView(page.store.getState(), instant(now));
  if (kind !== "leaderless" || begin === undefined) return [];
  const bounds = { mayBeginEarlier: beganUnseen === true, mayEndEarlier: false, mayEndLater: true };
  return [
    { type: "no leader", members: [], other: viewer?.uuid, from: begin, until: now, ...bounds },
  ];
}

/** Reads the page soon after it wakes, and again when it has had time to find causes. */
function watch({ viewers, truth, delayMs }: PlayedLecture, wakeAt: number) {
  const viewer = viewers[0]!;
  let now = wakeAt - STALL_MS;
  const delay = new OwnDelay(() => now);
  const page = new ViewedPage(suspended(viewer.stream, wakeAt), new SourceClock(() => now, delay));

  const runAt = (at: number): void => {
    now = at;
    delay.tick();
    page.show(at);
  };

  runAt(now);
  runAt(wakeAt);
  const watchedAt = watchedIn(viewer);

  return [2_000, 10_000].map((ms) => {
    for (let at = now + DELAY_TICK_MS; at <= wakeAt + ms; at += DELAY_TICK_MS) runAt(at);
    const hearing = { truth, delayMs, now, watchedAt };
    const cards = page.cardsAt(now).filter(({ end = now }) => end >= wakeAt - STALL_MS);
    const mistakes = [
      ...cards.flatMap((card) => mistakesOn(card, hearing)),
      ...mistakesIn(headerClaims(page, now), hearing).map((text) => `header ${text}`),
    ];
    return { cards, mistakes: mistakes.map((text) => `awake at ${wakeAt / 1_000}, ${text}`) };
  });
}

// These seeds give one lecture of each source.
it.each([0, 1, 2])("invents no time in lecture %i", (seed) => {
  const lecture = drawLecture(seed, { count: 2, isApart: true });
  const played = play({ ...lecture, lateAt: Infinity, reloadAt: Infinity });
  // The stalls hide a fault's beginning, or its repair.
  const wakes = lecture.faults.flatMap(({ from, until }) => [from + 9_000, until + 9_000]);
  const readings = wakes.flatMap((at) => watch(played, at));
  expect([...new Set(readings.flatMap(({ mistakes }) => mistakes))]).toEqual([]);
  expect(readings.flatMap(({ cards }) => cards)).not.toEqual([]);
});
