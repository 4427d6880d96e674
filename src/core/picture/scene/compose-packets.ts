/**
 * Places the packets in flight. Positions follow from the instants of the events alone, so any
 * instant can be drawn. Where an edge has too many to read, only some are drawn.
 */
import { NO_EDGE, VOTE } from "../../stream/timeline/index.ts";
import {
  type FlightInput,
  type PacketsInFlight,
  MAX_PACKETS,
  isThinnedOut,
  flightProgress,
} from "./packets-in-flight.ts";
import type { PacketPaths } from "./packet-paths.ts";
import { DIRECTIONS, type Scene, type ScenePackets } from "./scene.ts";

export interface PacketInput extends FlightInput {
  /** Motion is reduced: each packet stays in the middle of its path while it flies. */
  readonly areFixed: boolean;
}

/** A refused vote has its own look. No kind in a timeline has this number. */
export const REFUSED_VOTE_KIND = 8_191;

/** Where such a packet stays, as a share of its path. */
export const FIXED_AT = 0.5;

export function composePackets(scene: Scene, flights: PacketsInFlight, input: PacketInput): void {
  flights.update(input);
  const { inFlight, drawnCount } = flights;
  ensure(scene.packets, drawnCount);
  place(scene.packets, flights, input);
  scene.inFlight = inFlight;
  const drawn = Math.min(drawnCount, MAX_PACKETS);
  // The page reports when packets are left out, and rounding must not hide that.
  scene.packetsPerSymbol =
    drawn < inFlight ? Math.max(2, Math.round(inFlight / Math.max(1, drawn))) : 1;
}

function place(
  packets: ScenePackets,
  flights: PacketsInFlight,
  { timeline, paths, at, areFixed }: PacketInput,
): void {
  const { columns } = timeline;
  const { candidates, thinning } = flights;
  const mask = columns.at.length - 1;
  // Every edge shows at least its first packet, so many edges can need more room than there is.
  const room = Math.min(packets.x.length, MAX_PACKETS);
  let n = 0;
  for (let i = 0; i < candidates.length && n < room; i++) {
    const index = (candidates[i] ?? 0) & mask;
    const edge = columns.edge[index] ?? NO_EDGE;
    if (isThinnedOut(columns.ordinal[index] ?? 0, thinning[edge] ?? 0)) continue;
    const flown = flightProgress(columns, index, at - flights.waitMs(timeline, candidates[i] ?? 0));
    if (flown >= 1 || flown < 0) continue;
    const progress = areFixed ? FIXED_AT : flown;
    packets.seq[n] = candidates[i] ?? 0;
    packets.kind[n] =
      columns.vote[index] === VOTE.refused ? REFUSED_VOTE_KIND : (columns.kind[index] ?? 0);
    if (paths.loop[edge] === 1) placeOnLoop(packets, n, paths, edge, progress);
    else {
      packets.x[n] = (paths.startX[edge] ?? 0) + (paths.spanX[edge] ?? 0) * progress;
      packets.y[n] = (paths.startY[edge] ?? 0) + (paths.spanY[edge] ?? 0) * progress;
      packets.direction[n] = paths.direction[edge] ?? 0;
    }
    n += 1;
  }
  packets.count = n;
}

/** Clockwise round the loop, starting and ending at the node. */
function placeOnLoop(
  packets: ScenePackets,
  n: number,
  paths: PacketPaths,
  edge: number,
  progress: number,
): void {
  const angle = Math.PI / 2 + progress * 2 * Math.PI;
  const radius = paths.spanX[edge] ?? 0;
  packets.x[n] = (paths.startX[edge] ?? 0) + radius * Math.cos(angle);
  packets.y[n] = (paths.startY[edge] ?? 0) + radius * Math.sin(angle);
  packets.direction[n] = Math.round((0.5 + progress) * DIRECTIONS) % DIRECTIONS;
}

function ensure(packets: ScenePackets, room: number): void {
  if (packets.x.length >= room) return;
  const length = Math.max(256, room * 2);
  packets.x = new Float32Array(length);
  packets.y = new Float32Array(length);
  packets.kind = new Uint16Array(length);
  packets.direction = new Uint8Array(length);
  packets.seq = new Float64Array(length);
}

/** Half the width of a packet, by the usual radius of the nodes. */
const SIZE = { least: 3, most: 5.2, share: 0.175 };

/** In quarters of a pixel, so that a zoom needs few images. */
export function packetSize(radius: number): number {
  return Math.round(Math.min(SIZE.most, Math.max(SIZE.least, radius * SIZE.share)) * 4) / 4;
}
