/** For tests: what `raftglass status` would say of a recording that is cut off at each second. */
import { CODES, shortAnswerOf } from "#server/commands/status.ts";
import { doubtOf, unconfirmed } from "#server/diagnosis/answer/doubts.ts";
import type { Remarks } from "#workbench/core/history/detect/findings/index.ts";
import type { ClusterState } from "#workbench/core/stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { type RecordingEntry, readRecording } from "#workbench/core/stream/recording/index.ts";
import {
  type Answer,
  RecordingHistory,
  type Report,
  answerOf,
  reportOfRecording,
} from "#diagnosis/core/answer/index.ts";

export interface Verdict {
  /** Where the recording was cut off, in milliseconds after its start. */
  readonly at: number;
  /** The exit code of `status`: 0 for healthy, 3 for not known, 4 for wrong. */
  readonly code: number;
  /** Nothing is wrong or in doubt. The code is then 0, or 3 if no majority was seen to answer. */
  readonly isCalm: boolean;
  readonly state: ClusterState;
  readonly leaders: readonly string[];
  readonly sentence: string;
  /** The problems that last. Members go by their names. */
  readonly problems: readonly Problem[];
  /** Says which evidence about replication the stream lacks. */
  readonly remarks: Remarks | undefined;
  /** All that `history` would say. Its lazy parts hold only until the next verdict is made. */
  readonly answer: Answer;
  readonly report: Report;
}

type Recording = string | Iterable<RecordingEntry>;

/**
 * The verdict at each of `times`, which must rise; by default at each whole second. Times before
 * the first message are left out, and the list ends with the first time after the last line.
 *
 * The recording is read once. Each verdict makes the detectors scan once more than they would have
 * done, so a problem may be found a moment earlier than in `verdictAt`.
 */
export function verdictsOf(
  recording: Recording,
  times: Iterable<number> = everySecond(),
): readonly Verdict[] {
  const history = new RecordingHistory();
  const entries = entriesOf(recording)[Symbol.iterator]();
  const verdicts: Verdict[] = [];
  let next = entries.next();
  for (const at of times) {
    while (next.done !== true && !isAfter(next.value, at)) {
      history.add(next.value);
      next = entries.next();
    }
    if (history.messages > 0) verdicts.push(verdictOf(history, at));
    if (next.done === true) break;
  }

  return verdicts;
}

/** Exactly the verdict of `status` on the lines up to `at`; undefined if they hold no message. */
export function verdictAt(recording: Recording, at: number = Infinity): Verdict | undefined {
  return verdictsOf(recording, [at])[0];
}

function verdictOf(history: RecordingHistory, at: number): Verdict {
  const report = reportOfRecording(history);
  const read = answerOf(report);
  const input = { isPartial: history.unread > 0 };
  const doubt = doubtOf({ report, input }, 0);
  const answer = unconfirmed(read, report, doubt);
  const isCalm = report.situation.state === "healthy" && doubt === undefined;
  const { state, leaders, sentence } = answer.status;
  const code = CODES[shortAnswerOf(answer, false).verdict];
  const problems = answer.problems.filter(({ until }) => until === undefined);
  const { remarks } = history.findings.detectors.replication;

  return { at, code, isCalm, state, leaders, sentence, problems, remarks, answer, report };
}

function entriesOf(recording: Recording): Iterable<RecordingEntry> {
  return typeof recording === "string" ? readRecording(recording) : recording;
}

function isAfter(entry: RecordingEntry, at: number): boolean {
  return "at" in entry && entry.at > at;
}

function* everySecond(): Generator<number> {
  for (let at = 1_000; ; at += 1_000) yield at;
}
