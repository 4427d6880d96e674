/** The controls of time at every width: in their row, or in its menu; and the line below them. */
import type { Locator, Page } from "@playwright/test";
import { chooseFromTime, playButton, playhead } from "../find.ts";
import { expect, test } from "../fixtures.ts";
import { heartbeats } from "../wire.ts";
import { captureText } from "../../src/app/capture/capture.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";
import { tapeText, timeText } from "../../src/app/time/time.text.ts";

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

for (const viewport of SIZES) {
  test.describe(`${viewport.width} pixels wide`, () => {
    test.use({ viewport });

    test("every control is there, within the page, and none covers another", async ({
      page,
      raftglass,
      exporter,
    }) => {
      await raftglass.open(exporter.address);
      await playButton(page).click();
      await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
      const buttons = await strip(page).getByRole("button").all();
      const boxes = [];
      const names = [];
      for (const each of buttons) {
        const box = await each.boundingBox();
        if (box === null) continue;
        boxes.push(box);
        names.push((await each.getAttribute("aria-label")) ?? (await each.innerText()));
      }
      for (const [index, box] of boxes.entries()) {
        expect(box.x, names[index]).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width, names[index]).toBeLessThanOrEqual(viewport.width);
        for (const [other, { x, y, width, height }] of boxes.entries()) {
          if (other <= index) continue;
          const isApart =
            x >= box.x + box.width - 1 ||
            x + width <= box.x + 1 ||
            y >= box.y + box.height - 1 ||
            y + height <= box.y + 1;
          expect(isApart, `${names[index]} and ${names[other]}`).toBe(true);
        }
      }
      await page.getByRole("button", { name: timeText.more }).click();
      const menu = page.getByRole("menu", { name: timeText.more });
      const inMenu = await menu.getByRole("menuitem").or(menu.getByRole("menuitemcheckbox")).all();
      const chosen = await Promise.all(inMenu.map((item) => item.locator("span").innerText()));
      for (const name of CONTROLS) {
        const isThere = [...names, ...chosen].some((each) => each.trim() === name);
        expect(isThere || name === timeText.pause, name).toBe(true);
      }
      expect([...names, ...chosen].some((each) => each.startsWith(timeText.speed))).toBe(true);
      for (const name of [timeText.rewind, tapeText.showAll, tapeText.plots]) {
        expect(chosen).toContain(name);
      }
    });

    test("nothing shifts while time runs", async ({ page, raftglass, exporter }) => {
      await raftglass.open(exporter.address);
      exporter.beat();
      const now = playhead(page);
      await expect(now).toHaveText(/^\d\d:\d\d:\d\d$/);
      const moving = [playButton(page), now, page.getByRole("button", { name: timeText.more })];
      const before = await Promise.all(moving.map(boxOf));
      const text = await now.innerText();
      for (let seconds = 0; seconds < 3; seconds += 1) {
        await expect(now).not.toHaveText(text);
        expect(await Promise.all(moving.map(boxOf))).toEqual(before);
      }
    });
  });
}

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
  const hour = new Date().getUTCHours();
  await expect(now).toHaveText(new RegExp(`^(${String(hour).padStart(2, "0")}|\\d\\d):`));
  await playButton(page).click();
  await expect(now).toHaveText(/^\d\d:\d\d:\d\d\.\d{3}$/);
});

test("a complaint has one line above the tape, and all of it at a click", async ({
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
  const dialog = page.getByRole("dialog", { name: pageText.complaint });
  await expect(dialog).toContainText((await alert.textContent()) ?? "");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: pageText.dismiss }).press("Enter");
  await expect(alert).toBeHidden();
  await expect(playButton(page)).toBeFocused();
});

test("a marker is named at once, and no letter of its name drives the player", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(...heartbeats());
  await playButton(page).click();
  const now = playhead(page);
  await expect(now).toHaveText(/\.\d{3}$/);
  const before = await now.textContent();
  const mark = page.getByRole("button", { name: timeText.mark });
  await mark.press("Enter");
  const name = page.getByRole("textbox", { name: tapeText.markerName });
  await expect(name).toBeFocused();
  await page.keyboard.type("l r,.<> 0 m");
  await expect(name).toHaveValue("l r,.<> 0 m");
  await expect(now).toHaveText(before ?? "");
  await page.keyboard.press("Enter");
  await expect(mark).toBeFocused();
  await chooseFromTime(page, tapeText.showAll);
  await expect(page.getByRole("button", { name: timeText.more })).toBeFocused();
});
