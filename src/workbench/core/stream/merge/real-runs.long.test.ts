import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type MergedRun, mergeRun, truthOf } from "#tests/support/pfsd-runs.ts";
import { EMPTY_CLUSTER, isUnreachable, reduce } from "#viewer/core/cluster/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";

const RUNS = ["partition-a", "diverged", "one-link"];
const HOSTS = [1, 2, 3, 4, 5];
const from = (first: number): number[] => [first, ...HOSTS.filter((host) => host !== first)];
const idsOf = (messages: readonly Message[]): string[] =>
  messages.flatMap((message) => (message.type === "event" ? (message.id ?? []) : []));

function stepsOf({ frames }: MergedRun) {
  let cluster = EMPTY_CLUSTER;
  return frames.flatMap(({ at, wire }) =>
    decode(wire).flatMap((each) => {
      if (!each.ok) return [];
      cluster = reduce(cluster, each.value, at);
      return { at, message: each.value, cluster };
    }),
  );
}

/** For each second, whether every member is shown as it was within half a second of it. */
function score(run: string, merged: MergedRun): boolean[] {
  const steps = stepsOf(merged);
  const truth = truthOf(run, merged.start);

  return Array.from({ length: Math.floor((steps.at(-1)?.at ?? 0) / 1_000) }, (_, second) => {
    const now = (second + 1) * 1_000;
    const nodes = [...(steps.findLast(({ at }) => at <= now)?.cluster.nodes.values() ?? [])];
    const near = truth.filter(
      ({ at }, i) => at <= now + 500 && (truth[i + 1]?.at ?? Infinity) >= now - 500,
    );

    return HOSTS.every((host) => {
      const node = nodes.find(({ commonName }) => commonName === `host-${host}`);
      const shown = node && (isUnreachable(node) ? "silent" : `${node.role} t${node.raft?.term}`);
      return near.some(({ states }) => states[host - 1] === shown);
    });
  });
}

describe.each([true, false])("five real daemons (with a past: %s)", (hasPast) => {
  it.each(HOSTS)("have their true roles and terms, starting from host %i", (first) => {
    const seconds = RUNS.flatMap((run) =>
      score(run, mergeRun(run, { hosts: from(first), hasPast })),
    );
    expect(seconds.length).toBe(188);
    expect(seconds.filter(Boolean).length / seconds.length).toBeGreaterThanOrEqual(0.97);
  });

  it.each(HOSTS)("say who misses whom, and lose sight of nobody, from host %i", (first) => {
    for (const run of ["partition-a", "one-link"]) {
      const clusters = stepsOf(mergeRun(run, { hosts: from(first), hasPast })).map(
        ({ cluster }) => cluster,
      );
      const nodes = clusters.flatMap((cluster) => [...cluster.nodes.values()]);
      const current = nodes
        .filter(({ isExporter }) => isExporter)
        .map(({ commonName }) => commonName);
      expect(new Set(current)).toEqual(new Set([`host-${first}`]));
      expect(nodes.some(isUnreachable)).toBe(false);
      expect(clusters.some(({ origin }) => origin?.reach !== undefined)).toBe(true);
      expect(clusters.at(-1)?.origin?.reach).toBeUndefined();
    }
  });
});

it("needs less than two streams' traffic for a partition", () => {
  const traffic = (hosts: number[]): number => mergeRun("partition-a", { hosts }).received.length;
  expect(traffic(HOSTS) / traffic([1])).toBeLessThan(2);
});

it("shows each event that arrives once, despite delays, wrong clocks and dying streams", async () => {
  const fault = fc.record({
    delayMs: fc.nat(1_200),
    clockOffsetMs: fc.integer({ min: -3_600_000, max: 3_600_000 }),
    diesAt: fc.option(
      fc.nat(60).map((s) => s * 1_000),
      { nil: undefined, freq: 2 },
    ),
  });

  const options = fc.record({
    hosts: fc.shuffledSubarray(HOSTS, { minLength: 2 }),
    hasPast: fc.boolean(),
    faults: fc.array(fault, { minLength: 5, maxLength: 5 }),
  });

  const property = fc.property(fc.constantFrom(...RUNS), options, (run, chosen) => {
    const merged = mergeRun(run, chosen);
    const steps = stepsOf(merged);
    const ids = idsOf(steps.map(({ message }) => message));
    const shown = new Set(ids);
    expect(ids).toHaveLength(shown.size);
    expect(idsOf(merged.received).filter((id) => !shown.has(id))).toEqual([]);

    const goesBack = steps.some(({ at, cluster }, index) => {
      const before = steps[index - 1];
      return (
        at < (before?.at ?? 0) ||
        [...cluster.nodes.values()].some(
          ({ uuid, raft }) =>
            (raft?.term ?? Infinity) < (before?.cluster.nodes.get(uuid)?.raft?.term ?? 0),
        )
      );
    });

    expect(goesBack).toBe(false);
  });

  await fc.assert(property, { numRuns: 40 });
});
