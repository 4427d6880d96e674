/** Shows that the judge of requests and values accepts a true table, and finds planted mistakes. */
import { expect, it } from "vitest";
import { scoreClients } from "./client-lecture.ts";
import { type Lecture, drawLecture } from "./lecture.ts";

const LECTURE: Lecture = {
  ...drawLecture(3),
  faults: [{ kind: "split", target: "leader", from: 2_000, until: 32_000, choice: 0 }],
  lengthMs: 36_000,
  lateAt: 30_000,
};

it("finds no mistake in the page's table and values", () => {
  expect(scoreClients(LECTURE).mistakes).toEqual([]);
});

it("doesn't take the refusal of an attempt that was given up for that of its retry", () => {
  const frozen = drawLecture(511_190_438);
  const { claims, mistakes } = scoreClients({
    ...frozen,
    faults: frozen.faults.slice(0, 1),
    lengthMs: 30_000,
  });
  expect(claims.join()).toContain('"retryOf":10,"serial":10,"answer":"ok"');
  expect(mistakes).toEqual([]);
});

it.each([
  ["wrong value", '"stored":"x = ', '"stored":"x = 1'],
  ["wrong answer", '"answer":"none"', '"answer":"refused"'],
  ["wrong obstacle", '"no-majority"', '"frozen"'],
  ["wrong outcome", '"uncommitted"', '"lost"'],
  ["wrong outcome", '"current"', '"stale"'],
  ["changed answer", '"outcome":"uncommitted"', '"outcome":"uncommitted","answer":"refused"'],
  ["confirmed write lost", '"committed"', '"lost"'],
  ["wrong serial number", '"serial":', '"serial":1'],
  ["wrong serial number", '"outcome":"committed"', '"outcome":"committed","forgotten":true'],
  ["no row", '"local-read"', '"other"'],
])("finds '%s' if %s becomes %s", (flaw, said, planted) => {
  const { mistakes } = scoreClients(LECTURE, (wire) => wire.replaceAll(said, planted));
  expect(mistakes.map(({ text }) => text.split(":")[0])).toContain(flaw);
});
