/** The sentences that answer the questions about given logs. */
import { expect, test } from "vitest";
import { type NamedLogs, candidaciesOf } from "#classroom/core/simulation/index.ts";
import { answerWords, fateWords, majorityWarning, refusalWords } from "./given-answers.ts";

function tableOf(text: string): NamedLogs {
  const logs = text.split(" ").map((log) => Array.from(log, Number));
  return { logs, names: logs.map((_, at) => `S${at + 1}`) };
}

test.each([
  [
    "112244 11224 1122 11 112333",
    "S1, S2 or S5 can win the next election. Entries 1 to 3 are safe.",
  ],
  ["1 2 2", "S2 or S3 can win the next election. Entry 1, as S2 has it, is safe."],
  ["1 1 2", "S1, S2 or S3 can win the next election. No entry is safe."],
])("%s", (text, words) => {
  const table = tableOf(text);
  expect(answerWords(table, candidaciesOf(table.logs)).join(" ")).toBe(words);
});

test("an entry on a majority is pointed out only if a winner lacks it", () => {
  expect(majorityWarning(tableOf("124 12 12 1 13"))?.join(" ")).toMatch(
    /^Entry 2 of term 2 .* S5 can win .* of S2 and S3\.$/,
  );
  expect(majorityWarning(tableOf("124 124 124 1 13"))).toBeUndefined();
});

test("a server that can't win is told why each vote is missing", () => {
  const table = tableOf("111 12 12 1111 1");
  const candidacies = candidaciesOf(table.logs, (_, voter) => voter !== 4);
  expect(refusalWords(table, candidacies, 0)?.join(" ")).toBe(
    "S1 can’t win. S2 and S3 have a later last term, which counts before length. " +
      "S4 has the same last term and a longer log. S5 has no way to reply.",
  );
  expect(refusalWords(table, candidacies, 1)).toBeUndefined();
});

test("Figure 7 with its top server down has entries that may survive, and lost ones", () => {
  const { logs } = tableOf(
    "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333",
  );
  const table = { logs, names: ["leader", "a", "b", "c", "d", "e", "f"], crashed: [0] };
  const candidacies = candidaciesOf(logs, (candidate, voter) => candidate > 0 && voter > 0);

  expect(answerWords(table, candidacies)).toEqual([
    "“a”, “c” or “d” can win the next election.",
    "Entries 1 to 9, as “leader” has them, are safe.",
  ]);

  expect(fateWords(table)).toEqual([
    ["May survive:", "entries 10–11 (term 6), 11–12 (term 7)."],
    [
      "Lost whoever wins:",
      "entries 4–6 (term 2), 7–11 (term 3), 6–7 (term 4). “leader” may still return.",
    ],
  ]);

  expect(fateWords(tableOf("11 11 1"))).toEqual([]);
});
