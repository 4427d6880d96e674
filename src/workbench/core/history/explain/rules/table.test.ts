import { expect, it } from "vitest";
import { ACCOUNTS } from "#tests/support/core/rule-examples/accounts.ts";
import { CAUSES } from "#tests/support/core/rule-examples/causes.ts";
import { FINDINGS } from "#tests/support/core/rule-examples/findings.ts";
import { RULES, type Rules } from "./table.ts";

const EXAMPLES = [FINDINGS, ACCOUNTS, CAUSES].flatMap((each) => Object.entries(each));

function tableWithout(name: string): Rules {
  const rows = Object.entries(RULES).map(([question, rules]) => [
    question,
    rules.filter((rule) => rule.name !== name),
  ]);
  return Object.fromEntries(rows) as Rules;
}

it("has one example for each rule", () => {
  const rules = [...new Set(Object.values(RULES).flat())];
  expect(EXAMPLES.map(([name]) => name).toSorted()).toEqual(
    rules.map(({ name }) => name).toSorted(),
  );
});

it.each(EXAMPLES)(
  "gets the example of %s right only with that rule",
  (name, { resultWith, expected }) => {
    expect(resultWith(RULES)).toEqual(expected);
    expect(resultWith(tableWithout(name))).not.toEqual(expected);
  },
);
