/** The one list of a stream's problems: its findings, and what its members' states say outright. */
import { groupBy } from "../../base/index.ts";
import {
  type StreamFinding,
  type Program,
  type Setup,
  changeBy,
  streamProblemOf,
} from "../../problems/index.ts";
import { standingOf } from "../../stream/analysis/index.ts";
import {
  type Cluster,
  type ClusterNode,
  followedAmong,
  leadersOf,
  isLearner,
  isSingleExporter,
} from "../../stream/cluster/index.ts";
import { type Problem, habitsOf, originTraits } from "../../stream/protocol/index.ts";
import {
  type EventLogHistory,
  type NodeTrack,
  CUT_OFF,
  STATUS_BY_PRIORITY,
} from "../fold/index.ts";
import type { Incident } from "../incidents/index.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import type { StreamFindings } from "./stream-findings.ts";
import type { UnreachableMembers } from "./unreachable.ts";

const INACTIVE = STATUS_BY_PRIORITY.indexOf("inactive");
const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");
/** The systems that a bridge can name as its `origin.kind`. */
const PROGRAMS = ["etcd", "nats", "rabbitmq"] as const;

export function programOf({ origin }: Cluster): Program | undefined {
  return PROGRAMS.find((kind) => kind === origin?.kind?.toLowerCase());
}

/** Collects what is needed to put a finding into words: names, leaders, voters and addresses. */
export function setupOf(cluster: Cluster, nameOf: Setup["nameOf"], time: Setup["time"]): Setup {
  const { nodes, counts, origin } = cluster;
  const program = programOf(cluster);
  const { process } = habitsOf(origin);
  return {
    program,
    knowsCuts: originTraits(origin).knowsCuts,
    ...(process && { process }),
    members: [...nodes.keys()],
    leaders: standingOf(cluster, []).leaders.map(({ uuid }) => uuid),
    voters: counts.listed > 0 ? counts.voters : undefined,
    nameOf,
    isLearner: (uuid) => isLearner(nodes.get(uuid) ?? { flags: [] }),
    lacksLog: () => false,
    // A bridge gives the addresses for clients, not those for peers.
    settingsOf: (uuid) => (program ? {} : { peerAddress: nodes.get(uuid)?.addr ?? "" }),
    time,
  };
}

export function streamProblems(
  findings: StreamFindings,
  { incidents, tracks, leaderships }: Pick<EventLogHistory, "incidents" | "tracks" | "leaderships">,
  cluster: Cluster,
  setup: Setup,
): readonly Problem[] {
  const viewer = [...cluster.nodes.values()].find(isSingleExporter);
  const downfalls = new Set(leaderships.map(({ end, uuid }) => `${end} ${uuid}`));
  const candidacies = incidents.flatMap((each) =>
    each.type === "leaderless" ? each.candidacies : [],
  );
  const triesIn = ({ begin, end: until }: Incident): number => {
    const own = candidacies.filter(({ at }) => at >= begin && at < (until ?? Infinity));
    return Math.max(0, ...[...groupBy(own, (it) => it.uuid).values()].map(({ length }) => length));
  };
  const absences = [...tracks.nodes.values()].flatMap((node) =>
    absencesOf(node, viewer, downfalls, findings.detectors.unreachable),
  );
  const lastLeader = leaderships.at(-1)?.uuid;
  return [
    ...findings.withRoles(absences),
    ...incidents.flatMap((incident) => ofIncident(incident, triesIn, cluster)),
  ].map((finding) => streamProblemOf(finding, { ...setup, lastLeader }));
}

/**
 * Makes a finding for each time in which a node's state was down or cut off. `viewer` is set if the
 * stream is a single node's view; a node that it calls down may only be out of its reach.
 */
function absencesOf(
  { uuid, track }: NodeTrack,
  viewer: ClusterNode | undefined,
  downfalls: ReadonlySet<string>,
  { lateDeaths, lateReturns }: UnreachableMembers,
): readonly StreamFinding[] {
  const detailOf = (index: number): string | undefined => {
    const code = track.codeOf(index);
    return code === INACTIVE ? "down" : code >= CUT_OFF ? "cut off" : undefined;
  };
  const found: StreamFinding[] = [];
  for (let index = 0; index < track.length; index += 1) {
    const detail = detailOf(index);
    const from = track.beginOf(index);
    if (detail === undefined) continue;
    const wasKnown = index > 0 && track.codeOf(index - 1) !== UNKNOWN;
    const began = changeBy(from, wasKnown && !lateDeaths.has(`${from} ${uuid}`));
    while (detailOf(index + 1) === detail) index += 1;
    const until = index + 1 < track.length ? track.beginOf(index + 1) : undefined;
    const isLate = until !== undefined && lateReturns.has(`${until} ${uuid}`);
    found.push({
      ...FINDING_DEFAULTS,
      kind: "unreachable",
      members: [uuid],
      ...(viewer === undefined || viewer.uuid === uuid
        ? { detail }
        : {
            detail: viewer.view && viewer.role !== "leader" ? "listed" : "reported",
            others: [viewer.uuid],
          }),
      from,
      until,
      began,
      ...(isLate && { ended: changeBy(until) }),
      wasLeader: downfalls.has(`${from} ${uuid}`),
    });
  }
  return found;
}

function ofIncident(
  incident: Incident,
  triesIn: (of: Incident) => number,
  cluster: Cluster,
): readonly StreamFinding[] {
  const { begin: from, end: until, beganUnseen = false } = incident;
  const ended = until !== undefined && incident.endedUnseen && { ended: changeBy(until) };
  const span = { ...FINDING_DEFAULTS, from, until, began: changeBy(from, !beganUnseen), ...ended };
  if (incident.type === "quorum-lost") {
    const { exporter, lost } = incident;
    const cutOff = lost.flatMap(({ uuid, how }) => (how === "was cut off" ? uuid : []));
    const others = exporter === undefined ? cutOff : [exporter];
    const whose = incident.isOwnView && { detail: "out of reach" };
    return [
      { ...span, ...whose, kind: "no-majority", members: [], others, count: triesIn(incident) },
    ];
  }
  // A deposed leader that hasn't noticed yet is no split brain.
  if (incident.type !== "two-leaders" || incident.inDifferentTerms === true) return [];
  const isProven = incident.sameTerm !== undefined;
  const isSettled = until !== undefined || followedAmong(leadersOf(cluster), cluster).length === 1;
  if (!isProven && isSettled) return [];
  const confidence = isProven ? "proven" : "probable";
  return [{ ...span, kind: "split-brain", members: incident.leaders, confidence }];
}
