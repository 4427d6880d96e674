import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  type TimedAction,
  encodeRun,
  milliseconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import type { SimulationView, TimedExplanation } from "../simulation-view.ts";
import { fakeJob } from "#tests/support/app/fake-job.ts";
import { fakePort } from "#tests/support/app/fake-port.ts";
import { createSimulation, newCluster } from "./simulation-source.ts";
import { ExplanationLog } from "./scheduled-delivery.ts";

function explanationsAt(...instants: readonly number[]): readonly TimedExplanation[] {
  return instants.map((at) => {
    return { at: instant(at), kind: "committed", uuid: "u-1", text: `at ${at}` };
  });
}

it("reports until when explanations were dropped", () => {
  const memory = new ExplanationLog(3);
  memory.add(explanationsAt(1, 2, 3));
  expect([memory.entries.length, memory.droppedUntil]).toEqual([3, undefined]);
  memory.add(explanationsAt(4, 5));
  expect(memory.entries).toEqual(explanationsAt(3, 4, 5));
  expect(memory.droppedUntil).toBe(2);
});

it("drops explanations that exceed the limit at once", () => {
  const memory = new ExplanationLog(2);
  memory.add(explanationsAt(1, 2, 3, 4, 5, 6));
  expect([memory.entries, memory.droppedUntil]).toEqual([explanationsAt(5, 6), 4]);
});

it("still reports dropped explanations after going back", () => {
  const memory = new ExplanationLog(2);
  memory.add(explanationsAt(1, 2, 3, 4));
  memory.cut(instant(3));
  expect([memory.entries, memory.droppedUntil]).toEqual([explanationsAt(3), 2]);
  memory.cut(instant(1));
  expect([memory.entries, memory.droppedUntil]).toEqual([[], 1]);
});

it("has dropped nothing after a run restarts", () => {
  const memory = new ExplanationLog(2);
  memory.add(explanationsAt(1, 2, 3));
  memory.cut(instant(-1));
  expect([memory.entries, memory.droppedUntil]).toEqual([[], undefined]);
});

it("limits the explanations of a run with many elections", { tags: "long" }, () => {
  const environment = new FakeEnvironment();
  const views: SimulationView[] = [];
  const timer = (ms: number, fire: () => void) => environment.timer(ms, fire);
  const setup = setupOf({ voters: 5 });

  const { source, controls } = createSimulation(
    { ...newCluster(setup), isPlaying: false },
    {
      environment,
      openPort: fakePort(timer),
      openJob: fakeJob(timer),
      onView: (view) => void views.push(view),
    },
  );

  source.open(createFakeSink());
  environment.pass(10);
  expect(views.at(-1)?.droppedUntil).toBeUndefined();
  const actions = Array.from({ length: 150 }, (_, n): TimedAction => {
    return { at: milliseconds(50 * n), action: { type: "time-out-now", node: 1 + (n % 5) } };
  });
  controls.openRun(encodeRun({ setup, actions, until: milliseconds(7_500) }));

  for (let at = 1_500; at <= 7_500; at += 1_500) {
    controls.seek(instant(at));
    environment.pass(100);
  }

  const { explanations = [], droppedUntil } = views.at(-1) ?? {};
  expect(explanations).toHaveLength(500);
  expect(droppedUntil).toBeGreaterThan(0);
  expect(droppedUntil).toBeLessThanOrEqual(explanations[0]?.at ?? 0);
  controls.restart(setup);
  environment.pass(100);
  expect(views.at(-1)?.droppedUntil).toBeUndefined();
});
