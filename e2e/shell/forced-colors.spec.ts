/** Under a contrast theme, nothing loses the look that gives it its meaning. */
import type { Locator, Page } from "@playwright/test";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";

const button = (page: Page, name: string): Locator => page.getByRole("button", { name }).first();

/**
 * Finds the marks that consist only of a background, and have lost it: empty elements and
 * pseudo-elements without a border, which the theme has painted like the page behind them.
 */
function vanishedMarks(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const ground = getComputedStyle(document.body).backgroundColor;
    const hasVanished = (element: Element, part: string): boolean => {
      const style = getComputedStyle(element, part);
      const isEmpty = part === "" ? element.matches(":is(i, span):empty") : style.content === '""';
      return isEmpty && style.borderWidth === "0px" && style.backgroundColor === ground;
    };

    return [...document.querySelectorAll("#app *")]
      .filter((element) => element.checkVisibility())
      .filter((element) => ["", "::before", "::after"].some((part) => hasVanished(element, part)))
      .map(({ outerHTML }) => outerHTML);
  });
}

test.use({ hasPanel: false });

for (const colorScheme of ["light", "dark"] as const) {
  test.describe(`in ${colorScheme} forced colours`, () => {
    test.beforeEach(({ page }) => page.emulateMedia({ colorScheme, forcedColors: "active" }));

    test("Figure 8 doesn't look committed, and the answer looks chosen", async ({
      page,
      plain,
    }) => {
      const answers = page.locator(".step-answer");
      await plain.visit("#lesson=old-terms/c/question");

      await expect(page.locator(".entry-cell.asked").first()).toHaveCSS(
        "background-image",
        /linear-gradient/,
      );

      await page.keyboard.press("1");
      await expect(answers.first()).toHaveCSS("outline-style", "solid");
      await expect(answers.last()).toHaveCSS("outline-style", "none");
      expect(await vanishedMarks(page)).toEqual([]);
    });

    test("the demo keeps its commit bars and the states of its buttons", async ({ page }) => {
      const command = await Command.start("demo", "--port=0", "--export-port=0", "--no-chaos");
      try {
        await new Raftglass(page, command.page).open();
        await expect(page.locator(".log-row > .commit").first()).toBeVisible();
        expect(await vanishedMarks(page)).toEqual([]);
        const views = page.locator(".switch").first();

        await expect(views.getByRole("button", { pressed: true })).toHaveCSS(
          "outline-style",
          "solid",
        );

        const crash = button(page, "Crash the leader");
        await expect(crash).toBeEnabled();
        const enabled = await crash.evaluate((element) => getComputedStyle(element).color);
        await expect(button(page, "Restart")).not.toHaveCSS("color", enabled);
      } finally {
        await command.stop();
      }
    });

    test("the playground keeps legible roles, and the band that shows who led", async ({
      page,
      plain,
    }) => {
      await plain.open();
      await button(page, "Open the playground").click();
      await expect(page.locator(".play-strip .led").first()).not.toHaveCSS("box-shadow", "none");
      const role = page.getByText("follower", { exact: true }).first();
      await expect(role).toHaveCSS("forced-color-adjust", "none");
      expect(await vanishedMarks(page)).toEqual([]);
    });
  });
}
