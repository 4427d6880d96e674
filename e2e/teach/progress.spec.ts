/** A student's progress: saved as it is made, safe from going back, and shared by all tabs. */
import type { Locator, Page } from "@playwright/test";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { lessonListText, lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { LESSONS } from "#classroom/core/lessons/index.ts";
import { axeFinds } from "../support/axe.ts";
import { playButton } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

const { onward } = lessonText;
const main = (page: Page): Locator => page.locator(".lesson-onward");
const card = (page: Page, number: number): Locator => page.locator(".lesson-card").nth(number - 1);
const button = (page: Page, name: string): Locator => page.getByRole("button", { name });

const openList = (page: Page): Promise<void> =>
  page.getByRole("button", { name: lessonListText.title, exact: true }).click();

const storedAnswers = (page: Page): Promise<unknown> =>
  page.evaluate(() => JSON.parse(localStorage.getItem("raftglass.lessons") ?? "{}") as unknown);

async function openQuestion(page: Page, address: string, step: string): Promise<void> {
  await page.goto(`${address}#lesson=${step}/question`);
  await expect(main(page)).toHaveAttribute("aria-busy", "false");
  await expect(page.getByRole("radio").first()).toBeEnabled();
}

async function check(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await button(page, onward.chosen).click();
}

test("all eleven lessons at a brisk pace end as done, with the right scores", async ({ plain }) => {
  test.slow();
  const { page } = plain;
  await plain.visit("#lesson=election");
  const scores: string[] = [];
  let asked = 0;

  // No step gets the time to play. Every third answer is wrong.
  for (const { steps } of LESSONS) {
    const questions = steps.filter(({ prediction }) => prediction !== undefined).length;
    let right = 0;
    for (const { title, prediction } of steps) {
      await expect(page.getByRole("heading", { level: 2, name: title, exact: true })).toBeVisible();
      // Looking and pressing are one task of the page, so the step can't end between them.
      await main(page).evaluate((next: HTMLElement, skip) => {
        if (next.textContent.startsWith(skip)) next.click();
      }, onward.playing);

      if (prediction !== undefined) {
        asked += 1;
        const miss = asked % 3 === 0 ? 1 : 0;
        right += 1 - miss;
        await page.keyboard.press(
          `${((prediction.answer + miss) % prediction.choices.length) + 1}`,
        );
        await page.keyboard.press("ArrowRight");
      }
      await page.keyboard.press("ArrowRight");
    }
    scores.push(`${lessonListText.finished} ${lessonListText.right(right, questions)}`);
  }

  await expect(page.locator(".lesson")).toHaveCount(0);

  await page.goto("about:blank");
  await plain.visit("#lesson=election");
  await openList(page);
  expect([scores.length, asked]).toEqual([11, 42]);
  await expect(page.locator(".lesson-far")).toHaveText(scores);
  expect(await axeFinds(page)).toEqual([]);
});

for (const [width, height, query] of [
  [1_280, 720, ""],
  [390, 664, ""],
  [1_280, 720, "?projector"],
] as const) {
  test(`hurrying on forfeits no question at ${width}x${height}${query}`, async ({ plain }) => {
    const { page } = plain;
    const show = button(page, onward.asking);
    await page.setViewportSize({ width, height });
    await plain.visit(`${query}#lesson=election/waiting`);
    await expect(main(page)).toHaveAttribute("aria-busy", "false");
    const skip = await main(page).boundingBox();
    if (skip === null) throw new Error("The main button is not drawn.");

    const press = () => page.mouse.click(skip.x + skip.width - 10, skip.y + skip.height / 2);
    await expect.poll(() => press().then(() => show.isVisible())).toBe(true);
    await press();
    if (query === "") await page.keyboard.press("ArrowRight");
    await expect(page.getByRole("radio").first()).toBeEnabled();
    expect(JSON.stringify(await storedAnswers(page))).not.toContain("waiting");

    await show.scrollIntoViewIfNeeded();
    const box = await show.boundingBox();
    expect(box && (box.y + box.height <= skip.y || box.x + box.width <= skip.x)).toBe(true);
    await show.click();
    await expect(page.locator(".because")).toBeVisible();
  });
}

test("a double click checks an answer once, and goes on by one step", async ({ page, server }) => {
  await openQuestion(page, server.page, "election/waiting");
  await page.keyboard.press("3");
  await main(page).dblclick();
  await expect(page.locator(".because")).toBeVisible();
  await expect(page).toHaveURL(/waiting\/end$/);
  await main(page).dblclick();
  await expect(page).toHaveURL(/election\/votes$/);
});

test("both clicks of a double click on Back count", async ({ page, server }) => {
  const back = button(page, lessonText.back);
  const after = async (press: () => Promise<void>): Promise<string> => {
    await page.goto("about:blank");
    await openQuestion(page, server.page, "election/return");
    await press();
    await expect(main(page)).toHaveAttribute("aria-busy", "false");
    return page.url();
  };

  const twoBack = await after(() => back.click().then(() => back.click()));
  expect(await after(() => back.dblclick())).toBe(twoBack);
});

test("going back changes no score, but a lesson can be started afresh", async ({
  page,
  server,
}) => {
  await openQuestion(page, server.page, "election/waiting");
  await check(page, "1");
  await expect(page.getByText(lessonText.wrongAnswer)).toBeVisible();
  const first = await storedAnswers(page);

  await page.keyboard.press("ArrowLeft");
  await check(page, "3");
  await expect(page.getByText(lessonText.firstCounts)).toBeVisible();

  // Neither Back nor a link to a solution uses up a question.
  await page.goto(`${server.page}#lesson=split-vote`);
  await expect(page.getByRole("heading", { name: "Lesson 2" })).toBeVisible();
  await page.keyboard.press("ArrowLeft");
  await expect(page).toHaveURL(/election\/return\/question$/);
  await page.goto(`${server.page}#lesson=election/votes/end`);
  await expect(page.locator(".because")).toBeVisible();
  expect(await storedAnswers(page)).toEqual(first);

  const afresh = async (): Promise<void> => {
    await openList(page);
    await button(page, lessonListText.afresh).click();
    await expect(page).toHaveURL(/election\/waiting$/);
  };

  await afresh();
  await openList(page);
  await expect(card(page, 1)).toContainText(lessonListText.length(4, 6));
  await button(page, lessonListText.restore).dblclick();
  expect(await storedAnswers(page)).toEqual(first);
  await page.keyboard.press("Escape");

  await afresh();
  await openQuestion(page, server.page, "election/waiting");
  await expect(page.getByRole("radio", { checked: true })).toHaveCount(0);
  await check(page, "3");
  await expect(page.getByText(lessonText.rightAnswer)).toBeVisible();
  await expect(page.getByText(lessonText.firstCounts)).toHaveCount(0);
  expect(await storedAnswers(page)).not.toEqual(first);
});

test("two tabs add to the same progress, and what is cleared stays cleared", async ({
  page,
  context,
  server,
}) => {
  const other = await context.newPage();
  await openQuestion(page, server.page, "election/waiting");
  await openQuestion(other, server.page, "election/waiting");
  await check(page, "1");
  await openList(page);

  // The other tab still shows its own question, and a second answer doesn't count.
  await expect(other.getByRole("option").first()).toContainText("✓");
  await expect(other.getByRole("radio", { checked: true })).toHaveCount(0);
  await check(other, "3");
  await expect(other.getByText(lessonText.firstCounts)).toBeVisible();

  await openQuestion(other, server.page, "replication/two-down");
  await check(other, "1");
  await expect(card(page, 3)).toContainText(/1 of \d steps/);
  await expect(card(page, 1)).toContainText(lessonListText.progress(1, 6));

  await button(page, `${lessonListText.afresh}: Election`).click();
  await expect(page).toHaveURL(/election\/waiting$/);
  await openQuestion(other, server.page, "old-terms/c");
  await check(other, "1");
  await expect
    .poll(() => storedAnswers(page))
    .toMatchObject({ finished: ["replication/two-down", "old-terms/c"] });
});

test("exercises that two tabs solve stay solved, and a reload keeps “Done”", async ({
  page,
  context,
  server,
}) => {
  const other = await context.newPage();
  const verdict = (tab: Page): Locator => tab.locator(".exercise-verdict");
  await page.goto(`${server.page}#exercise=another-leader`);
  await other.goto(`${server.page}#exercise=two-leaders`);
  for (const tab of [page, other]) await expect(verdict(tab)).toContainText("Not yet");

  await button(page, "Choose S3").click();
  await button(page, "Time out S3").click();
  await playButton(page).click();
  await expect(verdict(page)).toContainText("Done at");
  await page.reload();
  await expect(verdict(page)).toContainText("Done at");
  await openList(page);

  await button(other, "Cut off S1").click();
  await playButton(other).click();
  for (const key of [">", ">"]) await playButton(other).press(key);
  await expect(page.locator(".exercise-solved")).toHaveText([
    exerciseText.solved,
    exerciseText.solved,
  ]);
});

test("a solution comes back, in any tab, and an exercise that was done without one stays done", async ({
  page,
  context,
  server,
}) => {
  const verdict = (tab: Page): Locator => tab.locator(".exercise-verdict");
  const solution = page.getByRole("status").filter({ hasText: "Done at" });
  await page.goto(`${server.page}#exercise=another-leader`);
  await page.evaluate(() => localStorage.setItem("raftglass.exercises", '["another-leader"]'));
  await page.reload();
  await expect(verdict(page)).toContainText(exerciseText.noSolution);

  await button(page, "Choose S3").click();
  await button(page, "Time out S3").click();
  await playButton(page).click();
  const done = await solution.innerText();
  await button(page, exerciseText.leave).click();

  const other = await context.newPage();
  await other.goto(`${server.page}#lesson=election`);
  for (const tab of [page, other]) {
    await openList(tab);
    await button(tab, `Another leader ${exerciseText.solved}`).click();
    await expect(verdict(tab)).toContainText(done);
    await expect(button(tab, exerciseText.handIn)).toBeVisible();
  }

  await button(other, exerciseText.beginAgain).click();
  await expect(verdict(other)).toContainText("Not yet");
  await expect(verdict(other)).not.toContainText(exerciseText.noSolution);
  await button(other, exerciseText.solution).click();
  await expect(verdict(other)).toContainText(done);
});

test("the list says so if progress can't be saved, and keeps it for the visit", async ({
  page,
  server,
}) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  for (const step of ["election/waiting", "election/votes"]) {
    await openQuestion(page, server.page, step);
    await check(page, "1");
  }

  await openList(page);
  await expect(card(page, 1)).toContainText(lessonListText.progress(2, 6));
  await expect(page.getByRole("alert")).toHaveText(lessonListText.notSaved);
});
