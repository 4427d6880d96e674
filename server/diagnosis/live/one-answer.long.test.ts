import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  type Report,
  RecordingHistory,
  reportOfLogs,
  reportOfRecording,
  answerJson,
  answerLines,
  answerMarkdown,
  answerOf,
  statusToKeep,
} from "#diagnosis/core/answer/index.ts";
import { START, entryOf, groupBy } from "#viewer/core/base/index.ts";
import {
  LiveHistory,
  LogReader,
  recordingText,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { assessSituation } from "#workbench/core/stream/analysis/index.ts";
import {
  LINE,
  createLineWriter,
  headerLine,
  readRecording,
} from "#workbench/core/stream/recording/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { type TimedLine, trueOutages } from "#tests/support/server/true-outages.ts";
import { LiveLogs } from "./live-logs.ts";

const outages = trueOutages();

/** Appends lines to their files. */
function writerTo(logs: { open(name: string): { add(part: string): void } }) {
  const files = new Map<string, { add(part: string): void }>();
  return (lines: readonly TimedLine[]): void => {
    for (const [file, own] of groupBy(lines, (line) => line.file)) {
      entryOf(files, file, () => logs.open(file)).add(own.map(({ text }) => `${text}\n`).join(""));
    }
  };
}

function played(text: string): Report {
  const recording = new RecordingHistory();
  for (const entry of readRecording(text)) recording.add(entry);
  return reportOfRecording(recording);
}

function said(report: Report) {
  const { status, problems, clock } = answerOf(report);
  const { state, leaders, sentence, since } = status;
  const ongoing = problems.filter(({ until }) => until === undefined).map((each) => each.sentence);

  return {
    state,
    leaders,
    sentence,
    ongoing,
    since: since === undefined ? "" : clock.dated(since),
  };
}

const letters = (text = ""): string => text.replaceAll(/\W/g, "");

it("every surface gives the same answer, wherever the logs are cut", async () => {
  const cuts = fc.record({
    name: fc.constantFrom(...outages.map(({ name }) => name)),
    percent: fc.integer({ min: 10, max: 100 }),
    length: fc.constantFrom(25, Infinity),
    isOneLog: fc.boolean(),
  });

  const property = fc.property(fc.noBias(cuts), ({ name, percent, length, isOneLog }) => {
    const all = outages.find((outage) => outage.name === name)!.lines;
    const past = all.slice(0, (all.length * percent) / 100);
    const lines = past.filter(({ file }) => !isOneLog || file === past.at(-1)!.file).slice(-length);
    const reader = new LogReader(2026);
    writerTo(reader)(lines);
    const logs = reader.result;
    const history = wholeHistoryOf(logs);
    fc.pre(history.facts.length > 0);
    const report = reportOfLogs(history, logs);
    const answer = answerOf(report);
    const expected = said(report);
    const { state, leaders, sentence } = expected;
    expect(answerLines(answer).headline.join(" ")).toBe(sentence);
    expect(answerJson(answer)).toMatchObject({ status: { state, leaders, sentence } });
    expect(letters([...answerMarkdown(answer, "")][0])).toBe(letters(sentence));

    const followed = new LiveLogs(() => report.end);
    writerTo(followed)(lines);
    followed.news();
    const header = headerLine({ source: "ws://localhost", start: report.end });
    for (const other of [
      played(recordingText(history, logs, { status: statusToKeep(report) })),
      played(header + createLineWriter()(START, LINE.frame, followed.state())),
    ]) {
      expect(said(other)).toEqual(expected);
      const ongoing = other.problems.filter(({ until }) => until === undefined);
      expect(assessSituation(other.cluster, { ongoing }).state).toBe(state);
    }
  });

  await fc.assert(property, { endOnFailure: true, numRuns: shortOrLong(15, 500) });
});

it("a recording without a status says who has no leader", () => {
  const reader = new LogReader(2026);
  const log = reader.open("m1.log");
  for (const term of [2, 3, 4, 5]) {
    log.add(`2026-01-05T10:00:${term}0.000Z ${idOf(1)} became candidate at term ${term}\n`);
  }
  const text = recordingText(wholeHistoryOf(reader.result), reader.result, {});
  const { sentence, since } = said(played(text));
  expect(sentence).toContain("has had no leader since 10:00:20");
  expect(since).toContain("10:00:20");
});

const START_AT = Date.UTC(2026, 0, 5, 10);
const idOf = (member: number): string => `a${member}0000000000000${member}`;

/** What the members log when one of them wins, and when one of them is left without a majority. */
const SYSTEMS = {
  etcd(at: string, member: number, round: number, isWon: boolean) {
    const line = (by: number, text: string) =>
      [by, `${at} I | raft: ${text} at term ${round + 2}`] as const;
    const stood = line(member, `${idOf(member)} became candidate`);
    if (!isWon) return [stood];

    return [
      stood,
      ...[1, 2, 3].flatMap((by) => [
        line(by, `${idOf(by)} became ${by === member ? "leader" : "follower"}`),
        line(by, `raft.node: ${idOf(by)} elected leader ${idOf(member)}`),
      ]),
    ];
  },
  NATS(at: string, member: number, round: number, isWon: boolean) {
    const line = (text: string) => [member, `[7] ${at.replaceAll("-", "/")} ${text}`] as const;
    // The first streams are never mentioned again.
    const streams = [1, 2, 3].map((each) => `'$G > S${round < 3 ? round : ""}${each}'`);

    return [
      ...(round === 0 ? [line("[INF] Self is new JetStream cluster metadata leader")] : []),
      ...streams.map((name) =>
        line(
          isWon
            ? `[INF] JetStream cluster new stream leader for ${name}`
            : `[WRN] JetStream cluster stream ${name} has NO quorum, stalled`,
        ),
      ),
    ];
  },
};

it.each(Object.entries(SYSTEMS))(
  "forgetting old facts never changes the answer: %s",
  async (_, linesOf) => {
    const rounds = fc.record({
      member: fc.integer({ min: 1, max: 3 }),
      pauseMs: fc.constantFrom(20_000, 100_000, 900_000),
      isWon: fc.constantFrom(true, true, false),
    });

    const runs = fc.noBias(fc.array(rounds, { minLength: 40, maxLength: 40 }));
    const property = fc.property(runs, (run) => {
      const reader = new LogReader(2026);
      const write = writerTo(reader);
      const live = new LiveHistory(() => ({ madeBy: "logs", kind: "Raft logs" }), 40);
      let at = START_AT;
      for (const [round, { member, pauseMs, isWon }] of run.entries()) {
        // A single time of trouble has to fit into what is kept.
        const isCalm = round % 8 < 2;
        at += isCalm ? 900_000 : pauseMs;
        const time = new Date(at).toISOString().replace("T", " ").replace("Z", "000");
        const lines = linesOf(time, member, round, isWon || isCalm || round < 3);
        write(lines.map(([by, text]) => ({ file: `m${by}.log`, text, at })));
        const logs = reader.result;
        live.update(logs, 0);
        const whole = reportOfLogs(wholeHistoryOf(logs), logs);
        expect(said(reportOfLogs(live.recent!, logs, live))).toEqual(said(whole));
      }

      expect(live.isShortened).toBe(true);
    });

    await fc.assert(property, { endOnFailure: true, numRuns: shortOrLong(2, 100) });
  },
);
