/** Nothing acts on the demo's cluster unseen or twice. */
import type { Page } from "@playwright/test";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { Command } from "../support/command.ts";
import { DemoStage, ELECTION } from "../support/demo-stage.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ hasPanel: false });

let command: Command;
let stage: DemoStage;
let posted: string[];
test.beforeEach(async ({ page }) => {
  command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0");
  stage = new DemoStage(page, command.page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await stage.open();
  await stage.endScript();
  posted = [];
  page.on("request", (request) => {
    const action = new URL(request.url()).pathname.replace("/demo/", "");
    if (request.method() === "POST") posted.push(action);
  });
});
test.afterEach(() => command.stop());

const button = (name: string) => stage.buttons.getByRole("button", { name });

async function pressAll(page: Page, keys: string): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Requests are sent in order, so every earlier one has been seen once this write has. */
async function expectOnlyPosted(page: Page, ...actions: readonly string[]): Promise<void> {
  await page.keyboard.press("w");
  await expect.poll(() => posted).toEqual([...actions, "write"]);
  posted = [];
}

test("keys act on the live cluster only while it is on the screen", async ({ page }) => {
  await page.keyboard.press("c");
  await page.getByRole("button", { name: slowMotionText.watch, exact: true }).click(ELECTION);
  await expect(page.locator(".step-sentence")).toBeVisible();
  await pressAll(page, "cuxhw");

  await test.step("nor do the playback keys work behind slow motion", async () => {
    await stage.raftglass.graph.focus();
    await pressAll(page, "rl>");
    expect(await stage.raftglass.isPaused()).toBe(false);
    await expect(page.locator(".go-live")).toHaveCount(0);
  });

  await page.keyboard.press("Escape");
  await expectOnlyPosted(page, "crash");

  await page.getByRole("button", { name: timeText.pause }).click();
  await pressAll(page, "cuxhw");
  await expect(page.getByText(demoText.notLive)).toBeVisible();
  await page.getByRole("button", { name: timeText.goLive }).first().click();
  expect(await page.getByText(demoText.notLive).count()).toBe(0);
  await expectOnlyPosted(page);

  for (const view of ["Shift+P", "s"]) {
    await page.keyboard.press(view);
    await expect(page.locator(".on-projector, .stage-only")).toBeVisible();
    await expectOnlyPosted(page);
    await page.keyboard.press(view);
  }
});

test("a double click is one press", async ({ page }) => {
  await button("More").dblclick();
  await page.getByRole("menuitem", { name: "node-3" }).dblclick();
  await expect(button("Deselect")).toContainText("node-3");

  // A hand is slow enough for the button to change between the clicks.
  for (const [name, opposite] of [
    ["Cut off", "Reconnect"],
    ["Crash", "Restart"],
  ] as const) {
    await button(name).click();
    await expect(button(opposite)).toBeVisible();
    for (const clickCount of [2, 3]) {
      await page.mouse.down({ clickCount });
      await page.mouse.up({ clickCount });
    }
  }

  await button("Deselect").click();
  await expectOnlyPosted(page, "cut-off", "crash");

  await test.step("quick clicks on Write fill the log", async () => {
    await button("Write").click({ clickCount: 3 });
    await expectOnlyPosted(page, "write", "write", "write");
  });

  await test.step("a link stays selected", async () => {
    const from = await stage.raftglass.pointOf("node-4");
    const to = await stage.raftglass.pointOf("node-5");
    await page.mouse.dblclick((from.x + to.x) / 2, (from.y + to.y) / 2);
    await expect(button("Deselect")).toContainText("node-4 ⇄ node-5");
  });
});

test.describe("after the second click", () => {
  // The demo refuses to crash a leader while it has none.
  test.use({ expected: /status of 409/ });

  test("whoever goes on clicking the same button means it", async ({ page }) => {
    await button("Crash the leader").click({ clickCount: 3 });
    await expectOnlyPosted(page, "crash", "crash");
  });
});
