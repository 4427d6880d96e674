/** Colour and shape of each kind of message: the Okabe–Ito set, with a contrast of at least 3:1. */
import { hashOf } from "../../base/index.ts";
import {
  type KnownKind,
  KNOWN_KINDS,
  isReply,
  isVoteGranted,
  requestKindOf,
} from "../../stream/protocol/index.ts";
import type { ThemeName } from "./node-status.ts";
import { boxPath, circlePath, polygonPath } from "./paths.ts";
import { PALETTES } from "./palette.ts";

export type PacketShape =
  | "dot"
  | "square"
  | "diamond"
  | "triangle"
  | "large-square"
  | "bar"
  | "minus";

export interface KindStyle {
  readonly shape: PacketShape;
  /** A reply is drawn hollow. */
  readonly hollow: boolean;
  readonly color: Readonly<Record<ThemeName, string>>;
}

type Filled = Omit<KindStyle, "hollow">;

const KNOWN: Readonly<Record<KnownKind, Filled>> = {
  heartbeat: { shape: "dot", color: { dark: "#9fb4c8", light: "#4d6780" } },
  "append-entries": { shape: "square", color: { dark: "#4fa8ff", light: "#0060c0" } },
  "request-vote": { shape: "diamond", color: { dark: "#dd8fbd", light: "#a23a78" } },
  "write-request": { shape: "triangle", color: { dark: "#33c795", light: "#007a55" } },
  write: { shape: "triangle", color: { dark: "#8fd694", light: "#3c7d22" } },
  "install-snapshot": { shape: "large-square", color: { dark: "#e8dc5a", light: "#7d6c00" } },
  "timeout-now": { shape: "bar", color: { dark: "#f4803f", light: "#b84300" } },
};

function isKnown(word: string): word is KnownKind {
  return (KNOWN_KINDS as readonly string[]).includes(word);
}

/** What a legend calls a reply beside its request. */
export const ITS_REPLY = "its reply";

/** What the picture calls a reply that refuses a vote. */
export const REFUSED_VOTE = "vote-refused";
const REFUSAL: KindStyle = {
  shape: "minus",
  hollow: true,
  color: { dark: PALETTES.dark.alarm, light: PALETTES.light.alarm },
};

/** The style of a kind of message. An unknown kind gets a hue from its name, always the same. */
export function kindStyle(details: string): KindStyle {
  const request = requestKindOf(details);
  const hollow = isReply(details);
  if (isKnown(request)) return { ...KNOWN[request], hollow };
  const isGranted = isVoteGranted({ details });
  if (isGranted !== undefined) return isGranted ? kindStyle("request-vote-reply") : REFUSAL;
  const hue = hashOf(request) % 360;
  const color = { dark: `hsl(${hue} 62% 66%)`, light: `hsl(${hue} 72% 32%)` };
  return { shape: "dot", hollow, color };
}

/** The outline of a packet; `size` is about half its width. */
export function packetPath(shape: PacketShape, size: number): string {
  return PACKET_PATHS[shape](size);
}

const PACKET_PATHS: Readonly<Record<PacketShape, (size: number) => string>> = {
  dot: (size) => circlePath(size * 0.86),
  square: (size) => boxPath(size * 0.86),
  diamond: (size) => polygonPath(size * 1.2, 4),
  triangle: (size) => polygonPath(size * 1.25, 3),
  "large-square": (size) => boxPath(size * 1.4),
  bar: (size) => boxPath(size * 0.5, size * 1.4),
  minus: (size) => boxPath(size * 1.4, size * 0.55),
};
