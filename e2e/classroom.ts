/** A simulated cluster with a leader, paused, as tests of the simulation use it. */
import type { Locator, Page } from "@playwright/test";
import { expect } from "./fixtures.ts";
import type { Raftglass } from "./raftglass.ts";
import { playhead, speedValue } from "./find.ts";
import { timeText } from "../src/app/time/time.text.ts";

/** node-1 starts an election and wins it, a write is committed, and the run ends after 20 s. */
const RUN =
  "!2,('pace':'classroom'),!!500000,'time-out-now',1*,!6500000,'write',1,'x','2'**,20000000e";
/** More than there is to be reached on any page of ours. */
const STOPS = 80;
export const SECTIONS = ["Act", "Logs", "Why", "Break a rule", "Run"] as const;

/** Starts from the start page, without an exporter. */
export async function begin(raftglass: Raftglass): Promise<void> {
  await raftglass.open();
  await raftglass.page.getByRole("button", { name: /Start a simulation/ }).click();
  await expect(raftglass.page.getByRole("tabpanel", { name: "Simulation" })).toBeVisible();
}

export const strip = (page: Page): Locator =>
  page.getByRole("region", { name: timeText.label, exact: true });
export const section = (page: Page, name: (typeof SECTIONS)[number]): Promise<void> =>
  page.getByRole("tab", { name, exact: true }).click();
export const node = (page: Page): Locator => page.getByLabel("Node", { exact: true });

/** node-1 leads, and the time stands still. */
export async function withLeader(raftglass: Raftglass): Promise<void> {
  const { page, health } = raftglass;
  await raftglass.visit(`#run=${RUN}`);
  await expect(health).toContainText("node-1 leads");
  await node(page).selectOption("node-1");
  await expect(playhead(strip(page))).toHaveText("00:20.000");
}

/** From 1× to 50×. */
export async function speedUp({ page, graph }: Raftglass): Promise<void> {
  for (let n = 0; n < 5; n += 1) await graph.press(">");
  await expect(speedValue(strip(page))).toHaveText("50×");
}

/** Presses Tab until the element has the focus. */
export async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let stops = 0; stops < STOPS; stops += 1) {
    await page.keyboard.press("Tab");
    if (await target.evaluate((element) => element === document.activeElement)) return;
  }
  throw new Error(`${String(target)} can't be reached with Tab`);
}
