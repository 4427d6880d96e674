/** The history of a recording, for a terminal and as JSON. Documented in docs/commands.md. */
import {
  type WriteTime,
  daysOf,
  electionLines,
  isoTime,
  leaderLine,
  placeJson,
} from "../logs/account.ts";
import { electionsIn, tenuresIn } from "./recording-elections.ts";
import type { RecordingHistory } from "./recording-history.ts";

/** Undefined if the recording does not say when it began. */
function timeOfDay({ start = Number.NaN }: RecordingHistory, at: number): string | undefined {
  return Number.isNaN(new Date(start + at).getTime()) ? undefined : isoTime(start + at);
}

function unlessEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length > 0 ? list : undefined;
}

/** JSON leaves out what is undefined. */
export function recordingJson(recording: RecordingHistory): object {
  const { nameOf, history, isOfLogs, unread } = recording;
  const time = (key: string, at: number | undefined): object => {
    if (at === undefined) return {};
    const iso = timeOfDay(recording, at);
    return iso === undefined ? { [`${key}Ms`]: Math.round(at) } : { [key]: iso };
  };
  return {
    members: [...history.fold.tracks.nodes.values()].map(({ name }) => ({ name })),
    leaders: tenuresIn(recording).map(
      ({ uuid, term, begin, end, beganUnseen, cutOff, wentDown }) => ({
        name: nameOf(uuid),
        term,
        ...time("from", begin),
        ...time("until", end),
        firstSeen: beganUnseen,
        // Logs date a crash by the last line before it.
        lastSeen: cutOff ?? (isOfLogs ? wentDown : undefined),
      }),
    ),
    elections: electionsIn(recording).map(({ at, ...election }) => ({
      ...time("at", at),
      ...election,
      candidates: unlessEmpty(election.candidates),
      votes: unlessEmpty(election.votes),
      evidence: unlessEmpty(election.evidence.map(placeJson)),
    })),
    unread,
  };
}

export function recordingLines(recording: RecordingHistory): readonly string[] {
  const [elections, tenures] = [electionsIn(recording), tenuresIn(recording)];
  const instants = [
    0,
    ...elections.map(({ at }) => at),
    ...tenures.map(({ begin, end = begin }) => end),
  ];
  const { heading, time } = clockOf(recording, instants);
  const leaderless = recording.history
    .read()
    .incidents.find(
      ({ type, end }) => recording.isOfLogs && type === "leaderless" && end === undefined,
    );
  const last = recording.isOfLogs ? "the end of the logs" : "the last message";
  return [
    heading,
    ...(elections.length === 0 ? ["", "No election was seen."] : []),
    ...elections.flatMap((election) => electionLines(election, time)),
    "",
    tenures.length === 0 ? "No leader was seen." : "Leaders:",
    ...tenures.map(({ uuid, term, begin, end, beganUnseen, cutOff }) => {
      const from = `${time(begin)}${beganUnseen ? " or earlier" : ""}`;
      const until = end === undefined ? last : `${time(end)}${cutOff ? " or later" : ""}`;
      return leaderLine({ name: recording.nameOf(uuid), term, span: `${from} to ${until}` });
    }),
    ...(leaderless === undefined ? [] : [`  No leader from ${time(leaderless.begin)} to ${last}.`]),
    ...(recording.unread > 0
      ? ["", "Some lines or messages can't be read: raftglass check lists them."]
      : []),
  ];
}

/** A recording of logs is printed as the logs are. */
function clockOf(
  recording: RecordingHistory,
  instants: readonly number[],
): { readonly heading: string; readonly time: WriteTime } {
  const { start = 0, isOfLogs } = recording;
  if (isOfLogs && instants.every((at) => timeOfDay(recording, at) !== undefined)) {
    const { days, time } = daysOf(instants.map((at) => start + at));
    return { heading: `${days}, UTC`, time: (at) => time(start + at) };
  }
  return {
    heading:
      timeOfDay(recording, 0) === undefined
        ? "The recording has no time of day."
        : "Times are in UTC.",
    time: (at) =>
      timeOfDay(recording, at)?.slice(0, -1).replace("T", " ") ?? `${(at / 1_000).toFixed(3)} s`,
  };
}
