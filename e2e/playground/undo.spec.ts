/** Undo in the playground and in exercises, by key and by button. */
import type { Page } from "@playwright/test";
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

test.describe("removed captions", () => {
  const THREE =
    "!2,('pace':'classroom'),!!0,'time-out-now',1**,5400000," +
    "!!5000000,'First'*,!5200000,'Second','Who%3F',!'S1','S2'*,0,''*,!5400000,'Third'**e";

  const said = (page: Page, text: string) => page.getByText(text, { exact: true });
  const words = (page: Page) => page.getByRole("textbox", { name: /^Caption at/ });
  const undo = (page: Page) => page.keyboard.press("Control+z");

  async function goOnTo(page: Page, text: string): Promise<void> {
    await page.keyboard.press("PageDown");
    await expect(said(page, text)).toBeVisible();
  }

  async function remove(page: Page): Promise<void> {
    await page.keyboard.press("m");
    await page.getByRole("button", { name: captionText.remove }).click();
    await expect(words(page)).toBeHidden();
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(1));
  }

  for (const [where, address] of [
    ["a run", `#run=${THREE}`],
    ["a lecture", `?lecture=run/1&run=${encodeURIComponent(THREE)}`],
  ] as const) {
    test(`come back in order in ${where}, after the editor and a reload`, async ({
      page,
      plain,
    }) => {
      await plain.visit(address);
      await expect(said(page, "First")).toBeVisible();
      await remove(page);
      await goOnTo(page, "Second");
      await remove(page);
      await page.keyboard.press("m");
      await expect(words(page)).toBeFocused();
      await page.keyboard.press("Escape");
      await expect(page).not.toHaveURL(/First|Second/);

      await page.reload();
      await expect(said(page, "Third")).toBeVisible();
      await undo(page);
      await expect(page.getByRole("group", { name: "Who?" })).toBeVisible();
      await expect(page).not.toHaveURL(/First/);
      await undo(page);
      await expect(said(page, "First")).toBeVisible();
      await expect(page).toHaveURL(/First.*Second.*Who.*Third/);
      await expect(page.getByRole("alert")).toHaveCount(0);
    });
  }

  test("share the order with actions, however fast Undo is pressed", async ({ page, plain }) => {
    await plain.visit(`#run=${THREE}`);
    await expect(said(page, "First")).toBeVisible();
    const whole = page.url();
    await remove(page);
    await page.keyboard.press("x");
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
    await page.keyboard.press("c");
    await expect(page).toHaveURL(/'crash'/);

    await page.evaluate(() => {
      for (let presses = 0; presses < 3; presses += 1) {
        const key = { key: "z", ctrlKey: true, bubbles: true };
        document.body.dispatchEvent(new KeyboardEvent("keydown", key));
      }
    });
    await expect(page).toHaveURL(whole);
    await expect(said(page, "First")).toBeVisible();
  });

  test("come back beside all that was typed since", async ({ page, plain }) => {
    await plain.visit(`#run=${THREE}`);
    await expect(said(page, "First")).toBeVisible();
    await remove(page);
    await page.keyboard.press("m");
    await words(page).fill("Instead");
    await page.getByLabel(captionText.title).fill("Week 3");
    await page.keyboard.press("Enter");
    await page.keyboard.press("x");
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
    await page.keyboard.press("m");
    await words(page).fill("After");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(/After/);

    await undo(page);
    await undo(page);
    await expect(page).toHaveURL(/'First'.*'Instead'.*'After'.*'Second'.*'Third'.*'Week_3'/);
    await expect(page).not.toHaveURL(/'isolate'/);
    await expect(said(page, "First")).toBeVisible();
    for (const text of ["Instead", "After", "Second"]) await goOnTo(page, text);
  });

  test("include one that was emptied, and an unfinished question", async ({ page, plain }) => {
    const question = page.getByRole("textbox", { name: /^Question/ });
    await plain.visit(`#run=${THREE}`);
    await expect(said(page, "First")).toBeVisible();
    await page.keyboard.press("m");
    await words(page).fill("");
    await words(page).pressSequentially("New");
    for (const key of ["Backspace", "Backspace", "Backspace", "Enter"]) {
      await words(page).press(key);
    }
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(1));
    await undo(page);
    await expect(said(page, "New")).toBeVisible();
    await expect(page.getByRole("alert")).toHaveCount(0);

    await page.keyboard.press("m");
    await question.fill("Why?");
    await page.getByRole("button", { name: captionText.remove }).click();
    await page.getByRole("button", { name: captionText.undo, exact: true }).click();
    await page.getByRole("button", { name: captionText.finish }).click();
    await expect(words(page)).toHaveValue("New");
    await expect(question).toHaveValue("Why?");
  });

  test("come back with one Undo after an action in the timeline's past", async ({
    page,
    plain,
  }) => {
    await plain.visit(`#run=${THREE}`);
    await expect(said(page, "First")).toBeVisible();
    const whole = page.url();
    await page.getByRole("slider").press("5");
    await expect(page.getByText(/^This was at/)).toBeVisible();
    await page.locator("[data-move=crash]").click();
    await expect(page).toHaveURL(/'crash'/);
    await page.getByRole("button", { name: captionText.undo, exact: true }).click();
    await expect(page).toHaveURL(whole);
  });

  test("come back from the note of an earlier release", async ({ page, plain }) => {
    await plain.visit(`#run=${THREE.replace(/,!5200000.*/, "*e")}`);
    await expect(said(page, "First")).toBeVisible();
    await page.evaluate((runText) => {
      const lostCaptions = { count: 2, runText, at: 5_000, actionCount: 1 };
      history.replaceState({ ...history.state, notes: { lostCaptions } }, "");
    }, THREE);
    await page.reload();
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
    await undo(page);
    await expect(page).toHaveURL((url) => url.hash === `#run=${THREE}`);
  });
});
