/** The status and the problems of an answer, as `history --json` prints them: docs/reference/json.md. */
import type { Place } from "../report.ts";
import type { AnswerClock } from "../answer-clock.ts";
import type { Answer } from "../answer.ts";
import { type AnswerGroups, ledBy } from "../parts/groups-answer.ts";

/** Fields may be undefined here, since `JSON.stringify` leaves those out. */
export function answerJson(answer: Answer): object {
  const { status, problems, clock, groups } = answer;
  const { state, leaders, since, at, sentence, view } = status;
  const time = timeFields(clock);

  return {
    status: {
      state,
      leaders,
      ...time("since", since),
      ...time("at", at),
      sentence,
      ...(view && { view }),
    },
    // If the zone is unknown, the times are as the logs wrote them, although they end in Z.
    zoneAssumed: (clock.zone === undefined && clock.iso(at ?? 0) !== undefined) || undefined,
    problems: problems.map((problem) => ({
      kind: problem.kind,
      members: problem.members,
      sides: problem.sides,
      ...time("from", problem.from),
      beganUnseen: problem.beganUnseen,
      ...time("until", problem.until),
      count: problem.count,
      confidence: problem.confidence,
      sentence: problem.sentence,
      next: problem.next,
      evidence: problem.evidence.map((line) => ({ ...placeJson(line), text: line.text })),
    })),
    allGroups: groups && groupsJson(groups, answer),
  };
}

/**
 * Returns a function that makes the JSON field for a time: an ISO time under `key`, or milliseconds
 * under `keyMs` if the time of day is unknown.
 */
export function timeFields({ iso }: AnswerClock): (key: string, at: number | undefined) => object {
  return (key, at) => {
    if (at === undefined) return {};
    const time = iso(at);
    return time === undefined ? { [`${key}Ms`]: Math.round(at) } : { [key]: time };
  };
}

export function placeJson({ file, line, isObject }: Partial<Place>): object {
  return isObject ? { file, object: line } : { file, line };
}

function groupsJson({ beforeAt, before, after }: AnswerGroups, { members, clock }: Answer): object {
  const time = timeFields(clock);
  const all = [...after.none, ...after.unknown, ...[...after.led.values()].flat()];

  return {
    ...time("before", beforeAt),
    servers: members.map(({ name }) => ({
      name,
      leads: ledBy(name, after),
      ledBefore: before && ledBy(name, before),
    })),
    groups: all.map(({ group, state, leader, at }) => ({
      name: group,
      state: state === "none" ? "no-leader" : state,
      leader,
      ...time("since", at),
    })),
  };
}
