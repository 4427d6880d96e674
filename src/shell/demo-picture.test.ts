/** The graph of the demo, beside the truth of its simulation. */
import { expect, test } from "vitest";
import { watchDemo } from "../../tests/support/app/demo-fixture.ts";
import { simulatedPage } from "../../tests/support/app/split-fixture.ts";
import { timeoutOf } from "../classroom/core/simulation/world/host.ts";
import { stageSession } from "../app/graph/stage/staged-session.ts";
import { createLayout } from "../core/picture/layout/index.ts";
import { composeTimers } from "../core/picture/scene/compose-timers.ts";
import { drawnSplit, splitInView } from "../app/store/split-in-view.ts";
import { createViewport } from "../app/graph/stage/viewport.ts";

const SURROUNDINGS = {
  size: { width: 760, height: 512 },
  theme: "light",
  reducedMotion: false,
  hovered: undefined,
} as const;

test("each ring shows the time that its member really has left", { tags: "long" }, () => {
  const { app, environment, world } = watchDemo(5, 1);
  const { session } = app.store.getState();
  if (session?.timers === undefined) throw new Error("the session has no timers");
  const viewport = createViewport(() => true);
  const staged = stageSession(session, { layout: createLayout(), viewport });
  let shortestInSplit = Infinity;
  // A crash, a restart, a split and its end.
  for (let ms = 0; ms < 65_000; ms += 260) {
    environment.pass(260);
    const state = { ...app.store.getState(), cluster: session.journal.observer.cluster };
    const { scene, picture } = staged.compose(state, SURROUNDINGS, Infinity);
    const { rings } = composeTimers(scene, picture, session.timers);
    const { hosts, now } = world();
    const waiting = hosts.filter(
      ({ status, raft }) => status === "running" && raft.role !== "leader",
    );
    expect(rings.map(({ uuid }) => uuid)).toEqual(waiting.map(({ name }) => name));
    for (const [i, host] of waiting.entries()) {
      const { share = 0, timeoutMs = 0 } = rings[i] ?? {};
      expect(timeoutMs).toBe((host.raft.electionTimeout * host.tickLength) / 1_000);
      // Messages leave in slices of 20 ms.
      expect(Math.abs(share * timeoutMs - (timeoutOf(host) - now) / 1_000)).toBeLessThan(41);
    }
    for (const { from, to, curve } of scene.arrows) {
      if (scene.divide === undefined || scene.divide.lineBetween(from, to) !== undefined) continue;
      shortestInSplit = Math.min(shortestInSplit, Math.hypot(curve.spanX, curve.spanY));
    }
  }
  expect(shortestInSplit).toBeGreaterThan(90);
  expect(shortestInSplit).toBeLessThan(Infinity);
});

test("a reported cut is drawn at once and without a break, before any sentence names it", () => {
  const { act, pass, store } = simulatedPage();
  const sides = () => drawnSplit(store.getState())?.sides.map(({ members }) => members.join());
  act({ type: "partition", groups: [[1, 2]] });
  pass(100);
  expect(splitInView(store.getState())).toBeUndefined();
  for (let ms = 0; ms < 15_000; ms += 500) {
    expect(sides()).toEqual(["node-1,node-2", "node-3,node-4,node-5"]);
    pass(500);
  }
  act({ type: "heal" });
  pass(1_500);
  expect(sides()).toBeUndefined();
});
