/** Composes the nodes: position on the screen, size, status, short name and flags. */
import { clamp, memoizeWeak } from "../../base/index.ts";
import {
  type Cluster,
  type ShortNames,
  obstacleOf,
  shortNodeNames,
  statusOf,
} from "../../cluster/index.ts";
import { hasElectionTimer } from "../../protocol/index.ts";
import { CIRCLE_LIMIT, type Layout } from "../layout/index.ts";
import type { Camera } from "./camera.ts";
import { NODE_STATUSES, STATUS_STYLES, type TimerRing, timerRing } from "../theme/index.ts";
import { NODE_FLAG, type Scene, type SceneNodes, createSceneNodes } from "./scene.ts";

const SMALLEST_RADIUS = 1.5;
const LARGEST_RADIUS = 63;
/** The value of `nodes.radius` while the cluster is empty. */
const USUAL_RADIUS = 30;
/** Nodes shrink by this factor to make room for the rings of election timers. */
const WITH_TIMERS = 0.9;

interface NodeInput {
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly camera: Camera;
  readonly selected: string | undefined;
  readonly hovered: string | undefined;
}

/**
 * Writes the nodes into `scene.nodes`. Statuses and names are read again only if the cluster has
 * changed, and not just the positions.
 */
export function composeNodes(scene: Scene, input: NodeInput, hasClusterChanged: boolean): void {
  const { layout, camera, cluster } = input;
  const { nodes, size } = scene;
  const { count } = layout;
  if (nodes.x.length < count) Object.assign(nodes, createSceneNodes(Math.max(16, count * 2)));
  nodes.count = count;
  nodes.name.length = count;
  const left = size.width / 2 - camera.x * camera.scale;
  const top = size.height / 2 - camera.y * camera.scale;
  if (hasClusterChanged) setStatuses(nodes, cluster, layout);

  for (let i = 0; i < count; i++) {
    nodes.x[i] = (layout.x[i] ?? 0) * camera.scale + left;
    nodes.y[i] = (layout.y[i] ?? 0) * camera.scale + top;
    const radius = fullRadius(input, i);
    nodes.radii[i] = radius;
    nodes.reach[i] = radius * (REACH[nodes.status[i] ?? 0] ?? 1) + 1;
    nodes.flags[i] = (nodes.flags[i] ?? 0) & FLAGS_OF_CLUSTER;
  }

  const usual = usualNode(layout);
  nodes.radius = count === 0 ? USUAL_RADIUS : (nodes.radii[usual] ?? 0);
  nodes.spacing = (layout.spacing[usual] ?? 0) * camera.scale;
  for (const uuid of layout.pins) setFlag(nodes, layout.indexOf(uuid), NODE_FLAG.pinned);

  if (input.selected !== undefined) {
    setFlag(nodes, layout.indexOf(input.selected), NODE_FLAG.selected);
  }

  if (input.hovered !== undefined) setFlag(nodes, layout.indexOf(input.hovered), NODE_FLAG.hovered);
  if (scene.hasTimers) makeRoomForTimers(nodes);
}

/** Flags the leaders whose term is provably old: another is drawn as the leader of a newer one. */
export function flagOutdatedLeaders({ nodes }: Scene, { cluster, layout }: NodeInput): void {
  const terms = new Map<number, number>();
  for (let i = 0; i < nodes.count; i++) {
    if (NODE_STATUSES[nodes.status[i] ?? 0] !== "leader") continue;
    const term = cluster.nodes.get(layout.uuids[i] ?? "")?.raft?.term;
    if (term !== undefined) terms.set(i, term);
  }

  const newest = Math.max(...terms.values());
  for (const [i, term] of terms) if (term < newest) setFlag(nodes, i, NODE_FLAG.outdated);
}

/** A node's radius on the screen, before it shrinks to make room for a timer or for votes. */
export function fullRadius(
  { layout, camera }: Pick<NodeInput, "layout" | "camera">,
  node: number,
): number {
  return clamp((layout.radius[node] ?? 0) * camera.scale, SMALLEST_RADIUS, LARGEST_RADIUS);
}

/**
 * Shrinks the nodes, so that their timer rings take less room from the arrows. Names keep their
 * size.
 */
function makeRoomForTimers(nodes: SceneNodes): void {
  for (let i = 0; i < nodes.count; i++) {
    nodes.radii[i] = (nodes.radii[i] ?? 0) * WITH_TIMERS;
    const ring = timerRingOf(nodes, i);
    nodes.reach[i] = ring ? ring.radius + ring.width / 2 : (nodes.reach[i] ?? 0) * WITH_TIMERS;
  }
}

/**
 * The size of the ring that shows a node's election timer. Only followers and candidates have one.
 */
export function timerRingOf(nodes: SceneNodes, index: number): TimerRing | undefined {
  const status = NODE_STATUSES[nodes.status[index] ?? 0] ?? "unknown";
  if (!hasElectionTimer(status)) return undefined;
  const radius = nodes.radii[index] ?? 0;
  // A candidate's diamond fits into the usual timer ring. If the node is also circled as hindered
  // or selected, the timer must be larger.
  const hasRing = ((nodes.flags[index] ?? 0) & (NODE_FLAG.hindered | NODE_FLAG.selected)) !== 0;
  return timerRing(radius, hasRing ? radius * STATUS_STYLES[status].reach : radius);
}

/** How far the shape of each status reaches, in radii. */
const REACH = NODE_STATUSES.map((status) => STATUS_STYLES[status].reach);
const FLAGS_OF_CLUSTER = NODE_FLAG.current | NODE_FLAG.stale | NODE_FLAG.hindered;

export function setFlag(nodes: SceneNodes, index: number | undefined, bit: number): void {
  if (index !== undefined) nodes.flags[index] = (nodes.flags[index] ?? 0) | bit;
}

/**
 * Returns the index of a typical node, whose size the picture is scaled by: the largest one on a
 * ring. The leader in the middle, whose spacing is infinite, is skipped.
 */
function usualNode({ count, radius, spacing }: Layout): number {
  let usual = 0;
  for (let i = 0; i < count; i++) {
    const isOnRing = spacing[i] !== Infinity;
    if (isOnRing && (spacing[usual] === Infinity || (radius[i] ?? 0) > (radius[usual] ?? 0))) {
      usual = i;
    }
  }
  return usual;
}

const shortenNames = memoizeWeak((nodes: Cluster["nodes"]) => shortNodeNames(nodes.values()));

/**
 * The nodes' names without the prefix and suffix that all share. The result is cached for each
 * state of the cluster.
 */
export function shortNamesOf({ nodes }: Cluster): ShortNames {
  return shortenNames(nodes);
}

/** Whether learners get their own outer ring, as they do above `CIRCLE_LIMIT` nodes. */
export function hasLearnerRing({ nodes, counts }: Cluster): boolean {
  return nodes.size > CIRCLE_LIMIT && counts.members > counts.voters;
}

function setStatuses(nodes: SceneNodes, cluster: Cluster, layout: Layout): void {
  const short = shortNamesOf(cluster).names;
  for (const [i, uuid] of layout.uuids.entries()) {
    const node = cluster.nodes.get(uuid);
    if (node === undefined) continue;
    nodes.status[i] = NODE_STATUSES.indexOf(statusOf(node));
    nodes.name[i] = short.get(uuid) ?? "";
    nodes.flags[i] =
      (node.isExporter ? NODE_FLAG.current : 0) |
      (node.isStale ? NODE_FLAG.stale : 0) |
      (obstacleOf(node, cluster) === undefined ? 0 : NODE_FLAG.hindered);
  }
}
