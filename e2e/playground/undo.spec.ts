/** Undo in the playground and in exercises, by key and by button. */
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { captionText } from "#classroom/app/captions.text.ts";
import { RUN, moreButton } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { playgroundText } from "#classroom/app/playground/playground.text.ts";

test("Ctrl+Z and Undo take back the actions of one pause one by one", async ({ page, plain }) => {
  const button = (name: string) => page.locator(".playground-dock").getByRole("button", { name });
  await plain.visit(`#run=${RUN}`);
  await page.getByRole("button", { name: "Choose node-2" }).first().click();
  const untouched = page.url();
  await page.keyboard.press("x");
  await expect(button("Reconnect node-2")).toBeVisible();
  await page.keyboard.press("c");
  await expect(button("Restart node-2")).toBeVisible();
  await button(playgroundText.play).click();
  await expect(page.locator(".playground-dock .play-clock")).not.toContainText("20.0");

  await page.keyboard.press("Control+z");
  await expect(button("Crash node-2")).toBeVisible();
  await expect(button("Reconnect node-2")).toBeVisible();
  await expect(page.locator(".playground-said")).not.toContainText("crashed");
  await expect(page.locator(".play-pause")).toHaveAccessibleName(playgroundText.play);

  await button(playgroundText.undoHint).click();
  await expect(button("Cut off node-2")).toBeVisible();
  await expect(page).toHaveURL(untouched);
});

test("on a phone, Undo is under More, and leaves an exercise's start", async ({ page, plain }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await plain.visit("#exercise=lost-write");
  const crash = page.locator("[data-move=crash]");
  await expect(crash).toContainText(/Crash S\d/);
  const start = page.url();
  await crash.click();
  await expect(page).not.toHaveURL(start);

  await moreButton(page).click();
  const undo = page.getByRole("button", { name: playgroundText.undoHint });
  await undo.click();
  await expect(page).not.toHaveURL(/crash/);
  await undo.click();
  await expect(page.locator(".playground-said")).toContainText("no action to undo");
});

const LESSON =
  "!2,('pace':'classroom'),!!0,'time-out-now',1**,5400000," +
  "!!5000000,'First'*,!5400000,'Second'**e";

test("Undo brings back the captions with the action that removed them", async ({ page, plain }) => {
  await plain.visit(`#run=${LESSON}`);
  await expect(page.getByText("First", { exact: true })).toBeVisible();
  await page.keyboard.press("Control+z");
  await expect(page.getByRole("alert")).toHaveText("There is no action to undo.");

  await page.keyboard.press("x");
  await expect(page.getByRole("alert")).toHaveText(captionText.lost(1));
  await page.keyboard.press("c");
  await expect(page).toHaveURL(/'crash'/);
  await page.getByRole("button", { name: captionText.undo, exact: true }).click();
  await expect(page).not.toHaveURL(/'crash'/);
  await expect(page).toHaveURL(/'isolate'/);

  await page.getByRole("button", { name: captionText.dismiss }).click();
  await page.keyboard.press("Control+z");
  await expect(page).toHaveURL(/'Second'/);
  await expect(page).not.toHaveURL(/'isolate'/);
  await expect(page.getByText("First", { exact: true })).toBeVisible();
});

test("after Open in playground, Undo leaves the lesson's own actions", async ({ page, plain }) => {
  await plain.visit("#lesson=election/successor/end");
  await expect(page.locator(".lesson-onward")).toHaveAttribute("aria-busy", "false");
  await page.getByRole("button", { name: lessonText.tryIt }).click();
  await expect(page).toHaveURL(/'hold-timers'/);
  await expect(page.locator("[data-move=crash]")).toContainText(/Crash S\d/);
  const opened = page.url();

  await page.locator("[data-move=crash]").click();
  await expect(page).not.toHaveURL(opened);
  await page.keyboard.press("Control+z");
  await expect(page).toHaveURL(opened);
  await page.keyboard.press("Control+z");
  await expect(page.locator(".playground-said")).toContainText("no action to undo");
  await expect(page).toHaveURL(opened);
});
