/** Real daemons: hosts 5 (the leader) and 1 are cut off at 08:14:11, and host-2 wins at 08:14:19. */
import { expect, it } from "vitest";
import { mergeRun } from "#tests/support/pfsd-runs.ts";
import { EMPTY_CLUSTER, leadersOf, reduce } from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";

it.each([[[5, 1, 2, 3, 4]], [[1, 3, 5, 2, 4]]])(
  "a viewer that comes to hosts %j during a cut is told of both leaders",
  (hosts) => {
    const { start } = mergeRun("partition-a", { hosts: [1, 2, 3, 4, 5] });
    const day = new Date(start).toISOString().slice(0, 10);
    const opensAt = Date.parse(`${day}T08:14:33Z`) - start;
    const { past } = mergeRun("partition-a", { hosts, opensAt });
    let cluster = EMPTY_CLUSTER;
    let twoSince: number | undefined;
    for (const { at, wire } of past?.frames ?? []) {
      for (const each of decode(wire)) if (each.ok) cluster = reduce(cluster, each.value, at);
      twoSince = leadersOf(cluster).length === 2 ? (twoSince ?? at) : undefined;
    }

    const seconds = ((past?.now ?? NaN) - (twoSince ?? NaN)) / 1_000;
    expect(Math.abs(seconds - 14)).toBeLessThan(1.5);
  },
);
