/** The goal that the run of an exercise must reach. */

import {
  type Microseconds,
  type Operation,
  type World,
  inMilliseconds,
  seconds,
} from "../simulation/index.ts";

/** What is still missing, as a sentence, or when the goal was met. */
export type Progress = { readonly missing: string } | { readonly metAt: Microseconds };

/**
 * Gets the world after each event, and once more when nothing has changed for a while; and what
 * clients have asked, once that is answered or given up. It may remember what it has seen, and
 * nothing else.
 */
type Watch<Result> = (world: World, ended: readonly Operation[]) => Result;

/** Begins to watch a run. */
export type Goal = () => Watch<Progress>;

/** Says what the world lacks; undefined when it lacks nothing. */
export type WorldCheck = Watch<string | undefined>;

/** Met as soon as the world lacks nothing. */
export function reached(begin: () => WorldCheck): Goal {
  return () => {
    const check = begin();
    return (world, ended) => {
      const missing = check(world, ended);
      return missing === undefined ? { metAt: world.now } : { missing };
    };
  };
}

/** Met when the world has lacked nothing for so many seconds without a break. */
export function lasting(count: number, what: string, check: WorldCheck): Goal {
  return () => {
    let since: Microseconds | undefined;
    return (world, ended) => {
      const missing = check(world, ended);
      since = missing === undefined ? (since ?? world.now) : undefined;
      if (missing !== undefined || since === undefined) return { missing: missing ?? "" };
      const metAt = since + seconds(count);
      if (world.now >= metAt) return { metAt };
      const passed = Math.floor(inMilliseconds(world.now - since) / 100) / 10;
      return { missing: `${what} for ${passed.toFixed(1)} of ${count} s.` };
    };
  };
}
