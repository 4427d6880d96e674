import { expect, it } from "vitest";
import { shortOrLong } from "../../support/core/long.ts";
import { SEED } from "../../support/core/seed.ts";
import { drawScript, plainTrial } from "./plain-trial.ts";

const TRIALS = Number(process.env["RAFTGLASS_TRIALS"] ?? shortOrLong(60, 600));

it("says nothing false after a short stall", () => {
  const wrong = Array.from({ length: TRIALS }, (_, index) => SEED + index).flatMap((seed) => {
    const script = drawScript(seed);
    const { mistakes, cards } = plainTrial(script);
    const report = `seed ${seed}: ${mistakes.join(", ")} in ${JSON.stringify({ ...script, cards })}`;
    return mistakes.length > 0 ? report : [];
  });

  console.log(`An exporter without ts: ${wrong.length} of ${TRIALS} trials have a mistake.`);
  expect(wrong.join("\n")).toBe("");
});
