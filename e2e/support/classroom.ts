/** A simulated cluster with a leader, paused, in the playground or the operator's view. */
import type { FrameLocator, Locator, Page } from "@playwright/test";
import { expect } from "./fixtures.ts";
import type { Raftglass } from "./raftglass.ts";
import { health, playhead, speedValue } from "./find.ts";
import { playgroundText } from "#classroom/app/playground/playground.text.ts";
import { moreText, runText } from "#classroom/app/simulation.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

/** node-1 starts an election and wins it, a write is committed, and the run ends after 20 s. */
export const RUN =
  "!2,('pace':'classroom'),!!500000,'time-out-now',1*,!6500000,'write',1,'x','2'**,20000000e";
/** More than there is to be reached on any page of ours. */
const STOPS = 80;

/** Starts from the start page, without an exporter. */
export async function begin(raftglass: Raftglass): Promise<void> {
  await raftglass.open();
  await raftglass.page.getByRole("button", { name: /Open the playground/ }).click();
  await expect(moreButton(raftglass.page)).toBeVisible();
}

export const strip = (page: Page): Locator =>
  page.getByRole("region", { name: timeText.label, exact: true });
export const moreButton = (scope: Page | FrameLocator): Locator =>
  scope.getByRole("main").getByRole("button", { name: playgroundText.more, exact: true });
export const more = (page: Page): Locator =>
  page.getByRole("region", { name: moreText.label, exact: true });

/** Opens a group under More, unless it is open. */
export async function openGroup(page: Page, name: keyof typeof moreText.groups): Promise<void> {
  if ((await moreButton(page).getAttribute("aria-expanded")) !== "true") {
    await moreButton(page).click();
  }
  const summary = more(page).locator("summary", {
    hasText: new RegExp(`^${moreText.groups[name]}`),
  });
  if ((await summary.locator("..").getAttribute("open")) === null) await summary.click();
}

/** Presses a button of the open group. */
export const press = (page: Page, name: string): Promise<void> =>
  more(page).getByRole("button", { name, exact: true }).click();

export async function toOperatorView(page: Page): Promise<void> {
  await openGroup(page, "run");
  await press(page, runText.operatorView);
  await expect(health(page)).toBeVisible();
}

export async function toPlayground(page: Page): Promise<void> {
  await page.getByRole("button", { name: moreText.back, exact: true }).click();
}

/** In the playground, with the actions of node-1 open: it leads, and the time stands still. */
export async function withActions(raftglass: Raftglass): Promise<void> {
  await raftglass.visit(`#run=${RUN}`);
  await openGroup(raftglass.page, "server");
}

/** The same in the operator's view. */
export async function withLeader(raftglass: Raftglass): Promise<void> {
  const { page } = raftglass;
  await raftglass.visit(`#run=${RUN}`);
  await toOperatorView(page);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(playhead(strip(page))).toHaveText("00:20.000");
}

/** From 1× to 50×. */
export async function speedUp({ page, graph }: Raftglass): Promise<void> {
  // The keys work once the strip is there.
  await expect(speedValue(strip(page))).toHaveText("1×");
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
