/** The page under the browser's translation: nothing throws, and no frame shows stale text. */
import type { Page } from "@playwright/test";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { translate, wrongTexts } from "../support/translation.ts";

const BROWSERS = ["Chrome", "Safari", "Firefox"] as const;

const button = (page: Page, name: string) => page.getByRole("button", { name }).first();

test.use({ hasPanel: false });

test.afterEach(async ({ page }) => {
  expect(await wrongTexts(page)).toEqual([]);
});

for (const translator of [...BROWSERS, "script"] as const) {
  test(`the demo names its new leader in translation (${translator})`, async ({ page }) => {
    const options = ["--port=0", "--export-port=0", "--no-chaos", "--speed=5"];
    const command = await Command.start("demo", ...options);
    try {
      const raftglass = new Raftglass(page, command.page);
      const headline = page.locator(".status-headline");
      const actions = page.getByRole("group", { name: demoText.group });
      const act = (name: string) => actions.getByRole("button", { name }).click();
      await translate(page, translator);
      await raftglass.open();
      await expect(headline).toContainText(/node-\d LEADS/);
      const first = /node-\d/.exec((await headline.textContent()) ?? "")?.[0];
      await act("Write");

      await expect(
        page
          .locator(".log-pane")
          .getByText(/[A-Z]{4}/)
          .first(),
      ).toBeVisible();

      await act("Crash the leader");
      await expect(headline).toContainText(new RegExp(`(?!${first})node-\\d LEADS`));
      await expect(raftglass.summary).toContainText(/node-\d WAS ELECTED/);
      await raftglass.tab("Nodes");
      await expect(raftglass.names.first()).toHaveText(/^node-\d$/);
      await act("Restart node-");
      await act("Split");
      await expect(headline).toContainText("TWO LEADERS");
      await act("Write");
      await act("Heal");
      await expect(headline).toContainText(/node-\d LEADS/);
    } finally {
      await command.stop();
    }
  });
}

for (const translator of BROWSERS) {
  test(`names that are ordinary words stay as they are (${translator})`, async ({
    page,
    raftglass,
    exporter,
  }) => {
    const report = (...states: readonly string[]): string => {
      const nodes = ["ash", "birch", "red cedar"].map((name, index) => {
        return { uuid: `${index}`, commonName: name, state: states[index] };
      });
      return JSON.stringify({ type: "state", data: { nodes } });
    };

    await translate(page, translator);
    exporter.greeting = [report("leader", "follower", "follower")];
    await raftglass.open(exporter.address);
    await expect(raftglass.health).toContainText("ash LEADS");
    exporter.send(report("inactive", "follower", "candidate"));
    exporter.send(report("inactive", "follower", "leader"));
    await expect(raftglass.summary).toContainText(/red cedar WAS ELECTED .*, AFTER ash WENT DOWN/);
    await raftglass.summary.getByRole("button", { name: /slow motion/i }).click();
    await expect(page.locator(".step-sentence")).toContainText("ash GOES DOWN");
  });

  test(`a translated slow motion tells each step (${translator})`, async ({ plain }) => {
    const { page } = plain;
    const sentence = page.locator(".step-sentence");
    await translate(page, translator);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await plain.open();
    await button(page, slowMotionText.sample.title).click();
    await expect(sentence).toContainText("host-1 GOES DOWN.");
    await page.keyboard.press("PageDown");
    await expect(sentence).toContainText("TIMER RUNS OUT FIRST.");
    await page.keyboard.press("PageDown");
    await expect(sentence).toContainText("host-2 ASKS FOR VOTES IN TERM 2.");
    await button(page, "host-3 votes yes").click();
    await expect(sentence).toContainText("2 OF 3: A MAJORITY.");
    await page.keyboard.press("Escape");
    await expect(sentence).toHaveCount(0);
  });

  test(`a translated lesson asks, and judges the answer (${translator})`, async ({ plain }) => {
    const { page } = plain;
    await translate(page, translator);
    await plain.visit("#lesson=old-terms/c");
    await expect(page.getByText(/IS IT COMMITTED/)).toBeVisible();
    await page.keyboard.press("1");
    await button(page, lessonText.onward.chosen).click();
    await expect(page.getByText(/^A LEADER COUNTS COPIES ONLY/)).toBeVisible();
    await page.keyboard.press("PageDown");
    await expect(page).toHaveURL(/#lesson=old-terms\/d$/);
    await expect(page.getByRole("heading", { name: /^\(D\)/ })).toBeVisible();
  });

  test(`the translated playground follows a crash and a restart (${translator})`, async ({
    plain,
  }) => {
    const { page } = plain;
    const sentence = page.getByRole("main").getByRole("status").first();
    await translate(page, translator);
    await plain.open();
    await button(page, "Open the playground").click();
    await expect(sentence).toContainText("S1 LEADS TERM 1.");
    await button(page, "Pause").click();
    await page.keyboard.press("w");
    await page.keyboard.press("c");
    await expect(sentence).toContainText("S1 CRASHED");
    await page.keyboard.press("u");
    await expect(sentence).toContainText("S1 RESTARTED");
    for (const key of ["t", ">", ">", "Space"]) await page.keyboard.press(key);
    await expect(page.getByRole("img", { name: /, leader, term [2-9]/ }).first()).toBeVisible();
  });
}
