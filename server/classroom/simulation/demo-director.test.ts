/** The demo's buttons, held against the simulated world. */
import { expect, it } from "vitest";
import { leaderOf } from "#classroom/core/simulation/index.ts";
import type { DemoAction } from "#viewer/core/protocol/index.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { demoSetup, worldWithLeader } from "./cluster-setup.ts";
import { Audience } from "../../demo/audience.ts";
import { DemoDirector } from "../../demo/demo-director.ts";
import { demoSchedule, simulatedStage } from "./simulated-demo.ts";
import { runInRealTime } from "./real-time-pace.ts";

const ignore = (): void => {};

function startDemo(nodes: number, chaos = true) {
  const clock = createManualClock();
  const director = new DemoDirector();
  const audience = new Audience(clock);
  const world = worldWithLeader(demoSetup({ nodes, seed: 1, chaos }));
  const schedule = demoSchedule(world.now, chaos, director, audience);

  const simulation = runInRealTime({
    world,
    schedule,
    clock,
    speed: 1,
    onFact: ignore,
    onAdvance: ignore,
  });

  const leader = () => leaderOf(simulation.world());
  const entries = () => simulation.world().hosts.flatMap(({ raft }) => raft.log.entries);
  const { choices, perform } = director.controlsFor(simulatedStage(simulation));

  return {
    choices,
    perform: (action: DemoAction | "end-script") => perform({ action }).isDone,
    director,
    audience,
    clock,
    leader,
    entries,
  };
}

it("crashes the leader after 3 s if no browser has asked for the page", () => {
  const { clock, leader } = startDemo(5);
  clock.advance(2_900);
  expect(leader()).toBeDefined();
  clock.advance(200);
  expect(leader()).toBeUndefined();
});

it.each([100, 2_900, 4_500, 40_000])("gives a first look to a page that takes %i ms", (loadMs) => {
  const { audience, clock, choices, leader } = startDemo(5);
  audience.onPageRequested();
  clock.advance(loadMs);
  audience.onPageShown();
  clock.advance(2_990);
  expect([choices().lastCrashed, leader()?.raft.role]).toEqual([undefined, "leader"]);

  // A second page adds no wait.
  audience.onPageRequested();
  audience.onPageShown();
  clock.advance(2_100);
  expect(leader()).toBeUndefined();
});

it("waits a minute for a page that never shows", () => {
  const { audience, clock, leader } = startDemo(5);
  const first = leader()?.id;
  audience.onPageRequested();
  clock.advance(59_000);
  expect(leader()?.id).toBe(first);
  clock.advance(3_000);
  expect(leader()).toBeUndefined();
});

it.each([
  [3, 2],
  [5, 2],
  // The script has crashed a member by then.
  [5, 17],
  [9, 2],
])("Split, Write and Heal lose a write among %i members, after %i s", (nodes, after) => {
  const { clock, perform, leader, entries } = startDemo(nodes);
  clock.advance(after * 1_000);
  expect([perform("heal"), perform("split"), perform("split")]).toEqual([false, true, false]);
  perform("write");
  clock.advance(1_000);
  const written = leader()?.raft.log.entries.at(-1);
  clock.advance(20_000);
  expect(entries()).toContainEqual(written);
  perform("heal");
  clock.advance(10_000);
  expect(entries()).not.toContainEqual(written);
});

it("restarts the last crashed member first, and then leaves the cluster alone", () => {
  const { clock, perform, choices, leader } = startDemo(5);
  const first = leader()?.name;
  clock.advance(17_000);
  const second = leader()?.name;
  perform("crash");
  expect(choices()).toMatchObject({ possible: ["restart"], lastCrashed: second });
  perform("restart");
  clock.advance(30_000);
  const log = leader()?.raft.log;
  clock.advance(60_000);

  expect(choices()).toMatchObject({
    possible: ["write", "crash", "restart", "split"],
    lastCrashed: first,
  });

  expect(leader()?.raft.log).toEqual(log);
});

it.each(["script", "button"])("blames the script only until the %s restarts the member", (by) => {
  const { clock, perform, director, leader } = startDemo(5);
  const first = leader()!.id;
  clock.advance(17_000);
  expect(director.remarkOn(first)).toBe("crashed by the demo’s script");
  if (by === "button") perform("restart");
  clock.advance(3_000);
  expect(director.remarkOn(first)).toBeUndefined();
  const second = leader()!.id;
  expect([perform("crash"), director.remarkOn(second)]).toEqual([true, undefined]);
});

it("neither writes nor crashes a member once the script is ended", () => {
  const { clock, perform, leader } = startDemo(5);
  expect(perform("end-script")).toBe(true);
  clock.advance(60_000);
  expect(leader()?.raft).toMatchObject({ term: 1, commitIndex: 1 });
});

it("goes on writing without chaos, also after an impossible action", () => {
  const { clock, perform, leader } = startDemo(1, false);
  expect(perform("split")).toBe(false);
  clock.advance(30_000);
  expect(leader()?.raft).toMatchObject({ term: 1, commitIndex: 5 });
});
