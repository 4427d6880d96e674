/** The shortcuts on Russian, French and other keyboards. */
import type { Page } from "@playwright/test";
import { playButton } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

/** The modifiers' bits in Chromium's protocol. */
const ALT = 1;
const CTRL = 2;

/** Presses the key at `code`, which types `key`. Playwright's own keyboard is always a US one. */
async function press(page: Page, key: string, code: string, modifiers = 0): Promise<void> {
  const session = await page.context().newCDPSession(page);
  for (const type of ["keyDown", "keyUp"] as const) {
    await session.send("Input.dispatchKeyEvent", { type, key, code, modifiers });
  }
  await session.detach();
}

test("Russian letters crash and restart a server", async ({ page, plain }) => {
  const sentence = page.getByRole("main").getByRole("status").first();
  await plain.open();
  await page.getByRole("button", { name: "Open the playground" }).click();
  await expect(sentence).toContainText("S1 leads term 1.");
  await page.getByRole("button", { name: "Pause" }).click();
  await press(page, "с", "KeyC");
  await expect(sentence).toContainText("S1 crashed");
  await press(page, "г", "KeyU");
  await expect(sentence).toContainText("S1 restarted");
});

test("AZERTY's digits choose an answer without Shift", async ({ page, plain }) => {
  const answers = page.getByRole("radio");
  await plain.visit("#lesson=old-terms/c/question");
  await expect(answers.first()).toBeEnabled();
  await press(page, "é", "Digit2");
  await expect(answers.nth(1)).toBeChecked();
  await press(page, "&", "Digit1");
  await expect(answers.first()).toBeChecked();
});

for (const [name, modifiers] of Object.entries({ AltGr: CTRL + ALT, Option: ALT })) {
  test(`a bracket that needs ${name} goes to a marker`, async ({ page, raftglass, clock }) => {
    const timeline = page.locator(".timeline-host");
    await raftglass.openRecording();
    await raftglass.complete();
    await clock.stop();
    await timeline.press("Home");
    await expect(timeline).toHaveAttribute("aria-valuenow", "0");
    await press(page, "(", "Digit5");
    await expect(timeline).not.toHaveAttribute("aria-valuenow", "0");
    const middle = await timeline.getAttribute("aria-valuenow");
    await timeline.press("m");

    for (const focused of [timeline, playButton(page)]) {
      await focused.press("Home");
      await expect(timeline).toHaveAttribute("aria-valuenow", "0");
      await press(page, "]", "Minus", modifiers);
      await expect(timeline).toHaveAttribute("aria-valuenow", middle ?? "");
    }
  });
}
