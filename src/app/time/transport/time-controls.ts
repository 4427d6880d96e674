/** Moves through time: the commands of the transport's buttons and keys. */
import { type Instant, clamp, instant } from "../../../core/base/index.ts";
import type { StepUnit } from "../../../core/history/playhead/index.ts";
import type {
  TimeMarker,
  Playhead,
  PlaybackControls,
  SimulationPlayback,
  TimeView,
} from "../../store/index.ts";
import type { Enqueue } from "./command-queue.ts";
import { speedAfter } from "./speed-scale.ts";

export interface TimeControls {
  toggle(): void;
  rewind(): void;
  step(by: 1 | -1, to: StepUnit): void;
  /** Negative plays backwards. */
  setSpeed(speed: number): void;
  /** By steps of the speed scale. */
  changeSpeed(steps: number): void;
  skip(milliseconds: number): void;
  /** 0 is the beginning of the history, 1 the newest instant. */
  seekFraction(part: number): void;
  goLive(): void;
  toMarker(by: 1 | -1): void;
  mark(): void;
  /** Repeats the `LOOP_MS` before the playhead, or ends the loop. */
  toggleLoop(): void;
}

/** The page's source, or two recordings on one clock. */
export interface TimeSource {
  playheadTime(): number;
  /** Undefined while live. */
  playback(): Pick<TimeView, "playing" | "speed" | "loop"> | undefined;
  /** From the beginning of the history to the newest instant. */
  range(): { readonly from: number; readonly to: number };
  /** In order of time. */
  markers(): readonly Pick<TimeMarker, "at">[];
  mark(): void;
  /** Undefined while live. */
  playhead(): Playhead | undefined;
  /** Leaves the live view; undefined where no source is open. */
  openPlayhead(): Promise<Playhead | undefined>;
  /** The simulation while it is live: its own clock can be controlled. */
  liveSimulation(): LiveSimulation | undefined;
}

interface LiveSimulation extends Pick<SimulationPlayback, "playing" | "speed"> {
  readonly controls: Pick<PlaybackControls, "play" | "pause" | "step" | "setSpeed">;
}

/** The controls as functions that may answer with a promise, for the queue to wait for. */
type Commands = {
  readonly [Name in keyof TimeControls]: (...args: Parameters<TimeControls[Name]>) => unknown;
};

const LOOP_MS = 5_000;

/** Every command goes through `enqueue`. */
export function createTimeControls(source: TimeSource, enqueue: Enqueue): TimeControls {
  const commands: Commands = { ...playCommands(source), ...seekCommands(source) };
  const queued = Object.entries<(...args: never[]) => unknown>(commands).map(([name, run]) => [
    name,
    (...args: never[]) => enqueue(() => run(...args)),
  ]);
  return Object.fromEntries(queued) as TimeControls;
}

/** Runs `move` at once where there is a playhead, else as soon as there is one. */
const playheadMover =
  (source: TimeSource) =>
  (move: (playhead: Playhead) => void): Promise<void> | undefined => {
    const playhead = source.playhead();
    if (playhead === undefined)
      return source.openPlayhead().then((opened) => opened && move(opened));
    move(playhead);
    return undefined;
  };

function playCommands(source: TimeSource) {
  const move = playheadMover(source);
  const replay = (speed: number) =>
    move((playhead) => {
      playhead.setSpeed(speed);
      playhead.play();
    });
  const setSpeed = (speed: number) => {
    const simulation = source.liveSimulation();
    return simulation === undefined ? replay(speed) : simulation.controls.setSpeed(speed);
  };
  return {
    setSpeed,
    toggle: () => {
      const simulation = source.liveSimulation();
      if (simulation !== undefined) {
        const { controls } = simulation;
        return simulation.playing ? controls.pause() : controls.play();
      }
      const isPlaying = source.playback()?.playing ?? true;
      return move((playhead) => (isPlaying ? playhead.pause() : playhead.play()));
    },
    rewind: () => {
      const { playing = true, speed = 1 } = source.playback() ?? {};
      return replay(playing ? -speed : -Math.abs(speed));
    },
    changeSpeed: (steps: number) => {
      const speed = source.playback()?.speed ?? source.liveSimulation()?.speed ?? 1;
      return setSpeed(Math.sign(speed) * speedAfter(Math.abs(speed), steps));
    },
    toggleLoop: () => {
      if (source.playback()?.loop !== undefined)
        return move((playhead) => playhead.setLoop(undefined));
      const at = source.playheadTime();
      const from = within(source, at - LOOP_MS);
      const to = within(source, Math.max(at, from + LOOP_MS));
      if (from === to) return undefined;
      return move((playhead) => {
        playhead.setLoop({ from, to });
        playhead.play();
      });
    },
  };
}

function seekCommands(source: TimeSource) {
  const move = playheadMover(source);
  const seek = (at: number) => {
    const target = within(source, at);
    return move((playhead) => playhead.seek(target));
  };
  return {
    step: (by: 1 | -1, to: StepUnit) => {
      const simulation = by > 0 && to === "message" ? source.liveSimulation() : undefined;
      if (simulation !== undefined) return simulation.controls.step();
      return move((playhead) => void playhead.step(by, to));
    },
    skip: (milliseconds: number) => seek(source.playheadTime() + milliseconds),
    seekFraction: (part: number) => {
      const { from, to } = source.range();
      return seek(from + (to - from) * part);
    },
    goLive: () => source.playhead()?.goLive(),
    toMarker: (by: 1 | -1) => {
      const now = source.playheadTime();
      const markers = source.markers();
      const marker =
        by > 0 ? markers.find(({ at }) => at > now) : markers.findLast(({ at }) => at < now);
      return marker && move((playhead) => playhead.seek(marker.at));
    },
    mark: () => source.mark(),
  };
}

/** The nearest instant that the source has. */
function within(source: TimeSource, at: number): Instant {
  const { from, to } = source.range();
  return instant(clamp(at, from, Math.max(from, to)));
}
