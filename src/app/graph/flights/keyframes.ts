/** A packet's path as CSS keyframes: the browser computes the positions between its ends. */
import type { Flight, FlightPoint } from "../../../core/picture/scene/index.ts";

export interface KeyframeOptions {
  /** CSS pixels for each unit of the picture. */
  readonly scale: number;
  readonly areFixed: boolean;
}

export function keyframesOf(
  { from, to, radius }: Flight,
  { scale, areFixed }: KeyframeOptions,
): PropertyIndexedKeyframes {
  const transformAt = ({ x, y, loopProgress }: FlightPoint): string => {
    const place = `translate(${x * scale}px, ${y * scale}px)`;
    // A loop begins below its middle.
    return radius === 0
      ? place
      : `${place} rotate(${loopProgress}turn) translateY(${radius * scale}px)`;
  };
  const transform = [transformAt(from), transformAt(to)];
  return areFixed ? { transform, opacity: [1, 0] } : { transform };
}
