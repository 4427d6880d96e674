/**
 * Places the packets in flight. Positions follow from the instants of the events alone, so any
 * instant can be drawn. Where an edge has too many to read, only some are drawn.
 */
import { clamp, type Instant, instant } from "../../base/index.ts";
import type { VoteOutcome } from "../overlays/index.ts";
import { NO_EDGE, type EventLog, VOTE } from "../../event-log/index.ts";
import { type IsLossOver, pointOn, LOST_AT } from "../arrows/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import { GRANTED_VOTE, REFUSED_VOTE } from "../theme/index.ts";
import {
  type FlightInput,
  type PacketsInFlight,
  MAX_PACKETS,
  isThinnedOut,
} from "./packets-in-flight.ts";
import { curveOf, directionOn, type PacketPaths } from "./packet-paths.ts";
import {
  DIRECTIONS,
  type Scene,
  type ScenePackets,
  createScenePackets,
  type Cross,
} from "./scene.ts";

interface PacketInput extends FlightInput {
  /** Motion is reduced: each packet stays in the middle of its path while it flies. */
  readonly areFixed: boolean;
}

/**
 * Granted and refused votes are drawn as two kinds of their own. Their ids start here, above any id
 * that an event log uses.
 */
const VOTE_KINDS = 8_000;

/** Returns the id in `ScenePackets.kind` for the packets of such votes. */
export function votePacketKind(outcome: VoteOutcome): number {
  return VOTE_KINDS + VOTE[outcome];
}

/** Returns the name for an id in `ScenePackets.kind`. */
export function packetKindName({ kinds }: EventLog, kind: number): string {
  if (kind < VOTE_KINDS) return kinds.textOf(kind);
  return kind - VOTE_KINDS === VOTE.granted ? GRANTED_VOTE : REFUSED_VOTE;
}

/** Above this count, packets are drawn as dots without a direction. */
export const MANY_PACKETS = 2_500;

/** Where a packet stays when motion is reduced, as a fraction of its path. */
export const FIXED_AT = 0.5;

export function composePackets(scene: Scene, flights: PacketsInFlight, input: PacketInput): void {
  flights.update(input);
  const { inFlight, drawnCount } = flights;
  const { rare, votes } = flights.traffic;
  const needed = drawnCount + rare.length + votes.length;
  if (scene.packets.x.length < needed) {
    Object.assign(scene.packets, createScenePackets(Math.max(256, needed * 2)));
  }

  scene.packets.count = 0;
  place(scene.packets, flights, input, flights.candidates, false);

  // If thinning has left packets out, add the votes and rare events among them anyway.
  if (drawnCount < inFlight) {
    const kept = [...rare, ...votes].filter(
      ({ seq, edge }) => seq >= input.eventLog.first && input.paths.visible[edge] === 1,
    );

    place(
      scene.packets,
      flights,
      input,
      Float64Array.from(new Set(kept.map(({ seq }) => seq))),
      true,
    );
  }

  scene.inFlight = inFlight;
  const drawn = Math.min(drawnCount, MAX_PACKETS);

  // If any packet is left out, the ratio is at least 2. Rounding it to 1 would hide the page's note
  // “1 of N messages shown”.
  scene.packetsPerSymbol =
    drawn < inFlight ? Math.max(2, Math.round(inFlight / Math.max(1, drawn))) : 1;
}

/**
 * Appends packets to the scene at their present positions. It takes the candidates that thinning
 * has kept, or, if `areLeftOut` is set, those that thinning has dropped.
 */
function place(
  packets: ScenePackets,
  flights: PacketsInFlight,
  { eventLog, paths, at, areFixed }: PacketInput,
  candidates: Float64Array,
  areLeftOut: boolean,
): void {
  const { columns } = eventLog;
  const { thinning, drawnCount } = flights;
  const mask = columns.at.length - 1;

  // Every edge shows at least one packet, so with many edges the total must be capped.
  const capacity = Math.min(packets.x.length, MAX_PACKETS);
  let n = packets.count;
  for (let i = 0; i < candidates.length && n < capacity; i++) {
    const index = (candidates[i] ?? 0) & mask;
    const edge = columns.edge[index] ?? NO_EDGE;
    if (isThinnedOut(columns.ordinal[index] ?? 0, thinning[edge] ?? 0) !== areLeftOut) continue;

    const flown = flights.progress(columns, candidates[i] ?? 0, index, at);
    if (flown >= 1 || flown < 0) continue;

    const progress = areFixed ? FIXED_AT : flown;
    packets.seq[n] = candidates[i] ?? 0;
    const vote = columns.vote[index] ?? VOTE.none;
    packets.kind[n] = vote === VOTE.none ? (columns.kind[index] ?? 0) : VOTE_KINDS + vote;
    const isLoop = paths.loop[edge] === 1;
    if (isLoop || paths.bow !== 0) {
      const point = pointOn(curveOf(paths, edge), progress);
      packets.x[n] = point.x;
      packets.y[n] = point.y;
    } else {
      packets.x[n] = (paths.startX[edge] ?? 0) + (paths.spanX[edge] ?? 0) * progress;
      packets.y[n] = (paths.startY[edge] ?? 0) + (paths.spanY[edge] ?? 0) * progress;
    }

    if (isLoop) {
      packets.direction[n] = Math.round((0.5 + progress) * DIRECTIONS) % DIRECTIONS;
    } else {
      packets.direction[n] = drawnCount > 2 * MANY_PACKETS ? 0 : directionOn(paths, edge);
    }

    n += 1;
  }

  packets.count = n;
}

/**
 * Half the width of a packet, in pixels. It is rounded to a quarter of a pixel, so that zooming
 * needs few different sprites.
 */
export function packetSize({ radius, count }: Scene["nodes"]): number {
  const size = count > CIRCLE_LIMIT ? clamp(radius / 3, 3, 5.2) : clamp(radius / 4, 3, 13);
  return Math.round(size * 4) / 4;
}

const LOST_MS = 500;

/**
 * Returns the crosses that mark recently lost packets, and when they next change. Skips `broken`
 * edges, which have a permanent cross, and losses whose cause is over.
 */
export function crossesAt(
  at: Instant,
  packets: PacketsInFlight,
  paths: PacketPaths,
  broken: ReadonlySet<number>,
  isLossOver: IsLossOver,
): { readonly crosses: readonly Cross[]; readonly nextAt: number } {
  const { lost } = packets.traffic;
  const crosses: Cross[] = [];
  let nextAt = Infinity;
  for (const { seq, edge, kind, at: sentAt } of lost) {
    const since = instant(sentAt + packets.waitMs(seq) + packets.flightMs(seq) * LOST_AT);
    if (at >= since + LOST_MS || paths.visible[edge] !== 1 || broken.has(edge)) continue;
    if (isLossOver(edge, sentAt)) continue;
    nextAt = Math.min(nextAt, at < since ? since : since + LOST_MS);
    if (at < since) continue;
    const { x, y } = pointOn(curveOf(paths, edge), LOST_AT);
    crosses.push({ x, y, kind, direction: directionOn(paths, edge), since });
  }

  return { crosses, nextAt };
}
