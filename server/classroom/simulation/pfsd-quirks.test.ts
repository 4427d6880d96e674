import { describe, expect, it } from "vitest";
import { START } from "#viewer/core/base/index.ts";
import { worldAfter, inMilliseconds, leaderOf } from "#classroom/core/simulation/index.ts";
import { type HubViewer, createHub } from "../../exporter/broadcast.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { pfsdSetup, worldWithLeader } from "./cluster-setup.ts";
import { type PfsdQuirks, createQuirkyHub } from "./pfsd-quirks.ts";
import { runInRealTime } from "./real-time-pace.ts";

class FakeViewer implements HubViewer {
  readonly texts: string[] = [];
  bufferedAmount = 0;
  send(text: string): void {
    this.texts.push(text);
  }
  close(): void {}
}

const WORLD = worldWithLeader(pfsdSetup({ nodes: 3, seed: 1, chaos: false }));
const hubOf = (quirks: PfsdQuirks) =>
  createQuirkyHub(
    createHub(undefined, () => "{}"),
    quirks,
    "",
  );

describe("an exporter with the quirks of pfsd", () => {
  it("falls silent for good when the first leader is gone", () => {
    const hub = hubOf({ silentAfterElection: true });
    const viewer = new FakeViewer();
    hub.join(viewer);

    const sayAt = (world: typeof WORLD, wire: string): void => {
      hub.onAdvance(world);
      hub.broadcast({ at: START, wire });
    };

    sayAt(WORLD, "led");
    const leader = leaderOf(WORLD)?.id ?? 0;
    const { world } = worldAfter(WORLD, { type: "crash", node: leader });
    sayAt(world, "leaderless");
    sayAt(WORLD, "led again");
    expect(viewer.texts).toEqual(["{}", "led"]);
  });

  it("stands still while a viewer does not read, until that viewer is closed", () => {
    const hub = hubOf({ freezeOnStall: true });
    const stalled = new FakeViewer();
    const other = new FakeViewer();
    const leave = hub.join(stalled);
    hub.join(other);
    const clock = createManualClock();
    let world = WORLD;
    const { isFrozen: isPaused } = hub;
    const onAdvance = (next: typeof WORLD): void => {
      world = next;
    };

    const { stop } = runInRealTime({
      world,
      speed: 1,
      schedule: [],
      clock,
      isPaused,
      onAdvance,
      onFact: () => {},
    });

    clock.advance(1_000);
    const before = inMilliseconds(world.now);
    expect(before).toBeGreaterThan(inMilliseconds(WORLD.now));
    stalled.bufferedAmount = 1;
    clock.advance(60_000);
    expect(inMilliseconds(world.now)).toBe(before);
    leave();
    clock.advance(1_000);
    stop();

    // It goes on where it stood, and leaves nothing out.
    expect(inMilliseconds(world.now) - before).toBeGreaterThan(900);
    expect(inMilliseconds(world.now) - before).toBeLessThanOrEqual(1_020);
  });
});
