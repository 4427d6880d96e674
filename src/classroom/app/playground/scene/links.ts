/** The links between two servers: which are cut, and which a click or a stroke selects. */
import { type Point, distance } from "#viewer/core/base/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import type { Action } from "#classroom/core/simulation/index.ts";
import {
  MOST_WIRED,
  type RingLayout,
  type Segment,
  firstCrossing,
  pointBetween,
  sideOf,
} from "../../picture/index.ts";
import { type SimulatedNode, type SimulationState, reaches } from "../../simulation-view.ts";
import { isRunningLeader } from "../targets.ts";

/** The direction `from` → `to` of a link, or the whole link if `both` is set. */
interface Way {
  readonly from: SimulatedNode;
  readonly to: SimulatedNode;
  readonly both: boolean;
}

export interface DrawnWay extends Way {
  /** The link's line, from the edge of one server to the edge of the other. */
  readonly line: Segment;
}

/** A pointer this far from a link still hits it. */
const REACH = 18;
/**
 * The fraction of a link, at each end, where a click selects only the direction towards that end.
 */
const END = 0.2;

export function isWayCut(state: SimulationState, { from, to, both }: Way): boolean {
  return !reaches(state, from, to) && !(both && reaches(state, to, from));
}

/** Whether a partition or an isolation separates two servers, regardless of their own link. */
export function areApart(
  { groups, isolated }: SimulationState,
  from: SimulatedNode,
  to: SimulatedNode,
): boolean {
  return !reaches({ groups, isolated }, from, to);
}

/** The action that heals a link if it is cut, and cuts it otherwise. */
export function toggleOf(state: SimulationState, way: Way): Action {
  const ends = { from: way.from.id, to: way.to.id };
  if (isWayCut(state, way)) return { type: "heal-link", ...ends, both: way.both };
  return { type: way.both ? "cut-link" : "cut", ...ends };
}

function directionsOf({ from, to, line }: DrawnWay): readonly [DrawnWay, DrawnWay] {
  return [
    { from, to, both: false, line },
    { from: to, to: from, both: false, line: [line[1], line[0]] },
  ];
}

function cutPartOf(state: SimulationState, link: DrawnWay): DrawnWay | undefined {
  return [link, ...directionsOf(link)].find((way) => isWayCut(state, way));
}

/** The links that the ring draws, either as a wire or as a cut link. */
function linksOf(state: SimulationState, layout: RingLayout): readonly DrawnWay[] {
  const { nodes } = state;
  return nodes.flatMap((from, first) =>
    nodes.flatMap((to, second): DrawnWay[] => {
      const start = layout.servers[first];
      const end = layout.servers[second];
      if (second <= first || !start || !end || areApart(state, from, to)) return [];

      const isUp = from.status === "running" && to.status === "running";
      const isWired =
        isUp && (nodes.length <= MOST_WIRED || isRunningLeader(from) || isRunningLeader(to));
      if (!isWired && reaches(state, from, to) && reaches(state, to, from)) return [];

      const edge = Math.min(0.45, (layout.timerRadius + 5) / distance(start, end));
      return [
        {
          from,
          to,
          both: true,
          line: [pointBetween(start, end, edge), pointBetween(end, start, edge)],
        },
      ];
    }),
  );
}

/** The selected link or direction, unless one of its servers is gone or a partition has hidden it. */
export function selectedWay(
  state: SimulationState,
  link: AppState["selectedLink"],
): Way | undefined {
  if (link === undefined) return undefined;
  const [from, to] = link.ends.map((end) =>
    state.nodes.find(({ uuid, status }) => uuid === end && status !== "removed"),
  );
  return from && to && !areApart(state, from, to) ? { from, to, both: !link.isOneWay } : undefined;
}

export const keyOfWay = (way: Way | undefined) => way && `${way.from.id} ${way.to.id} ${way.both}`;

export function drawnWay(
  state: SimulationState,
  layout: RingLayout,
  way: Way,
): DrawnWay | undefined {
  return linksOf(state, layout)
    .flatMap(directionsOf)
    .map((direction) => ({ ...direction, both: way.both }))
    .find((drawn) => keyOfWay(drawn) === keyOfWay(way));
}

export function cutWays(state: SimulationState, layout: RingLayout): readonly DrawnWay[] {
  if (state.cuts?.[0] === undefined) return [];
  return linksOf(state, layout).flatMap((link) => cutPartOf(state, link) ?? []);
}

/**
 * The link or direction that a click at `point` selects. `hasEnds` lets the ends of a link pick one
 * direction; it is off for touch.
 */
export function wayAt(
  state: SimulationState,
  layout: RingLayout,
  point: Point,
  hasEnds: boolean,
): DrawnWay | undefined {
  const [nearest] = linksOf(state, layout)
    .map((link) => {
      const [start, end] = link.line;
      const length = distance(start, end);
      const along =
        (point.x - start.x) * (end.x - start.x) + (point.y - start.y) * (end.y - start.y);
      return {
        link,
        share: along / length ** 2,
        away: Math.abs(sideOf(link.line, point)) / length,
      };
    })
    .filter(({ share, away }) => share >= 0 && share <= 1 && away <= REACH)
    .toSorted((a, b) => a.away - b.away);
  if (nearest === undefined) return undefined;

  const { link, share } = nearest;
  if (hasEnds && Math.min(share, 1 - share) < END) return directionsOf(link)[share < END ? 1 : 0];

  return cutPartOf(state, link) ?? link;
}

/**
 * The uncut links that a stroke crosses. Returns undefined if the stroke means a partition, because
 * it crosses most of the connections between the servers on its two sides.
 */
export function linksAcross(
  state: SimulationState,
  layout: RingLayout,
  stroke: Segment,
): readonly DrawnWay[] | undefined {
  const isCrossed = (line: Segment): boolean => firstCrossing(line, [stroke]) !== undefined;
  const left = layout.servers.filter((at) => sideOf(stroke, at) < 0);
  const right = layout.servers.filter((at) => !left.includes(at));
  const parted = left.flatMap((one) => right.map((other): Segment => [one, other]));
  if (2 * parted.filter(isCrossed).length > parted.length) return undefined;
  return linksOf(state, layout).filter((link) => isCrossed(link.line) && !isWayCut(state, link));
}
