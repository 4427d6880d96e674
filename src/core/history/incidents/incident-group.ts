/** Groups incidents that belong to one outage: the panel shows a card for each group. */
import { type Instant, instant, since } from "../../base/index.ts";
import type { Incident, IncidentGroup } from "./incident.ts";
import { kindOf } from "./kinds.ts";
import { isProblem, type ProblemIncident } from "./kinds/problem.ts";
import type { QuorumIncident } from "./kinds/quorum.ts";
import { stopsWrites, worstFirst } from "../../stream/analysis/index.ts";

/** Incidents that are less than this apart are steps of one outage. */
const JOIN_MS = 1_000;

/** Groups the incidents, and returns the groups with the oldest first. */
export function groupIncidents(incidents: readonly Incident[]): readonly IncidentGroup[] {
  const grouping = new Grouping();
  // Among incidents of one instant, sort the outage first, so that the node that went down then
  // joins the outage's group.
  const isAtRisk = ({ type }: Incident): number => (type === "quorum-at-risk" ? 1 : 0);
  const sorted = incidents.toSorted((a, b) => a.begin - b.begin || isAtRisk(a) - isAtRisk(b));
  for (const incident of sorted) grouping.add(incident);
  const groups = withProblemGroups(grouping.groups, sorted.filter(isProblem)).toSorted(
    (a, b) => a.begin - b.begin,
  );
  // Give each group a distinct beginning, because a card is identified by that instant.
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
  /** The latest group with an outage: no leader, two leaders, or no majority. */
  #outage: MutableGroup | undefined;
  /** The last group with a quorum at risk, and that incident. */
  #atRisk: { readonly group: MutableGroup; readonly incident: QuorumIncident } | undefined;
  /** The latest group of consecutive elections without a known winner. */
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
    // After a lost connection, start new groups: we can't tell whether the same outage goes on.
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

  /** Returns the outage that is ongoing at `begin`, or ended just before it. */
  #outageNear(begin: Instant): MutableGroup | undefined {
    const outage = this.#outage;
    if (outage?.end === undefined) return outage;
    // The wait for a cluster's first leader is its start-up. A failure right after that is a
    // separate outage, so it doesn't join this group.
    const isBeginning = outage.incidents.every(
      (incident) => incident.type === "leaderless" && incident.lost === undefined,
    );
    return !isBeginning && since(outage.end, begin) < JOIN_MS ? outage : undefined;
  }

  /**
   * Returns the group of nodes that went down in quick succession just before `begin`, if there is
   * one. Those failures are the first steps of the same outage.
   */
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
    // If a node has come back while others are still down, continue the same group.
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

/**
 * How many of the newest groups of problems may absorb observed groups. The number is limited
 * because each of them is compared with every observed group.
 */
const HOSTS_LIMIT = 500;

/**
 * Adds one group for all ongoing problems, and one for each problem that has ended. These absorb
 * the observed groups about the same trouble, so that it is shown only once. `observed` are the
 * groups of all other incidents, and `problems` are sorted by their beginnings.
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
    // The ongoing problems also absorb an unfinished last outage. That includes one that the end of
    // the stream has cut off, since problems stay ongoing then.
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
  // The group begins with its outage, because the problem behind it may be hours older.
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
