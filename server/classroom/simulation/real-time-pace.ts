/** Advances a simulated world in real time, at any speed. Skips time that it can't keep up with. */
import {
  type Action,
  type FactListener,
  type Microseconds,
  type World,
  worldAfter,
  advance,
} from "#classroom/core/simulation/index.ts";
import type { ProcessClock } from "../../shared/clock.ts";

/** Actions on a simulated world at fixed times, such as the crash of the leader in the demo. */
export interface ScheduledActions {
  /** When the actions happen, in simulated time. */
  readonly at: Microseconds;
  /** The actions may depend on the world at that time. */
  readonly actions: (world: World) => readonly Action[];
}

interface RealTimeOptions {
  readonly world: World;
  /** Simulated time per real time. */
  readonly speed: number;
  /** The actions to perform, sorted by time. The sequence may be endless. */
  readonly schedule: Iterable<ScheduledActions>;
  readonly clock: ProcessClock;
  /** Asked before each slice: whether the world is paused. */
  readonly isPaused?: () => boolean;
  readonly onFact: FactListener;
  /** Called after each slice with the new world. */
  readonly onAdvance: (world: World) => void;
}

/** The world advances in slices of time, with this many real milliseconds between them. */
const SLICE_MS = 20;
/** The most real time that one slice makes up for. A longer delay, as after sleep, is skipped. */
const LATE_MS = 2_000;
/** At most this many events run in a slice, so that sockets are served in between. */
export const STEPS_PER_SLICE = 2_000;

export interface RunningSimulation {
  readonly world: () => World;
  /** Acts on the world now, between two slices. */
  readonly perform: (actions: readonly Action[]) => void;
  readonly stop: () => void;
}

/** Starts to advance the world at once, until `stop` is called. */
export function runInRealTime(options: RealTimeOptions): RunningSimulation {
  const { speed, clock, onFact, onAdvance, isPaused = () => false } = options;
  let { world } = options;
  const schedule = options.schedule[Symbol.iterator]();
  let next = schedule.next();
  let last = clock.now();

  /**
   * The simulated time to reach. It keeps fractions: a slow world may advance under 1 µs a slice.
   */
  let target = world.now;
  let cancelTimer = (): void => {};

  const perform = (actions: readonly Action[]): void => {
    for (const action of actions) ({ world } = worldAfter(world, action, onFact));
  };

  const moveTo = (until: number): void => {
    let left = STEPS_PER_SLICE;
    const move = (to: number): boolean => {
      const advanced = advance(world, to, { onFact, maxSteps: left });
      ({ world } = advanced);
      left -= advanced.steps;
      return left > 0;
    };
    while (next.done !== true && next.value.at <= until) {
      if (!move(next.value.at)) return;
      perform(next.value.actions(world));
      next = schedule.next();
    }

    move(until);
  };

  const slice = (): void => {
    const now = clock.now();
    if (isPaused()) {
      last = now;
      cancelTimer = clock.after(SLICE_MS, slice);
      return;
    }

    target += Math.min(now - last, LATE_MS) * speed * 1_000;
    last = now;
    moveTo(Math.floor(target));

    // If the slice ran out of steps, let the world fall behind instead of catching up later.
    if (world.now < Math.floor(target)) target = world.now;
    cancelTimer = clock.after(SLICE_MS, slice);
    onAdvance(world);
  };

  cancelTimer = clock.after(0, slice);
  return { world: () => world, perform, stop: () => cancelTimer() };
}
