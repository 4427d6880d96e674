/** Colour and shape of each kind of message: the Okabe–Ito set, with a contrast of at least 3:1. */
import { hashOf } from "../../base/index.ts";
import {
  type KnownKind,
  KNOWN_KINDS,
  isReply,
  isVoteGranted,
  requestKindOf,
} from "../../protocol/index.ts";
import type { ThemeName } from "./node-status.ts";
import { boxPath, circlePath, polygonPath, turnedPath } from "./paths.ts";
import { VOTE_COLORS } from "./vote-marks.ts";

type PacketShape = keyof typeof PACKET_PATHS;

interface KindStyle {
  readonly shape: PacketShape;
  /** A reply is drawn hollow. */
  readonly hollow: boolean;
  readonly color: Readonly<Record<ThemeName, string>>;
}

type Filled = Omit<KindStyle, "hollow">;

const KNOWN: Readonly<Record<KnownKind, Filled>> = {
  heartbeat: { shape: "dot", color: { dark: "#9fb4c8", light: "#4d6780" } },
  "append-entries": { shape: "square", color: { dark: "#4fa8ff", light: "#0060c0" } },
  // Without red and green this hue is a heartbeat's grey, so it differs in lightness too.
  "request-vote": { shape: "diamond", color: { dark: "#ffc4e6", light: "#7d1857" } },
  "write-request": { shape: "dart", color: { dark: "#33c795", light: "#007a55" } },
  write: { shape: "plus", color: { dark: "#8fd694", light: "#3c7d22" } },
  "install-snapshot": { shape: "large-square", color: { dark: "#e8dc5a", light: "#7d6c00" } },
  "timeout-now": { shape: "bar", color: { dark: "#f4803f", light: "#b84300" } },
};

function isKnown(word: string): word is KnownKind {
  return (KNOWN_KINDS as readonly string[]).includes(word);
}

/** The names of the two looks for replies that grant or refuse a vote. */
export const GRANTED_VOTE = "vote-granted";
export const REFUSED_VOTE = "vote-refused";
const GRANT: KindStyle = { shape: "diamond", hollow: true, color: VOTE_COLORS.granted };
const REFUSAL: KindStyle = { shape: "minus", hollow: true, color: VOTE_COLORS.refused };

/**
 * The styles for kinds of message that only one exporter uses. No known kind has any of these
 * colours or shapes.
 */
const OWN: readonly Filled[] = [
  { shape: "tag", color: { dark: "#c9a27e", light: "#80552b" } },
  { shape: "triangle", color: { dark: "#a996ff", light: "#6446c2" } },
  { shape: "star", color: { dark: "#3fd6e0", light: "#007a87" } },
  { shape: "hourglass", color: { dark: "#ff7585", light: "#c8153c" } },
  { shape: "pentagon", color: { dark: "#eceef2", light: "#1d2129" } },
  { shape: "oval", color: { dark: "#f06bff", light: "#b012c4" } },
];
export const CUSTOM_LOOKS: readonly string[] = OWN.map((_, n) => `own word ${n + 1}`);

/** The look that unknown kinds share once all of `CUSTOM_LOOKS` are taken. */
export const OTHER_KIND = "other";
const OTHER: Filled = { shape: "tag", color: { dark: "#a3a39b", light: "#6b6b63" } };

/**
 * Returns the vote that a kind's name states, if any. Such a message is drawn as the mark of that
 * vote.
 */
export function voteOfKind(details: string): "granted" | "refused" | undefined {
  const isGranted = isVoteGranted({ details });
  return isGranted === undefined ? undefined : isGranted ? "granted" : "refused";
}

/**
 * Returns the colour and shape for a look's name from `looksOf`. Any other name, as in a lesson,
 * gets a hue computed from its text.
 */
export function kindStyle(details: string): KindStyle {
  const request = requestKindOf(details);
  const hollow = isReply(details);

  // The reply to a write request is grey, not green. It only says that the leader appended the
  // write, which may still be lost.
  if (hollow && request === "write-request") return { ...KNOWN.heartbeat, shape: "dart", hollow };
  if (isKnown(request)) return { ...KNOWN[request], hollow };

  const own = request === OTHER_KIND ? OTHER : OWN[CUSTOM_LOOKS.indexOf(request)];
  if (own !== undefined) return { ...own, hollow };

  const isGranted = isVoteGranted({ details });
  if (isGranted !== undefined) return isGranted ? GRANT : REFUSAL;

  const hue = hashOf(request) % 360;
  const color = { dark: `hsl(${hue} 62% 66%)`, light: `hsl(${hue} 72% 32%)` };
  return { shape: "dot", hollow, color };
}

/** The outline of a packet; `size` is about half its width. A pointed one faces `angle`. */
export function packetPath(shape: PacketShape, size: number, angle = 0): string {
  return PACKET_PATHS[shape](size, angle);
}

/** Whether `packetPath` turns this shape towards its target. */
export function isPointed(shape: PacketShape): boolean {
  return shape === "dart" || shape === "tag";
}

/**
 * The x of each corner of a shape with four arms. The y values are the same list, shifted by a
 * quarter of its length.
 */
const PLUS = [1.2, 1.2, 0.4, 0.4, -0.4, -0.4, -1.2, -1.2, -0.4, -0.4, 0.4, 0.4];
const STAR = [1.5, 0.45, 0, -0.45, -1.5, -0.45, 0, 0.45];

function fourArms(xs: readonly number[], size: number): string {
  return turnedPath(
    xs,
    xs.map((_, i) => xs.at(i - xs.length / 4) ?? 0),
    size,
    0,
  );
}

const PACKET_PATHS = {
  dot: (size) => circlePath(size * 0.86),
  square: (size) => boxPath(size * 0.86),
  diamond: (size) => polygonPath(size * 1.2, 4),
  dart: (size, angle) => turnedPath([1.7, -1.25, -0.6, -1.25], [0, 1.05, 0, -1.05], size, angle),
  tag: (size, angle) => turnedPath([1.4, 0.3, -1, -1, 0.3], [0, 0.8, 0.8, -0.8, -0.8], size, angle),
  "large-square": (size) => boxPath(size * 1.4),
  bar: (size) => boxPath(size * 0.5, size * 1.4),
  minus: (size) => boxPath(size * 1.4, size * 0.55),
  plus: (size) => fourArms(PLUS, size),
  star: (size) => fourArms(STAR, size),
  triangle: (size) => polygonPath(size * 1.3, 3),
  pentagon: (size) => polygonPath(size * 1.1, 5),
  hourglass: (size) => turnedPath([-1, 1, 0.3, 1, -1, -0.3], [-1, -1, 0, 1, 1, 0], size, 0),
  oval: (size) => circlePath(size * 1.3, size * 0.7),
} satisfies Record<string, (size: number, angle: number) => string>;
