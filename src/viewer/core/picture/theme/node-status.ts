/**
 * The one table of how each status of a node looks and is called: graph, legend, tables, timeline,
 * sequence view and SVG files derive from it. A new role gets a row in `ROLES`
 * (protocol/roles.ts) and one here, which the compiler asks for.
 */
import type { NodeStatus } from "../../cluster/index.ts";
import { circlePath, polygonPath, slashPath } from "./paths.ts";

export type ThemeName = "light" | "dark";

/** One layer of a node's shape, in the colour of its status. */
export interface ShapePart {
  /**
   * The layer's content: `d` is an SVG path around the node's centre, and `letter` a single
   * character.
   */
  readonly d?: string;
  readonly letter?: string;
  readonly fill?: "color" | "gold" | "tint" | "surface" | "background";
  /** The width of the layer's outline; absent if it has none. */
  readonly stroke?: number;
  readonly dash?: readonly [drawn: number, gap: number];
  readonly isRound?: boolean;
}

/** The line of a node in the sequence diagram. */
interface LineStyle {
  readonly width: number;
  /** Empty for an unbroken line. */
  readonly dash: readonly number[];
}

/** How a run of columns is filled on the timeline. */
export type FillPattern =
  | "solid"
  /** A solid line along the middle of the lane. */
  | "line"
  /** A thin line of dashes, or of dots, along the middle of the lane. */
  | "dashes"
  | "dots"
  /** Upright blocks, as wide as the gaps between them. */
  | "teeth"
  /** Broad diagonal stripes that rise to the right. */
  | "stripes"
  /** Thin diagonal lines that fall to the right, far apart. */
  | "hatch"
  /**
   * Thin diagonal lines that rise to the right, close together. They mark times without a
   * connection, not a status.
   */
  | "close-hatch";

interface StatusStyle {
  readonly text: string;
  readonly color: Readonly<Record<ThemeName, string>>;
  /** How far the shape extends from the node's centre, as a multiple of the radius. */
  readonly reach: number;
  /**
   * Returns the layers of the node in the graph, from back to front. `stroke` is the usual width of
   * its lines.
   */
  readonly shape: (radius: number, stroke: number) => readonly ShapePart[];
  /**
   * The layers of the icon that stands beside a text. It is bolder than the shape, and at most 20
   * pixels high.
   */
  readonly icon: readonly ShapePart[];
  readonly line: LineStyle;
  /** How a lane of the timeline is filled while its node has this status. */
  readonly timelinePattern?: FillPattern;
}

/** The radius of the ring around a leader's disc, as a multiple of the disc's radius. */
const LEADER_RING = 1.3;
/** A node with a smaller radius than this has no room for a letter inside. */
const SMALL_RADIUS = 8;

/** The style of each status. The legend and the node table's column of roles use this order. */
export const STATUS_STYLES: Readonly<Record<NodeStatus, StatusStyle>> = {
  leader: {
    text: "leader",
    // Lines need a darker gold on a light ground than the disc has.
    color: { light: "#b67d00", dark: "#f2b13c" },
    reach: LEADER_RING,
    shape: (radius, stroke) => [
      { d: circlePath(radius * LEADER_RING - stroke / 2), fill: "background", stroke },
      { d: circlePath(radius - stroke / 4), fill: "gold", stroke: stroke / 2 },
    ],
    icon: [
      { d: circlePath(5), fill: "gold", stroke: 0.8 },
      { d: circlePath(7.8), stroke: 1.6 },
    ],
    line: { width: 8, dash: [] },
    timelinePattern: "solid",
  },
  candidate: {
    text: "candidate",
    color: { light: "#a23a78", dark: "#dd8fbd" },
    reach: 1.18,
    shape: (radius, stroke) => [{ d: polygonPath(radius * 1.18, 4), fill: "color", stroke }],
    icon: [{ d: polygonPath(7.6, 4), fill: "color", stroke: 1 }],
    line: { width: 8, dash: [] },
    timelinePattern: "solid",
  },
  /**
   * A pre-candidate is asking whether it could win, before it starts an election (Raft's pre-vote).
   */
  "pre-candidate": {
    text: "pre-candidate",
    color: { light: "#a23a78", dark: "#dd8fbd" },
    reach: 1.18,
    shape: (radius, stroke) => [
      { d: polygonPath(radius * 1.18, 4), fill: "background" },
      { d: polygonPath(radius * 1.18, 4), stroke, dash: [radius * 0.3, radius * 0.2] },
    ],
    icon: [{ d: polygonPath(6.8, 4), stroke: 2 }],
    line: { width: 8, dash: [4, 3] },
    timelinePattern: "stripes",
  },
  follower: {
    text: "follower",
    color: { light: "#0069a8", dark: "#5ab4e8" },
    reach: 1,
    shape: (radius, stroke) => [
      { d: circlePath(radius), fill: "surface" },
      { d: circlePath(radius), fill: "tint" },
      { d: circlePath(radius - stroke / 2), stroke },
    ],
    icon: [{ d: circlePath(6.2), stroke: 2.4 }],
    line: { width: 2, dash: [] },
    timelinePattern: "line",
  },
  inactive: {
    text: "inactive",
    color: { light: "#6f7580", dark: "#878d99" },
    reach: 1,
    shape: (radius, stroke) => [
      { d: circlePath(radius), fill: "background" },
      { d: circlePath(radius - stroke / 2), stroke, dash: [radius * 0.2, radius * 0.14] },
      { d: slashPath(radius * 0.7), stroke },
    ],
    icon: [
      { d: circlePath(6.4), stroke: 2, dash: [3, 2.03] },
      { d: slashPath(6.4), stroke: 2 },
    ],
    line: { width: 2, dash: [4, 4] },
    timelinePattern: "dashes",
  },
  unknown: {
    text: "unknown",
    color: { light: "#5d6470", dark: "#a9afba" },
    reach: 1,
    shape(radius, stroke) {
      const thin = Math.max(1, stroke * 0.6);
      return [
        { d: circlePath(radius), fill: "surface" },
        { d: circlePath(radius - thin / 2), stroke: thin },
        ...detail(radius, { letter: "?", fill: "color" }),
      ];
    },
    icon: [
      { d: "M-3.6-2.6a3.6 3.6 0 1 1 5.4 3.1c-1.3.8-1.8 1.4-1.8 2.7", stroke: 2.2 },
      { d: "M1.4 6.6a1.4 1.4 0 1 1-2.8 0 1.4 1.4 0 1 1 2.8 0z", fill: "color" },
    ],
    line: { width: 2, dash: [2, 4] },
    timelinePattern: "dots",
  },
  /**
   * A ghost is a node that events name but no message describes. It has no lane on the timeline.
   */
  ghost: {
    text: "not described",
    color: { light: "#6f7580", dark: "#878d99" },
    reach: 1,
    shape(radius, stroke) {
      const dash = [0.1, Math.max(3, radius * 0.27)] as const;
      return [
        { d: circlePath(radius), fill: "background" },
        { d: circlePath(radius - stroke / 2), stroke, dash, isRound: true },
      ];
    },
    icon: [{ d: circlePath(6.4), stroke: 2.4, dash: [0.01, 4.01], isRound: true }],
    line: { width: 2, dash: [2, 6] },
  },
};

export const NODE_STATUSES = Object.keys(STATUS_STYLES) as readonly NodeStatus[];

function detail(radius: number, part: ShapePart): readonly ShapePart[] {
  return radius < SMALL_RADIUS ? [] : [part];
}

/**
 * The dashed ring around a node that is cut off or leads without a majority. It is painted in the
 * alarm colour, and replaces a leader's usual ring.
 */
export function hinderedRing(status: NodeStatus, radius: number): ShapePart {
  const stroke = Math.max(2, radius / 12);
  const reach = radius * STATUS_STYLES[status].reach;
  const ring = status === "leader" ? reach - stroke / 2 : reach + 2 + stroke;
  return { d: circlePath(ring), stroke, dash: [stroke * 2.8, stroke * 1.8] };
}

/**
 * Returns the word for a status. If it may be out of date (`isOld`), “last known” is added, except
 * to “unknown”.
 */
export function statusText(status: NodeStatus, isOld = false): string {
  const { text } = STATUS_STYLES[status];
  return isOld && status !== "unknown" ? `${text}, last known` : text;
}

/** The style of a node's line in the sequence view. `blind` is for times without a connection. */
export function lineStyleOf(status: NodeStatus | "blind"): LineStyle {
  return status === "blind" ? { width: 1, dash: [1, 7] } : STATUS_STYLES[status].line;
}

/** The width of a node's lines in the graph. */
export function shapeStroke(radius: number): number {
  return Math.max(1, Math.min(2.5, radius * 0.2), radius / 12);
}
