/**
 * Finds the incident that explains another. As a rule, that must be about the same members. Time alone
 * decides only for members that go away together, for outages that run into each other, and for the
 * lack of a majority, which goes to the newest fault that lasted then.
 */
import { separatesMore } from "../../problems/index.ts";
import { stopsWrites } from "../../stream/analysis/index.ts";
import { type Incident, type ProblemIncident, isProblem } from "../detect/incidents/index.ts";
import {
  NOTICE_MS,
  beginTogether,
  isAbout,
  isFault,
  isFinding,
  isOutageIncident,
  isReported,
  isSplit,
  meet,
  membersOf,
} from "./subjects.ts";

/** Members that are reported less than this apart were hit by one blow. */
export const TOGETHER_MS = 1_000;
/** Members that fall silent together are missed one by one, within this time. */
export const MISSED_MS = 2_500;
/** How long after its end a fault can explain anything, such as the snapshot for a member. */
export const AFTERMATH_MS = 30_000;

type Rule = (earlier: Incident) => boolean;

/** `recent` are the incidents that are placed so far. The newest that fits the first rule wins. */
export function causeOf(incident: Incident, recent: readonly Incident[]): Incident | undefined {
  for (const rule of rulesFor(incident)) {
    const cause = newestFitting(recent, rule);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/**
 * Of those that begin together, the last in the list wins. The list is nearly in the order of time,
 * so searching from its end spares most calls of the rule.
 */
function newestFitting(recent: readonly Incident[], rule: Rule): Incident | undefined {
  return recent.reduceRight<Incident | undefined>((newest, each) => {
    const isNewer = newest === undefined || each.begin > newest.begin;
    return isNewer && rule(each) ? each : newest;
  }, undefined);
}

/** Whether a fault came too late to explain an outage. One without a seen beginning may be older. */
export function comesAfter(fault: Incident, outage: Incident): boolean {
  const delay = fault.begin - outage.begin;
  if (delay <= TOGETHER_MS / 2 || !isFault(fault)) return false;
  if (fault.beganUnseen !== true) return true;
  const isOfCut = "lost" in outage && "how" in outage.lost && outage.lost.how === "was cut off";
  return delay > MISSED_MS && !(isOfCut && isSplit(fault));
}

/** Incidents are placed in this order. A cause goes first, since it may be noticed after its effect. */
export function placeOf(incident: Incident): number {
  const { type, begin } = incident;
  if (isSplit(incident)) return begin - 2 * NOTICE_MS;
  if (type === "member-event") return begin - NOTICE_MS - 2 * MISSED_MS;
  if (type === "absence") return begin - NOTICE_MS - MISSED_MS;
  if (isFault(incident)) return begin - NOTICE_MS;
  if (isOutageIncident(incident)) return begin;
  return isReported(incident) ? begin - AFTERMATH_MS : begin + 0.5;
}

function rulesFor(incident: Incident): readonly Rule[] {
  const [member] = membersOf(incident);
  if (isSplit(incident)) {
    // A split that only heals in part, or is found again, is no new cut.
    const { sides } = incident.problem;
    return [
      (each) =>
        isSplit(each) &&
        (each.cutOff === true || each.end === incident.begin) &&
        !separatesMore(sides, each.problem.sides),
    ];
  }
  if (isFault(incident))
    return [
      ...rulesForMember(incident, member),
      (each) =>
        each.type === "absence" && each.how !== "unreachable" && each.begin === incident.begin,
    ];
  if (incident.type === "snapshot" || isFinding(incident, "behind"))
    return [
      (each) => each.type !== "flapping" && isAbout(each, member) && each.begin <= incident.begin,
    ];
  if (incident.type === "election") {
    const isFailure: Rule = (each) => each.type === "election" && each.winner === undefined;
    return isFailure(incident) ? [isFailure] : [];
  }
  if (incident.type === "quorum-at-risk") return rulesForRisk(incident);
  if (isOutageIncident(incident) || isFinding(incident, "no-majority"))
    return rulesForOutage(incident);
  return [];
}

function isCrash(incident: Incident): boolean {
  return incident.type === "absence" && incident.how === "down";
}

function rulesForMember(incident: Incident, member: string | undefined): readonly Rule[] {
  // Once a member has been seen back, its next absence is a new one.
  const wasBack: Rule = (each) =>
    each.type === "absence" &&
    incident.type === "absence" &&
    !each.cutOff &&
    !meet(each, incident, TOGETHER_MS / 2);
  const isSame: Rule = (each) =>
    isFault(each) && isAbout(each, member) && meet(each, incident, MISSED_MS) && !wasBack(each);
  // A new member may be missing until it has started, and one that is removed stops.
  const joinsOrLeaves: Rule = (each) =>
    each.type === "member-event" &&
    isAbout(each, member) &&
    beginTogether(each, incident, each.event === "added" ? TOGETHER_MS : MISSED_MS);
  // Being down and being cut off are separate facts, so a crash that we saw happen is a new cause.
  if (isCrash(incident) || (incident.type === "absence" && incident.how === "frozen"))
    return [
      joinsOrLeaves,
      (each) => incident.beganUnseen === true && !isSplit(each) && isSame(each),
      (each) =>
        each.type === "absence" &&
        isCrash(each) === isCrash(incident) &&
        each.how !== "cut off" &&
        beginTogether(each, incident, TOGETHER_MS),
    ];
  const partner = isProblem(incident) ? incident.problem.links[0]?.from : undefined;
  return [
    // Seen from the smaller side, it is the others that are missing.
    (each) =>
      isSplit(each) &&
      each.problem.sides.flat().includes(member ?? "") &&
      beginTogether(each, incident, MISSED_MS),
    (each) =>
      isSplit(each) &&
      (isAbout(each, member) || isAbout(each, partner)) &&
      meet(each, incident, MISSED_MS),
    joinsOrLeaves,
    (each) => isSame(each) && !isCrash(each),
    isSame,
    (each) => isFault(each) && isAbout(each, partner) && meet(each, incident, NOTICE_MS),
    (each) => isFault(each) && !isCrash(each) && beginTogether(each, incident, MISSED_MS),
  ];
}

function lastsAt(at: number): Rule {
  return (each) => isFault(each) && each.begin <= at + TOGETHER_MS && at < (each.end ?? Infinity);
}

/** The wait for a cluster's first leader is its start, and explains nothing. */
function leadsInto(incident: Incident): Rule {
  return (each) => {
    const isStart =
      each.type === "leaderless" &&
      each.lost === undefined &&
      incident.begin > (each.end ?? Infinity);
    return isOutageIncident(each) && !isStart && meet(each, incident, TOGETHER_MS);
  };
}

function reportedWith(
  incident: Incident,
  fits: (problem: ProblemIncident["problem"]) => boolean,
): Rule {
  return (each) =>
    isProblem(each) && isReported(each) && meet(each, incident, 0.01) && fits(each.problem);
}

function rulesForRisk(incident: Extract<Incident, { spare: number }>): readonly Rule[] {
  const isOfLost: Rule = (each) => incident.lost.some(({ uuid }) => isAbout(each, uuid));
  return [
    (each) => isOfLost(each) && lastsAt(incident.begin)(each),
    leadsInto(incident),
    // A member is back while others are still down, or several go down in a row.
    (each) =>
      each.type === "quorum-at-risk" &&
      each.end === incident.begin &&
      (incident.spare > each.spare || beginTogether(each, incident, TOGETHER_MS)),
    (each) => isOfLost(each) && reportedWith(incident, ({ effect }) => effect === "no-vote")(each),
  ];
}

function rulesForOutage(incident: Incident): readonly Rule[] {
  const { type, begin } = incident;
  const reported = reportedWith(incident, (problem) =>
    type === "quorum-lost"
      ? stopsWrites(problem)
      : problem.effect === (type === "two-leaders" ? "split" : "no-leader"),
  );
  const afterCrashes: Rule = (each) =>
    each.type === "quorum-at-risk" && beginTogether(each, incident, TOGETHER_MS);
  // A leader's lack of a majority that only comes to light at a crash is not the crash's doing.
  const ofOlderCut: Rule = (each) =>
    type === "problem" && incident.beganUnseen === true && isSplit(each) && lastsAt(begin)(each);
  // A member without a leader misses the others anew each time that it asks for their votes.
  const ofSameView: Rule = (each) =>
    each.type === "leaderless" && each.isOwnView === true && meet(each, incident);
  if (type === "quorum-lost" || type === "problem")
    return [
      reported,
      ofSameView,
      ofOlderCut,
      lastsAt(incident.begin),
      leadsInto(incident),
      afterCrashes,
    ];
  const lost = "lost" in incident && "how" in incident.lost ? incident.lost : undefined;
  const leader = lost?.uuid ?? (type === "two-leaders" ? incident.leaders[0] : undefined);
  const ofSameLoss: Rule = (each) =>
    each.type === "leaderless" && each.lost?.uuid === leader && each.end === begin;
  if ("transferredTo" in incident || lost?.transferredTo !== undefined)
    return [reported, ofSameLoss];
  const lostAt = lost?.at ?? begin;
  const hit =
    (uuid: string | undefined, sinceMs: number): Rule =>
    (each) =>
      isFault(each) &&
      isAbout(each, uuid) &&
      each.begin <= lostAt + MISSED_MS &&
      lostAt - sinceMs <= (each.end ?? Infinity);
  // A member that has missed the leader is the first to stand, and deposes it when it is back.
  const rivals = [
    lost?.deposedBy?.uuid,
    "candidacies" in incident ? incident.candidacies[0]?.uuid : undefined,
    type === "two-leaders" ? incident.leaders.at(-1) : undefined,
  ];
  return [
    reported,
    ofSameLoss,
    (each) => lost?.how === "left" && each.type === "member-event" && isAbout(each, leader),
    hit(leader, TOGETHER_MS),
    (each) => lost?.how === "lost contact with the majority" && lastsAt(lostAt)(each),
    ...rivals.map(
      (uuid): Rule =>
        (each) =>
          !isCrash(each) && hit(uuid, NOTICE_MS)(each),
    ),
    (each) =>
      (each.type === "quorum-lost" || isFinding(each, "no-majority")) &&
      meet(each, incident, NOTICE_MS),
    // An election goes on after a time in which we couldn't tell whether anybody led.
    (each) => leader === undefined && each.type === "leaderless" && each.winner === undefined,
    leadsInto(incident),
    afterCrashes,
    (each) => leader === undefined && isFault(each) && beginTogether(each, incident, TOGETHER_MS),
  ];
}
