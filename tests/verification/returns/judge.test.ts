/** The judge of returns must notice a sentence that says something else than happened. */
import { expect, it } from "vitest";
import { judge, readReturns } from "./judge.ts";
import { trialOf } from "./trial.ts";

it("finds each changed number and name", { tags: "long", timeout: 120_000 }, () => {
  const trial = trialOf(12, false);
  const told = readReturns(trial);
  const { read, mistakes } = judge(trial, told);
  expect(mistakes).toEqual([]);
  expect(read).toEqual(expect.arrayContaining(["lacks", "stores", "hears"]));

  const isMissed = (each: (typeof told)[number], text: string): boolean =>
    text !== each.text && judge(trial, [{ ...each, text }]).mistakes.length === 0;
  const missed = told.flatMap((each) =>
    [
      each.text.replace(/(entry|entries|term|at) (\d+)/, (_, word, n) => `${word} ${+n + 500}`),
      each.text.replace(/(hears|from|so) node-\d/, "$1 node-9"),
      `${each.member} stands in term 1: still too old.`,
    ].filter((text) => isMissed(each, text)),
  );
  expect(missed).toEqual([]);
});
