/** The client of the simulated demo, and the buttons that act on any member or link. */
import type { DemoChoices } from "#viewer/core/protocol/index.ts";
import { axeFinds } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { DemoStage, playLateCommitAndRetry, playStaleReadAndLoss } from "../support/demo-stage.ts";
import { expect, test } from "../support/fixtures.ts";

// The side panel would take the place of the log.
test.use({ hasPanel: false, hasTouch: true });
// One at a time, because three pages of a demo at this speed overload two slow cores.
test.describe.configure({ mode: "default" });

let command: Command;
let stage: DemoStage;
test.beforeEach(async ({ page }) => {
  command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0", "--speed=3");
  stage = new DemoStage(page, command.page);
  await stage.open();
  await stage.endScript();
});
test.afterEach(() => command.stop());

test("the simulated demo gives a stale read, and loses an unanswered write", async () => {
  // It waits for two clients to give up, and for an election, in real time.
  test.slow();
  await playStaleReadAndLoss(stage);
  await expect(stage.buttons).toBeVisible();
});

test("an unanswered write commits and is retried, and a late viewer sees that", async ({
  page,
}) => {
  await playLateCommitAndRetry(stage);
  await stage.rows.filter({ hasText: "skipped" }).getByRole("button").click();
  await expect(page.locator(".step-strip")).toContainText("skipped it");
  await page.keyboard.press("Escape");
  await expect(stage.rows.last()).toContainText("applied again");
  await expect(stage.buttons).toBeVisible();
  const rows = await stage.rows.allTextContents();
  const value = /x = (\d+)/.exec(rows.at(-1) ?? "")?.[1] ?? "";
  await page.reload();
  await expect(stage.rows).toHaveText(rows);
  await stage.expectValue(value, 3);
  expect(await axeFinds(page)).toEqual([]);
});

test("a finger or the keyboard aims at any member or link", async ({ page }) => {
  const choices = async () =>
    (await (await page.request.get(new URL("/demo/", command.page).href)).json()) as DemoChoices;
  const { members = [] } = await choices();
  const [a = "", b = ""] = members
    .filter(({ possible }) => possible.includes("lead"))
    .map(({ uuid }) => uuid);
  const place = await stage.buttons.boundingBox();
  const from = await stage.raftglass.pointOf(a);
  const to = await stage.raftglass.pointOf(b);
  await page.touchscreen.tap((from.x + to.x) / 2, (from.y + to.y) / 2);
  await stage.press("Cut link");
  await expect(stage.sentence).toContainText("is cut");
  expect((await choices()).cutLinks?.flat().toSorted()).toEqual([a, b].toSorted());

  await page.touchscreen.tap(from.x, from.y);
  const name = await stage.buttons
    .getByRole("button", { name: "Deselect" })
    .locator("bdi")
    .innerText();

  await expect(page.locator(".replicated-log")).toBeVisible();
  expect(await stage.buttons.boundingBox()).toEqual(place);
  await stage.press("More", "Mend its link");
  await expect.poll(async () => (await choices()).cutLinks).toEqual([]);
  expect(await axeFinds(page)).toEqual([]);

  await page.keyboard.press("c");
  await expect.poll(() => stage.values()).not.toHaveProperty(name);
  await page.keyboard.press("w");
  await expect(stage.sentence).toContainText(`was refused. ${name} was down.`);
  await expect
    .poll(() => page.evaluate(() => window.raftglass.clients.join()))
    .toContain("refused");
  await page.keyboard.press("u");
  await expect.poll(() => stage.values()).toHaveProperty(name);
  await stage.press("More", "Hand it the lead");
  await expect(stage.raftglass.health).toContainText(`${name} leads`);
  await page.keyboard.press("Escape");
  await expect(stage.buttons.getByRole("button", { name: "Crash the leader" })).toBeVisible();
});

test("a request's sentence stays through a split and a reload", async ({ page }) => {
  await stage.press("Split");
  await expect(stage.raftglass.health).toContainText("Two leaders");
  await stage.press("Write");
  await expect(stage.sentence).toContainText("got no answer");

  // Even a sentence that something has overtaken stays for 5 s, so let many heartbeats pass.
  const records = () => page.evaluate(() => window.raftglass.records);
  await expect.poll(records).toBeGreaterThan((await records()) + 250);
  await expect(stage.sentence).toContainText("got no answer");
  await page.reload();
  await expect(stage.raftglass.health).toContainText("Two leaders");
  await expect(stage.sentence).toContainText("got no answer");
});
