import { describe, expect, it } from "vitest";
import { FAULTS, type FaultId, type RaftVariant } from "./index.ts";
import { violationInRandomRun } from "#tests/support/core/network-faults-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

describe("with random failures", () => {
  it.each(["paper", "etcd"] as const)("Raft keeps its properties by the rules of %s", (rules) => {
    for (let seed = 1; seed <= shortOrLong(12, 40); seed++) {
      const options = { rules, preVote: seed % 3 === 0, checkQuorum: seed % 4 === 0 };
      expect([seed, violationInRandomRun(seed, 1_000, [], options)]).toEqual([seed, undefined]);
    }
  });

  /**
   * Each with a seed that shows the violation quickly by the rules of etcd, and one by the paper's.
   * faults.test.ts covers the others.
   */
  const SOON: readonly (readonly [FaultId, number, number])[] = [
    ["votes-twice", 1, 1],
    ["votes-for-outdated", 1, 1],
    ["keeps-votes", 1, 2],
    ["counts-refused-votes", 1, 1],
    ["minority-elects", 1, 1],
    ["keeps-leading", 1, 2],
    ["pre-vote-elects", 1, 1],
    ["forgets-tail", 1, 2],
    ["forgets-term", 5, 50],
    ["skips-consistency-check", 1, 2],
    ["commits-on-receipt", 2, 2],
    ["counts-sent", 1, 1],
    ["counts-refused-appends", 1, 2],
    ["overwrites-own-log", 1, 1],
    ["learners-count", 2, 8],
    ["snapshot-without-membership", 6, 8],
    ["same-term-election", 61, 19],
    ["transfer-votes-twice", 28, 26],
    ["acknowledges-before-disk", 19, 7],
    ["truncates-at-first", 79, 15],
    ["heartbeat-commits-all", 13, 10],
    ["accepts-old-terms", 19, 56],
    ["snapshot-keeps-tail", 37, 87],
    ["reads-without-quorum", 20, 42],
    ["reads-before-commit", 31, 1],
    ["many-changes-in-one-step", 15, 13],
    ["new-voters-decide", 50, 20],
  ];

  it.each(SOON)("a modified Raft violates one: %s", (fault, inEtcd, inPaper) => {
    const options = FAULTS.find(({ id }) => id === fault)?.requires;
    const violationBy = (rules: RaftVariant, seed: number): string | undefined =>
      violationInRandomRun(seed, 3_000, [fault], { ...options, rules });
    expect(violationBy("etcd", inEtcd)).toBeDefined();
    expect(violationBy("paper", inPaper)).toBeDefined();
  });
});

describe("the faults", () => {
  it("are at least 25, each with a name of its own and a sentence", () => {
    expect(new Set(FAULTS.map(({ id }) => id)).size).toBe(FAULTS.length);
    expect(FAULTS.length).toBeGreaterThanOrEqual(25);
    for (const { sentence } of FAULTS) expect(sentence).toMatch(/^[A-Z].*\.$/);
  });
});
