/** `RAFTGLASS_SEED` is the first seed, and `RAFTGLASS_TRIALS` the number of trials of each setup. */
import { expect, it } from "vitest";
import { shortOrLong } from "../../support/core/long.ts";
import { SEED } from "../../support/core/seed.ts";
import { SETUPS, type Setup, type Trial, trial } from "./trial.ts";

const TRIALS = Number(process.env["RAFTGLASS_TRIALS"] ?? shortOrLong(15, 150));

/** The law doesn't always hold. These shares of the trials may break it. */
const ALLOWED: Record<Setup, number> = {
  "several hosts": 0.2,
  "one host": 0.2,
  "one host without ts": 0.34,
  "the watched exporter dies": 0.75,
  "several hosts without ts": 0.4,
};

it.each(SETUPS)("ends with the same cards after stalls: %s", (setup) => {
  const trials = Array.from({ length: TRIALS }, (_, index) => trial(setup, SEED + index));
  const reportsOf = (isMeant: (each: Trial) => boolean): readonly string[] =>
    trials.filter(isMeant).map(({ report }) => report);
  const differing = reportsOf(({ verdict }) => verdict !== "same");
  const inventing = reportsOf(({ inventsWin }) => inventsWin);
  const losing = reportsOf(({ losesWin }) => losesWin);

  console.log(
    `${setup}: ${differing.length} of ${TRIALS} trials differ, ` +
      `${inventing.length} invent a win, and ${losing.length} lose one.`,
  );

  expect(reportsOf(({ hidesReign }) => hidesReign)).toEqual([]);
  expect(setup === "several hosts" ? inventing : []).toEqual([]);
  expect(differing.length > ALLOWED[setup] * TRIALS ? differing : []).toEqual([]);
});
