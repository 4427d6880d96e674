/** The panel of rules in a healthy cluster, and beside the other panels. */
import { rulesText as text } from "#classroom/app/playground/rules/rules.text.ts";
import { briskCluster } from "#classroom/core/exercises/index.ts";
import { encodeRun, seconds } from "#classroom/core/simulation/index.ts";
import { moreButton } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";

const HEALTHY = encodeRun({ setup: briskCluster(1), actions: [], until: seconds(20) });

test("no line is red while all is well", async ({ plain, page }) => {
  const panel = page.getByRole("region", { name: text.label });
  const failed = panel.locator("[data-mark=failed]");
  await plain.visit(`?rules#run=${HEALTHY}`);
  await expect(panel).toContainText("none: all are committed");
  await expect(panel).toContainText("Nothing more happens for now.");
  await expect(failed).toHaveCount(0);

  while ((await failed.count()) === 0) {
    const before = (await panel.getByRole("heading").textContent()) ?? "";
    await page.keyboard.press("k");
    await expect(panel.getByRole("heading")).not.toHaveText(before);
  }

  await expect(failed).toContainText("on a majority?");
  await expect(failed).toHaveCSS("background-color", "rgba(0, 0, 0, 0)");
});

test("values stand apart from their rule, also in a grey line", async ({ plain, page }) => {
  await plain.visit(`?rules#run=${HEALTHY}`);
  const line = page.locator("[data-mark=idle]", { hasText: "none: all are committed" });
  await expect(line).toHaveCSS("font-weight", "400");
  await expect(line.locator("b")).toHaveCSS("font-weight", /^[67]00$/);
});

test("the rules return when More closes, unless they were closed", async ({ plain, page }) => {
  const title = page.getByRole("region", { name: text.label }).getByRole("heading");
  await plain.visit(`?rules#run=${HEALTHY}`);
  const shown = (await title.textContent()) ?? "";
  for (const close of [() => moreButton(page).click(), () => page.keyboard.press("Escape")]) {
    await moreButton(page).click();
    await expect(title).toBeHidden();
    await close();
    await expect(title).toHaveText(shown);
  }

  await page.keyboard.press("Escape");
  await moreButton(page).click();
  await moreButton(page).click();
  await expect(page.locator(".playground-side")).toBeHidden();
});
