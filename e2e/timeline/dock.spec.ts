/** The dock: one row, which unfolds into the timeline. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

function dockOf(page: Page) {
  const dock = page.getByRole("region", { name: timeText.label, exact: true });
  const button = (name: string) => dock.getByRole("button", { name, exact: true });
  return { dock, button, fold: button(timelineText.label), band: dock.getByRole("slider") };
}

test("folded, it is one row in which keys work and nothing moves", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { dock, button, fold, band } = dockOf(page);
  await page.addInitScript("delete window.showSaveFilePicker");
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(button(timeText.previousChange)).toHaveCount(0);
  const boxes = () => Promise.all([dock, band, fold].map((part) => part.boundingBox()));
  const live = await boxes();
  expect(live[0]?.height).toBeLessThanOrEqual(56);
  await raftglass.graph.press("Space");
  await expect(button(timeText.goLive)).toBeVisible();
  expect(await boxes()).toEqual(live);
  expect(await axeFinds(page)).toEqual([]);
  await band.press("m");
  await expect(dock.getByLabel(timelineText.markerName)).toBeFocused();
  await page.keyboard.press("Enter");
  await button(timeText.goLive).click();

  await fold.click();
  await button(captureText.record).click();
  expect(await fold.boundingBox()).toEqual(live[2]);
  await fold.click();
  await dock.getByTitle(captureText.stopHint).click();
  await expect(dock.getByTitle(captureText.stopHint)).toHaveCount(0);
});

test("a recording opens unfolded, until the viewer folds it", async ({ page, plain }) => {
  const { fold } = dockOf(page);
  for (const isUnfolded of [true, false, true]) {
    await plain.openRecording();
    await expect(fold).toHaveAttribute("aria-expanded", `${isUnfolded}`);
    await fold.click();
  }
});
