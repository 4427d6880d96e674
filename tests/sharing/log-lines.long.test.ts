/** No word of a log line is shared, wherever it stands, unless the line names a member or a place with it. */
import { expect, it } from "vitest";
import { shareRecording } from "#workbench/core/stream/sharing/index.ts";
import {
  answerMarkdown,
  answerWithoutQuotes,
  reportOfLogs,
  statusToKeep,
} from "#diagnosis/core/answer/index.ts";
import { recordingParts, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { ANY_SYSTEM, SYSTEMS } from "#diagnosis/core/logs/read/systems/index.ts";
import { readLines } from "../support/server/log-samples.ts";

const TIME = "2026-01-05T10:00:08.400Z";
/** Several words, so that no pattern takes all of them for a name. */
const SECRET = "zQ1 zQ2 zQ3 zQ4 zQ5";
const SAMPLES = [...SYSTEMS.flatMap(({ signs = [] }) => signs), ...ANY_SYSTEM].map(
  ({ sample: [, line] }) => line,
);

/** The report and the recording. Empty if the secret stands where the line has a name. */
function sharedOf(line: string): string {
  const logs = readLines({ "a.log": [line, line] });
  const names = logs.signs.flatMap(({ sign }) => [sign.peer, sign.address, sign.sender]);
  if (names.join().includes(SECRET)) return "";

  const history = wholeHistoryOf(logs);
  const report = reportOfLogs(history, logs);
  const told = { status: statusToKeep(report), problems: report.problems, isShared: true };
  return [
    ...answerMarkdown(answerWithoutQuotes(report), "a test"),
    ...shareRecording(recordingParts(history, logs, told), false),
  ].join("\n");
}

it.each(SAMPLES)("%s", (sample) => {
  const ends = [...sample.matchAll(/ |"|$/g)].map(({ index }) => index);
  for (const at of ends) {
    const text = `${sample.slice(0, at)} ${SECRET}${sample.slice(at)}`;
    const line = sample.startsWith("{") ? `{"ts":"${TIME}",${text.slice(1)}` : `${TIME} ${text}`;
    expect(sharedOf(line).match(/.{0,80}zQ3.{0,40}/)?.[0], line).toBeUndefined();
  }
});
