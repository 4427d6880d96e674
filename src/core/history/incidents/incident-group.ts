/** Groups incidents that belong to one outage: the panel shows a card for each group. */
import { type Instant, instant, since } from "../../base/index.ts";
import type { Incident, IncidentGroup } from "./incident.ts";
import { kindOf } from "./kinds.ts";
import { isProblem, type ProblemIncident } from "./kinds/problem.ts";
import type { QuorumIncident } from "./kinds/quorum.ts";
import { stopsWrites, worstFirst } from "../../stream/analysis/index.ts";

/** Incidents that are less than this apart are steps of one outage. */
const JOIN_MS = 1_000;

/** Oldest first. `incidents`: by their beginnings. */
export function groupIncidents(incidents: readonly Incident[]): readonly IncidentGroup[] {
  const grouping = new Grouping();
  // Within one instant the outage comes first: the node that went down is a part of it.
  const isAtRisk = ({ type }: Incident): number => (type === "quorum-at-risk" ? 1 : 0);
  const sorted = incidents.toSorted((a, b) => a.begin - b.begin || isAtRisk(a) - isAtRisk(b));
  for (const incident of sorted) grouping.add(incident);
  const groups = withProblemGroups(grouping.groups, sorted.filter(isProblem)).toSorted(
    (a, b) => a.begin - b.begin,
  );
  // No two begin together: a card is found by the instant at which its group begins.
  for (const [index, group] of groups.entries()) {
    const before = groups[index - 1];
    if (before !== undefined && group.begin <= before.begin) {
      groups[index] = { ...group, begin: instant(before.begin + 0.001) };
    }
  }
  return groups;
}

type MutableGroup = { -readonly [K in keyof IncidentGroup]: IncidentGroup[K] } & {
  readonly incidents: Incident[];
};

class Grouping {
  readonly groups: MutableGroup[] = [];
  /** The last time without a leader, with two, or without a majority. */
  #outage: MutableGroup | undefined;
  /** The last group with a quorum at risk, and that incident. */
  #atRisk: { readonly group: MutableGroup; readonly incident: QuorumIncident } | undefined;
  /** The last elections in a row that nobody is known to have won. */
  #failures: MutableGroup | undefined;

  add(incident: Incident): void {
    const { severity } = kindOf(incident);
    if (severity === "reported") return;
    if (incident.type === "election" && incident.winner === undefined) {
      this.#addFailure(incident);
      return;
    }
    const isRestart = incident.type === "member-event" && incident.event === "restarted";
    if (isRestart || "winner" in incident || severity === "blind") this.#failures = undefined;
    if (incident.type === "quorum-at-risk") this.#addAtRisk(incident);
    else if (severity === "outage") this.#addOutage(incident);
    else this.#open(incident);
    // Nobody knows whether what came after it is the same outage.
    if (severity === "blind") {
      this.#outage = undefined;
      this.#atRisk = undefined;
    }
  }

  #addFailure(incident: Incident): void {
    this.#failures?.incidents.push(incident);
    this.#failures ??= this.#open(incident);
    this.#failures.end = incident.end;
  }

  #addOutage(incident: Incident): void {
    const { begin, end } = incident;
    const group = this.#outageNear(begin) ?? this.#startedAtRisk(begin);
    if (group === undefined) {
      this.#outage = this.#open(incident);
      return;
    }
    const isFirst = group !== this.#outage;
    group.incidents.push(incident);
    // A node that stays down does not prolong the outage that it caused.
    group.end = isFirst || end === undefined ? end : laterOf(group.end, end);
    this.#outage = group;
  }

  /** The outage that lasts at that instant, or ended just before it. */
  #outageNear(begin: Instant): MutableGroup | undefined {
    const outage = this.#outage;
    if (outage?.end === undefined) return outage;
    // A cluster that has elected its first leader has begun: what fails then is another story.
    const isBeginning = outage.incidents.every(
      (incident) => incident.type === "leaderless" && incident.lost === undefined,
    );
    return !isBeginning && since(outage.end, begin) < JOIN_MS ? outage : undefined;
  }

  /** Nodes went down just before, one after the other: the first steps of this outage. */
  #startedAtRisk(begin: Instant): MutableGroup | undefined {
    const { group } = this.#atRisk ?? {};
    const begins = group?.incidents.map((incident) => incident.begin) ?? [];
    const areSteps = begins.every((at, index) => since(at, begins[index + 1] ?? begin) < JOIN_MS);
    return areSteps ? group : undefined;
  }

  #addAtRisk(incident: QuorumIncident): void {
    const last = this.#atRisk;
    const isNext = last !== undefined && last.incident.end === incident.begin;
    let group = this.#outageNear(incident.begin);
    // When a node is back, fewer are down: that is no new incident.
    if (isNext && incident.spare > last.incident.spare) group ??= last.group;
    const started = group === undefined ? this.#startedAtRisk(incident.begin) : undefined;
    if (started !== undefined) started.end = incident.end;
    group ??= started;
    group?.incidents.push(incident);
    this.#atRisk = { group: group ?? this.#open(incident), incident };
  }

  #open(incident: Incident): MutableGroup {
    const { begin, end } = incident;
    const group = { incidents: [incident], begin, end };
    this.groups.push(group);
    return group;
  }
}

function laterOf(a: Instant | undefined, b: Instant): Instant | undefined {
  return a === undefined ? undefined : instant(Math.max(a, b));
}

/** Only the newest problems take in other groups: each is compared with each. */
const HOSTS_LIMIT = 500;

/**
 * Adds one group for all ongoing problems, and one for each that has ended. They absorb the
 * observed groups about the same trouble, so that it is reported once. `observed`: the groups of
 * all other incidents. `problems`: by their beginnings.
 */
function withProblemGroups(
  observed: readonly IncidentGroup[],
  problems: readonly ProblemIncident[],
): readonly IncidentGroup[] {
  const lasting = problems.filter(({ end }) => end === undefined);
  const ended = problems.filter(({ end }) => end !== undefined).map((each) => [each]);
  const all = [...ended, ...(lasting.length > 0 ? [lasting] : [])].map((own) => {
    return { own, taken: [] as IncidentGroup[] };
  });
  const hosts = all.slice(-HOSTS_LIMIT).toReversed();
  const lastOutage = observed.findLast(hasOutage);
  const rest = observed.filter((group) => {
    // A stream that ends cuts off the outage, but not the problems.
    const isOpen = group === lastOutage && group.incidents.some(isUnfinished);
    const host =
      hosts.find(({ own }) => own.some((problem) => explains(problem, group))) ??
      hosts.find(({ own }) => isOpen && own === lasting && own.some((one) => meets(one, group)));
    host?.taken.push(group);
    return host === undefined;
  });
  return [...rest, ...all.map(({ own, taken }) => groupOf(own, taken))];
}

function groupOf(own: readonly ProblemIncident[], taken: readonly IncidentGroup[]): IncidentGroup {
  const incidents = [...own, ...taken.flatMap((group) => group.incidents)];
  const main = worstProblem(own) as ProblemIncident;
  // A cause may have lasted for hours: the group begins where the outage does.
  const outages = taken.filter(hasOutage);
  const begins = [...outages, ...(outages.length === 0 || stopsWrites(main.problem) ? [main] : [])];
  return {
    incidents: incidents.toSorted((a, b) => a.begin - b.begin),
    begin: instant(begins.reduce((first, { begin }) => Math.min(first, begin), Infinity)),
    end: main.end,
  };
}

/** The problem that does the most harm. */
export function worstProblem(incidents: readonly Incident[]): ProblemIncident | undefined {
  const own = incidents.filter(isProblem);
  const [worst] = worstFirst(own.map(({ problem }) => problem));
  return own.find(({ problem }) => problem === worst);
}

function explains(reported: ProblemIncident, group: IncidentGroup): boolean {
  const { effect, members } = reported.problem;
  const isAtRisk = !hasOutage(group);
  return group.incidents.some((incident) => {
    if (!meets(reported, incident)) return false;
    if (incident.type === "two-leaders") return effect === "split";
    if (incident.type === "leaderless") return effect === "no-leader";
    if (incident.type === "quorum-lost") return stopsWrites(reported.problem);
    const lost = isAtRisk && incident.type === "quorum-at-risk" ? incident.lost : [];
    return effect === "no-vote" && lost.some(({ uuid }) => members.includes(uuid));
  });
}

function meets(
  { begin, end }: ProblemIncident,
  other: { readonly begin: Instant; readonly end?: Instant | undefined },
): boolean {
  return other.begin < (end ?? Infinity) && begin <= (other.end ?? Infinity);
}

function hasOutage({ incidents }: IncidentGroup): boolean {
  return incidents.some((incident) => kindOf(incident).severity === "outage");
}

function isUnfinished(incident: Incident): boolean {
  const { end, cutOff } = incident;
  return kindOf(incident).severity === "outage" && (end === undefined || cutOff === true);
}
