/** The judge of the sentence must notice words that have outlasted their truth. */
import { expect, it } from "vitest";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import type { SummarySentence } from "#workbench/app/summary/summary.text.ts";
import { judge } from "./judge.ts";
import { lectureTrial } from "./lectured.ts";
import { writtenTrial } from "./written.ts";

/** Keeps each sentence for 3 s, whatever happens. */
function stubbornTeller(): Pick<SentenceTeller, "tell"> {
  const teller = new SentenceTeller();
  let shown: { readonly sentence: SummarySentence; readonly since: number } | undefined;
  return {
    tell(state, now, line, connection) {
      const sentence = teller.tell(state, now, line, connection);
      if (shown === undefined || now - shown.since >= 3_000) shown = { sentence, since: now };
      return shown.sentence;
    },
  };
}

it("finds each kind of stale claim in a sentence that is held regardless", { tags: "long" }, () => {
  const found = Array.from({ length: 20 }, (_, seed) => [
    ...judge(writtenTrial(seed, false), stubbornTeller()).mistakes.keys(),
  ]);
  const kinds = ["leads", "no leader", "down", "joined", "left", "new majority", "votes needed"];
  expect(found.flat()).toEqual(
    expect.arrayContaining([...kinds, "asking", "voting again", "no answer"]),
  );
});

it.for([
  ["a handover is over within 100 ms", 42_425_386],
  ["a candidate freezes among daemons' own views", 42_425_393],
] as const)("finds no false claim if %s", { tags: "long", timeout: 120_000 }, ([, seed]) => {
  expect(judge(lectureTrial(seed, false)).mistakes).toEqual(new Map());
});
