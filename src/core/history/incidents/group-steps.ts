/** The timed lines of an outage: who went down, who asked for votes, who won. */
import type { Instant } from "../../base/index.ts";
import type { NodeStatus } from "../../stream/cluster/index.ts";
import type {
  Candidacy,
  Incident,
  LeaderLoss,
  LeaderlessIncident,
  QuorumIncident,
  TwoLeadersIncident,
} from "./incident.ts";
import type { IncidentGroup } from "./incident-group.ts";
import { listOf, lostText, votersLeft } from "./quorum-text.ts";
import type { NameOfUuid } from "./incident-text.ts";

export interface IncidentStep {
  /** Absent for what is true now. */
  readonly at?: Instant;
  /** Of the node that the step is about. */
  readonly status?: NodeStatus;
  readonly text: string;
  /** The uuid of the node that changed, if it is one. */
  readonly node?: string;
}

type RankedStep = IncidentStep & { readonly rank: 1 | 2 | 3 };

/** The most lines of a card; the least important ones are left out. */
const STEPS_LIMIT = 5;

export function groupSteps(group: IncidentGroup, nameOf: NameOfUuid): readonly IncidentStep[] {
  const { incidents } = group;
  const isOutage = incidents.some(({ type }) => type !== "quorum-at-risk");
  const steps = incidents
    .filter(({ type }) => !isOutage || type !== "quorum-at-risk")
    .flatMap((incident, index) => stepsOf(incident, index === 0, nameOf))
    .toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity))
    // A later step is what came next.
    .filter(({ text, at }, _, all) => text !== NOT_SEEN || at === all.at(-1)?.at);
  const distinct = steps.filter(
    ({ text }, index) => steps.findIndex((other) => other.text === text) === index,
  );
  for (const rank of [1, 2, 3]) {
    while (distinct.length > STEPS_LIMIT) {
      const least = distinct.findLastIndex((step) => step.rank === rank);
      if (least === -1) break;
      distinct.splice(least, 1);
    }
  }
  return distinct;
}

function stepsOf(incident: Incident, isFirst: boolean, nameOf: NameOfUuid): readonly RankedStep[] {
  switch (incident.type) {
    case "leaderless":
      return leaderlessSteps(incident, nameOf);
    case "leader-change": {
      const { lost, begin: at, winner: node } = incident;
      const won: RankedStep = {
        at,
        status: "leader",
        text: `${nameOf(node)} is seen to lead`,
        rank: 3,
        node,
      };
      // The source notices late that a node does not answer: when that began is not known.
      return lost.how === "stopped answering"
        ? [won]
        : [...lossSteps(lost, lost.at ?? at, nameOf), won];
    }
    case "two-leaders":
      return twoLeadersSteps(incident, nameOf);
    case "quorum-lost":
    case "quorum-at-risk":
      return quorumSteps(incident, isFirst || incident.type === "quorum-lost", nameOf);
    case "flapping":
    case "gap":
      break;
  }
  return [];
}

function leaderlessSteps(incident: LeaderlessIncident, nameOf: NameOfUuid): readonly RankedStep[] {
  const { begin, end, lost, winner, cutOff } = incident;
  const steps: RankedStep[] = lossSteps(lost, lost?.at ?? begin, nameOf);
  steps.push(...candidacySteps(incident, nameOf));
  if (end === undefined) steps.push({ status: "candidate", text: nowText(incident), rank: 3 });
  else if (winner !== undefined) {
    const text = `${nameOf(winner)} ${winner === lost?.uuid ? "leads again" : "becomes leader"}`;
    steps.push({ at: end, status: "leader", text, rank: 3, node: winner });
  } else if (cutOff === true) {
    steps.push({ at: end, status: "unknown", text: NOT_SEEN, rank: 3 });
  }
  return steps;
}

function lossSteps(lost: LeaderLoss | undefined, at: Instant, nameOf: NameOfUuid): RankedStep[] {
  if (lost === undefined) return [{ at, status: "unknown", text: "nobody leads", rank: 3 }];
  const { uuid: node, how, transferredTo, askedAt, higherTerm } = lost;
  const name = nameOf(node);
  if (how === "went inactive") {
    return [{ at, status: "inactive", text: `${name}, the leader, goes down`, rank: 3, node }];
  }
  if (how === "was cut off") {
    return [{ at, status: "leader", text: `${name}, the leader, is cut off`, rank: 3, node }];
  }
  if (how === "stopped answering") {
    return [{ at, status: "unknown", text: `${name}, the leader, does not answer`, rank: 3, node }];
  }
  if (how === "left") {
    const text = `${name}, the leader, leaves the cluster`;
    return [{ at, status: "unknown", text, rank: 3, node }];
  }
  const term = higherTerm === undefined ? "" : ` for term ${higherTerm}`;
  const steps: RankedStep[] = [
    { at, status: "follower", text: `${name}, the leader, steps down${term}`, rank: 2, node },
  ];
  if (transferredTo !== undefined && askedAt !== undefined) {
    const text = `${name} asks ${nameOf(transferredTo)} to take over`;
    steps.unshift({ at: askedAt, status: "leader", text, rank: 3, node });
  }
  return steps;
}

function candidacySteps(
  { candidacies, winner }: LeaderlessIncident,
  nameOf: NameOfUuid,
): readonly RankedStep[] {
  const [first] = candidacies;
  if (first === undefined) return [];
  const steps: RankedStep[] = [
    { ...candidate(first, `starts an election${termText(first)}`, nameOf), rank: 2 },
  ];
  const others = candidacies.filter(({ uuid }) => uuid !== first.uuid);
  const [second] = others;
  if (second !== undefined) {
    const names = [...new Set(others.map(({ uuid }) => uuid))].map(nameOf);
    const text = `${listOf(names)} ${names.length === 1 ? "starts one" : "start elections"}, too`;
    steps.push({ at: second.at, status: "candidate", text, rank: 1, node: second.uuid });
  }
  const again = candidacies.findLast(({ uuid }) => uuid === (winner ?? first.uuid));
  const isFirstTime = candidacies.find(({ uuid }) => uuid === again?.uuid) === again;
  if (again !== undefined && !isFirstTime) {
    steps.push({ ...candidate(again, `tries again${termText(again)}`, nameOf), rank: 1 });
  }
  return steps;
}

function candidate({ uuid, at }: Candidacy, does: string, nameOf: NameOfUuid): IncidentStep {
  return { at, status: "candidate", text: `${nameOf(uuid)} ${does}`, node: uuid };
}

function termText({ term }: Candidacy): string {
  return term === undefined ? "" : `, term ${term}`;
}

function nowText({ candidacies, votesAsked, votesAnswered }: LeaderlessIncident): string {
  if (votesAsked > 0) return `${votesAnswered} of ${votesAsked} vote requests answered`;
  return candidacies.length === 0 ? "nobody has started an election yet" : "no leader yet";
}

function twoLeadersSteps(
  { begin, end, leaders, hasReturned, remaining }: TwoLeadersIncident,
  nameOf: NameOfUuid,
): readonly RankedStep[] {
  const [old = "", ...others] = leaders;
  const came = hasReturned === true ? [old] : others.slice(0, 2);
  const does = hasReturned === true ? "is back, and claims to lead" : "becomes leader";
  const steps: RankedStep[] = came.map((uuid) => ({
    at: begin,
    status: "leader",
    text: `${nameOf(uuid)} ${does}`,
    rank: 3,
    node: uuid,
  }));
  const gone = leaders.filter((uuid) => uuid !== remaining);
  if (end === undefined) {
    steps.push({ status: "leader", text: `${nameOf(old)} still claims to lead`, rank: 3 });
  } else if (remaining !== undefined) {
    const text = `${listOf(gone.map(nameOf))} no longer ${gone.length === 1 ? "leads" : "lead"}`;
    steps.push({ at: end, status: "follower", text, rank: 3 });
  }
  return steps;
}

/** `isWorse`: more are down than before, not fewer. */
function quorumSteps(
  incident: QuorumIncident,
  isWorse: boolean,
  nameOf: NameOfUuid,
): readonly RankedStep[] {
  const { begin, end, lost, active, voters, cutOff, activeAfter = 0 } = incident;
  const steps: RankedStep[] = [];
  if (isWorse) {
    const who = lost.length === 0 ? "" : `${lostText(incident, nameOf)}: `;
    const text = `${who}${votersLeft(incident)} left`;
    steps.push({ at: begin, status: "inactive", text, rank: 3 });
  }
  if (end !== undefined && cutOff === true) {
    steps.push({ at: end, status: "unknown", text: NOT_SEEN, rank: 3 });
  } else if (end !== undefined && activeAfter > active) {
    const text = `${activeAfter} of ${voters} voters up again`;
    steps.push({ at: end, status: "follower", text, rank: 2 });
  }
  return steps;
}

const NOT_SEEN = "what came next was not seen";
