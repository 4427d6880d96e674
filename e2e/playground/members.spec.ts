/** The demo points to the playground, which shows snapshots and changes of members. */
import { openGroup, press } from "../support/classroom.ts";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { demoText } from "#workbench/app/demo/demo.text.ts";

test("from the demo's More to a snapshot and a removed server", async ({ page }) => {
  const command = await Command.start("demo", "--port", "0", "--export-port", "0", "--no-chaos");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await new Raftglass(page, command.page).open();
  const actions = page.getByRole("group", { name: demoText.group });
  await expect(actions.getByRole("button", { name: "Write" })).toBeEnabled();
  await actions.getByRole("button", { name: demoText.more.name }).click();
  await page.getByRole("menuitem", { name: demoText.more.playground }).click();

  const log = page.locator(".play-logs").getByRole("img", { name: /^S1/ });
  await expect(log).toBeVisible();
  await openGroup(page, "server");
  await press(page, "Compact its log");
  await expect(log.getByText("snapshot", { exact: true })).toBeInViewport({ ratio: 0.9 });
  await expect(log).toContainText("1–3");

  await page.getByRole("button", { name: "Choose S5" }).click();
  await expect(page.locator(".selection-chip")).toContainText("S5");
  await press(page, "Remove it");
  await expect(log.getByText("−S5")).toBeVisible();
  await expect(page.locator(".selection-chip")).toBeEmpty();
  await expect(page.locator(".playground-said")).toContainText(
    "a majority now takes three of four",
  );
  await command.stop();
});
