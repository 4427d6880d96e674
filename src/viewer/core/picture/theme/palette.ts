/** The font, and both themes' colours. A test compares the colours with styles/tokens.css. */
import type { NodeStatus } from "../../cluster/index.ts";
import { NODE_STATUSES, STATUS_STYLES, type ThemeName } from "./node-status.ts";

export const FONT = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";

export interface Palette {
  readonly background: string;
  readonly surface: string;
  readonly ink: string;
  readonly muted: string;
  readonly edge: string;
  /** The colour of the rings on which the nodes of a large cluster lie. */
  readonly line: string;
  /** The colour of links without traffic, and of the wires of small nodes. */
  readonly border: string;
  readonly alarm: string;
  readonly good: string;
  readonly selection: string;
  /** The disc of a leader whose term is old. The text on it is as dark as on gold. */
  readonly paleGold: string;
  readonly status: Readonly<Record<NodeStatus, string>>;
  /**
   * The colour of text that names a status. It has more contrast than `status` where that is too
   * pale for letters.
   */
  readonly text: Readonly<Record<NodeStatus, string>>;
}

export const PALETTES: Readonly<Record<ThemeName, Palette>> = {
  dark: {
    background: "#15171c",
    surface: "#1c1f26",
    ink: "#eceef2",
    muted: "#9aa1ad",
    edge: "#8f98a8",
    line: "#2a2e37",
    border: "#414754",
    alarm: "#f4803f",
    good: "#33c795",
    selection: "#eceef2",
    paleGold: "#9c8c6c",
    status: statusColors("dark"),
    text: { ...statusColors("dark"), inactive: "#9aa1ad", ghost: "#9aa1ad" },
  },
  light: {
    background: "#f7f5f0",
    surface: "#ffffff",
    ink: "#1d2129",
    muted: "#5d6470",
    edge: "#6b7380",
    line: "#e2ded5",
    border: "#cdc9bf",
    alarm: "#b84300",
    good: "#007a55",
    selection: "#1d2129",
    paleGold: "#f8e3b8",
    status: statusColors("light"),
    text: { ...statusColors("light"), leader: "#8a5200", inactive: "#5d6470", ghost: "#5d6470" },
  },
};

/**
 * The colours of Raft terms, the same as in the playground and in both themes. A test compares them
 * with the playground's styles. None is gold, blue or pink, which belong to the roles. Terms
 * that meet in Figures 7 and 8 of the paper differ in hue, and grey, which means down, comes last.
 */
export const TERM_COLORS: readonly string[] =
  "#a596f2 #b5d65a #4aa596 #d1917d #e6b8f8 #88a644 #b38c5c #a39d94".split(" ");

/** The opacity of a term's colour in a faded log, and in the playground while all terms agree. */
export const TERM_TINT = 0.3;

/** The opacity of a term's colour in its chip, and in a committed entry, which must look filled even in grey. */
export const ENTRY_FILL: Readonly<Record<ThemeName, number>> = { light: 0.65, dark: 0.48 };

/** Maps a term to the one whose colour it has: another if its own was taken, and 0 if all were. */
export type ColorTerms = ReadonlyMap<number, number>;

/** The full colour of a term. The text on it always has the light theme's ink. */
export function termColor(term: number, colorTerms?: ColorTerms): string {
  const colorTerm = colorTerms?.get(term) ?? term;
  return TERM_COLORS[(colorTerm - 1) % TERM_COLORS.length] ?? PALETTES.light.line;
}

/** The colour of a leader's disc, in both themes. */
export const GOLD = PALETTES.dark.status.leader;

/** The colour of text inside a node's shape. `isGrey`: the shape is drawn as out of date. */
export function inkOn(status: NodeStatus, { ink, surface }: Palette, isGrey = false): string {
  if (status === "leader") return isGrey ? surface : PALETTES.light.ink;
  return status === "candidate" ? surface : ink;
}

/**
 * A CSS colour that follows the page's theme. Our oldest browsers lack CSS's own function for this,
 * and the build replaces that only in style sheets.
 */
export function cssColor({ light, dark }: Readonly<Record<ThemeName, string>>): string {
  return `color-mix(in srgb, ${light}, ${dark} var(--darkness))`;
}

export function statusCssColor(status: NodeStatus): string {
  return cssColor(STATUS_STYLES[status].color);
}

function statusColors(theme: ThemeName): Palette["status"] {
  const colors = NODE_STATUSES.map((status) => [status, STATUS_STYLES[status].color[theme]]);
  return Object.fromEntries(colors) as Palette["status"];
}
