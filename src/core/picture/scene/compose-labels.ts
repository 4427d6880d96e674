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
import { storedValueOf } from "../../stream/clients/index.ts";
import type { ReplayStep } from "../../history/tell/election-replay/index.ts";
import {
  type LabelRequest,
  detailOf,
  inactiveWord,
  nameSizeFor,
  nextDetailIn,
  placeLabels,
  textWidth,
} from "../labels/index.ts";
import { CIRCLE_LIMIT, type Layout } from "../layout/index.ts";
import { NODE_STATUSES, STATUS_STYLES, statusText } from "../theme/index.ts";
import type { Camera } from "./camera.ts";
import { fullRadius, hasLearnerRing, setFlag, shortNamesOf } from "./compose-nodes.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";

/** Nodes that are at least this many pixels apart have room for their role under the name. */
const DETAIL_SPACING = 64;
/**
 * In a cluster of up to this many nodes, every label includes the role, however small the stage is.
 */
const FEW = 7;
/** In a large cluster, nodes of at least this radius get larger names and may show their role. */
const LARGE_RADIUS = 20;
/**
 * In a large or zoomed-out cluster, nodes that are fewer pixels apart than this get a label only if
 * they lead, are in trouble, or are selected or hovered.
 */
const LEAST_SPACING = 32;
/** The most labels to place. More would be unreadable and slow. */
const MOST = 150;
/** The share of the picture's width that a name may have before it gets smaller. */
const NAME_SHARE = 0.22;
/** A longer value is left out of a label. */
const VALUE_LETTERS = 10;
const LEADER = NODE_STATUSES.indexOf("leader");

/** The line under a member's name that says what is wrong with it. */
export interface ProblemLine {
  readonly text: string;
  /** The text is more specific than “down”. */
  readonly explainsDown: boolean;
  /** The text gives a cause, not just that the member doesn't answer. */
  readonly hasCause: boolean;
}

/**
 * Whether the node is down, a candidate or cut off, and so matters to somebody investigating an
 * outage.
 */
function isInTrouble(node: ClusterNode): boolean {
  return node.isInactive || isCandidate(node) || isUnreachable(node) || isIsolated(node);
}

/**
 * The priority of a node's label; the lowest is placed first. Ranks 0 and 1 are taken by leaders
 * and by selected or hovered nodes.
 */
function rankOf(node: ClusterNode, isSingled: boolean): number {
  if (isSingled) return isCandidate(node) ? 2 : 3;
  return isLearner(node) ? 5 : 4;
}

function replacesRole(problem: ProblemLine, node: ClusterNode): boolean {
  return statusOf(node) === "unknown" || (node.isInactive && problem.explainsDown);
}

/** A problem has a line of its own, so “leader, cut off” below “cut off” becomes “leader”. */
function withoutProblem(status: string, problem: ProblemLine | undefined): string {
  const [role = "", remark] = status.split(", ");
  return remark === problem?.text ? role : status;
}

/** The word that marks the node whose exporter we are connected to. */
export const CURRENT = "current";

/** Whether “current” fits inside the node, under the eye icon. If not, it follows the role. */
export function saysCurrentInside(status: NodeStatus, radius: number): boolean {
  return Math.round(radius) >= 32 && (status === "follower" || status === "leader");
}

interface LabelInput {
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly camera: Camera;
  readonly at: Instant;
  readonly isLastKnown?: boolean;
  readonly step?: ReplayStep | undefined;
  readonly problems?: { readonly lines: ReadonlyMap<string, ProblemLine> } | undefined;
}

/**
 * Returns “current” for the exporting node's label if the word can't be shown inside the node, and
 * otherwise "". This also hides its eye icon for as long as a value or a vote count is drawn inside
 * the node.
 */
function currentWord({ nodes, values, rings }: Scene, i: number, node: ClusterNode): string {
  if (!node.isExporter) return "";
  const radius = nodes.radii[i] ?? 0;
  const isTaken = rings.has(i) || values.has(i);
  if (isTaken) {
    nodes.flags[i] = (nodes.flags[i] ?? 0) & ~NODE_FLAG.current;
  } else {
    nodes.flags[i] = (nodes.flags[i] ?? 0) | NODE_FLAG.current;
  }

  // Beside a value, the word would seem to say that the value is up to date.
  if (values.has(i)) return "";
  return !isTaken && saysCurrentInside(statusOf(node), radius) ? "" : CURRENT;
}

/**
 * The value of a cut-off candidate, whose shape shows its votes. It stands again and again, and
 * meanwhile its value grows old, which is what a local read returns.
 */
function displacedValue(hasVotes: boolean, node: ClusterNode, { step }: LabelInput): string {
  const value = hasVotes && isIsolated(node) && !step ? storedValueOf(node) : undefined;
  return value !== undefined && value.length <= VALUE_LETTERS ? value : "";
}

/** The font size that all names of a small cluster share. Long names reduce it by up to a third. */
function sharedNameSize({ nodes, size }: Scene): number {
  const largest = nameSizeFor(nodes.radius);
  const widest = Math.max(...nodes.name.map((name) => textWidth(name, 1, true)));
  return Math.round(clamp((size.width * NAME_SHARE) / widest, largest * 0.68, largest));
}

/** Gives every node the room of a leader, so that its label stays in place when its role changes. */
function steadyReach({ nodes }: Scene, input: LabelInput): Float32Array {
  return nodes.reach
    .subarray(0, nodes.count)
    .map((_, i) => fullRadius(input, i) * STATUS_STYLES.leader.reach + 1);
}

/**
 * Chooses and places the nodes' labels, as `scene.labels`. Returns the next instant at which a
 * label changes just because time passes, as “inactive for 3 s” does.
 */
export function composeLabels(scene: Scene, input: LabelInput, middle: Point): Instant {
  const { cluster, layout, at, step } = input;
  const { scale } = input.camera;
  const { nodes, size } = scene;
  const isLastKnown = scene.greyed || input.isLastKnown === true;
  const requests: (LabelRequest & { readonly rank: number })[] = [];

  // A small cluster stands in a circle, where each name has room on the outside.
  const isCircle = nodes.count <= CIRCLE_LIMIT;
  const showsAllRoles = nodes.count <= FEW && scale >= 1;
  const nameSize = isCircle ? sharedNameSize(scene) : 0;
  const hasTerms =
    isCircle && [...cluster.nodes.values()].some(({ raft }) => raft?.term !== undefined);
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
    const status = hasDetail ? detailOf(node, cluster, step ? undefined : at, isOld) : "";
    const role = withoutProblem(status, problem);

    // A shorter second line for tight places. It leaves out the duration, and the word “current”,
    // which the eye icon shows too.
    const shortRole = hasDetail && node.isInactive && !isOld ? inactiveWord(node) : role;
    const keptRole = showsAllRoles ? shortRole : "";
    const hasTerm = !isOld && !node.isInactive && statusOf(node) !== "unknown";

    requests.push({
      node: i,
      name: nodes.name[i] ?? "",
      problem: problem?.text ?? "",
      detail: [role, displacedValue(scene.rings.has(i), node, input), currentWord(scene, i, node)]
        .filter((text) => text !== "" && text !== problem?.text)
        .join(" · "),
      shortDetail: shortRole === "" || shortRole === problem?.text ? undefined : shortRole,
      leastDetail: isLeader ? statusText("leader", isOld) : keptRole,
      term: hasDetail && hasTerm ? node.raft?.term : undefined,
      hasTermLine: hasTerms && hasDetail,
      size: isCircle ? nameSize : isLarge ? 14 : 12,
      side: layout.nameSides[i],
      isPicked,
      isRequired: isSingled || isCircle,
      mayStepAside: hasLearnerRing(cluster) && !isLearner(node),
      rank: isLeader ? 0 : isPicked ? 1 : rankOf(node, isSingled),
    });
  }

  scene.termsDiffer = new Set(requests.flatMap(({ term }) => term ?? [])).size > 1;
  const byRank = requests.toSorted((a, b) => a.rank - b.rank);

  scene.labels = placeLabels(byRank.slice(0, MOST), {
    size,
    free: { ...layout.bounds, tools: scene.divide?.boxes ?? [] },
    x: nodes.x,
    y: nodes.y,
    reach: isCircle ? steadyReach(scene, input) : nodes.reach,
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
