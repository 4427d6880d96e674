/** The commands behind the playback buttons and keys: play, step, seek, speed, markers and loop. */
import { useMemo } from "react";
import { type Instant, clamp, instant } from "#viewer/core/base/index.ts";
import type { Loop, StepUnit } from "#workbench/core/history/playhead/index.ts";
import { usePage } from "../../ui/page/index.ts";
import type { Actions, Playhead, AppState, AppStore } from "../../store/index.ts";
import { adjacentMarker, newMarker } from "../markers.ts";
import { speedAfter } from "./speed-scale.ts";

export interface TimeControls {
  toggle(): void;
  rewind(): void;
  step(by: 1 | -1, to: StepUnit): void;
  /** Sets the speed. A negative speed plays backwards. */
  setSpeed(speed: number): void;
  /** Goes faster by this many steps of the speed scale, or slower if the number is negative. */
  changeSpeed(steps: number): void;
  skip(milliseconds: number): void;
  /** Seeks to a fraction of the history: 0 is its beginning, and 1 the newest instant. */
  seekFraction(part: number): void;
  goLive(): void;
  toMarker(by: 1 | -1): void;
  mark(): void;
  /** Ends the loop if there is one. Otherwise loops `timeRange`, or the last `LOOP_MS`. */
  toggleLoop(timeRange?: Loop): void;
}

/** Runs `action` on the playhead, which is opened first if the view is live. */
type MovePlayhead = (action: (playhead: Playhead) => void) => void;

const LOOP_MS = 5_000;

export function useTimeControls(): TimeControls {
  const { store, actions } = usePage();
  return useMemo(() => createTimeControls(store, actions), [store, actions]);
}

export function createTimeControls(
  store: AppStore,
  actions: Pick<Actions, "openPlayhead">,
): TimeControls {
  const move: MovePlayhead = (action) => {
    const playhead = store.getState().session?.playhead ?? actions.openPlayhead();
    if (playhead !== undefined) action(playhead);
  };
  return { ...playCommands(store, move), ...seekCommands(store, move) };
}

function playCommands(store: AppStore, move: MovePlayhead) {
  const replay = (speed: number) =>
    move((playhead) => {
      playhead.setSpeed(speed);
      playhead.play();
    });

  const setSpeed = (speed: number) => {
    const simulator = liveControls(store.getState());
    return simulator === undefined ? replay(speed) : simulator.setSpeed(speed);
  };

  return {
    setSpeed,
    toggle: () => {
      const state = store.getState();
      const simulator = liveControls(state);
      const isPlaying = (state.time ?? state.simulation)?.playing ?? true;
      if (simulator !== undefined) return isPlaying ? simulator.pause() : simulator.play();
      return move((playhead) => (isPlaying ? playhead.pause() : playhead.play()));
    },
    rewind: () => {
      const { playing = true, speed = 1 } = store.getState().time ?? {};
      return replay(playing ? -speed : -Math.abs(speed));
    },
    changeSpeed: (steps: number) => {
      const { time, simulation } = store.getState();
      const speed = (time ?? simulation)?.speed ?? 1;
      return setSpeed(Math.sign(speed) * speedAfter(Math.abs(speed), steps));
    },
    toggleLoop: (timeRange?: Loop) => {
      const state = store.getState();
      if (state.time?.loop !== undefined) return move((playhead) => playhead.setLoop(undefined));

      const at = playheadTime(state);
      const from = timeRange?.from ?? within(state, at - LOOP_MS);
      const to = timeRange?.to ?? within(state, Math.max(at, from + LOOP_MS));
      if (from === to) return undefined;

      return move((playhead) => {
        playhead.setLoop({ from, to });
        playhead.play();
      });
    },
  };
}

function seekCommands(store: AppStore, move: MovePlayhead) {
  const seek = (at: number) => {
    const target = within(store.getState(), at);
    return move((playhead) => playhead.seek(target));
  };

  return {
    step: (by: 1 | -1, to: StepUnit) => {
      const simulator = by > 0 && to === "message" ? liveControls(store.getState()) : undefined;
      if (simulator !== undefined) return simulator.step();
      return move((playhead) => void playhead.step(by, to));
    },
    skip: (milliseconds: number) => seek(playheadTime(store.getState()) + milliseconds),
    seekFraction: (part: number) => {
      const { from, to } = rangeOf(store.getState());
      return seek(from + (to - from) * part);
    },
    goLive: () => store.getState().session?.playhead?.goLive(),
    toMarker: (by: 1 | -1) => {
      const state = store.getState();
      const marker = adjacentMarker(state.markers, playheadTime(state), by);
      return marker && move((playhead) => playhead.seek(marker.at));
    },
    mark: () => addMarker(store),
  };
}

/** Adds a marker at `at`, or at the playhead, if `newMarker` allows one there. */
export function addMarker(store: AppStore, at?: Instant): void {
  const { session, markers } = store.getState();
  if (session === undefined) return;
  const marker = newMarker(markers, at ?? session.playheadTime());
  if (marker !== undefined) store.getState().addMarker(marker);
}

/**
 * The simulator's own controls if a simulation is live, and otherwise undefined. The playback
 * buttons then drive the simulator instead of a playhead.
 */
function liveControls({ session, simulation, time }: AppState) {
  return simulation !== undefined && time === undefined ? session?.controls : undefined;
}

function playheadTime({ session }: AppState): number {
  return session?.playheadTime() ?? 0;
}

/** The range in which one can seek: from the beginning of the history to the newest instant. */
function rangeOf({ session, time }: AppState) {
  return { from: time?.from ?? session?.fullEventLog.from ?? 0, to: session?.liveTime() ?? 0 };
}

/** Clamps `at` to the range in which one can seek. */
function within(state: AppState, at: number): Instant {
  const { from, to } = rangeOf(state);
  return instant(clamp(at, from, Math.max(from, to)));
}
