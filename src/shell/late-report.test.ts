/** An exporter reports its leader's death late, so the report alone never dates the outage. */
import { expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";

const STEADY = Array.from({ length: 12 }, () => 1_000);

/** Returns the header 1.4 s after a report that comes this long after the last heartbeat. */
function headlineAfter(intervals: readonly number[], lateMs: number): string {
  const states = ["leader", "current|follower", "follower", "follower", "follower"];
  const { environment, callFollowers, change, seen } = watchExporter({ states });
  for (const ms of intervals) {
    environment.pass(ms);
    callFollowers("a", "heartbeat");
  }

  environment.pass(lateMs);
  change("a", "leader|inactive");
  environment.pass(1_400);
  change("c", "candidate");
  environment.pass(20);
  return seen().headline.replaceAll(/\s/g, " ");
}

it.each([
  ["steady heartbeats", STEADY, 2_000, "3 s"],
  ["steady heartbeats, and a prompt report", STEADY, 900, "1 s"],
  ["writes between heartbeats", STEADY.flatMap(() => [200, 200, 1_000]), 900, "1 s"],
  ["two late heartbeats", [...STEADY, 1_500, 500, 1_400, 600, 1_000], 2_000, "1 s or longer"],
  ["a long stall", [...STEADY, 6_000, 1_000], 2_000, "1 s or longer"],
  ["too few heartbeats", [1_000, 1_000], 2_000, "1 s or longer"],
  ["too few heartbeats, of which one has just come", [1_000, 1_000], 100, "1 s"],
  ["no heartbeats", [], 20_000, "1 s or longer"],
])("gives a true length after %s", (_, intervals, lateMs, length) => {
  expect(headlineAfter(intervals, lateMs)).toBe(`No leader for ${length}`);
});
