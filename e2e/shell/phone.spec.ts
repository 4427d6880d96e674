/** A phone is a student's screen: most of it is the picture, and the panel opens over that. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { alarmSettingsText } from "#workbench/app/incidents/alarms/alarm-settings.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { anyWin } from "#tests/support/core/wins.ts";
import { axeFinds } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { DemoStage, ELECTION } from "../support/demo-stage.ts";
import { Elections } from "../support/elections.ts";
import { chooseInHeader, chooseView } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { findIntersections, findLayoutFaults } from "../support/on-top.ts";
import { later } from "../support/page-clock.ts";
import type { Raftglass } from "../support/raftglass.ts";

const PHONE = { width: 390, height: 664 };
const PFSD = new URL("../../src/workbench/app/slow-motion/pfsd-partition.ndjson", import.meta.url);

// The viewer has opened the panel on an earlier visit, which a phone must not repeat.
test.use({ viewport: PHONE, hasTouch: true, hasPanel: true });

const panelOf = (page: Page): Locator => page.getByRole("complementary", { name: "Panels" });

async function boxOf(part: Locator) {
  const box = await part.boundingBox();
  if (box === null) throw new Error("It is not shown.");
  return { ...box, bottom: box.y + box.height };
}

async function expectStudentsScreen({ page }: Raftglass, picture: Locator): Promise<void> {
  await expect(picture).toBeInViewport({ ratio: 0.99 });
  const { height } = await boxOf(picture);
  expect(height / PHONE.height).toBeGreaterThanOrEqual(0.55);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(PHONE.height);
  await expect(panelOf(page)).toHaveCount(0);

  const controls = page.locator(".time-bar :is(button, [role=slider]):visible");
  const boxes = await Promise.all((await controls.all()).map(boxOf));
  const extent =
    Math.max(...boxes.map(({ bottom }) => bottom)) - Math.min(...boxes.map(({ y }) => y));
  expect(boxes.length).toBeGreaterThan(1);
  expect(extent, "one row of controls").toBeLessThan(56);
  await expect(page.locator(".main button:visible")).toHaveText(["View"]);

  const wrongs = async () => [
    ...(await findIntersections(page)),
    ...(await findLayoutFaults(page, [])),
  ];
  await expect.poll(wrongs).toEqual([]);
}

async function expectSheet({ page, graph }: Raftglass): Promise<void> {
  const panel = panelOf(page);
  const before = await boxOf(graph);
  await chooseInHeader(page, "Messages");
  await expect(panel).toBeInViewport({ ratio: 0.99 });
  expect((await boxOf(panel)).y).toBeLessThan(before.y + before.height / 2);

  await panel.getByRole("tab", { name: "Nodes" }).tap();
  await expect(panel.getByRole("row").nth(2)).toBeInViewport();
  expect(await boxOf(graph), "the picture stays where it is").toEqual(before);
  await panel.getByRole("button", { name: "Fold the panel" }).tap();
}

/** Checks the live picture, the sheet, and the first and last step of the replay that is offered. */
async function expectLiveAndSlow(raftglass: Raftglass): Promise<void> {
  const { page, graph, summary } = raftglass;
  const watch = summary.locator(".watch-button");
  await expect(watch).toBeVisible(ELECTION);
  await expectStudentsScreen(raftglass, graph);
  await expectSheet(raftglass);

  await watch.tap();
  await expect(page.getByRole("button", { name: slowMotionText.next })).toBeVisible();
  await chooseView(page, "Graph");
  for (const key of ["Home", "End"]) {
    await page.getByRole("button", { name: slowMotionText.next }).press(key);
    await expectStudentsScreen(raftglass, graph);
  }
}

test("a real cluster", async ({ page, clock, raftglass, exporter }) => {
  const [, ...lines] = readFileSync(PFSD, "utf8").trim().split("\n");
  const frames = lines.flatMap((line) => {
    const [delay, kind, wire] = JSON.parse(line) as [number, string, string];
    return kind === "f" ? [later(delay), wire] : [];
  });

  exporter.greeting = [];
  await raftglass.open(exporter.address);
  await expect.poll(() => exporter.viewers).toBe(1);
  // On a running clock, a slow machine falls behind the frames' timestamps.
  await clock.stop();
  exporter.send(...frames, later(1_000));
  await expect(raftglass.summary).toContainText("entry 14");
  await expectLiveAndSlow(raftglass);

  await chooseView(page, "Log");
  await expectStudentsScreen(raftglass, page.getByRole("region", { name: "Replicated log" }));
});

test("a plain exporter", async ({ page, clock, raftglass, exporter }) => {
  const elections = new Elections(5, false);
  exporter.greeting = [elections.calm()];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");

  await test.step("a problem that lasts doesn't open the sheet", async () => {
    exporter.send(
      elections.become(1, "inactive"),
      ...Array.from({ length: 6 }, () => elections.wait()).flat(),
    );
    await expect(raftglass.health).toContainText(/No leader for 1\d/);
    await clock.pass(1_000);
    await expectStudentsScreen(raftglass, raftglass.graph);
  });

  exporter.send(...elections.stand(2), ...elections.grant(3, 2), ...elections.grant(4, 2));
  exporter.send(elections.become(2, "leader"), ...elections.wait());
  await expectLiveAndSlow(raftglass);
  expect(await axeFinds(page)).toEqual([]);

  await test.step("the past has one row too", async () => {
    await page.getByRole("button", { name: slowMotionText.backToLive }).tap();
    await page.getByRole("button", { name: "Pause" }).tap();
    await expect(page.getByRole("button", { name: "Back to live" })).toBeVisible();
    await expectStudentsScreen(raftglass, raftglass.graph);
  });

  await test.step("the full legend is a sheet too", async () => {
    await chooseInHeader(page, "Full legend");
    const legend = page.getByRole("region", { name: "Legend", exact: true });
    await expect(legend).toBeInViewport({ ratio: 0.99 });
  });
});

test("a dialog that the header opens wraps its lines", async ({ page, raftglass, exporter }) => {
  await page.addInitScript(() => {
    Object.defineProperty(Notification, "permission", { value: "denied" });
  });
  await raftglass.open(exporter.address);
  await chooseInHeader(page, headerText.more.alarms);

  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("heading")).toBeInViewport({ ratio: 0.99 });
  await expect(dialog.getByText(alarmSettingsText.notificationsBlocked)).toBeInViewport({
    ratio: 0.99,
  });
  expect(await dialog.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});

test("the demo", async ({ page }) => {
  const command = await Command.start(
    "demo",
    "--port=0",
    "--export-port=0",
    "--no-chaos",
    "--speed=5",
  );
  const demo = new DemoStage(page, command.page);
  await demo.open();
  await demo.press("Crash the leader");
  await expect(demo.sentence).toContainText(anyWin(), ELECTION);
  await expectLiveAndSlow(demo.raftglass);
  await command.stop();
});
