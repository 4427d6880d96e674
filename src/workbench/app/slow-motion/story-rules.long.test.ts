/** The rules that every step of slow motion follows, held against all recorded lectures. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { replaysIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { linkedReplays } from "#tests/support/app/linked-replays.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";

const LECTURES = readdirSync(new URL("../../../../tests/fixtures/lectures/", import.meta.url))
  .filter((file) => file.endsWith(".ndjson.gz"))
  .map((file) => file.replace(".ndjson.gz", ""));

function sentenceOf({ headline, explanation }: ReplayStep): string {
  return `${headline} ${explanation}`.trim();
}

/** Whether all arrows begin or end at one member. */
function isOneFan({ requests, messages }: ReplayStep): boolean {
  const arrows = [...requests, ...messages];
  const ends = arrows.slice(0, 1).flatMap(({ source, target }) => [source, target]);
  return (
    arrows.length === 0 ||
    ends.some((end) => arrows.every(({ source, target }) => source === end || target === end))
  );
}

/** A step gets one label for each answer that its new arrows carry. */
function hasOneLabel({ messages }: ReplayStep): boolean {
  return new Set(messages.map(({ vote }) => vote)).size <= 1;
}

test.each(LECTURES)("the steps of %s are short, and draw one fan with one label", (name) => {
  const { live } = watchRun(`../lectures/${name}`);
  const elections = replaysIn(live).map(({ replay }) => replay?.folded ?? []);
  const steps = [...elections, ...linkedReplays(live, name).map((each) => each.steps)].flat();
  expect(steps.length).toBeGreaterThan(0);

  expect(steps.map(sentenceOf).filter((text) => text.split(" ").length > 14)).toEqual([]);
  expect(steps.filter((step) => !isOneFan(step) || !hasOneLabel(step)).map(sentenceOf)).toEqual([]);

  for (const folded of elections) {
    const habits = folded.filter(({ explanation }) => explanation.includes("pfsd"));
    expect(habits.length).toBeLessThanOrEqual(1);
  }
});
