/** Pausing a lesson, and its questions and key on a phone with the browser's bars. */
import { readFileSync, readdirSync } from "node:fs";
import { clickerText } from "#workbench/app/clicker/clicker.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";

const TRANSCRIPTS = new URL("../../src/classroom/core/lessons/transcripts/", import.meta.url);

function allQuestions(): readonly { readonly place: string; readonly question: string }[] {
  return readdirSync(TRANSCRIPTS).flatMap((file) => {
    const steps = readFileSync(new URL(file, TRANSCRIPTS), "utf8").split("\n\n");
    return steps.flatMap((text) => {
      const [, step, question] = /\[([\w-]+), .*? s\? ([^\n]+)/s.exec(text) ?? [];
      return question === undefined ? [] : { place: file.replace(".txt", `/${step}`), question };
    });
  });
}

test("Space pauses a step, which then plays on to its question", async ({ plain, clock }) => {
  const { page } = plain;
  await plain.visit("#lesson=election/waiting/question");
  await expect(page.getByRole("radio")).toHaveCount(3);
  await clock.stop();
  await page.keyboard.press("r");
  await expect(page.getByRole("button", { name: lessonText.pause })).toBeVisible();
  await page.keyboard.press("Space");
  const resume = page.getByRole("button", { name: lessonText.resume });
  await expect(resume).toBeVisible();
  await clock.pass(10_000);
  await resume.click();
  await expect(page.getByRole("button", { name: lessonText.pause })).toBeVisible();
  await expect(page.getByRole("radio")).toHaveCount(0);

  await expect(async () => {
    await clock.pass(500);
    expect(await page.getByRole("radio").count()).toBe(3);
  }).toPass({ intervals: [50] });

  await expect(page.getByRole("button", { name: lessonText.replay })).toBeVisible();
});

test.describe("at 390x664", () => {
  test.use({ viewport: { width: 390, height: 664 } });

  test("every question is in view with all its answers, and a button opens the key", async ({
    plain,
  }) => {
    const { page } = plain;
    await plain.open();
    const questions = allQuestions();
    expect(questions).toHaveLength(42);

    for (const { place, question } of questions) {
      await page.evaluate((hash) => location.assign(hash), `#lesson=${place}/question`);
      await page.locator(".lesson-onward[aria-busy=false]").waitFor();
      const box = await page.locator("fieldset", { hasText: question }).boundingBox();
      const buttons = await page.locator(".lesson-go").boundingBox();
      const bottom = box === null ? Infinity : box.y + box.height;
      expect.soft(bottom, place).toBeLessThanOrEqual(Math.min(664, buttons?.y ?? 0));
    }

    await page.evaluate(() => location.assign("#lesson=reads/modified/question"));
    await expect(page.getByRole("heading", { name: /reading without asking/ })).toBeVisible();

    // The text comes before the question, and waits to be read.
    await page.getByRole("button", { name: lessonText.back }).click();
    await expect(page.getByText("A client is about to ask")).toBeInViewport({ ratio: 1 });
    await page.getByRole("button", { name: lessonText.onward.next }).click();
    await expect(page.getByRole("radio")).toHaveCount(3);
    await page.getByRole("button", { name: lessonText.key }).click();
    await expect(page.locator(":popover-open")).toContainText(lessonText.kinds.heartbeat);
    expect(await axeFinds(page)).toEqual([]);
  });
});

test("on a projector, ↓ and ↑ step, and a clicker's start button leaves nothing", async ({
  plain,
}) => {
  const { page } = plain;
  await plain.visit("#lesson=election/waiting/question");
  await expect(page.getByRole("radio")).toHaveCount(3);
  const question = new URL(page.url()).hash;
  const place = () => new URL(page.url()).hash;

  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("p");
  await expect(page).toHaveURL(/\?projector/);
  expect(place()).toBe(question);

  await page.keyboard.press("ArrowDown");
  await expect.poll(place).not.toBe(question);
  const answer = place();
  await page.keyboard.press("ArrowUp");
  await expect.poll(place).not.toBe(answer);

  await page.keyboard.press("F5");
  await expect(page.getByText(clickerText.ignoresF5)).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Escape");
  await expect(page.getByText(clickerText.ignoresEscape)).toBeVisible();
  await expect(page).toHaveURL(/\?projector/);
  await page.keyboard.press("Escape");
  await expect(page).not.toHaveURL(/\?projector/);
});
