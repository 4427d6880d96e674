/** The history of a cluster as `raftglass history --json` prints it. Documented in docs/logs.md. */
import { type LogHistory, type ReadLogs, placesOf } from "../../src/core/logs/index.ts";
import { type AccountElection, isoTime as time, placeJson } from "./account.ts";

export function electionsOf(history: LogHistory): readonly AccountElection[] {
  return history.elections.map(({ at, term, candidates, votes, winner, evidence, ...why }) => ({
    at,
    term,
    candidates: candidates.map(({ name }) => name),
    votes: votes.map((vote) => ({
      from: vote.from.name,
      for: vote.for.name,
      granted: vote.granted,
    })),
    winner: winner?.name,
    ...why,
    evidence: placesOf(evidence, history),
  }));
}

export function historyJson(history: LogHistory, { unreadCount }: ReadLogs): object {
  const { members, clocks, clockJumps, leaders, events, group, otherGroups } = history;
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
    elections: electionsOf(history).map((election) => ({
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
    mixedFiles: history.mixedFiles.length > 0 ? history.mixedFiles : undefined,
    unread: unreadCount,
  };
}
