/** A double click, or a key that is held down, is one press on every screen. */
import type { Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { changeSource } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { sharePanel } from "../support/saving.ts";

const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });

async function hold(page: Page, key: string): Promise<void> {
  await page.keyboard.down(key);
  await page.keyboard.down(key);
  await page.keyboard.up(key);
}

test("what a double click opens stays open, and both clicks step", async ({ page, plain }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await plain.visit("?election=pfsd");
  await button(page, slowMotionText.next).dblclick();
  await expect(page.locator(".step-place")).toContainText(/\b3 of \d/);

  await button(page, headerText.share).dblclick();
  await expect(sharePanel(page)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(sharePanel(page)).toBeHidden();

  await hold(page, "s");
  await expect(page.locator(".stage-only")).toBeVisible();
  await page.keyboard.press("s");

  await button(page, headerText.learn).dblclick();
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();

  await test.step("also if a dialog's backdrop has come under the pointer", async () => {
    await changeSource(page);
    await expect(page.getByRole("dialog")).toBeVisible();
    await page.mouse.move(2, 2);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await expect(page.getByRole("dialog")).toBeVisible();
    await page.mouse.click(2, 2);
    await expect(page.getByRole("dialog")).toBeHidden();
  });
});

test("in the playground, no press undoes itself", async ({ page, plain }) => {
  await plain.open();
  await page.getByRole("button", { name: /Open the playground/ }).click();
  await button(page, "Pause").dblclick();
  await expect(button(page, "Play")).toBeVisible();
  await page.keyboard.press("Home");

  const crash = page.locator("[data-move=crash]");
  const cut = page.locator("[data-move=cut]");
  const again = {
    click: async () => {
      await page.mouse.down({ clickCount: 2 });
      await page.mouse.up({ clickCount: 2 });
    },
    key: (key: string) => async () => {
      await page.keyboard.down(key);
      await page.keyboard.up(key);
    },
  };

  for (const [press, repeat] of [
    [() => crash.click(), again.click],
    [() => page.keyboard.down("c"), again.key("c")],
    [() => crash.focus().then(() => page.keyboard.down("Enter")), again.key("Enter")],
  ] as const) {
    await press();
    await expect(crash).toContainText("Restart");
    await repeat();

    // Actions are applied in order, so a restart would show before this cut does.
    await page.keyboard.press("x");
    await expect(cut).toContainText("Reconnect");
    await expect(crash).toContainText("Restart");
    await page.keyboard.press("x");
    await page.keyboard.press("u");
    await expect(crash).toContainText("Crash");
  }
});
