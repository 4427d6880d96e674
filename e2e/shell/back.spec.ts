/** The browser's Back and Forward go from screen to screen. */
import type { Locator, Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { lessonListText, lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { playgroundText } from "#classroom/app/playground/playground.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";

function screensOf(page: Page) {
  const list = page.getByRole("dialog", { name: lessonListText.title });
  const shows = async (screen: Locator): Promise<void> => {
    await expect(screen).toBeVisible();
    await expect(list).toHaveCount(screen === list ? 1 : 0);
  };

  return {
    list,
    start: page.getByRole("heading", { name: startText.headline }),
    playground: page.getByRole("heading", { name: playgroundText.title, level: 1 }),
    lesson: page.getByRole("heading", { name: "Lesson 1 Election" }),
    exercise: page.getByRole("region", { name: exerciseText.label, exact: true }),
    press: async (name: string, screen: Locator): Promise<void> => {
      await page.getByRole("button", { name }).last().click();
      await shows(screen);
    },
    go: async (way: "goBack" | "goForward", ...screens: readonly Locator[]): Promise<void> => {
      for (const screen of screens) {
        await page[way]();
        await shows(screen);
      }
    },
  };
}

test("each screen is one step back, and one forward", async ({ plain }) => {
  const { start, list, playground, exercise, press, go } = screensOf(plain.page);
  await plain.open();
  await press(startText.lessons, list);
  await go("goBack", start);
  await press(startText.simulation.start, playground);
  await press(lessonListText.title, list);
  await press("Another leader", exercise);
  await go("goBack", list, playground, start);
  await go("goForward", playground, list, exercise);
});

test("Back and closing both return to the watched cluster", async ({ plain, exporter }) => {
  const { page } = plain;
  const { start, list, lesson, playground, press, go } = screensOf(page);
  const cluster = plain.health.filter({ hasText: "node-1 leads" });
  await plain.open();
  await page.getByLabel(startText.connect.label).fill(exporter.address);
  await press(startText.connect.submit, cluster);
  const watched = page.url();

  // The connection stays open, and the test's clock halts while its exporter is silent.
  exporter.beat(500);
  await press(lessonListText.title, list);
  await press("1. Election", lesson);
  await go("goBack", list, cluster, start);
  await go("goForward", cluster, list, lesson);
  await press(lessonText.leave, cluster);
  expect(page.url()).toBe(watched);

  let newSockets = 0;
  page.on("websocket", () => {
    newSockets += 1;
  });
  await press(lessonListText.title, list);
  await press(slowMotionText.sample.title, page.getByRole("heading", { name: "An election" }));
  await press(slowMotionText.backToLive, cluster);
  await expect(page).toHaveURL(watched);
  await press(lessonListText.title, list);
  await press("1. Election", lesson);
  await go("goBack", list, cluster);
  expect(newSockets, "the live session went on").toBe(0);

  await press(lessonListText.title, list);
  await press(lessonListText.playground.text, playground);
  await expect(page).toHaveURL(/#run=/);
  await page.reload();
  await press(playgroundText.close, cluster);
  expect(page.url()).toBe(watched);
});

test("a file opens again, though no address names it", async ({ plain }) => {
  const { page } = plain;
  const { start, list, playground, press, go } = screensOf(page);
  await plain.open();
  await page
    .locator("input[type=file]")
    .setInputFiles("tests/fixtures/released/0.1.0-a/demo.ndjson");
  await press(lessonListText.title, list);
  await press(lessonListText.playground.text, playground);
  await press(playgroundText.close, plain.health);
  await go("goBack", playground, list, plain.health, start);
  await go("goForward", plain.health);
  await expect(page).toHaveTitle(/^demo\.ndjson/);
});

test("the start page and Learn Raft offer a real election, one step away", async ({ plain }) => {
  const { page } = plain;
  const { start, list, press, go } = screensOf(page);
  const election = page.getByRole("heading", { name: "An election" });
  await plain.open();
  const first = page.url();
  await press(slowMotionText.sample.title, election);
  await go("goBack", start);
  expect(page.url()).toBe(first);
  await go("goForward", election);
  await go("goBack", start);
  await press(startText.lessons, list);
  await press(slowMotionText.sample.title, election);
  await press(lessonListText.title, list);
  await go("goBack", election, list, start);
});
