/** What is said of real logs, cut at any instant and without any members, beside the truth. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type LogHistory, historyEnd } from "#diagnosis/core/logs/index.ts";
import { assess } from "#viewer/core/cluster/index.ts";
import { historyOfLines } from "../support/server/log-samples.ts";
import {
  byFile,
  clusterAt,
  falseStatements,
  isBetweenLeaders,
  trueOutages,
} from "../support/server/true-outages.ts";
import { shortOrLong } from "../support/core/long.ts";

const RUNS = { numRuns: shortOrLong(2, 500) };
/** Two members log one event within this time. */
const SAME_MS = 10;

function isDefinite(history: LogHistory, at: number): boolean {
  const { leadership, majority } = assess(clusterAt(history, at));
  return leadership !== "unknown" || majority === "no";
}

describe.each(trueOutages())("$name", (outage) => {
  const { lines, truth } = outage;
  const files = Object.values(truth.members).map(({ file }) => file);

  // Most lines are written in the middle of the trouble, and so most cuts are there.
  const cuts = fc.noBias(fc.nat(lines.length - 1)).map((place) => lines[place]!.at);
  const subsets = fc.subarray(files, { minLength: 1 });
  const historyUntil = (cut: number, kept = files) =>
    historyOfLines(byFile(lines.filter(({ file, at }) => at <= cut && kept.includes(file))));

  it("nothing definite contradicts the truth, and more logs make no answer worse", async () => {
    const property = fc.property(cuts, subsets, (cut, kept) => {
      const some = historyUntil(cut, kept);
      const all = historyUntil(cut);
      expect(falseStatements(some, outage)).toEqual([]);
      expect(falseStatements(all, outage)).toEqual([]);

      // What some logs truly say of the instant at which they end, all of them say, too.
      const at = historyEnd(some);
      // While the leader changes, "not known" from more logs is better than a stale "a leads".
      const isStale =
        isBetweenLeaders(outage, at) && assess(clusterAt(some, at)).leadership === "one";
      const isJudged = at >= Date.parse(truth.knownFrom ?? "2000") && !isStale;
      if (isJudged && isDefinite(some, at) && falseStatements(some, outage, at, 0).length === 0) {
        expect(isDefinite(all, at) || isDefinite(all, at + SAME_MS)).toBe(true);
      }
    });

    await fc.assert(property, RUNS);
  });

  it("all its logs tell every leader, and nothing false of any earlier instant", () => {
    const history = historyUntil(Infinity);
    for (let at = history.facts[0]!.at; at < historyEnd(history); at += 3_000) {
      expect(falseStatements(history, outage, at), new Date(at).toISOString()).toEqual([]);
    }

    const told = history.leaders
      .filter(({ isResumed }) => !isResumed)
      .map(({ leader }) => leader.files[0]);
    const expected = truth.leaders
      .filter(({ from }) => from !== undefined)
      .map(({ name }) => truth.members[name]!.file);
    expect(told.slice(-expected.length)).toEqual(expected);
  });
});
