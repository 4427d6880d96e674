import { describe, expect, it, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createTrace, decodeRun, replay } from "#classroom/core/simulation/index.ts";
import { CONTRACT, type SourceFixture } from "#tests/support/app/source-contract.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import type { JobEvent, RunRecording } from "#workbench/app/store/index.ts";
import type { HuntProgress, HuntResult } from "../simulation-view.ts";
import { fakeJob } from "#tests/support/app/fake-job.ts";
import { fakePort } from "#tests/support/app/fake-port.ts";
import { SETUP, opened } from "#tests/support/app/simulation-opened-fixture.ts";
import { createSimulation, newCluster } from "./simulation-source.ts";
import { FAULTS } from "#classroom/core/raft/index.ts";

const FAULT = FAULTS.find(({ id }) => id === "minority-elects")!;

function stage(): SourceFixture {
  const environment = new FakeEnvironment();
  const { source } = createSimulation(newCluster(SETUP), {
    environment,
    openPort: fakePort((ms, fire) => environment.timer(ms, fire)),
    openJob: fakeJob((ms, fire) => environment.timer(ms, fire)),
    onView: () => undefined,
  });
  return { environment, source, sendFrames: () => environment.pass(10_000) };
}

describe("a simulated source", () => {
  test.each(CONTRACT)("$sentence", ({ check }) => {
    expect(() => check(stage())).not.toThrow();
  });
});

describe("playing", () => {
  it("elects a leader at the pace of the clock, and updates the state ten times a second", () => {
    const { environment, sink, open, view, views, leader } = opened();
    environment.pass(30_000);
    expect(leader()?.term).toBeGreaterThan(0);
    expect(sink.frames.length).toBeGreaterThan(20);
    // The clock only waits for the first response.
    expect(open.now()).toBeGreaterThan(29_900);
    expect(view().state.at).toBeGreaterThan(29_700);
    expect(views.length).toBeLessThan(330);
    expect(view().explanations.some(({ kind }) => kind === "election-won")).toBe(true);
  });

  it("runs a hundred times faster or a thousand times slower", () => {
    const { environment, open, controls } = opened();
    environment.pass(100);
    const before = open.now();
    controls.setSpeed(100);
    environment.pass(1_000);
    expect(open.now() - before).toBeGreaterThan(80_000);
    controls.setSpeed(0.001);
    const slow = open.now();
    environment.pass(1_000);
    expect(open.now() - slow).toBeLessThan(2);
    expect(open.now() - slow).toBeGreaterThan(0.8);
  });

  it("keeps a run's own speed for its replay, and gives a new cluster the viewer's", () => {
    const { environment, controls, view } = opened();
    const speedAfter = (command: () => unknown): number => {
      command();
      environment.pass(100);
      return view().speed;
    };

    expect(speedAfter(() => controls.setSpeed(2))).toBe(2);
    controls.setSpeedOfRun(0.005);
    controls.setSpeedOfRun(0.01);
    expect(speedAfter(() => controls.openRun(view().runText ?? ""))).toBe(0.01);
    expect(speedAfter(() => controls.restart(SETUP))).toBe(2);
    controls.setSpeed(5);
    expect(speedAfter(() => controls.restart(SETUP))).toBe(5);
  });

  it("does nothing while paused: no timer, no frame, the same instant", () => {
    const { environment, open, controls, sink, view } = opened();
    environment.pass(12_345);
    controls.pause();
    environment.pass(5);
    const now = open.now();
    const events = sink.frames.length;
    environment.pass(60_000);
    expect([open.now(), sink.frames.length, environment.timers.size]).toEqual([now, events, 0]);
    expect([view().playing, view().state.at, open.isPaused?.()]).toEqual([false, now, true]);
    controls.play();
    environment.pass(1_000);
    expect(open.now()).toBeGreaterThan(now + 900);
  });

  it("for a while ends at exactly that time", () => {
    const { environment, open, controls, view } = opened(false);
    environment.pass(10);
    controls.playFor(1_500 as never);
    environment.pass(10_000);
    expect([open.now(), view().playing, view().state.at]).toEqual([1_500, false, 1_500]);
  });
});

describe("an action", () => {
  it("stops the leader, and another one is elected", () => {
    const { environment, controls, leader, view } = opened();
    environment.pass(30_000);
    const first = leader();
    controls.act({ type: "crash", node: first?.id ?? 0 });
    environment.pass(60_000);
    expect(leader()?.id).not.toBe(first?.id);
    expect(leader()?.term).toBeGreaterThan(first?.term ?? 0);
    expect(view().state.nodes.find(({ id }) => id === first?.id)?.status).toBe("stopped");
  });

  it("reports why it is impossible, until the next action", () => {
    const { environment, controls, view } = opened();
    environment.pass(100);
    controls.act({ type: "restart", node: 1 });
    environment.pass(100);
    expect(view().refusal).toMatch(/\.$/);
    controls.act({ type: "crash", node: 1 });
    environment.pass(100);
    expect(view().refusal).toBeUndefined();
  });

  it("can wait while events happen one by one", () => {
    const { environment, controls, open, sink } = opened(false);
    environment.pass(10);
    const instants = [];
    for (let step = 0; step < 30; step++) {
      controls.step();
      environment.pass(10);
      instants.push(open.now());
    }

    expect(instants).toEqual(instants.toSorted((a, b) => a - b));
    expect(new Set(instants).size).toBeGreaterThan(15);
    expect(sink.frames.length).toBeGreaterThan(5);
  });
});

describe("beside the simulation", () => {
  it("records the run while it keeps playing", async () => {
    const { environment, controls, open } = opened();
    environment.pass(30_000);
    const sink: JobEvent<number, RunRecording>[] = [];
    controls.record((event) => void sink.push(event));
    environment.pass(1_000);
    const last = sink.at(-1);
    if (last?.type !== "done") throw new Error("it is not written");

    expect(sink[0]?.type).toBe("progress");
    expect(last.outcome.until).toBe(30_000);
    expect(await last.outcome.file.text()).toMatch(/^\{"format":"raftglass-recording"/);
    expect(open.now()).toBeGreaterThan(30_900);
  });

  it("searches for a violation", () => {
    const { environment, controls } = opened();
    const sink: JobEvent<HuntProgress, HuntResult | undefined>[] = [];
    controls.hunt(FAULT, (event) => void sink.push(event));
    environment.pass(1_000);
    const last = sink.at(-1);
    expect(last?.type === "done" && last.outcome?.violation.invariant).toBe("ElectionSafety");
  });

  it("stops reporting when it is cancelled, or when the simulation closes", () => {
    const { environment, controls, open } = opened();
    environment.pass(100);
    const sink: unknown[] = [];
    const onEvent = (event: unknown): void => void sink.push(event);
    controls.record(onEvent)();
    controls.hunt(FAULT, onEvent)();
    environment.pass(1_000);
    controls.record(onEvent);
    controls.hunt(FAULT, onEvent);
    open.close();
    environment.pass(1_000);
    expect([sink, environment.timers.size]).toEqual([[], 0]);
  });
});

describe("the network conditions", () => {
  it("are those that were set, also in a link", () => {
    const { environment, controls, view } = opened(false);
    environment.pass(10);
    const { latency, jitter } = SETUP.pace;
    expect(view().state.network).toEqual({ latency, jitter, loss: 0 });
    controls.act({ type: "loss", permille: 150 });
    controls.act({ type: "latency", latency: 2_000, jitter: 500 });
    environment.pass(10);
    const changed = { latency: 2_000, jitter: 500, loss: 150 };
    expect(view().state.network).toEqual(changed);
    const other = opened(false);
    other.controls.openRun(view().runText ?? "");
    other.environment.pass(500);
    expect(other.view().state.network).toEqual(changed);
  });
});

describe("seeking", () => {
  it("backwards drops later frames, and playing again repeats them", () => {
    const { environment, controls, sink, open } = opened();
    environment.pass(40_000);
    const tail = sink.frames.filter(({ at }) => at > 30_000).map(({ at }) => at);
    controls.seek(instant(30_000));
    environment.pass(10);
    expect([open.now(), sink.cuts.at(-1), sink.frames.at(-1)?.at]).toEqual([
      30_000, 30_000, 30_000,
    ]);
    const events = sink.frames.length;
    controls.play();
    environment.pass(9_900);
    const again = sink.frames.slice(events).map(({ at }) => at);
    expect(again.slice(0, 20)).toEqual(tail.slice(0, 20));
  });

  it("and then acting drops the future", () => {
    const { environment, controls, view } = opened();
    environment.pass(40_000);
    controls.seek(instant(20_000));
    environment.pass(10);
    expect(view().end).toBeGreaterThan(39_000);
    controls.act({ type: "isolate", node: 2 });
    environment.pass(10);
    expect(view().end).toBe(20_000);
    expect(view().state.isolated).toEqual([2]);
  });

  it("far ahead arrives, and a link to that time has the same state", () => {
    const { environment, controls, view } = opened(false);
    environment.pass(10);

    controls.act({
      type: "partition",
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    });

    controls.seek(instant(900_000));
    environment.pass(1_000);
    const { state, runText } = view();
    expect(state.at).toBe(900_000);
    const other = opened(false);
    expect(other.controls.openRun("nonsense")).toMatch(/\.$/);
    expect(other.controls.openRun(runText ?? "", instant(900_000))).toBeUndefined();
    other.controls.pause();
    other.environment.pass(1_000);
    expect(other.view().state).toEqual(state);
  });
});

describe("the hash of a run", () => {
  it("is that of a replay, and is computed while the simulation plays", () => {
    const { environment, controls, open, view } = opened();
    environment.pass(30_000);
    const run = decodeRun(view().runText ?? "");
    if (!run.ok) throw new Error(run.error);

    const events: unknown[] = [];
    controls.trace(run.value, (traced) => events.push(traced));
    environment.pass(1_000);
    expect(open.now()).toBeGreaterThan(30_900);
    const trace = createTrace();
    const { steps } = replay(run.value, { onFact: trace.onFact });
    const until = run.value.until / 1_000;
    const outcome = { hash: trace.hash(), events: steps, until };
    expect(events).toEqual([{ type: "done", outcome }]);
    expect(steps).toBeGreaterThan(50);
  });

  it("is not reported after cancelling", () => {
    const { environment, controls, view } = opened();
    environment.pass(10_000);
    const events: unknown[] = [];
    controls.trace({ setup: view().state.setup, actions: [], until: 1 }, (traced) =>
      events.push(traced),
    )();
    environment.pass(1_000);
    expect(events).toEqual([]);
  });
});
