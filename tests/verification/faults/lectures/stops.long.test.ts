/** Holds the stops at which a projector's picture waits against the truth of simulated lectures. */
import { expect, test } from "vitest";
import { type Stop, StopFinder } from "#workbench/app/clicker/stops.ts";
import { instant } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { WARM_UP_MS } from "../views/trace.ts";
import { type Lecture, drawLecture, drawPlainLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";

const LOOK_EVERY_MS = 250;
const FAULTS = 4;
const SEEDS = [1, 2, 3, 4, 5, 6];

function watch(lecture: Lecture) {
  const played = play(lecture);
  const viewed = new ViewedPage(played.viewers[0]!.stream);
  const { live } = viewed.page;
  viewed.show(5_000);
  const finder = new StopFinder(live, instant(5_000));
  const stops: Stop[] = [];

  for (let ms = 5_000; ms <= lecture.lengthMs; ms += LOOK_EVERY_MS) {
    viewed.show(ms);
    stops.push(...finder.take(live, instant(ms)));
  }

  const winners = stops.flatMap((stop) => (stop.type === "election" ? stop.election.winner : []));
  const wins = played.truth.events.filter(({ type, at }) => type === "won" && at > 5_000);
  return { ...played, stops, winners, trueWinners: wins.map(({ member }) => member) };
}

test.for(SEEDS)("lecture %d stops once at each win, and at writes with their true fate", (seed) => {
  const { stops, writes, winners, trueWinners } = watch(
    drawLecture(seed, { count: FAULTS, isApart: true }),
  );
  expect(winners).toEqual(trueWinners);

  const ofEntries = stops.filter((stop) => "entry" in stop);
  for (const { at, entry } of ofEntries.filter(({ type }) => type === "waiting write")) {
    expect(writes!.of(entry)!.committedAt - WARM_UP_MS).toBeGreaterThan(at - LATE_REPORT_MS);
  }

  const ofWrites = ofEntries.filter(({ type }) => type !== "waiting write");
  const trueFates = ofWrites.map(({ entry }) =>
    writes!.of(entry)!.committedAt < Infinity ? "write" : "lost write",
  );
  expect(ofWrites.map(({ type }) => type)).toEqual(trueFates);
  expect(ofWrites).not.toEqual([]);
});

test.for(SEEDS)("lecture %d on an exporter without extensions stops once at each win", (seed) => {
  const { stops, viewers, winners, trueWinners } = watch(drawPlainLecture(seed, FAULTS));
  expect(winners).toEqual(trueWinners);

  // Its only other stops are at write requests.
  const requestTimes = new Set(
    viewers[0]!.stream.flatMap(({ at, messages }) =>
      messages.some((each) => each.type === "event" && each.details === "write-request") ? at : [],
    ),
  );
  const others = stops.filter(({ type, at }) => type !== "request" || !requestTimes.has(at));
  expect(others).toHaveLength(winners.length);
});
