/** The controls of time while the code for the past is being loaded. */
import { expect, it } from "vitest";
import { instant } from "../../../core/base/index.ts";
import {
  type Playhead,
  type Session,
  type PlaybackControls,
  type SimulationPlayback,
  type TimeView,
  createViewStore,
} from "../../store/index.ts";
import { fakeSession } from "../../../../testing/app/fake-session.ts";
import { createCommandQueue } from "./command-queue.ts";
import { createTimeControls } from "./time-controls.ts";
import { pageTimeSource } from "./use-time-controls.ts";
import { flushPromises, createDeferred } from "../../../../testing/app/fake-promise.ts";

/** A live simulation whose playhead is there once `arrive` is called. */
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
  const view = createViewStore({ session, simulation });
  const time = (change: Partial<TimeView>): void => {
    const before = view.getState().time ?? ({ playing: false, speed: 1, from: 0 } as TimeView);
    view.setState({ time: { ...before, ...change } });
  };
  const playhead = {
    play: () => (calls.push("play"), time({ playing: true })),
    pause: () => (calls.push("pause"), time({ playing: false })),
    seek: (at: number) => (calls.push(`seek ${at}`), time({ playing: false })),
    setSpeed: (speed: number) => (calls.push(`speed ${speed}`), time({ speed })),
    step: (by: number, to: string) => (calls.push(`${to} ${by}`), true),
    goLive: () => {
      calls.push("live");
      view.setState({ session, time: undefined });
    },
  } as unknown as Playhead;
  const loading = createDeferred();
  const openPlayhead = async (): Promise<Playhead> => {
    await loading.promise;
    view.setState({ session: { ...session, playhead } });
    time({});
    return playhead;
  };
  const timeControls = createTimeControls(
    pageTimeSource(view, { openPlayhead }),
    createCommandQueue(view),
  );
  return { controls: timeControls, calls, arrive: () => (loading.resolve(), flushPromises()) };
}

it("controls the simulation itself while it is live", () => {
  const { controls, calls } = liveSimulation();
  controls.changeSpeed(-1);
  controls.toggle();
  controls.step(1, "message");
  expect(calls).toEqual(["own speed 2", "halt", "event"]);
});

it("controls the past after a command that leads there, however late it loads", async () => {
  const { controls, calls, arrive } = liveSimulation();
  controls.step(-1, "message");
  controls.changeSpeed(-1);
  controls.toggle();
  controls.skip(-1_000);
  expect(calls).toEqual([]);
  await arrive();
  expect(calls).toEqual(["message -1", "speed 0.5", "play", "pause", "seek 8000"]);
});

it("controls the simulation again after going live", async () => {
  const { controls, calls, arrive } = liveSimulation();
  controls.skip(-1_000);
  controls.goLive();
  controls.changeSpeed(1);
  await arrive();
  expect(calls).toEqual(["seek 8000", "live", "own speed 10"]);
});
