/** The history of a cluster as `raftglass history --json` prints it. Documented in docs/logs.md. */
import type { LinePlace, LogHistory, ReadLogs } from "../../src/core/logs/index.ts";

const time = (at: number): string => new Date(Math.round(at)).toISOString();

export function historyJson(history: LogHistory, { unreadCount }: ReadLogs): object {
  const { members, clocks, clockJumps, leaders, elections, events } = history;
  const { group, otherGroups, objectFiles } = history;
  const places = (evidence: readonly LinePlace[]): readonly object[] =>
    evidence.map(({ file, line }) =>
      objectFiles.has(file) ? { file, object: line } : { file, line },
    );
  return {
    members: members.map((member) => {
      const { offsetMs, errorMs } = clocks.get(member) ?? {};
      const jumps = clockJumps
        .filter((jump) => jump.member === member)
        .map(({ at, byMs }) => ({ at: time(at), backMs: Math.round(byMs) }));
      return {
        name: member.name,
        files: member.files,
        // Absent for members without a log of their own. JSON leaves out what is undefined.
        clockOffsetMs: offsetMs,
        clockErrorMs: errorMs,
        clockJumps: jumps.length > 0 ? jumps : undefined,
      };
    }),
    leaders: leaders.map(({ leader, term, from, until, untilLatest, mayHaveLedOn, isAlone }) => ({
      name: leader.name,
      term,
      from: time(from),
      until: until === undefined ? undefined : time(until),
      untilLatest: untilLatest === undefined ? undefined : time(untilLatest),
      mayHaveLedOn,
      alone: isAlone,
    })),
    elections: elections.map(({ at, term, candidates, votes, winner, evidence, ...why }) => ({
      at: time(at),
      term,
      candidates: candidates.map(({ name }) => name),
      votes: votes.map((vote) => ({
        from: vote.from.name,
        for: vote.for.name,
        granted: vote.granted,
      })),
      winner: winner?.name,
      ...why,
      evidence: places(evidence),
    })),
    events: events.map(({ type, member, at, until, evidence }) => ({
      type,
      member: member.name,
      at: time(at),
      until: until === undefined ? undefined : time(until),
      evidence: places(evidence),
    })),
    group,
    otherGroups: otherGroups.length > 0 ? otherGroups : undefined,
    mixedFiles: history.mixedFiles.length > 0 ? history.mixedFiles : undefined,
    unread: unreadCount,
  };
}
