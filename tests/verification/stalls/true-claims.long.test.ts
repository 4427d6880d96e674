import { expect, it } from "vitest";
import { shortOrLong } from "../../support/core/long.ts";
import { SEED } from "../../support/core/seed.ts";
import { drawScript, drawSlowScript, plainTrial } from "./plain-trial.ts";

const TRIALS = Number(process.env["RAFTGLASS_TRIALS"] ?? shortOrLong(60, 600));

it.each([
  ["a short stall", drawScript],
  ["a stall with slow catching up", drawSlowScript],
])("says nothing false after %s", (name, draw) => {
  const wrong = Array.from({ length: TRIALS }, (_, index) => SEED + index).flatMap((seed) => {
    const script = draw(seed);
    const { mistakes, cards } = plainTrial(script);
    const report = `seed ${seed}: ${mistakes.join(", ")} in ${JSON.stringify({ ...script, cards })}`;
    return mistakes.length > 0 ? report : [];
  });

  console.log(`After ${name}, without ts: ${wrong.length} of ${TRIALS} trials have a mistake.`);
  expect(wrong.join("\n")).toBe("");
});
