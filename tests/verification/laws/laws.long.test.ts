/** The laws can fail: each comparison notices a stream that really is different. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { seededRandom } from "../../support/core/seeded-random.ts";
import { runCommand } from "../../support/server/run-command.ts";
import { folderOf } from "../../support/server/temporary.ts";
import { Answers } from "./answers.ts";
import { mapReports, withoutReplies, specificationOnly } from "./changes.ts";
import * as compare from "./comparisons.ts";
import { writeSmallest } from "./failure.ts";
import { LAWS, type Law, tryLaw } from "./laws.ts";
import { merged } from "./merge.ts";
import { runsIn } from "./runs.ts";
import { type Run, type Stream, mapMessages } from "./stream.ts";

const RUNS = runsIn(fileURLToPath(new URL("../../fixtures/pfsd-runs", import.meta.url)));

const runOf = (name: string): Run =>
  requireValue(
    RUNS.find((run) => run.name === name),
    name,
  );

const answersTo = (stream: Stream = []): Answers => new Answers(stream, undefined);

/** Reports that every follower is down. */
function withDeadFollowers(stream: Stream = []): Stream {
  const withoutEvents = mapMessages(stream, (each) => (each.type === "event" ? undefined : each));
  return mapReports(withoutEvents, (report) =>
    report.state === "follower" ? { ...report, state: "inactive" } : report,
  );
}

it("merges the exporters of one run, and sees both sides of its partition", () => {
  const { streams } = runOf("partition-a/host-1+4");
  const leadersIn = (stream?: Stream): readonly string[] =>
    answersTo(stream).around(22_000).at(2)?.leaders ?? [];
  expect(streams).toHaveLength(5);
  expect(leadersIn(streams[0])).not.toContain("host-2");
  expect(leadersIn(merged(streams))).toEqual(["host-2"]);
});

it("tells a calm cluster from a broken one", () => {
  const [stream] = runOf("one-write/host-3").streams;
  const calm = answersTo(stream);
  const broken = answersTo(withDeadFollowers(stream));
  for (const comparison of [compare.sameVerdicts, compare.noNewProblem, compare.noNewAlarm]) {
    expect(comparison(calm, answersTo(stream))).toEqual([]);
    expect(comparison(calm, broken)).not.toEqual([]);
  }
  expect(compare.noFaultCalledHealthy()(calm, broken)).toEqual([]);
  expect(compare.noFaultCalledHealthy()(broken, calm)).not.toEqual([]);
});

it("doesn't let “not checked” excuse a member that is inactive", () => {
  const [stream = []] = runOf("one-write/host-3").streams;
  const random = seededRandom(1);
  const bare = answersTo(specificationOnly(withoutReplies(stream, random), random));
  const healthy = bare.seconds.filter(({ code }) => code === 0);
  expect(healthy.every(({ report }) => report.unchecked !== undefined)).toBe(true);
  expect(compare.noFaultCalledHealthy()(answersTo(withDeadFollowers(stream)), bare)).not.toEqual(
    [],
  );
});

it("allows a shift of 2 s, and no more", () => {
  const [stream = []] = runOf("partition-a/host-3").streams;
  const later = (ms: number): Answers =>
    answersTo(stream.map((line) => ({ ...line, at: line.at + ms })));
  expect(compare.sameVerdicts(later(0), later(1_000))).toEqual([]);
  expect(compare.sameVerdicts(later(0), later(4_000))).not.toEqual([]);
});

it("misses the votes that were left out", () => {
  const [stream = []] = runOf("partition-a/host-3").streams;
  const withoutVotes = mapMessages(stream, (message) =>
    message.type === "event" && message.details.includes("vote") ? undefined : message,
  );
  expect(compare.sameElections(answersTo(stream), answersTo(withoutVotes))).toContainEqual({
    what: "only in the original, host-2 won term 5 with host-3",
  });
});

it("shrinks a failure to a few lines, on which status shows it", async () => {
  const law: Law = {
    name: "false",
    tryOn({ streams: [stream] }) {
      const original = answersTo(stream);
      const changed = answersTo(withDeadFollowers(stream));
      return { original, changed, violations: compare.noNewAlarm(original, changed) };
    },
  };

  const run = runOf("one-write/host-3");
  const folder = await folderOf({});
  const { violations } = tryLaw(law, run, 1);
  const [told] = writeSmallest({ law, run, seed: 1, violations }, folder);
  expect(told).toMatch(/Shrunk from 403 lines to \d:/);
  expect((await runCommand(["status", join(folder, "original.ndjson")])).out).toContain(
    "no member as down",
  );
  expect((await runCommand(["status", join(folder, "changed.ndjson")])).code).toBe(4);
});

it.each([
  ["no-term", "diverged/host-1+4"],
  ["batch", "partition-a/host-5"],
])("keeps the law %s when a split with two leaders heals, in %s", (name, run) => {
  const law = LAWS.find((each) => each.name === name)!;
  expect(tryLaw(law, runOf(run), 1).violations).toEqual([]);
});
