import { expect, it } from "vitest";
import { streamOf } from "#tests/support/exporter-stream.ts";
import { ReachTracker } from "./reach.ts";

const anyone = (): boolean => true;

it("tells at once of a cut that a member's own exporter confirms", () => {
  const sides = [
    streamOf("a:current|leader b:follower c:unreachable d:unreachable"),
    streamOf("a:unreachable b:unreachable c:current|candidate d:follower"),
  ];
  expect(new ReachTracker().update(sides, anyone, 0)).toEqual([
    { from: "a", hears: ["a", "b"], misses: ["c", "d"] },
    { from: "c", hears: ["c", "d"], misses: ["a", "b"] },
  ]);
});

it("waits before it takes a death that one exporter has yet to notice for a cut", () => {
  const streams = [
    streamOf("a:current|leader c:inactive"),
    streamOf("b:current|follower c:follower"),
  ];

  const watch = new ReachTracker();
  expect(watch.update(streams, anyone, 0)).toBeUndefined();
  expect(watch.isUndecided).toBe(false);
  expect(watch.update(streams, anyone, 1_000)).toBeUndefined();
  expect(watch.isUndecided).toBe(true);
  expect(watch.update(streams, anyone, 3_000)?.[0]).toMatchObject({ from: "a", misses: ["c"] });
});

it("ignores whom a removed member misses", () => {
  const streams = [streamOf("a:current|leader"), streamOf("a:unreachable c:current|candidate")];
  expect(new ReachTracker().update(streams, (uuid) => uuid !== "c", 0)).toBeUndefined();
});

it("reports a learner that is cut off, like any other member", () => {
  const sides = [
    streamOf("a:current|leader b:follower x:unreachable|learner"),
    streamOf("a:unreachable b:unreachable x:current|follower|learner"),
  ];
  expect(new ReachTracker().update(sides, anyone, 0)).toEqual([
    { from: "a", hears: ["a", "b"], misses: ["x"] },
    { from: "x", hears: ["x"], misses: ["a", "b"] },
  ]);
});

it("reports no cut for a member that no exporter hears", () => {
  const streams = [
    streamOf("a:current|leader b:follower c:unreachable"),
    streamOf("a:leader b:current|follower c:unreachable"),
  ];
  const watch = new ReachTracker();
  watch.update(streams, anyone, 0);
  expect(watch.update(streams, anyone, 3_000)).toBeUndefined();
});

it("gives an exporter two seconds to notice a death", () => {
  const streams = [
    streamOf("a:current|leader c:inactive"),
    streamOf("b:current|follower c:follower"),
  ];
  const watch = new ReachTracker();
  watch.update(streams, anyone, 0);
  expect(watch.update(streams, anyone, 2_000)).toBeUndefined();
});
