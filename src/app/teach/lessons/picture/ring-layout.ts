/** The positions of the servers of a lesson, in sixteenths of the font size. */
import type { Point } from "../../../../core/base/index.ts";

export interface RingLayout {
  /** Names and terms below the servers instead of beside them. */
  readonly isCompact: boolean;
  readonly radius: number;
  readonly textSize: number;
  readonly center: Point;
  readonly servers: readonly Point[];
}

/** Room for a label, from the middle of the outermost server to the edge. */
const WIDE = { side: 200, top: 62, bottom: 78, longest: 210 };
const COMPACT = { side: 60, top: 50, bottom: 80, longest: 240 };
/** From this height on, compact labels are as large as those beside the servers. */
const TALL = 340;

export function ringLayout(count: number, width: number, height: number): RingLayout {
  const isCompact = width < 600 || height < 400;
  const room = isCompact ? COMPACT : WIDE;
  const directions = Array.from({ length: count }, (_, index) => {
    const angle = (index / count) * 2 * Math.PI - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const side = Math.max(0.1, ...directions.map(({ x }) => x));
  const depth = 1 + Math.max(0, ...directions.map(({ y }) => y));
  const across = Math.min(room.longest, (width / 2 - room.side) / side);
  const down = Math.min(room.longest, (height - room.top - room.bottom) / depth);
  const [rx, ry] = isCompact ? [across, down] : [Math.min(across, down), Math.min(across, down)];
  const spare = height - room.top - room.bottom - depth * ry;
  const center = { x: width / 2, y: room.top + spare / 2 + ry };
  return {
    isCompact,
    radius: isCompact ? (count > 5 ? 18 : 24) : 34,
    textSize: isCompact && height < TALL ? 13 : 16,
    center,
    servers: directions.map(({ x, y }) => ({ x: center.x + x * rx, y: center.y + y * ry })),
  };
}
