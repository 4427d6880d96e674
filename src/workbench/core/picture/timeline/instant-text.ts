/**
 * Describes the cluster at an instant in one line. All of it is inferred by Raftglass from what the
 * source reported.
 */
import { type DayShift, clockText } from "../axis/ticks.ts";
import { compareNames, countOf, duration, groupBy } from "#viewer/core/base/index.ts";
import { type TimelineIncidents, rangeAt } from "./timeline-incidents.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { problemLabel } from "../problems/problem-look.ts";
import { NO_PROBLEMS, problemsAt } from "./timeline-problems.ts";
import type { Timeline } from "./read-timeline.ts";
import type { TimelineInput } from "./compose-timeline.ts";
import { boundOf, lengthText } from "../../history/detect/incidents/index.ts";
import {
  CUT_OFF,
  STATUS_BY_PRIORITY,
  isMemberCode,
  withoutCutOff,
} from "../../history/detect/tracks/index.ts";

const LEADER = STATUS_BY_PRIORITY.indexOf("leader");
const CANDIDATE = STATUS_BY_PRIORITY.indexOf("candidate");
const INACTIVE = STATUS_BY_PRIORITY.indexOf("inactive");
const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");
/** The most nodes that a phrase names. If there are more, it gives their number. */
const NAMES = 2;
const MOST_PROBLEMS = 3;

interface InstantInput extends Pick<
  TimelineInput,
  "liveTime" | "confirmedTime" | "problems" | "groups" | "hasNow"
> {
  /**
   * The problem whose band is under the pointer. It is named even if it doesn't last at that
   * instant, since a band can be wider than its time.
   */
  readonly pointed?: Problem | undefined;
  /** The page had yet to read what came before the instant, such as the end of an outage. */
  readonly isUnread?: boolean;
}

/**
 * Describes an instant, as in “14:31:49.812 · no leader for 3.0 s · node-4 is down · node-2 is a
 * candidate”.
 */
export function instantText(
  timeline: Timeline,
  incidents: TimelineIncidents,
  at: number,
  input: InstantInput,
  dayShift?: DayShift,
): string {
  const { liveTime, confirmedTime = liveTime, problems = NO_PROBLEMS, pointed } = input;
  const later = input.hasNow === false ? "after the end" : "not yet";
  const blind = at > liveTime ? later : blindText(timeline, incidents, at, confirmedTime);
  const ongoing = [...new Set([...(pointed ? [pointed] : []), ...problemsAt(problems, at)])];
  const facts = blind === undefined ? factsAt(timeline, incidents, at, ongoing, input) : [blind];
  return [clockText(at, dayShift), ...facts].join(" · ");
}

/** Says why nothing is known about an instant. Returns undefined if something is known. */
function blindText(
  timeline: Timeline,
  { gap }: TimelineIncidents,
  at: number,
  confirmedTime: number,
): string | undefined {
  if (at < timeline.from) {
    return timeline.isForgotten ? "no longer in the history" : "before the beginning";
  }
  const blind = rangeAt(gap, at);
  if (blind !== undefined) return `${blind.text}: what happened is not known`;
  return at > confirmedTime ? "no data: what happened is not known" : undefined;
}

interface NodeAt {
  readonly uuid: string;
  readonly name: string;
  /** The node's status as a track code, without `CUT_OFF` added. */
  readonly status: number;
  readonly isCutOff: boolean;
  readonly term: number | undefined;
}

function factsAt(
  timeline: Timeline,
  incidents: TimelineIncidents,
  at: number,
  problems: readonly Problem[],
  { groups, isUnread = false }: InstantInput,
): readonly string[] {
  const nodes = timeline.lanes.flatMap(({ uuid, name, track }): readonly NodeAt[] => {
    const index = track.indexAt(at);
    const code = track.codeOf(index);
    if (!isMemberCode(code)) return [];

    return [
      {
        uuid,
        name,
        status: withoutCutOff(code),
        isCutOff: code >= CUT_OFF,
        term: track.factOf(index),
      },
    ];
  });
  if (nodes.length === 0) return ["no node is known"];

  const withStatus = (code: number): readonly NodeAt[] =>
    nodes.filter(({ status }) => status === code);
  const minority = rangeAt(incidents["quorum-lost"], at)?.text;
  const leaderless = outageText(incidents, at, isUnread);
  const alike = [...groupBy(problems, problemLabel)].slice(0, MOST_PROBLEMS);
  const told = alike.flatMap(([, some]) => some);

  // As in the graph, a member's problem is named instead of “not known”. It also replaces “down” if
  // it says why the member takes no part.
  const ownOf = ({ uuid }: NodeAt) => told.filter(({ members }) => members.includes(uuid));
  const isUnexplained = (node: NodeAt) => !ownOf(node).some(({ effect }) => effect === "no-vote");
  const isLabelled = (node: NodeAt, words: string) =>
    ownOf(node).some((problem) => problemLabel(problem).includes(words));
  const unknown = withStatus(UNKNOWN).filter(
    (node) => !node.isCutOff && ownOf(node).length === 0,
  ).length;
  const isMinorityTold = told.some(({ kind }) => kind === "no-majority");
  const more = problems.length - told.length;

  const reported = [
    ...alike.map(([label, some]) => problemText(timeline, label, some)),
    ...(more > 0 ? [countOf(more, "more problem")] : []),
  ];
  if (groups !== undefined) return [groups.leadersAt(at), ...reported];

  const troubles = [
    ...reported,
    ...troubleText(withStatus(INACTIVE).filter(isUnexplained), "down", nodes.length),
    ...troubleText(
      nodes.filter((node) => node.isCutOff && !isLabelled(node, "cut off")),
      "cut off",
      nodes.length,
    ),
    ...(unknown > 0 ? [`${unknown} of ${nodes.length} not known`] : []),
  ];

  const isLed = timeline.leadership.factOf(timeline.leadership.indexAt(at)) !== undefined;
  const candidates = withStatus(CANDIDATE).map(({ name }) => `${name} is a candidate`);

  return [
    leaderText(withStatus(LEADER), leaderless, minority !== undefined || !isLed),
    ...(minority === undefined || isMinorityTold ? [] : [minority]),
    // Say “3 nodes up” and not “all”, because there may be members that nobody has named.
    ...(troubles.length > 0 ? troubles : [`${countOf(nodes.length, "node")} up`]),
    ...(candidates.length > NAMES ? [`${candidates.length} candidates`] : candidates),
  ];
}

/** Says for how long there has been no leader at an instant, as far as that is known. */
function outageText(
  { leaderless }: TimelineIncidents,
  at: number,
  isUnread: boolean,
): string | undefined {
  const outage = rangeAt(leaderless, at);
  if (outage === undefined) return undefined;

  const bound = boundOf([
    { ...(!outage.beginsExactly && { beganUnseen: true }), ...(isUnread && { endedUnseen: true }) },
  ]);
  const length = lengthText(duration(at - outage.begin), bound);
  return length === "" ? outage.text : `${outage.text} for ${length}`;
}

/** Names the members that have a problem, followed by its label: “etcd-1 crashed: disk full”. */
function problemText(timeline: Timeline, label: string, problems: readonly Problem[]): string {
  const uuids = new Set(problems.flatMap(({ members }) => members));
  const names = [...uuids].flatMap((uuid) => timeline.laneOf(uuid)?.name ?? []);
  const who =
    names.length > NAMES ? `${names.length} nodes` : names.toSorted(compareNames).join(" and ");
  return `${who} ${label}`.trim();
}

/**
 * Says who leads. It says “no leader” only if an incident proves it (`leaderless`). That no lane
 * shows a leader means just “leader not known”.
 */
function leaderText(
  claimants: readonly NodeAt[],
  leaderless: string | undefined,
  isMinority: boolean,
): string {
  if (claimants.length > 1) {
    const names = claimants
      .slice(0, NAMES)
      .map(({ name, term }) => (term === undefined ? name : `${name} (term ${term})`));
    const more = claimants.length - NAMES;
    return `${claimants.length} leaders: ${names.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
  }

  if (leaderless !== undefined) return leaderless;
  const [only] = claimants;
  if (only === undefined) return "leader not known";

  const verb = only.isCutOff || isMinority ? "claims to lead" : "leads";
  return `${only.name} ${verb}${only.term === undefined ? "" : `, term ${only.term}`}`;
}

function troubleText(
  nodes: readonly NodeAt[],
  trouble: string,
  members: number,
): readonly string[] {
  if (nodes.length === 0) return [];
  if (nodes.length > NAMES) return [`${nodes.length} of ${members} ${trouble}`];
  const names = nodes.map(({ name }) => name).join(" and ");
  return [`${names} ${nodes.length === 1 ? "is" : "are"} ${trouble}`];
}
