/** Real logs in any wrappers give the answer of the clean ones, or say what could not be read. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { randomFrom } from "#viewer/core/base/index.ts";
import { readLogs, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { shortOrLong } from "../support/core/long.ts";
import { changeLines, sampleLogs } from "../support/server/log-samples.ts";
import { wrapped } from "../support/server/log-wrappers.ts";
import { BY_HOST } from "../support/server/logs-by-host.ts";

async function* partsOf(text: string) {
  const bytes = await Promise.resolve(new TextEncoder().encode(text));
  for (let at = 0; at < bytes.length; at += 100_000) yield bytes.subarray(at, at + 100_000);
}

async function answerTo(files: Readonly<Record<string, string>>) {
  const texts = Object.entries(files).map(([name, text]) => ({ name, parts: partsOf(text) }));
  const { logs } = await readLogs({ texts, notes: [] }, 2026);
  const history = wholeHistoryOf(logs);
  const { status, problems } = answerOf(reportOfLogs(history, logs));
  const second = (at: number | undefined) => at && Math.round(at / 100) / 10;
  const isLone = history.members.filter(({ files }) => files.length > 0).length === 1;

  const story = {
    state: status.state,
    // Of labels that never change, nothing tells which one is the name of a lone writer.
    members: history.members
      .map(({ name, files }) => (isLone && files.length > 0 ? "" : name))
      .toSorted(),
    leaders: history.leaders.map((each) => [
      each.leader.name,
      each.term,
      second(each.from),
      second(each.until),
    ]),
    causes: history.elections.map(({ cause, culprit, confidence }) => [cause, culprit, confidence]),
    problems: problems.map(({ kind, label, members, until }) => [
      kind,
      label,
      members,
      until === undefined,
    ]),
  };

  return { story, isMissing: logs.missing !== undefined };
}

/** Combinations that a short run doesn't draw. */
const RARE_SEEDS: Readonly<Record<string, readonly number[]>> = {
  // A pager cuts all lines behind a digit.
  "etcd-3.5-json": [652057342],
  // Bars in the cells of a drawn table.
  "etcd-3.3-capnslog": [398608394],
  // Unix times behind `<br>`.
  consul: [1799705155],
  // Alike lines are wrapped; `key=name | `; `program/12` comes first.
  nats: [829616204, 390871615, 1754650583],
  // A panic behind a prefix with words on both sides of its time.
  "outages/empty-data-folder-a": [1085571634],
};

// The second value: the library's messages are whole without the prefix of their program.
it.each([
  ["etcd-3.5-json", false],
  ["etcd-3.3-capnslog", true],
  ["consul", true],
  ["vault", true],
  ["nats", false],
  ["rabbitmq", false],
  ["faults/etcd-slow-disk", false],
  ["faults/ovsdb-killed", false],
  ["outages/peer-certificate-a", false],
  ["outages/kafka4-no-quorum", false],
  ["outages/consul-disk-full", false],
  ["outages/full-disk-a", false],
  ["outages/empty-data-folder-a", false],
  ["outages/consul-peers-gone-no-term", false],
])("%s is never different without a word", async (folder, isBare) => {
  const logs = changeLines(sampleLogs(folder), (line) => (line.trim() === "" ? [] : line));
  const clean = await answerTo(
    Object.fromEntries(
      Object.entries(logs).map(([file, lines]) => [file.replace(/\..*/, ".log"), lines.join("\n")]),
    ),
  );

  expect(clean.isMissing).toBe(false);
  const check = async (seed: number, forms?: readonly string[]): Promise<void> => {
    const { files, steps, isDamaged } = wrapped(logs, randomFrom(seed), isBare, forms);
    const { story, isMissing } = await answerTo(files);
    if (!isDamaged || !isMissing) expect({ steps, story, isMissing }).toEqual({ steps, ...clean });
  };

  const seeds = fc.noShrink(fc.noBias(fc.nat()));
  await fc.assert(
    fc.property(seeds, (seed) => check(seed)),
    { numRuns: shortOrLong(25, 1_000) },
  );

  await fc.assert(fc.property(seeds, fc.constant(["Loki's answer"]), check), { numRuns: 3 });
  await fc.assert(fc.property(seeds, fc.constant(Object.keys(BY_HOST)), check), {
    numRuns: shortOrLong(6, 200),
  });
  for (const seed of RARE_SEEDS[folder] ?? []) await check(seed);
});
