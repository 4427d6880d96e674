/** What the last lines of real outages still show. */
import { expect, it } from "vitest";
import { readLines, sampleLogs, terminalTextOf } from "../support/server/log-samples.ts";

function answerToTails(folder: string, length: number, only = ""): string {
  const tails = Object.entries(sampleLogs(folder))
    .filter(([file]) => file.startsWith(only))
    .map(([file, lines]) => [file, lines.slice(-length)] as const);
  return terminalTextOf(readLines(Object.fromEntries(tails))).replaceAll(/\s+/g, " ");
}

it("the outage is still found, and the gap is named", () => {
  const text = answerToTails("outages/quorum-lost-leader-lives-etcd", 40);
  expect(text).toMatch(/^No leader since 02:01:54 or earlier\./);
  expect(text).toContain("No log covers 02:00:40 to 02:01:51.");
});

it("a reign doesn't last through terms of which no line tells", () => {
  expect(answerToTails("outages/etcd-rotated", 40)).toMatch(/term 3: \S+ to some time between/);
});

it("no stream keeps its leader across a gap", () => {
  expect(answerToTails("outages/nats-two-replicas", 15)).toContain("2 more have no known leader");
});

it("a rejected certificate counts, however little of it the lines show", () => {
  expect(answerToTails("repaired/nomad-certificate", 15, "nomad-1")).toContain("peer certificate");
});

it("a quota alarm is quoted with its name", () => {
  expect(answerToTails("outages/nospace-a", Infinity)).toContain("alarm raised: NOSPACE");
});
