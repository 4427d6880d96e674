/** In the demo the ballot table takes turns with the log, and hides nothing that a lecture shows. */
import type { Page } from "@playwright/test";
import { Command } from "../support/command.ts";
import { DemoStage, ELECTION } from "../support/demo-stage.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ hasPanel: false });
test.describe.configure({ mode: "default" });

let command: Command;
let stage: DemoStage;
test.beforeEach(async ({ page }) => {
  command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0");
  stage = new DemoStage(page, command.page);
  await stage.open();
  await stage.endScript();
});
test.afterEach(() => command.stop());

const tableOf = (page: Page) => page.getByRole("table", { name: "Who voted for whom" });
const logOf = (page: Page) => page.getByRole("grid", { name: "Replicated log" });

const placesOfRows = (page: Page) =>
  page
    .locator(".log-pane")
    .getByRole("rowheader")
    .evaluateAll((heads) => heads.map((head) => JSON.stringify(head.getBoundingClientRect())));

test("minute 1: a write that can't commit keeps the log, with the verdict below it", async ({
  page,
}) => {
  await page.evaluate(() => {
    new MutationObserver(() => {
      if (document.querySelector(".ballots")) document.body.setAttribute("data-had-ballots", "");
    }).observe(document.body, { childList: true, subtree: true });
  });

  await stage.press("More", "Split and write");
  await expect(page.getByRole("definition").first()).toContainText(/wins|won/, ELECTION);
  await expect(page.getByRole("definition").first()).toBeVisible();
  await expect(
    logOf(page)
      .getByRole("gridcell", { name: /not committed/ })
      .first(),
  ).toBeVisible();

  await stage.press("Heal");
  await expect(
    logOf(page)
      .getByRole("gridcell", { name: /overwr/ })
      .first(),
  ).toBeVisible(ELECTION);
  await expect(page.locator("body")).not.toHaveAttribute("data-had-ballots");
});

test("minute 3: a write brings the log back, and no row of a split moves", async ({ page }) => {
  await stage.press("Split");
  await expect(tableOf(page)).toBeVisible(ELECTION);
  await expect(stage.raftglass.health).toContainText("Two leaders", ELECTION);
  await stage.press("Write");
  await expect(
    logOf(page)
      .getByRole("gridcell", { name: /not committed/ })
      .first(),
  ).toBeVisible();

  await page.getByRole("button", { name: "Pause" }).click();
  const rows = await placesOfRows(page);
  const graph = await stage.raftglass.canvas.boundingBox();
  await page.keyboard.press("v");
  await expect(tableOf(page)).toContainText("cut off");
  expect(await placesOfRows(page)).toEqual(rows);
  expect(await stage.raftglass.canvas.boundingBox()).toEqual(graph);
});
