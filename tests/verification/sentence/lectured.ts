/** Turns a simulated lecture into a trial of the sentence. */
import { drawLecture } from "../faults/lectures/lecture.ts";
import { play } from "../faults/lectures/play.ts";
import {
  type TrueEvent,
  type TrueMoment,
  type TruePast,
  canCommit,
  isLinked,
} from "../faults/lectures/true-past.ts";
import type { Moment } from "./claims.ts";
import type { Trial } from "./judge.ts";

const MOMENT_MS = 100;

/** The lecture of this seed, as its first viewer gets it. A sound one has only planned changes. */
export function lectureTrial(seed: number, isSound: boolean): Trial {
  const plan = isSound
    ? ({ count: 3, possible: ["handover", "remove"], isApart: true } as const)
    : {};
  const { truth, delayMs, viewers } = play(drawLecture(seed, plan));
  const everAway = new Set<string>();
  let wasCut = false;

  const moments = truth.moments.map((moment, index): Moment => {
    const { at, voters, running, claimants, lingering = [] } = moment;
    const away = [...moment.terms.keys()].filter(
      (name) => !running.includes(name) || voters.some((other) => !isLinked(moment, name, other)),
    );
    for (const name of away) everAway.add(name);

    const isWhole = isConnected(moment);
    wasCut ||= !isWhole;

    return {
      at,
      isHealed: wasCut && isWhole,
      members: membersAt(at, truth),
      voterCounts: [voters.length, ...(moment.voterCounts?.values() ?? [])],
      running,
      away,
      everAway: [...everAway],
      claimants: [...claimants, ...lingering],
      replaced: claimants.filter((name) =>
        claimants.some((other) => moment.terms.get(other)! > moment.terms.get(name)!),
      ),
      unreached: running.filter((name) =>
        [...claimants, ...lingering].some((leader) => moment.cuts.has(`${leader} ${name}`)),
      ),
      canCommit: hasKeptCommitting(moment, truth.moments[index - 1]),
      candidates: running.filter((name) => mayBeAsking(name, moment, truth.events)),
    };
  });

  return { stream: viewers[0]!.stream, moments, delayMs };
}

function isConnected(moment: TrueMoment): boolean {
  const running = moment.running.filter((name) => moment.voters.includes(name));
  const reached = new Set(running.slice(0, 1));
  for (const name of reached) {
    for (const other of running) if (isLinked(moment, name, other)) reached.add(other);
  }
  return reached.size === running.length;
}

/**
 * A handover may fit between two moments. Its votes stop the old leader before they elect the new
 * one, so for an instant nobody could commit.
 */
function hasKeptCommitting(moment: TrueMoment, before = moment): boolean {
  return moment.claimants.some(
    (name) => canCommit(moment, name) && before.claimants.includes(name),
  );
}

/** A change of members counts from its proposal. */
function membersAt(now: number, { moments, events }: TruePast): readonly string[] {
  const members = new Set(moments[0]!.voters);
  for (const { type, member, at } of events) {
    if (at > now) break;
    if (type === "added") members.add(member);
    if (type === "removed") members.delete(member);
  }
  return [...members];
}

/**
 * The truth has no roles, but a candidate has stood, or asked for pre-votes, in its present term. A
 * leader counts if it stood since the moment before, because a whole election may fit in between.
 */
function mayBeAsking(name: string, moment: TrueMoment, events: readonly TrueEvent[]): boolean {
  const since = moment.claimants.includes(name) ? moment.at - MOMENT_MS : -Infinity;
  return events.some(
    ({ type, member, term, at }) =>
      (type === "stood" || type === "sounded out") &&
      member === name &&
      term === moment.terms.get(name) &&
      at >= since &&
      at <= moment.at,
  );
}
