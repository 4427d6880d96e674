/** The controls of time at every width: in their row, or in its menu; and the line below them. */
import type { Locator, Page } from "@playwright/test";
import { chooseFromTime, playButton, playhead } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, state } from "../support/wire.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true });

const SIZES = [
  { width: 1_920, height: 1_080 },
  { width: 1_280, height: 720 },
  { width: 768, height: 1_024 },
  { width: 390, height: 844 },
];

/** Each is a button of the row, or chosen from the menu. */
const CONTROLS = [
  timeText.previousChange,
  timeText.previousMessage,
  timeText.pause,
  timeText.nextMessage,
  timeText.nextChange,
  timeText.loop,
  timeText.mark,
  captureText.record,
] as const;

const strip = (page: Page): Locator => page.getByRole("region", { name: timeText.label });

/** In pixels, rounded: fractions differ from font to font. */
async function boxOf(element: Locator) {
  const box = await element.boundingBox();
  return [box?.x, box?.y, box?.width, box?.height].map((each) => Math.round(each ?? -1));
}

test("at every width each control is in the row or in its menu, and nothing shifts", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  exporter.beat(500);
  const now = playhead(page);
  const more = page.getByRole("button", { name: timeText.more });
  const menu = page.getByRole("menu", { name: timeText.more });
  const boxes = () => Promise.all([playButton(page), now, more].map(boxOf));
  for (const viewport of SIZES) {
    await page.setViewportSize(viewport);
    await more.click();
    await expect(menu).toBeVisible();
    const items = menu.getByRole("menuitem").or(menu.getByRole("menuitemcheckbox"));
    const inMenu = await items.locator("span").allInnerTexts();
    const inRow = await strip(page)
      .getByRole("button")
      .evaluateAll((all) => all.map((button) => button.ariaLabel ?? button.textContent));
    const names = [...inRow, ...inMenu].map((name) => name.trim());
    expect(names).toEqual(expect.arrayContaining([...CONTROLS]));
    expect(names.some((name) => name.startsWith(timeText.speed))).toBe(true);
    expect(inMenu).toEqual(
      expect.arrayContaining([timeText.rewind, timelineText.showAll, timelineText.plots]),
    );
    await page.keyboard.press("Escape");

    await expect(now).toHaveText(/^\d\d:\d\d:\d\d$/);
    const before = await boxes();
    const text = await now.innerText();
    await clock.pass(1_000);
    await expect(now).not.toHaveText(text);
    expect(await boxes()).toEqual(before);
  }
});

test("the time is that of day, or since the start, and its zone can be chosen", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const now = playhead(page);
  await expect(now).toHaveText(/^\d\d:\d\d:\d\d$/);
  await now.getByRole("button").click();
  await expect(now).toHaveText(/^00:\d\d$/);
  await now.getByRole("button").click();
  await expect(now).toHaveText(/^\d\d:\d\d:\d\d$/);
  await page.getByRole("button", { name: timeText.zone }).click();
  await page.getByRole("menuitemcheckbox", { name: timeText.zones.utc }).click();
  await expect(page.getByRole("button", { name: `${timeText.zone}: UTC` })).toBeFocused();
  await playButton(page).click();
  await expect(now).toHaveText(/^\d\d:\d\d:\d\d\.\d{3}$/);

  await test.step("no letter of a marker's name drives the player", async () => {
    await expect(now).toHaveText(/\.\d{3}$/);
    const before = await now.textContent();
    const mark = page.getByRole("button", { name: timeText.mark });
    await mark.press("Enter");
    const name = page.getByRole("textbox", { name: timelineText.markerName });
    await expect(name).toBeFocused();
    await page.keyboard.type("l r,.<> 0 m");
    await expect(name).toHaveValue("l r,.<> 0 m");
    await expect(now).toHaveText(before ?? "");
    await page.keyboard.press("Enter");
    await expect(mark).toBeFocused();
    await chooseFromTime(page, timelineText.showAll);
    await expect(page.getByRole("button", { name: timeText.more })).toBeFocused();
  });
});

test("the live clock turns on the whole second, as the timeline does", async ({
  page,
  raftglass,
  exporter,
}) => {
  const noon = Date.UTC(2026, 2, 9, 12);
  await page.clock.install({ time: noon - 600_500 });
  await raftglass.show(exporter.address);
  await expect(playhead(page)).toBeVisible();
  await page.clock.pauseAt(noon);
  await page.clock.runFor(4_800);
  await expect(playhead(page)).toHaveText(/:04$/);
  await page.clock.runFor(400);
  await expect(playhead(page)).toHaveText(/:05$/);
});

test("an error message has one line above the timeline, and all of it at a click", async ({
  page,
  raftglass,
  exporter,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await raftglass.open(exporter.address);
  await expect(playButton(page)).toBeVisible();

  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "no recording");
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  });

  const alert = strip(page).getByRole("alert");
  await expect(alert).toContainText("What was pasted can't be opened.");
  await strip(page).getByRole("button", { name: pageText.more, exact: true }).click();
  const dialog = page.getByRole("dialog", { name: pageText.errorMessage });
  await expect(dialog).toContainText((await alert.textContent()) ?? "");
  expect(await dialog.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: pageText.dismiss }).press("Enter");
  await expect(alert).toBeHidden();
  await expect(playButton(page)).toBeFocused();
});

test("a period without a connection is greyed in the past too", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.dismiss(1001, "");
  await expect.poll(() => exporter.attempts).toBe(2);
  await expect(raftglass.badge).toContainText("live");
  exporter.send(state(...FIVE));
  await expect(raftglass.health).not.toContainText("Last known");
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await raftglass.tab(pageText.panels.titles.events);
  const back = page.getByRole("button", { name: timeText.previousChange, exact: true });
  await back.click();
  await expect(raftglass.sentences.first()).toContainText("Connected");
  await back.click();
  await expect(raftglass.sentences.first()).toContainText("Connection lost");
  await expect(raftglass.health).toContainText("Last known");
  await expect(raftglass.badge).toContainText("paused");
});

test("arrow keys enter and leave a submenu, and the page stays live", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  const item = page.getByRole("menuitem", { name: /^History/ });

  const first = page
    .getByRole("menu", { name: /^History/ })
    .getByRole("menuitemcheckbox")
    .first();

  const more = page.getByRole("button", { name: timeText.more });
  await more.press("Enter");
  await expect(page.locator("[role^=menuitem]").first()).toBeFocused();
  await page.keyboard.press("End");
  await expect(item).toBeFocused();
  await page.keyboard.press("ArrowRight");
  await expect(first).toBeFocused();
  await page.keyboard.press("ArrowLeft");
  await expect(first).toBeHidden();
  await expect(item).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(more).toBeFocused();
  await expect(playButton(page)).toHaveAccessibleName(timeText.pause);
});
