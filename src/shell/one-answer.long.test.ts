/** The page and the commands judge recordings of exporters rightly, and alike. */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { describeHealth } from "#workbench/app/ui/status/health.ts";
import { ongoingProblems } from "#workbench/app/store/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { listedProblems } from "#workbench/app/embed/listed-problems.ts";

const RUNS = readdirSync(new URL("../../tests/fixtures/exporter-runs", import.meta.url)).flatMap(
  (file) => /^(.*)\.ndjson\.gz$/.exec(file)?.[1] ?? [],
);

function answerTo(name: string, until?: string) {
  const recording = new RecordingHistory();
  for (const entry of readRecording(readRun(name, until).text)) recording.add(entry);
  const report = reportOfRecording(recording);
  return { ...answerOf(report), state: report.situation.state };
}

const kindsOf = (problems: readonly { kind: string }[]) =>
  problems.map(({ kind }) => kind).toSorted();

it.each(RUNS)("page and status agree at the last message of %s", (name) => {
  const { entries, start } = readRun(name);
  const last = entries.findLast(({ type }) => type === "f")?.at ?? 0;
  const until = new Date(Math.ceil(start + last)).toISOString().slice(11, 23);
  const { store, live } = watchRun(name, until);
  const { state: assessed, problems } = answerTo(name, until);
  const state = store.getState();
  const now = live.liveTime();

  expect([describeHealth(state, now).state, kindsOf(listedProblems(state, now))]).toEqual([
    assessed,
    kindsOf(problems.filter((problem) => problem.until === undefined)),
  ]);
});

it.each([
  "hashicorp-one-exporter",
  "hashicorp-busy",
  "hashicorp-catching-up",
  "hashicorp-handover",
  "pfsd-without-replies",
  "pfsd-specification-only",
])("%s never has a problem", (name) => {
  expect(answerTo(name)).toMatchObject({ state: "healthy", problems: [] });
});

it.each([
  ["pfsd-unreported-deaths", "host-1 leads, but writes fail: host-1 lacks a majority."],
  ["pfsd-one-link-host-1", "host-5 leads, but no heartbeat reaches host-1. With 4 of 5"],
  ["pfsd-one-link-host-2", "host-5 leads, but no heartbeat reaches host-1. With 4 of 5"],
  ["hashicorp-one-link", "n1 leads, but n2 is not answering the leader."],
  ["hashicorp-failing-stores", "n1 leads, but writes fail: nothing is being committed."],
  ["hashicorp-stuck-follower", "n2 leads, but n1 is 3,652 entries behind."],
  ["stuck-follower", "host-3 is 180,000 entries behind. With 2 of 3 voters"],
  ["slow-churn", "host-2 leads, but leaders keep changing."],
])("%s gives: %s", (name, sentence) => {
  expect(answerTo(name).status.sentence).toContain(sentence);
});

it.each([
  ["10:51:14", /^Healthy: host-1/, /host-1 leads . 5 of 5/],
  ["10:51:22", /^host-1 leads, but writes fail/, /host-1 leads, but writes fail/],
  ["10:51:45", /^host-4 leads, but host-1 and host-2 are cut off/, /Two leaders: host-1, host-4/],
  ["10:52:08", /^Healthy: host-4 has led since 10:51:23,/, /host-4 leads .* 5 of 5/],
])("follows a real split with the leader in the minority, at %s", (until, status, header) => {
  expect(answerTo("pfsd-split-merged", until).status.sentence).toMatch(status);
  expect(watchRun("pfsd-split-merged", until).header).toMatch(header);
});

it("gives a stuck follower a card, and doesn't count it in the header", () => {
  const { header, cards } = watchRun("stuck-follower");
  expect(header).toContain("2 of 3 voters · tolerates no more failures");
  expect(cards.at(-1)?.text).toContain("host-3 is 180,000 entries behind");
});

it("says of a minority that its writes fail, and doesn't blame the disks afterwards", () => {
  expect(answerTo("pfsd-two-faults", "10:25:30").problems.at(-1)?.sentence).toContain(
    "host-1 reaches too few, so writes on its side fail",
  );
  expect(watchRun("pfsd-two-faults", "10:25:30").cards.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^host-1 lacks a majority/),
  );
  expect(kindsOf(answerTo("pfsd-two-faults").problems)).not.toContain("no-commit");
});

it("tells a late viewer of one partition, and dates it by the loss of reports in the past", () => {
  const splits = answerTo("hashicorp-late-viewer").problems.filter(({ sides }) => sides);
  expect(splits.map(({ sentence }) => sentence)).toEqual([
    "ash has been cut off from birch and cedar since 10:47:27.",
  ]);
});

it("ends a split with the report that ends it, though nothing follows", () => {
  const { advance, store } = fakePage();
  const send = (at: number, last: string) => {
    const nodes = ["leader", "follower", last].map((state, place) => ({ uuid: `${place}`, state }));
    advance(at, encode({ type: "state", nodes }));
    return kindsOf(ongoingProblems(store.getState()));
  };

  send(0, "follower");
  send(1_000, "follower|isolated");
  expect(send(9_000, "follower|isolated")).toEqual(["unreachable"]);
  expect(send(9_010, "follower")).toEqual([]);
});
