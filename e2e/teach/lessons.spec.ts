/** The lessons in the page: played, answered, led by keys, in view at every size. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { lessonButton } from "../support/find.ts";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { lessonListText, lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { brokenRulesText } from "#classroom/app/broken-rules.text.ts";
import { pictureText } from "#classroom/app/picture/picture.text.ts";

const { onward } = lessonText;

function lesson(page: Page) {
  return page.getByRole("region", { name: lessonText.label, exact: true });
}

/** As if somebody had sent the link. */
async function open(raftglass: Raftglass, place: string): Promise<void> {
  const { page } = raftglass;
  await raftglass.visit(`#lesson=${place}`);
  await expect(lessonButton(lesson(page))).toHaveAttribute("aria-busy", "false");
}

test("a clicker leads from the start page's lesson through all of its steps", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: startText.lesson.start }).press("Enter");
  await expect(page.getByRole("heading", { name: "Lesson 1 Election" })).toBeFocused();
  const main = lessonButton(lesson(page));
  const steps = lesson(page).getByRole("combobox");
  for (let step = 0; step < 6; step++) {
    await expect(steps).toHaveValue(`${step}`);
    await expect(main).toHaveAttribute("aria-busy", "false");
    while ((await main.textContent())?.startsWith(onward.next) === false) {
      const before = await main.textContent();
      await page.keyboard.press("PageDown");
      await expect(main).not.toHaveText(before ?? "");
    }
    await page.keyboard.press("PageDown");
  }

  await expect(page.getByRole("heading", { name: "Lesson 2 Split vote" })).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(page).toHaveURL(/#lesson=election\/return\/end$/);
});

test(
  "a step plays up to its question, and on after the answer",
  { tag: "@smoke" },
  async ({ plain }) => {
    const { page } = plain;
    await open(plain, "old-terms/c");
    const question = lesson(page).getByRole("group", { name: /Is it committed/ });
    await expect(lesson(page).getByText("led term 3")).toBeVisible();
    await expect(question).toBeVisible();
    await expect(
      lesson(page).getByRole("img", { name: /S3, follower, term 4: 1, 2/ }),
    ).toBeVisible();
    await page.keyboard.press("1");
    await expect(lesson(page).getByRole("radio", { name: /^1 Yes/ })).toBeChecked();
    await lesson(page).getByRole("button", { name: onward.chosen }).click();
    await expect(lesson(page).getByText(lessonText.wrongAnswer)).toBeVisible();
    await expect(lesson(page).getByText(/^A leader counts copies only/)).toBeVisible();
    await page.reload();
    await expect(lesson(page).getByText(/^A leader counts copies only/)).toBeVisible();

    await lesson(page).getByRole("button", { name: onward.next }).click();
    await expect(page).toHaveURL(/#lesson=old-terms\/d$/);
    await page.goBack();
    await expect(lesson(page).getByRole("heading", { name: "(c) S1 is back" })).toBeVisible();
    await lesson(page).getByRole("combobox").selectOption({ index: 5 });
    await expect(page).toHaveURL(/#lesson=old-terms\/e$/);
  },
);

test("the browser's Back leads to the step before, and from the first one out", async ({
  plain,
}) => {
  const { page } = plain;
  await plain.open();
  const start = page.url();
  await page.getByRole("button", { name: startText.lesson.start }).click();
  await expect(lesson(page)).toBeVisible();
  const steps = lesson(page).getByRole("combobox");
  await steps.selectOption({ index: 2 });
  await steps.selectOption({ index: 4 });
  await expect(page).toHaveURL(/#lesson=election\/successor$/);
  await page.goBack();
  await expect(steps).toHaveValue("2");
  await page.goBack();
  await expect(steps).toHaveValue("0");
  await page.goBack();
  await expect(page.getByRole("button", { name: startText.lesson.start })).toBeVisible();
  expect(page.url()).toBe(start);
});

test("a lecture leads from a lesson to a run and on, by the keys of a clicker", async ({
  plain,
}) => {
  const { page } = plain;
  const leaderS1 = page.getByLabel(/^S1: leader/);
  await open(plain, "replication/two-down/end");
  await lesson(page).getByRole("button", { name: lessonText.tryIt }).click();
  await expect(lesson(page)).toBeHidden();
  await expect(leaderS1).toBeVisible();
  await expect(page).toHaveURL(/#run=/);
  const run = page.url();
  await page.getByRole("button", { name: "Learn Raft", exact: true }).click();
  const { make, start, runs, chosen } = lessonListText.lecture;
  await page.getByRole("button", { name: make }).click();
  const maker = page.getByRole("region", { name: make });
  await maker.getByRole("checkbox", { name: "A candidate asks for votes" }).press("Space");

  // The run that is open is offered; any other comes by its link.
  await maker.getByRole("group", { name: runs.title }).getByRole("checkbox").press("Space");
  await maker.getByLabel(runs.link).fill("https://example.org");
  await maker.getByRole("button", { name: runs.add }).click();
  await expect(maker.getByRole("alert")).toHaveText(runs.noRun);
  await maker.getByLabel(runs.link).fill(run);
  await maker.getByRole("button", { name: runs.add }).click();
  await expect(maker.getByText(chosen(3), { exact: true })).toBeVisible();
  expect(await axeFinds(page)).toEqual([]);
  await maker.getByRole("link", { name: start }).click();

  await expect(page).toHaveURL(/\?lecture=election\/votes,run\/1,run\/2&run=/);
  await expect(lesson(page).getByText(lessonText.stepOf(1, 3)).first()).toBeVisible();
  await lesson(page).getByRole("combobox").selectOption({ label: "2. Run 1" });
  const lecture = page.getByRole("region", { name: lessonText.lecture.label });
  await expect(lecture).toContainText(lessonText.stepOf(2, 3));
  await expect(leaderS1).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(lecture).toContainText(lessonText.stepOf(3, 3));
  await page.keyboard.press("PageUp");
  await expect(lecture).toContainText(lessonText.stepOf(2, 3));
  await page.keyboard.press("PageUp");
  await expect(lesson(page).getByText(lessonText.stepOf(1, 3)).first()).toBeVisible();
  await page.goBack();
  await expect(lecture).toContainText(lessonText.stepOf(2, 3));
  await page.reload();
  await expect(lecture).toContainText(lessonText.stepOf(2, 3));

  // On a projector a run has no bar, and the clicker leads on.
  await page.goto(page.url().replace("?", "?projector&"));
  await expect(leaderS1).toBeVisible();
  await expect(lecture).toBeHidden();
  await page.keyboard.press("PageUp");
  await expect(lesson(page).getByRole("img", { name: /S2: leader/ })).toBeVisible();
});

test("newcomers begin with what Raft is for", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: startText.lessons }).click();
  await page.getByRole("button", { name: lessonListText.newcomer }).click();
  await expect(page.getByRole("heading", { name: lessonText.introduction.title })).toBeVisible();
  await expect(page.getByRole("img", { name: /café/i })).toHaveCount(2);
  await page.keyboard.press("p");

  for (const { title } of lessonText.introduction.parts) {
    await expect(page.getByRole("heading", { level: 3 })).toContainText(title);
    await page.keyboard.press("PageDown");
  }

  await page.keyboard.press("Escape");
  await page.keyboard.press("PageDown");
  await expect(page.getByRole("heading", { name: "Lesson 1 Election" })).toBeVisible();
});

test("two majorities elect two leaders of one term in modified Raft", async ({ plain }) => {
  const { page } = plain;
  await open(plain, "members/two-leaders/question");
  await expect(lesson(page).getByText(brokenRulesText.mark, { exact: true })).toBeVisible();
  await page.keyboard.press("PageDown");
  const both = /S2: leader, term 2.*S4: leader, term 2/;
  await expect(lesson(page).getByRole("img", { name: both })).toBeVisible();
});

test("P shows a lesson for a projector, with one button, and Esc leaves that", async ({
  plain,
}) => {
  const { page } = plain;
  await open(plain, "old-terms/c/question");
  await page.keyboard.press("p");
  await expect(page).toHaveURL(/\?projector/);
  await expect(lesson(page).getByRole("button")).toHaveCount(1);

  for (const text of [pictureText.index, pictureText.entries.open]) {
    await expect(lesson(page).getByText(text, { exact: true }).first()).toBeVisible();
  }

  await page.reload();
  await expect(lesson(page).getByRole("button")).toHaveCount(1);
  await page.keyboard.press("Escape");
  await expect(
    lesson(page).getByRole("button", { name: lessonListText.title }).last(),
  ).toBeVisible();
  await expect(page).not.toHaveURL(/\?projector/);
});

test("the start page lists all lessons, from the one to go on with", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: startText.lessons }).click();
  await expect(page.getByRole("button", { name: lessonListText.newcomer })).toBeFocused();
  expect(await axeFinds(page)).toEqual([]);
  const list = page.getByRole("dialog", { name: lessonListText.title });
  await expect(list.locator(".lesson-starts > *").first()).toContainText(lessonListText.newcomer);
  await expect(list.getByRole("button", { name: /^\d+\. / })).toHaveCount(11);
  await expect(list.getByRole("region", { name: exerciseText.list })).toBeVisible();
  await page.getByRole("button", { name: /^8. Changing members safely/ }).click();
  await expect(page.getByRole("heading", { name: "Lesson 8 Changing members" })).toBeFocused();

  await test.step("a lesson that does not exist is told in a sentence", async () => {
    await plain.open();
    const address = plain.page.url();
    await plain.page.goto("about:blank");
    await plain.page.goto(`${address}#lesson=%22%3E/x`);
    const alert = plain.page.getByRole("alert");
    await expect(alert).toContainText(
      "There is no lesson “%22%3E”. There are: election, split-vote,",
    );
    await plain.page.goto(`${address}#lesson=election/nothing`);
    await expect(alert).toContainText(
      "no step “nothing” in the lesson election. There are: waiting,",
    );
  });
});

test("on a projector the clicker stops at each paragraph, and L shows the logs", async ({
  page,
  server,
}) => {
  await page.goto(`${server.page}?projector#lesson=replication/two-down`);
  const text = lesson(page).getByRole("status");
  for (const words of [/^All five .* red\.$/, /^S4 and S5 have crashed\.$/, /^A client asked/]) {
    await expect(text).toHaveText(words);
    await expect(lessonButton(lesson(page))).toContainText(lessonText.onward.next);
    await page.keyboard.press("PageDown");
  }

  await expect(lesson(page).getByRole("group")).toBeVisible();
  const visited = await page.evaluate(() => history.length);
  await page.keyboard.press("PageUp");
  await expect(text).toHaveText(/^A client asked/);
  await expect(lesson(page).getByRole("img", { name: /^S1: leader/ })).toBeVisible();
  expect(await page.evaluate(() => history.length)).toBe(visited);
  await page.keyboard.press("l");
  await expect(lesson(page).getByRole("img", { name: /^S1, leader/ })).toBeVisible();
  await expect(lesson(page).getByText(lessonText.clientAt("S1"))).toBeInViewport();

  // Without the projector it plays on by itself; the list of steps leaves the clicker's keys alone.
  await page.keyboard.press("Escape");
  await expect(lesson(page).getByRole("group")).toBeVisible();
  await lesson(page).getByRole("combobox").press("PageDown");
  await expect(page).toHaveURL(/two-down\/end$/);
});

for (const [width, height, theme] of [
  [1_280, 720, "light"],
  [794, 1_123, "light"],
  [390, 844, "dark"],
] as const) {
  test.describe(`${width}x${height}, ${theme}`, () => {
    test.use({ viewport: { width, height }, colorScheme: theme });

    test("question, logs and buttons are in view, and axe finds nothing", async ({ plain }) => {
      const { page } = plain;
      await open(plain, "log-repair/election/question");
      await expect(lessonButton(lesson(page))).toBeInViewport({ ratio: 1 });
      await expect(lesson(page).getByRole("group")).toBeInViewport({ ratio: 1 });
      await expect(lesson(page).getByRole("img", { name: /^top/ })).toBeInViewport({ ratio: 1 });

      const size = await page.evaluate(() => {
        const { scrollWidth, scrollHeight } = document.documentElement;
        return [scrollWidth, scrollHeight];
      });

      expect(size).toEqual([width, height]);
      expect(await axeFinds(page)).toEqual([]);
      await lesson(page).getByRole("button", { name: lessonText.onward.asking }).click();
      await expect(lesson(page).getByText(lessonText.rightAnswer)).toBeVisible();
      expect(await axeFinds(page)).toEqual([]);
    });
  });
}

test("Figure 7 opens in the playground paused, with held timers and whole logs", async ({
  plain,
}) => {
  const { page } = plain;
  await open(plain, "log-repair/term-7/end");
  await lesson(page).getByRole("button", { name: lessonText.tryIt }).click();
  await expect(page.getByRole("checkbox", { name: "Hold election timers" })).toBeChecked();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await page.getByRole("button", { name: "More", exact: true }).click();
  const logs = page.locator(".play-logs > section");
  await expect(logs.locator('[data-index="12"]')).toBeInViewport({ ratio: 0.9 });
  await expect.poll(() => logs.evaluate(({ scrollLeft }) => scrollLeft)).toBeLessThan(2);
});
