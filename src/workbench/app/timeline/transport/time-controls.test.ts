import { expect, it } from "vitest";
import { createFakeStore } from "#tests/support/app/fake-store.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Loop } from "#workbench/core/history/playhead/index.ts";
import type {
  Playhead,
  Session,
  PlaybackControls,
  SimulationPlayback,
  TimeView,
} from "../../store/index.ts";
import { fakeSession } from "#tests/support/app/fake-session.ts";
import { addMarker, createTimeControls } from "./time-controls.ts";

function liveSimulation() {
  const calls: string[] = [];
  const controls = {
    play: () => calls.push("run"),
    pause: () => calls.push("halt"),
    step: () => calls.push("event"),
    setSpeed: (speed: number) => calls.push(`own speed ${speed}`),
  } as unknown as PlaybackControls;

  const session: Session = { ...fakeSession(() => instant(9_000)), controls };
  const simulation = { playing: true, speed: 5 } as SimulationPlayback;
  const store = createFakeStore({ session, simulation });

  const time = (change: Partial<TimeView>): void => {
    const before = store.getState().time ?? ({ playing: false, speed: 1, from: 0 } as TimeView);
    store.setState({ time: { ...before, ...change } });
  };

  const playhead = {
    play: () => {
      calls.push("play");
      time({ playing: true });
    },
    pause: () => {
      calls.push("pause");
      time({ playing: false });
    },
    seek: (at: number) => {
      calls.push(`seek ${at}`);
      time({ playing: false });
    },
    setSpeed: (speed: number) => {
      calls.push(`speed ${speed}`);
      time({ speed });
    },
    step: (by: number, to: string) => {
      calls.push(`${to} ${by}`);
      return true;
    },
    goLive: () => {
      calls.push("live");
      store.setState({ session, time: undefined });
    },
  } as unknown as Playhead;

  const openPlayhead = (): Playhead => {
    store.setState({ session: { ...session, playhead } });
    time({});
    return playhead;
  };

  const timeControls = createTimeControls(store, { openPlayhead });
  return { controls: timeControls, calls };
}

it("controls the simulation itself while it is live", () => {
  const { controls, calls } = liveSimulation();
  controls.changeSpeed(-1);
  controls.toggle();
  controls.step(1, "message");
  expect(calls).toEqual(["own speed 2", "halt", "event"]);
});

it("controls the past after a command that leads there", () => {
  const { controls, calls } = liveSimulation();
  controls.step(-1, "message");
  controls.changeSpeed(-1);
  controls.toggle();
  controls.skip(-1_000);
  expect(calls).toEqual(["message -1", "speed 0.5", "play", "pause", "seek 8000"]);
});

it("controls the simulation again after going live", () => {
  const { controls, calls } = liveSimulation();
  controls.skip(-1_000);
  controls.goLive();
  controls.changeSpeed(1);
  expect(calls).toEqual(["seek 8000", "live", "own speed 10"]);
});

/** Toggles the loop with the playhead at `at` and a history from `from` to `to`. */
function looped(at: number, from: number, to: number): unknown[] {
  const calls: unknown[] = [];
  const playhead = {
    setLoop: (loop: Loop | undefined) => void calls.push(loop && [loop.from, loop.to]),
    play: () => void calls.push("play"),
  } as Playhead;

  const session = { ...fakeSession(() => instant(to)), playheadTime: () => instant(at), playhead };
  const store = createFakeStore({ session, time: { playing: false, speed: 1, from } as TimeView });
  const actions = { openPlayhead: () => playhead };
  createTimeControls(store, actions).toggleLoop();

  return calls;
}

it("repeats the last seconds, and the first ones where less than that lies before", () => {
  expect(looped(9_000, 1_000, 20_000)).toEqual([[4_000, 9_000], "play"]);
  expect(looped(20_000, 1_000, 20_000)).toEqual([[15_000, 20_000], "play"]);
  expect(looped(1_000, 1_000, 20_000)).toEqual([[1_000, 6_000], "play"]);
  expect(looped(1_001, 1_000, 20_000)).toEqual([[1_000, 6_000], "play"]);
});

it("repeats all where that is less, and nothing where nothing is", () => {
  expect(looped(1_000, 1_000, 3_000)).toEqual([[1_000, 3_000], "play"]);
  expect(looped(3_000, 1_000, 3_000)).toEqual([[1_000, 3_000], "play"]);
  expect(looped(1_000, 1_000, 1_000)).toEqual([]);
});

it("doesn't repeat a marker's name after another marker was removed", () => {
  const store = createFakeStore({ session: fakeSession(() => instant(9_000)) });
  addMarker(store, instant(1_000));
  addMarker(store, instant(2_000));
  store.getState().removeMarker(instant(1_000));
  addMarker(store, instant(3_000));
  expect(store.getState().markers.map(({ name }) => name)).toEqual(["2", "3"]);
});
