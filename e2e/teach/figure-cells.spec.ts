/** A lesson's logs have the same looks as the live log, also in the figure's small parts. */
import { expect, test } from "../support/fixtures.ts";

test("Figure 8's old entry is half filled while it is the question, and then hollow", async ({
  plain,
  page,
}) => {
  await plain.visit("#lesson=old-terms/c/question");
  const logs = [".lesson-logs", ".figure-parts [aria-current]"].map((name) =>
    page.locator(`${name} .entry-cell.t2`),
  );
  for (const cells of logs) await expect(cells.first()).toHaveCSS("background-image", /gradient/);
  await page.getByRole("button", { name: /^Show the answer/ }).click();
  for (const cells of logs) await expect(cells.first()).toHaveCSS("border-style", "dashed");
});
