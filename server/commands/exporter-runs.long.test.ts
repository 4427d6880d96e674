/** Holds `history` against recordings of exporters, also cut off in the middle of a trouble. */
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";

/** Each of its leaders was killed, frozen or cut off, or deposed by a member that came back. */
const NO_CHURN = pattern`^Healthy(?!.*leader change)${winSource(".*", { term: 28 })}`;

it.each([
  ["unknown-state-word", undefined, /^node-1 claims to lead, but no majority is known/],
  ["pfsd-follower-view", undefined, /host-1, term 1: .* to 11:58:22.\d+ host-2/],
  ["pfsd-frozen-leader", "12:00:50", /^No leader since 12:00:42\./],
  ["pfsd-frozen-leader", undefined, /^host-1 leads, but host-2 is unreachable.* stopped answering/],
  ["pfsd-listen-frozen-leader", undefined, /^host-1 leads, but .* host-2 silent 12:00:42/],
  ["pfsd-seven-leaders-host-2", "12:03:30", /^host-2 claims to lead, but no majority/],
  ["pfsd-seven-leaders-host-2", "12:02:33", /^host-2 can reach only 1 of 3 .* may have a leader/],
  ["pfsd-seven-leaders-host-2", undefined, NO_CHURN],
  ["pfsd-seven-leaders-host-3", undefined, NO_CHURN],
  ["pfsd-seven-leaders-listen", undefined, NO_CHURN],
  ["pfsd-deposed", undefined, /08:17:55\S+ host-5, the leader, was deposed: host-1 answered/],
  ["hashicorp-late-vote", undefined, pattern`${winSource("n3", { term: 4, voters: ["n1"] })}\.`],
  ["removed-leader", undefined, /node-1 left the cluster while it was leader/],
  [
    "three-crashes",
    undefined,
    /^node-5 is listed as leader.* no member as down.* Earlier: 1\. node-1, then the leader/,
  ],
  ["three-crashes", undefined, /unreachable from node-2 from 12:09:29 or earlier to 12:09:33\. /],
  ["pfsd-snapshot", undefined, /Leaders: host-1, term 1: .* host-2, term 3: .* last message$/],
  ["pfsd-five-host-1", "13:44:35", /The connection was lost after the last message/],
  ["pfsd-five-host-2", "13:44:40", /^host-4 leads, but host-1 is down.* pgrep -a pfsd/],
  [
    "pfsd-five-host-2",
    undefined,
    /host-5 was unreachable from host-2.* host-4 went down while it was leader/,
  ],
  ["pfsd-five-host-4", "13:45:30", /^Healthy: host-1 has led since 13:45:24 or earlier/],
  ["pfsd-five-host-4", "13:46:05", /^host-4 leads, but host-1 and host-2 are unreachable/],
])("the history of %s until %s says %s", async (name, until, says) => {
  const input = Readable.from([Buffer.from(readRun(name, until).text)]);
  const { out } = await runCommand(["history", "-"], { input });
  expect(out.replaceAll(/\s+/g, " ")).toMatch(says);
});

it("says until when a leader without a majority kept its role", async () => {
  const lecture = new URL(
    "../../src/workbench/app/slow-motion/pfsd-lecture.ndjson.gz",
    import.meta.url,
  );
  const { out } = await runCommand(["history", fileURLToPath(lecture)]);
  expect(
    out.replaceAll(/\s+/g, " ").match(/\S+ term \d+: \S+ to \S+ kept its role until \S+/g),
  ).toEqual(["host-1, term 11: 18:14:27.684 to 18:16:54.794; kept its role until 18:17:36.013"]);
});

it("misses no message where a relay went on with another exporter", async () => {
  const input = Readable.from([Buffer.from(readRun("pfsd-thaws-relay", "14:20:10").text)]);
  expect(await runCommand(["check", "-"], { input })).toMatchObject({ code: 0 });
});

it("calls nodes by their names in the proof of a finding", async () => {
  const input = Readable.from([Buffer.from(readRun("pfsd-thaws-relay").text)]);
  const { out } = await runCommand(["check", "-"], { input });
  expect(out).toMatch(/host-\d → host-\d: /);
  expect(out).not.toMatch(/[\da-f]{8}-[\da-f]{4}/);
});

it("tells the terms that pfsd gives to entries from a loss of data", async () => {
  const input = Readable.from([Buffer.from(readRun("pfsd-relabelled-entry").text)]);
  const { out } = await runCommand(["check", "-"], { input });
  expect(out).toContain("A pfsd follower stores entries under its own term");
});
