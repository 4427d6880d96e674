import { expect, it } from "vitest";
import type { TimedSign } from "../read/records/sign-record.ts";
import type { Sign } from "../read/sign.ts";
import { tellingSigns } from "./hints.ts";

const HINT: Sign = { kind: "certificate", basis: "hinted" };
const SYMPTOM: Sign = { kind: "slow-disk", basis: "symptom" };

function counts(
  weak: Sign,
  others: readonly Sign[],
  showsLeader = false,
  to = 5_000,
  beginsWithStart = false,
) {
  const signs = [weak, ...others].map((sign) => ({ sign }) as TimedSign);
  const coverage = new Map([["a", { timeRanges: [{ from: 0, to, beginsWithStart }] }]]);
  return tellingSigns(signs, showsLeader, coverage).some(({ sign }) => sign === weak);
}

it.each<[string, Parameters<typeof counts>, boolean]>([
  ["a hint by itself", [HINT, []], true],
  ["a hint beside a stated cause", [HINT, [{ kind: "disk-full" }]], false],
  ["a hint beside an inferred cause", [HINT, [{ kind: "corrupt", basis: "inferred" }]], false],
  [
    "a hint beside what it may explain",
    [HINT, [{ kind: "no-majority" }, { kind: "unreachable" }]],
    true,
  ],
  ["a hint in a few seconds with a leader", [HINT, [], true], true],
  ["a hint in an hour with a leader", [HINT, [], true, 3_600_000], false],
  ["a hint in a whole log with a leader", [HINT, [], true, 5_000, true], false],
  ["a symptom by itself", [SYMPTOM, []], true],
  ["a symptom beside a hint", [SYMPTOM, [HINT]], false],
  ["a symptom beside a lost majority", [SYMPTOM, [{ kind: "no-majority" }]], false],
])("rule 8: %s", (_, input, expected) => {
  expect(counts(...input)).toBe(expected);
});
