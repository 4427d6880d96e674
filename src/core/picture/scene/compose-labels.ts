/** Chooses which nodes get a name in the picture, and what the lines under it say. */
import { type Instant, type Point, clamp, instant } from "../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  isCandidate,
  isIsolated,
  isLearner,
  isUnreachable,
  statusOf,
} from "../../stream/cluster/index.ts";
import type { ReplayStep } from "../../history/replay/index.ts";
import { FRACTION_RADIUS } from "../arrows/index.ts";
import {
  type LabelRequest,
  detailOf,
  nameSizeFor,
  nextDetailIn,
  placeLabels,
  textWidth,
} from "../labels/index.ts";
import { CIRCLE_LIMIT, type Layout } from "../layout/index.ts";
import { NODE_STATUSES, statusText } from "../theme/index.ts";
import { hasLearnerRing, setFlag, shortNamesOf } from "./compose-nodes.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";

/** With at least this spacing, every label gets a second line. */
const DETAIL_SPACING = 64;
/** Up to this many nodes all have their roles in words, however small the stage is. */
const FEW = 7;
/** Nodes of this radius have larger names, and second lines in a crowd too. */
const LARGE_RADIUS = 20;
/** Nodes that are closer together than this get a name only if they matter. */
const LEAST_SPACING = 32;
/** The most labels to place. More would be unreadable and slow. */
const MOST = 150;
/** The share of the picture's width that a name may have before it gets smaller. */
const NAME_SHARE = 0.22;
const LEADER = NODE_STATUSES.indexOf("leader");

/** What is wrong with a member, under its name. */
export interface ProblemLine {
  readonly text: string;
  /** The text is more specific than “down”. */
  readonly explainsDown: boolean;
  /** The text gives a cause, not just that the member doesn't answer. */
  readonly hasCause: boolean;
}

/** The nodes that matter to somebody investigating an outage. */
function isInTrouble(node: ClusterNode): boolean {
  return node.isInactive || isCandidate(node) || isUnreachable(node) || isIsolated(node);
}

/** Ranks the labels that are placed after those of leaders and picked nodes. Lowest goes first. */
function rankOf(node: ClusterNode, isSingled: boolean): number {
  if (isSingled) return isCandidate(node) ? 2 : 3;
  return isLearner(node) ? 5 : 4;
}

function replacesRole(problem: ProblemLine, node: ClusterNode): boolean {
  return statusOf(node) === "unknown" || (node.isInactive && problem.explainsDown);
}

/** Marks the node whose view the page shows. */
export const CURRENT = "current";

/** Whether “current” fits inside the node, under the eye icon. If not, it follows the role. */
export function saysCurrentInside(status: NodeStatus, radius: number): boolean {
  return Math.round(radius) >= 32 && (status === "follower" || status === "leader");
}

interface LabelInput {
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly at: Instant;
  readonly isLastKnown?: boolean;
  readonly step?: ReplayStep | undefined;
  readonly problems?: { readonly lines: ReadonlyMap<string, ProblemLine> } | undefined;
}

/** Returns “current” if it can't be shown inside the node, for example during a vote tally. */
function currentWord({ nodes }: Scene, i: number, node: ClusterNode, { step }: LabelInput): string {
  if (!node.isExporter) return "";
  const radius = nodes.radii[i] ?? 0;
  const tally = step?.tallies.find(({ candidate }) => candidate === node.uuid);
  const hasFraction = tally?.fraction !== undefined && radius >= FRACTION_RADIUS;
  if (hasFraction) nodes.flags[i] = (nodes.flags[i] ?? 0) & ~NODE_FLAG.current;
  return !hasFraction && saysCurrentInside(statusOf(node), radius) ? "" : CURRENT;
}

/** The names of a small cluster have one size. Long ones make it smaller, by up to a third. */
function sharedNameSize({ nodes, size }: Scene): number {
  const largest = nameSizeFor(nodes.radius);
  const widest = Math.max(...nodes.name.map((name) => textWidth(name, 1, true)));
  return Math.round(clamp((size.width * NAME_SHARE) / widest, largest * 0.68, largest));
}

/** Returns the next instant at which a label changes just because time passes. */
export function composeLabels(
  scene: Scene,
  input: LabelInput,
  scale: number,
  middle: Point,
): Instant {
  const { cluster, layout, at, step } = input;
  const { nodes, size } = scene;
  const isLastKnown = scene.greyed || input.isLastKnown === true;
  const requests: (LabelRequest & { readonly rank: number })[] = [];
  // In a circle each name has room outside, if it is short enough.
  const isCircle = nodes.count <= CIRCLE_LIMIT;
  const showsAllRoles = nodes.count <= FEW && scale >= 1;
  const nameSize = isCircle ? sharedNameSize(scene) : 0;
  let next = Infinity;
  for (let i = 0; i < nodes.count; i++) {
    const flags = nodes.flags[i] ?? 0;
    const isPicked = (flags & (NODE_FLAG.selected | NODE_FLAG.hovered)) !== 0;
    const node = cluster.nodes.get(layout.uuids[i] ?? "");
    if (node === undefined) continue;
    const isLeader = nodes.status[i] === LEADER;
    const problem = input.problems?.lines.get(node.uuid);
    const isSingled = isPicked || isLeader || problem !== undefined || isInTrouble(node);
    const spacing = (layout.spacing[i] ?? 0) * scale;
    if (!isSingled && spacing < LEAST_SPACING && !(isCircle && scale >= 1)) continue;
    const isLarge = (nodes.radii[i] ?? 0) >= LARGE_RADIUS;
    const hasRoom = showsAllRoles || ((isLarge || isCircle) && spacing >= DETAIL_SPACING);
    const isReplaced = problem !== undefined && !isLastKnown && replacesRole(problem, node);
    if (isReplaced && problem.hasCause && !node.isInactive) setFlag(nodes, i, NODE_FLAG.explained);
    const hasDetail = !isReplaced && ((flags & NODE_FLAG.hindered) !== 0 || isSingled || hasRoom);
    if (hasDetail && step === undefined) next = Math.min(next, at + nextDetailIn(node, at));
    const isOld = isLastKnown || node.isStale;
    const role = hasDetail ? detailOf(node, cluster, step ? undefined : at, isOld) : "";
    // Without the duration or “current”, which the eye icon shows too.
    const shortRole = hasDetail && node.isInactive && !isOld ? "inactive" : role;
    const keptRole = showsAllRoles ? shortRole : "";
    const hasTerm =
      !isOld &&
      !node.isInactive &&
      ((step !== undefined && !step.write) || isLeader || isCandidate(node));
    requests.push({
      node: i,
      name: nodes.name[i] ?? "",
      problem: problem?.text ?? "",
      detail: [role, currentWord(scene, i, node, input)]
        .filter((text) => text !== "" && text !== problem?.text)
        .join(" · "),
      shortDetail: shortRole === "" || shortRole === problem?.text ? undefined : shortRole,
      leastDetail: isLeader ? statusText("leader", isOld) : keptRole,
      term: hasDetail && hasTerm ? node.raft?.term : undefined,
      size: isCircle ? nameSize : isLarge ? 14 : 12,
      side: layout.nameSides[i],
      isPicked,
      isRequired: isSingled || isCircle,
      mayStepAside: hasLearnerRing(cluster) && !isLearner(node),
      rank: isLeader ? 0 : isPicked ? 1 : rankOf(node, isSingled),
    });
  }
  const byRank = requests.toSorted((a, b) => a.rank - b.rank);
  scene.labels = placeLabels(byRank.slice(0, MOST), {
    size,
    free: { ...layout.bounds, tools: scene.divide?.boxes ?? [] },
    x: nodes.x,
    y: nodes.y,
    reach: nodes.reach,
    count: nodes.count,
    middle,
    hasNamesBeside: layout.hasNamesBeside,
    cutName: shortNamesOf(cluster).cut,
  });
  for (const { node, isAbove } of scene.labels) {
    if (isAbove) setFlag(nodes, node, NODE_FLAG.labelAbove);
  }
  return instant(next);
}
