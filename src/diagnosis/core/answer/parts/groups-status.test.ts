import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type GroupChange, type GroupsHealth, statusAt } from "../../logs/index.ts";
import { describeGroupsStatus } from "./groups-status.ts";

const { cluster: SERVERS } = statusAt(historyOfStory("abc", [etcdLines.start(0, "abc")]), [], 0);

const changes = (count: number, state: GroupChange["state"]): readonly GroupChange[] =>
  Array.from({ length: count }, (_, place) => ({ at: 5, group: `${state} ${place}`, state }));

/** The status of `total` streams, of which `none` have no leader and `unknown` no known one. */
function wordStatus(total: number, none: number, unknown: number, cluster: Cluster = SERVERS) {
  const health: GroupsHealth = {
    groups: {
      noun: { one: "stream", many: "streams" },
      count: total,
      hasMetadata: false,
      changes: [],
      untriedFrom: undefined,
      holders: new Map(),
      handovers: new Map(),
      problems: [],
      lastSigns: [],
    },
    tally: {
      total,
      led: new Map(),
      none: changes(none, "none"),
      unknown: changes(unknown, "unknown"),
    },
    state: none > 0 ? "no-leader" : "unknown",
    since: 5,
    metadata: undefined,
    withoutMajority: [],
    doubt: undefined,
  };

  return describeGroupsStatus(health, cluster, [], (at) => `10:00:0${at}`);
}

test("before any group is known, the status says so", () => {
  expect(wordStatus(0, 0, 0).sentence).toBe("No stream is known yet.");
});

test("two groups without a leader are “neither”", () => {
  expect(wordStatus(2, 2, 0)).toEqual({
    headline: "Neither stream has a leader",
    sentence: "Neither stream has had a leader since 10:00:05 or earlier.",
    trouble: "",
  });
});

test("more groups without a known leader are “none”", () => {
  expect(wordStatus(1_200, 0, 1_200).sentence).toBe(
    "None of the 1,200 streams has a known leader.",
  );
});

test("the groups without a leader come first, then the unknown ones, then the rest", () => {
  expect(wordStatus(60, 2, 1).sentence).toBe(
    "2 of 60 streams have had no leader since 10:00:05 or earlier. 1 more has no known leader. " +
      "The other 57 have one.",
  );
});

test("filtered logs give their warning in place of a count", () => {
  const origin = { kind: "logs", inconclusive: true, warning: "These are only errors." } as const;
  expect(wordStatus(60, 2, 1, { ...SERVERS, origin })).toEqual({
    headline: "Leaders not known",
    sentence: "Leaders not known. These are only errors.",
    trouble: "",
  });
});
