import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { opened } from "#tests/support/app/simulation-opened-fixture.ts";

describe("the past of a simulation", () => {
  it("shows the state at that time, pauses the simulation, and resumes it afterwards", () => {
    const { environment, controls, open, view } = opened();
    environment.pass(30_000);
    controls.viewPast({ at: instant(9_000), playing: false });
    environment.pass(5_000);
    const present = open.now();
    expect([view().state.at, view().playing]).toEqual([9_000, false]);
    expect(view().explanations.every(({ at }) => at <= 9_000)).toBe(true);
    controls.viewPast(undefined);
    environment.pass(1_000);
    expect(open.now() - present).toBeGreaterThan(900);
    expect(view().state.at).toBeGreaterThan(present);
  });

  it("can be forked, which saves the replaced run so that it can be reopened", () => {
    const { environment, controls, open, view } = opened();
    environment.pass(30_000);
    const before = open.now();
    controls.viewPast({ at: instant(9_000), playing: false });
    environment.pass(10);
    controls.fork(false, () => undefined);
    controls.act({ type: "crash", node: 1 });
    environment.pass(100);
    expect([open.now(), view().state.nodes[0]?.status]).toEqual([9_000, "stopped"]);
    const [saved] = view().savedRuns;
    expect(saved?.forkedAt).toBe(9_000);
    controls.openSavedRun(saved?.id ?? 0);
    environment.pass(100);
    expect(open.now()).toBeCloseTo(before, 2);
    expect(view().state.nodes[0]?.status).toBe("running");
    expect(view().savedRuns.map(({ until }) => until)).toEqual([9_000]);
  });
});
