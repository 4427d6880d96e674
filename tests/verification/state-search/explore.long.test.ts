import { expect, test } from "vitest";
import type { FaultId } from "#classroom/core/raft/index.ts";
import { explore } from "./explore.ts";
import { ALL_MILESTONES } from "./coverage.ts";
import { SMALL_SEARCHES, TWO_LEADERS, impossibleIn } from "./bounds.ts";
import type { Bounds } from "./small-world.ts";
import { countWorlds } from "./plain-search.ts";
import { LEAST_FIRST, NEAREST_FIRST } from "./visit-order.ts";
import { shortOrLong } from "../../support/core/long.ts";

const ENOUGH = 1_000_000;
/** Allows for slow machines. */
const TIMEOUT_MS = 120_000;

const RULES = ["paper", "etcd"] as const;

test.each(RULES)(
  "by the rules of %s, every small world passes, their number is right, no check is vacuous",
  (rules) => {
    const missing = new Set(ALL_MILESTONES);
    for (const search of SMALL_SEARCHES.filter(({ isLong }) => !isLong)) {
      const { name, bounds: limits, sizes } = search;
      const bounds = { ...limits, rules };
      const { violation, complete, milestones, ...found } = explore(bounds, ENOUGH, LEAST_FIRST);
      expect(violation, name).toBeUndefined();
      expect(complete, name).toBe(true);
      expect(found, name).toMatchObject(sizes[rules] ?? { worlds: "not measured" });
      const unreached = ALL_MILESTONES.filter((milestone) => !milestones.includes(milestone));
      expect(unreached.toSorted(), name).toEqual(impossibleIn(search, rules).toSorted());
      for (const milestone of milestones) missing.delete(milestone);
    }

    expect([...missing]).toEqual([]);
  },
  TIMEOUT_MS,
);

/** The plain search is slow: the short form compares only the last. */
const COMPARED: readonly (readonly [string, Partial<Bounds>])[] = [
  ["two candidacies", { campaigns: 2, crashes: 0 }],
  ["a write and a crash", { campaigns: 1, writes: 1 }],
  ["a split vote and a crash", { campaigns: 3, terms: 1 }],
  ["a heartbeat", { campaigns: 1, crashes: 0, heartbeats: 1 }],
];

test.each(shortOrLong(COMPARED.slice(-1), COMPARED))(
  "the search misses no world of %s",
  (_name, counts) => {
    for (const rules of RULES) {
      const bounds = { ...TWO_LEADERS, ...counts, rules };
      const nearest = explore(bounds, ENOUGH, NEAREST_FIRST);
      const least = explore(bounds, ENOUGH, LEAST_FIRST);
      const worlds = countWorlds(bounds);
      expect(worlds, rules).toBeGreaterThan(50);
      expect([nearest.worlds, least.worlds], rules).toEqual([worlds, worlds]);
    }
  },
  TIMEOUT_MS,
);

test.each<readonly [FaultId, string, number]>([
  ["votes-twice", "ElectionSafety", 6],
  ["forgets-vote", "PromisesAreDurable", 1],
  ["votes-for-outdated", "LeaderCompleteness", 8],
  ["minority-elects", "ElectionSafety", 2],
])(
  "the search finds the shortest way for %s to violate %s: %i moves",
  (id, fell, moves) => {
    const { violation, path } = explore({ ...TWO_LEADERS, broken: [id] }, ENOUGH);
    expect([violation?.invariant, path.length]).toEqual([fell, moves]);
  },
  TIMEOUT_MS,
);
