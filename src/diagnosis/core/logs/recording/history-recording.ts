/** The history of a cluster as a recording, which the page opens. */
import { countOf, instant, parseJson, shortNames } from "#viewer/core/base/index.ts";
import { snapshotOf } from "#viewer/core/cluster/index.ts";
import { type Problem, type ReportedHealth, encode } from "#viewer/core/protocol/index.ts";
import { LINE, createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { stepsBackNotes } from "../place/clocks/steps-back.ts";
import { explained, explanationsOf } from "./explanations.ts";
import { censusAt } from "../history/census.ts";
import { justAfter } from "../history/fact-index.ts";
import { failedCount, failedRuns, isStreak, isInChurn } from "../history/attempts.ts";
import { type LogHistory, historyEnd } from "../history/log-history.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { diagnosisOf } from "../causes/log-problems.ts";
import { type TimedMessage, messagesOf, mapChanges } from "./to-recording.ts";
import { notesFor } from "../read/unread-lines.ts";

const PART_LINES = 250;

export function recordingText(history: LogHistory, logs: ReadLogs, told?: CarriedAnswer): string {
  return [...recordingParts(history, logs, told)].join("");
}

/** The answer that a recording carries. It may be about more groups than the one that is drawn. */
interface CarriedAnswer {
  readonly status?: ReportedHealth;
  readonly problems?: readonly Problem[];
  /** The recording will be opened without its logs, so file names lose their folders. */
  readonly isShared?: boolean;
}

/** Yields the recording's text in parts, each of which holds whole lines. */
export function* recordingParts(
  history: LogHistory,
  logs: ReadLogs,
  { status, problems = diagnosisOf(history).problems, isShared }: CarriedAnswer = {},
): Generator<string> {
  const names = isShared && shortNames([...logs.begins.keys()]);
  const kind = `${logs.systems.join(" and ")} logs`;
  const name =
    (isShared || status?.headline) && history.otherGroups.length > 0 ? history.group : undefined;
  const drawn = isShared && history.allGroups ? "the metadata group" : name;

  const notes = [
    ...(drawn === undefined ? [] : [`The roles and elections are those of ${drawn}.`]),
    ...notesFor(logs),
    ...stepsBackNotes(history.stepsBack, false),
  ];

  const origin = { kind, ...(name && { name }), ...(notes.length > 0 && { notes }) };
  function* all(): Generator<TimedMessage> {
    yield* messagesOf(history, origin);
    // End with a full state at the end of the logs, which carries the status.
    const at = historyEnd(history);
    const state = snapshotOf(censusAt(history, at));
    yield { at, message: { ...state, origin: { ...state.origin, ...origin, status }, ts: at } };
  }

  const frames = withProblems(explained(all(), explanationsOf(history)), problems);
  const start = history.facts[0]?.at ?? 0;
  const lineOf = createLineWriter();
  const markers = markersOf(history, problems).toSorted((a, b) => a.at - b.at);
  let marked = 0;
  const lines: string[] = [];

  const markBefore = (time: number): void => {
    for (; marked < markers.length; marked += 1) {
      const next = markers[marked];
      if (next === undefined || next.at >= time) break;
      lines.push(lineOf(instant(next.at - start), LINE.marker, next.text));
    }
  };

  yield headerLine({ source: kind, start, status: isShared ? status : undefined });
  for (const { at, message } of frames) {
    if (lines.length >= PART_LINES) yield lines.splice(0).join("");
    markBefore(at);
    const frame = encode(message);
    lines.push(lineOf(instant(at - start), LINE.frame, names ? renamed(frame, names) : frame));
  }

  markBefore(Infinity);
  yield lines.join("");
}

function renamed(frame: string, names: ReadonlyMap<string, string>): string {
  if (!frame.includes('"file":')) return frame;
  return JSON.stringify(parseJson(frame), (key, value: unknown) =>
    key === "file" && typeof value === "string"
      ? (names.get(value) ?? shortNames([value]).get(value))
      : value,
  );
}

/** Timeline markers that say why each election began. A run of failures or churn shares one. */
function markersOf(history: LogHistory, problems: readonly Problem[]) {
  const runs = failedRuns(history);
  const streaks = runs.filter(
    (run) => isStreak(run) && run.win === undefined && failedCount(run) > 0,
  );
  const joined = new Set(streaks.flatMap((run) => run.elections));

  const single = [
    ...history.elections
      .filter((election) => election.confidence !== "unknown" && !joined.has(election))
      .map(({ at, reason, brief = reason }) => ({ at, text: brief })),
    ...streaks.map((run) => ({ at: run.at, text: countOf(failedCount(run), "failed election") })),
  ];

  const churns = problems.filter(({ kind }) => kind === "churn");
  return [
    ...single.filter(({ at }) => !churns.some((churn) => isInChurn(at, churn))),
    ...churns.map(({ from, count }) => ({ at: from, text: countOf(count, "election") })),
  ];
}

/**
 * Attaches each problem to the last node change at or before its beginning. Sending it early does
 * no harm, because a problem carries its own times.
 */
function withProblems(
  messages: Iterable<TimedMessage>,
  problems: readonly Problem[],
): Generator<TimedMessage> {
  const byTime = [...problems.entries()].toSorted(([, a], [, b]) => a.from - b.from);
  let next = 0;
  let count = 0;

  return mapChanges(messages, (change, nextAt) => {
    const first = next;
    while (next < byTime.length && justAfter(byTime[next]?.[1].from ?? 0) <= nextAt) next += 1;
    count += 1;
    // The first message always gets a list, even an empty one, to show that problems were checked.
    if (count > 1 && next === first) return change;
    const own = byTime.slice(first, next).toSorted(([a], [b]) => a - b);
    return { ...change, message: { ...change.message, problems: own.map(([, each]) => each) } };
  });
}
