/** A simulated cluster in the page: seen at once, labelled as one, and its leader fails. */
import { readFileSync } from "node:fs";
import type { Route } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { sourceMenu } from "../support/find.ts";
import { FIVE } from "../support/wire.ts";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { eventsTabText } from "#workbench/app/panels/events/events-tab.text.ts";
import { lessonListText } from "#classroom/app/lessons/lessons.text.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";

/** Few nodes, so that a slow page keeps up; the first leader fails after some seconds. */
const QUICKLY = ["--speed", "3", "--nodes", "3"];

test("`npm start` shows a simulation whose leader fails, and the lessons", async ({ page }) => {
  const manifest: unknown = JSON.parse(readFileSync("package.json", "utf8"));
  expect(manifest).toMatchObject({
    scripts: { start: expect.stringMatching(/&& node dist\/server\/cli\.js demo$/) },
  });
  const command = await Command.start("demo", "--port", "0", "--export-port", "0", ...QUICKLY);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await expect(sourceMenu(page)).toHaveAccessibleName(/simulation/i);
  await raftglass.tab(pageText.panels.titles.events);
  await page
    .getByRole("combobox", { name: "Kind" })
    .selectOption({ label: eventsTabText.filters.changesOnly });
  await expect(raftglass.sentences.filter({ hasText: "went down, it was leader" })).not.toHaveCount(
    0,
  );
  await expect(
    raftglass.sentences.filter({
      hasText: pattern`${winSource(".+", { shownBy: "change" })}, .* after node-\d went down`,
    }),
  ).not.toHaveCount(0);

  await page.getByRole("button", { name: "Learn Raft" }).click();
  const list = page.getByRole("dialog", { name: lessonListText.title });
  await expect(list.getByRole("button", { name: lessonListText.newcomer })).toBeFocused();
  await expect(raftglass.badge).toHaveText("live");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/#lesson=introduction/);
  await command.stop();
});

test("the first crash waits until the page reports that it is on the screen", async ({ page }) => {
  const command = await Command.start("demo", "--port=0", "--export-port=0", ...QUICKLY);
  const frames: string[] = [];
  const count = (word: string): number => frames.filter((frame) => frame.includes(word)).length;
  page.on("websocket", (socket) => {
    socket.on("framereceived", ({ payload }) => frames.push(String(payload)));
  });
  const reports: Route[] = [];
  await page.route("**/demo/shown", (route) => void reports.push(route));

  try {
    await new Raftglass(page, command.page).open();
    await expect.poll(() => reports.length).toBe(1);
    // Heartbeats measure the cluster's own time. A script that didn't wait would allow far fewer.
    await expect.poll(() => count("heartbeat")).toBeGreaterThan(60);
    expect(count("inactive")).toBe(0);
    await reports[0]?.continue();
    await expect.poll(() => count("inactive")).toBeGreaterThan(0);
  } finally {
    await command.stop();
  }
});

test("the playground's keys act on the demo, but not from a field", async ({ page }) => {
  const command = await Command.start(
    "demo",
    "--port=0",
    "--export-port=0",
    "--no-chaos",
    ...QUICKLY,
  );

  const raftglass = new Raftglass(page, command.page);
  const group = page.getByRole("group", { name: demoText.group });
  const asked: string[] = [];
  page.on("request", (request) => {
    if (request.method() === "POST") asked.push(request.url().split("/").at(-1) ?? "");
  });
  await raftglass.open();
  await expect(group.getByRole("button", { name: "Crash the leader" })).toBeEnabled();
  const field = page.getByRole("banner").locator("input");
  await field.press("w");
  await field.blur();
  await page.keyboard.press("c");
  await expect(group.getByRole("button", { name: "Restart node-" })).toBeEnabled();
  await page.keyboard.press("u");
  await expect(group.getByRole("button", { name: "Restart" })).toBeDisabled();
  expect(asked).toEqual(["crash", "restart"]);
  await command.stop();
});

test("the buttons act on the demo in view, and on no other stream", async ({ page, exporter }) => {
  const command = await Command.start(
    "demo",
    "--port=0",
    "--export-port=0",
    "--no-chaos",
    "--speed=5",
  );

  const raftglass = new Raftglass(page, command.page);
  const group = page.getByRole("group", { name: demoText.group });
  const button = (name: string) => group.getByRole("button", { name });
  const sent: unknown[] = [];
  page.on("websocket", (socket) => socket.on("framesent", (frame) => sent.push(frame)));
  await raftglass.open();
  await expect(button("Restart")).toBeDisabled();
  const place = await group.boundingBox();
  await button("Crash the leader").click();
  await expect(raftglass.health).toContainText("4 of 5");
  expect(await group.boundingBox()).toEqual(place);
  await button("Restart node-").click();
  await button("Split").click();
  await expect(button("Heal")).toBeFocused();
  await expect(raftglass.health).toContainText("Two leaders");
  await expect(raftglass.health).toContainText(/only node-\d can commit/);
  await expect(page.locator(".summary .watch-button")).toBeVisible();
  await button("Write").click();
  expect(await axeFinds(page)).toEqual([]);

  await page.setViewportSize({ width: 390, height: 664 });
  await button("Heal").press("Enter");
  await expect(button("Split")).toBeInViewport({ ratio: 1 });
  await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
  await page.getByRole("menuitem", { name: "Timeline" }).click();
  await expect(page.getByRole("button", { name: "Timeline", expanded: true })).toBeVisible();

  const origin = { madeBy: "simulation", kind: "simulation" };
  exporter.greeting = [JSON.stringify({ type: "state", data: { nodes: FIVE, origin } })];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(group).toHaveCount(0);
  expect(sent).toEqual([]);
  await command.stop();
});

test("the simulation offers the exporter that has its port", async ({ page, exporter }) => {
  const { port } = exporter;
  await page.route(/\?facts$/, async (route) => {
    const facts = (await (await route.fetch()).json()) as object;
    await route.fulfill({ json: { ...facts, offeredPort: port } });
  });
  const command = await Command.start("demo", "--port", "0", "--export-port", "0");
  await new Raftglass(page, command.page).open();
  await page.getByRole("button", { name: demoText.watch(port) }).click();
  await expect(sourceMenu(page)).toHaveAccessibleName(new RegExp(`${port}`));
  await page.goBack();
  await expect(sourceMenu(page)).toHaveAccessibleName(/simulation/i);
  await command.stop();
});

test("on a phone the demo's dock keeps its height while the page loads", async ({ page }) => {
  const command = await Command.start("demo", "--port=0", "--export-port=0", "--no-chaos");
  await page.setViewportSize({ width: 390, height: 664 });

  await page.addInitScript(() => {
    const heights = new Set<number>();
    const measure = (): void => {
      const dock = document.querySelector<HTMLElement>(".time-bar");
      if (dock !== null) heights.add(dock.offsetHeight);
      document.documentElement.dataset["dockHeights"] = [...heights].join(" ");
      requestAnimationFrame(measure);
    };
    requestAnimationFrame(measure);
  });

  await new Raftglass(page, command.page).open();
  await expect(page.getByRole("button", { name: "Split" })).toBeEnabled();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await page.locator("html").getAttribute("data-dock-heights")).toBe("60");
  await command.stop();
});
