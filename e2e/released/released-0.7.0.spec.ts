/** What only the page can open of released/0.7.0. Its saved session is in reload-plain.spec.ts. */
import { readFileSync } from "node:fs";
import { rulesText } from "#classroom/app/playground/rules/rules.text.ts";
import { expect, test } from "../support/fixtures.ts";

test("its link to a decision opens at that decision", async ({ page, plain }) => {
  const file = new URL("../../tests/fixtures/released/0.7.0/link-rules.txt", import.meta.url);
  const { search, hash } = new URL(readFileSync(file, "utf8"));
  await plain.visit(search + hash);
  const rules = page.getByRole("region", { name: rulesText.label });
  await expect(rules.getByRole("heading")).toContainText(/S3 .*S1.s AppendEntries/);
  await expect(rules).toContainText(/commitIndex.*1 → 2/);
});
