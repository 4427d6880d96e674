/** Compares a check's runs with the committed score of the same seeds, so that it can only improve. */
import { readFileSync, writeFileSync } from "node:fs";

type BySeed<Tally> = Readonly<Record<string, Tally>>;

export interface Comparison {
  readonly verdict: "same" | "better" | "worse" | "unscored";
  /** A line for each total that differs, or for each seed that has no score. */
  readonly changes: readonly string[];
}

/** A number that is worked out from the tallies of some runs. */
export interface Total<Tally> {
  readonly name: string;
  readonly isMoreBetter: boolean;
  of(tallies: readonly Tally[]): number;
}

const VERDICTS: Readonly<Record<Comparison["verdict"], string>> = {
  same: "The score is the committed one.",
  better: "The score is better. Repeat this with --update, and commit score.json.",
  worse: "The score is worse than the committed one. --seed N --runs 1 repeats one run.",
  unscored: "Only seeds in score.json can be compared. --update adds others.",
};

/** Returns whether the file now has this score. A gain that isn't in it could be lost unnoticed. */
export function settleScore<Tally>(
  { file, totals }: { readonly file: URL | string; readonly totals: readonly Total<Tally>[] },
  found: BySeed<Tally>,
  shouldWrite: boolean,
): boolean {
  const { verdict, changes } = compareScores(totals, readScore<Tally>(file), found);
  if (shouldWrite) writeScore(found, file);
  console.log(["", ...changes, shouldWrite ? "Wrote score.json." : VERDICTS[verdict]].join("\n"));
  return shouldWrite || verdict === "same";
}

/** Compares the totals. A gain in one total doesn't make up for a loss in another. */
export function compareScores<Tally>(
  totals: readonly Total<Tally>[],
  committed: BySeed<Tally>,
  found: BySeed<Tally>,
): Comparison {
  const seeds = Object.keys(found);
  const unscored = seeds.filter((seed) => committed[seed] === undefined);
  if (unscored.length > 0) {
    return { verdict: "unscored", changes: unscored.map((seed) => `seed ${seed} has no score`) };
  }

  const changes: string[] = [];
  let isWorse = false;
  for (const total of totals) {
    const before = total.of(seeds.map((seed) => committed[seed]!));
    const now = total.of(Object.values(found));
    if (now === before) continue;
    isWorse ||= total.isMoreBetter ? now < before : now > before;
    const changed = seeds.filter(
      (seed) => total.of([committed[seed]!]) !== total.of([found[seed]!]),
    );
    const [from, to] = [before, now].map((value) => Number(value.toFixed(2)));
    changes.push(`${total.name}: from ${from} to ${to} (seeds: ${changed.join(", ")})`);
  }

  if (changes.length === 0) return { verdict: "same", changes };
  return { verdict: isWorse ? "worse" : "better", changes };
}

export function readScore<Tally>(file: URL | string): BySeed<Tally> {
  return JSON.parse(readFileSync(file, "utf8")) as BySeed<Tally>;
}

/** Writes a line for each seed. Seeds that weren't played keep theirs. */
export function writeScore(found: BySeed<unknown>, file: URL | string): void {
  const lines = Object.entries({ ...readScore(file), ...found }).map(
    ([seed, tally]) =>
      `  ${JSON.stringify(seed)}: ${JSON.stringify(tally, undefined, 1).replace(/\s+/g, " ")}`,
  );
  writeFileSync(file, `{\n${lines.join(",\n")}\n}\n`);
}
