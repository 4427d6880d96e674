/**
 * The packets of a scene as flights, each with start, end and duration. Whoever has them can move
 * the packets without composing a scene for each frame.
 */
import { type Instant, instant } from "../../base/index.ts";
import { OUTCOME, type Timeline } from "../../stream/timeline/index.ts";
import { FIXED_AT } from "./compose-packets.ts";
import { LOST_AT, type PacketsInFlight, flightMsOf } from "./packets-in-flight.ts";
import type { PacketPaths } from "./packet-paths.ts";
import { DIRECTIONS, type Scene } from "./scene.ts";

export interface Flight {
  /** The number of its record in the timeline. */
  readonly seq: number;
  /** The name of its kind. */
  readonly kind: string;
  /** As in `ScenePackets`; for a message to oneself, that at the start of its loop. */
  readonly direction: number;
  readonly startsAt: Instant;
  /** Until it has landed or is lost. */
  readonly durationMs: number;
  readonly from: FlightPoint;
  /** Each number changes evenly from start to end. */
  readonly to: FlightPoint;
  /** The radius of the loop; 0 for a straight path. */
  readonly radius: number;
}

export interface FlightPoint {
  /** On the screen; the middle of a loop. */
  readonly x: number;
  readonly y: number;
  /** The part of the loop behind it, clockwise from the lowest point. */
  readonly loopProgress: number;
}

export function flightsOf(
  { packets, kindName }: Scene,
  timeline: Timeline,
  paths: PacketPaths,
  inFlight: PacketsInFlight,
  areFixed: boolean,
): readonly Flight[] {
  const { columns } = timeline;
  return Array.from({ length: packets.count }, (_, n) => {
    const seq = packets.seq[n] ?? 0;
    const index = timeline.indexOf(seq);
    const edge = columns.edge[index] ?? 0;
    const isLoop = paths.loop[edge] === 1;
    const end = columns.outcome[index] === OUTCOME.dropped ? LOST_AT : 1;
    const pointAt = (progress: number): FlightPoint => ({
      x: (paths.startX[edge] ?? 0) + (isLoop ? 0 : (paths.spanX[edge] ?? 0) * progress),
      y: (paths.startY[edge] ?? 0) + (isLoop ? 0 : (paths.spanY[edge] ?? 0) * progress),
      loopProgress: isLoop ? progress : 0,
    });
    return {
      seq,
      kind: kindName(packets.kind[n] ?? 0),
      direction: isLoop ? DIRECTIONS / 2 : (paths.direction[edge] ?? 0),
      startsAt: instant((columns.at[index] ?? 0) + inFlight.waitMs(timeline, seq)),
      durationMs: flightMsOf(columns.latency[index] ?? 0) * end,
      from: pointAt(areFixed ? FIXED_AT : 0),
      to: pointAt(areFixed ? FIXED_AT : end),
      radius: isLoop ? (paths.spanX[edge] ?? 0) : 0,
    };
  });
}
