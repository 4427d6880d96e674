/** The table “Who voted for whom”: where it stands, and what a screen reader gets of it. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { Elections, uuidOf } from "../support/elections.ts";
import { expect, test } from "../support/fixtures.ts";
import { event } from "../support/wire.ts";

test.use({ hasPanel: false });

const votes = new Elections(5, false);
const ELECTION = [
  ...votes.wait(),
  votes.become(1, "inactive"),
  ...votes.stand(2),
  ...votes.grant(3, 2),
  ...votes.grant(4, 2),
  votes.refuse(5, 2),
  votes.become(2, "leader"),
  ...votes.wait(),
  ...votes.wait(),
];

const tableOf = (page: Page) => page.getByRole("table", { name: "Who voted for whom" });

test.beforeEach(async ({ raftglass, exporter, clock }) => {
  exporter.greeting = [votes.calm()];
  await raftglass.showAtRest(exporter.address);
  await raftglass.page.getByRole("button", { name: "Fold the panel" }).click();
  await clock.stop();
});

test("without extensions it takes the place of the latest messages, and moves nothing", async ({
  page,
  exporter,
}) => {
  const table = tableOf(page);
  exporter.send(event(uuidOf(1), uuidOf(2), "heartbeat"));
  await expect(page.locator(".latest.message-list")).toBeVisible();
  const box = await page.locator(".stage").boundingBox();

  exporter.send(...ELECTION);
  await expect(table.getByRole("columnheader")).toHaveText(["round", "before", "1"]);
  await expect(table.getByRole("row").filter({ has: page.getByRole("rowheader") })).toHaveText([
    /node-1\s*led\s*down/,
    /node-2\s*for itself/,
    /node-3\s*for node-2/,
    /node-4\s*for node-2/,
    /node-5\s*refused/,
  ]);
  await expect(page.getByRole("definition").first()).toHaveText("node-2 wins: 3 votes, 3 needed");
  expect(await page.locator(".stage").boundingBox()).toEqual(box);

  const button = page.locator(".pane-switch");
  await button.click();
  await expect(page.locator(".latest.message-list")).toBeVisible();
  await expect(button).toBeFocused();
  await page.keyboard.press("v");
  await expect(table).toBeVisible();
  expect(await page.locator(".stage").boundingBox()).toEqual(box);
});

test("a projector has its room from the start", async ({ page, exporter }) => {
  await page.keyboard.press("Shift+P");
  await expect(page.locator(".on-projector .replicated-log")).toBeAttached();
  await expect(tableOf(page)).toHaveCount(0);
  const box = await page.locator(".stage").boundingBox();

  exporter.send(...ELECTION);
  await expect(tableOf(page)).toContainText("for node-2");
  expect(await page.locator(".stage").boundingBox()).toEqual(box);
});

test("a phone has it in the menu of views", async ({ page, raftglass, exporter }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  exporter.send(...ELECTION);
  await expect(raftglass.summary).toContainText("node-2 was elected");
  await expect(tableOf(page)).toHaveCount(0);

  await page.getByRole("button", { name: "View" }).click();
  await page.getByRole("menuitemcheckbox", { name: "Votes" }).click();
  await expect(tableOf(page)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("definition").first()).toBeInViewport({ ratio: 1 });
  expect(await axeFinds(page)).toEqual([]);
});
