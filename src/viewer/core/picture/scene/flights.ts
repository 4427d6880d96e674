/**
 * Describes packets as flights with a start, an end and a duration, so that they can be animated
 * without composing a scene for each frame.
 */
import { type Instant, instant } from "../../base/index.ts";
import { isLostAt, type EventLog } from "../../event-log/index.ts";
import { type Curve, LOST_AT } from "../arrows/index.ts";
import { FIXED_AT } from "./compose-packets.ts";
import type { PacketsInFlight } from "./packets-in-flight.ts";
import { type PacketPaths, curveOf, directionIndex } from "./packet-paths.ts";
import { DIRECTIONS, type Scene } from "./scene.ts";

export interface Flight {
  /** The message's sequence number in the event log; negative in slow motion. */
  readonly seq: number;
  /** The name of the packet's colour and shape, for `kindStyle`. */
  readonly kind: string;
  /** Encoded as in `ScenePackets`. For a loop, this is the initial direction. */
  readonly direction: number;
  readonly startsAt: Instant;
  /** The time until the packet lands or is lost. */
  readonly durationMs: number;
  readonly curve: Curve;
  /** Where the flight starts and ends, as fractions of the curve. */
  readonly from: number;
  readonly to: number;
}

export function flightsOf(
  { packets, kindName, lookOf }: Scene,
  eventLog: EventLog,
  paths: PacketPaths,
  inFlight: PacketsInFlight,
  areFixed: boolean,
): readonly Flight[] {
  const { columns } = eventLog;
  return Array.from({ length: packets.count }, (_, n) => {
    const seq = packets.seq[n] ?? 0;
    const index = eventLog.indexOf(seq);
    const curve = curveOf(paths, columns.edge[index] ?? 0);
    const end = isLostAt(columns, index) ? LOST_AT : 1;
    const waitMs = inFlight.waitMs(seq);

    return {
      seq,
      kind: lookOf(kindName(packets.kind[n] ?? 0)),
      direction: firstDirection(curve),
      startsAt: instant((columns.at[index] ?? 0) + waitMs),
      durationMs: inFlight.flightMs(seq) * end,
      curve,
      from: areFixed ? FIXED_AT : 0,
      to: areFixed ? FIXED_AT : end,
    };
  });
}

export function firstDirection({ spanX, spanY, isLoop }: Curve): number {
  return isLoop ? DIRECTIONS / 2 : directionIndex(spanX, spanY);
}
