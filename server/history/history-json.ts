/** The members, leaders and elections that `history --json` prints. Documented in docs/reference/json.md. */
import {
  type Report,
  type RecordingHistory,
  placeJson,
  leadershipsIn,
  timeFields,
} from "../../src/core/answer/index.ts";
import { type LogHistory, type ReadLogs, placesOf } from "../../src/core/logs/index.ts";
import { MappedList } from "./json-parts.ts";

export function logsJson(
  report: Report,
  history: LogHistory,
  { unreadCount, assumed, skipped = [], machines }: ReadLogs,
): object {
  const time = report.clock.iso;
  const { members, clocks, clockJumps, leaders, events, group, otherGroups, unusedFiles } = history;
  const hosts = new Map<string, string>();
  for (const { owner, source } of history.facts) {
    const machine = machines.get(source);
    if (machine !== undefined) hosts.set(owner.name, machine.name);
  }
  return {
    members: members.map((member) => {
      const { offsetMs, errorMs } = clocks.get(member) ?? {};
      const jumps = clockJumps
        .filter((jump) => jump.member === member)
        .map(({ at, byMs }) => ({ at: time(at), backMs: Math.round(byMs) }));
      return {
        name: member.name,
        host: hosts.get(member.name),
        files: member.files,
        // Absent for members without a log of their own. JSON leaves out what is undefined.
        clockOffsetMs: offsetMs,
        clockErrorMs: errorMs,
        clockJumps: jumps.length > 0 ? jumps : undefined,
      };
    }),
    leaders: new MappedList(leaders, ({ leader, term, from, until, end, isAlone }) => ({
      name: leader.name,
      term,
      from: time(from),
      until: until === undefined ? undefined : time(until),
      untilLatest:
        end && end.latest !== until && end.latest < Infinity ? time(end.latest) : undefined,
      mayHaveLedOn: end?.latest === Infinity || undefined,
      alone: isAlone,
    })),
    elections: new MappedList(report.elections, (election) => ({
      ...election,
      at: time(election.at),
      evidence: election.evidence.map(placeJson),
    })),
    events: events.map(({ type, member, at, until, evidence }) => ({
      type,
      member: member.name,
      at: time(at),
      until: until === undefined ? undefined : time(until),
      evidence: placesOf(evidence, history).map(placeJson),
    })),
    group,
    otherGroups: otherGroups.length > 0 ? otherGroups : undefined,
    unusedFiles: unusedFiles.length > 0 ? unusedFiles : undefined,
    mixedFiles: history.mixedFiles.length > 0 ? history.mixedFiles : undefined,
    unread: unreadCount,
    assumed: unlessEmpty(assumed),
    skipped: unlessEmpty(skipped),
  };
}

export function recordingJson(report: Report, recording: RecordingHistory): object {
  const { nameOf, history, isOfLogs, unread } = recording;
  const time = timeFields(report.clock);
  return {
    members: [...history.fold.tracks.nodes.values()].map(({ name }) => ({ name })),
    leaders: leadershipsIn(recording).map(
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
    elections: report.elections.map(({ at, ...election }) => ({
      ...time("at", at),
      ...election,
      tries: undefined,
      candidates: unlessEmpty(election.candidates),
      votes: unlessEmpty(election.votes),
      evidence: unlessEmpty(election.evidence.map(placeJson)),
    })),
    unread,
  };
}

function unlessEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length > 0 ? list : undefined;
}
