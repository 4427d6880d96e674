/** A teacher's own lesson: captions are written, played from a link, and shown in a frame. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { toOperatorView } from "../support/classroom.ts";
import { playhead } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { captionText } from "#classroom/app/captions.text.ts";
import { moreText } from "#classroom/app/simulation.text.ts";

const SETUP = "!2,('pace':'classroom'),!!0,'time-out-now',1*";
/** S1 leads at a caption; a question follows, S1 crashes, and a last caption ends the run. */
const RUN =
  `${SETUP},!5200000,'crash',1**,5400000,!!5000000,'First'*,` +
  "!5100000,'Second','Who_is_next%3F',!'S2','Nobody_yet'*,1,'Timers_run.'*,!5400000,'Third'**e";

const crash = (page: Page) => page.getByRole("button", { name: /^Crash/ });
const said = (page: Page, text: string) => page.getByText(text, { exact: true });

test("a caption and its question are written by keyboard, kept in the link, and removed", async ({
  plain,
}) => {
  const { page } = plain;
  const { keyboard } = page;
  const words = "<b>S1</b> **leads** 100%_";
  await plain.visit(`#run=${SETUP}*,5000000e`);
  await expect(crash(page)).toContainText("node-1");
  await keyboard.press("m");
  await expect(page.getByLabel(captionText.caption(5_000_000))).toBeFocused();
  await keyboard.type(words);

  for (const text of ["Who?", "S1"]) {
    await keyboard.press("Tab");
    await keyboard.press("Tab");
    await keyboard.type(text);
  }

  await page.getByLabel(captionText.answer(2), { exact: true }).pressSequentially("S2\n");
  await expect(page.getByRole("alert")).toHaveText(captionText.noRightAnswer);
  await page.getByLabel(captionText.isRight(2)).press("Space");
  expect(await axeFinds(page)).toEqual([]);
  await keyboard.press("Enter");
  await expect(crash(page)).toBeVisible();
  await expect(page).toHaveURL(/'S1','S2'\*,1,/);

  await page.reload();
  await expect(said(page, words)).toBeVisible();
  await expect(page.getByRole("group", { name: "Who?" }).getByRole("radio")).toHaveCount(2);
  await expect(crash(page)).toBeHidden();
  expect(await axeFinds(page)).toEqual([]);
  await keyboard.press("m");
  await page.getByRole("button", { name: captionText.remove }).press("Enter");
  await expect(page).toHaveURL(/,5000000e$/);
  await expect(page.getByRole("alert")).toHaveText(captionText.lost(1));

  // A caption in the past reaches the address, too.
  await page.getByRole("slider").press("5");
  await expect(page.getByText(/^This was at/)).toBeVisible();
  await keyboard.press("m");
  await keyboard.type("Earlier on\n");
  await expect(page).toHaveURL(/,5000000,!!\d+,'Earlier_on'\*\*e$/);
});

test("students get a titled lesson with its values and no editor, and Undo", async ({ plain }) => {
  const { page } = plain;
  const button = (name: string) => page.getByRole("button", { name });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await plain.visit(`#run=${RUN.replace("!5200000,", "!4500000,'write',1,'x','C'*,!700000,")}`);
  await button(captionText.edit).click();
  await page.getByLabel(captionText.title).fill("Week 3");
  await button(captionText.done).click();
  await expect(page).toHaveURL(/'Week_3'e$/);
  await button("Share").click();
  await expect(page.getByText(/^For students.*Every link contains the answers/)).toBeVisible();
  await button("Copy link").click();
  await expect(said(page, pageText.copied)).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto("about:blank");
  await page.goto(link);
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  await expect(said(page, lessonText.stepOf(1, 3))).toBeVisible();
  await expect(button(captionText.edit)).toHaveCount(0);
  await page.keyboard.press("m");
  await page.keyboard.press("w");
  await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
  await page.getByRole("button", { name: captionText.undo, exact: true }).click();
  await expect(said(page, "First")).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(said(page, lessonText.stepOf(2, 3))).toBeVisible();
  await expect(button(captionText.choose)).toBeDisabled();
  await expect(said(page, "C").first()).toBeInViewport();
  await expect(page).toHaveURL(/'Third'\*\*,'Week_3','student'e$/);
});

for (const [on, back] of [
  ["PageDown", "PageUp"],
  ["ArrowRight", "ArrowLeft"],
] as const) {
  test(`${on} and ${back} lead through a lecture's runs and their captions`, async ({ plain }) => {
    const { page } = plain;
    const runs = [`${SETUP}*,20000000e`, RUN].map((run) => `&run=${encodeURIComponent(run)}`);

    await plain.visit(
      `?lecture=election/heartbeats,run/1,run/2,election/crash${runs.join("")}` +
        "#lesson=election/heartbeats/end",
    );

    const click = async (key: string, text: string): Promise<void> => {
      await page.keyboard.press(key);
      await expect(said(page, text).first()).toBeVisible();
    };

    const item = (number: number): string => lessonText.stepOf(number, 4);
    await expect(page.locator("[aria-busy=false]")).toBeVisible();
    for (const text of [item(2), "First", "Second"]) await click(on, text);
    await page.keyboard.press("1");
    for (const text of [lessonText.wrongAnswer, "Third", item(4)]) await click(on, text);
    for (const text of ["Third", "Second", "First", item(2), item(1)]) await click(back, text);
  });
}

test("a clicker leads through a lecture's runs in the operator's view", async ({ plain }) => {
  const { page } = plain;
  const runs = [`${SETUP}*,20000000e`, RUN].map((run) => `&run=${encodeURIComponent(run)}`);
  await plain.visit(`?view=both&lecture=run/1,run/2,election/crash${runs.join("")}`);

  const click = async (key: string, item: number, time?: string): Promise<void> => {
    await page.keyboard.press(key);
    await expect(said(page, lessonText.stepOf(item, 3)).first()).toBeVisible();
    if (time !== undefined) await expect(playhead(page)).toHaveText(time);
  };

  await expect(said(page, lessonText.stepOf(1, 3))).toBeVisible();
  await plain.graph.focus();
  await click("ArrowRight", 1);
  await click("PageDown", 2, "00:05.000");
  await click("PageDown", 2, "00:05.100");
  await click("PageUp", 2, "00:05.000");
  await click("PageUp", 1, "00:20.000");
});

test("PageUp returns to the caption that was just left, before the simulator has answered", async ({
  plain,
}) => {
  const { page } = plain;
  // Holds back each request to the simulator, as a busy machine does.
  await page.addInitScript(() => {
    globalThis.Worker = class extends globalThis.Worker {
      override postMessage(message: unknown): void {
        setTimeout(() => super.postMessage(message, []), 1_000);
      }
    };
  });

  const run = encodeURIComponent(`${SETUP}*,5400000,!!5000000,'First'*,!5050000,'Second'**e`);
  await plain.visit(`?view=both&lecture=election/crash,run/1&run=${run}#lesson=run/1`);
  const item = said(page, lessonText.stepOf(2, 2)).first();
  await expect(item).toBeVisible();
  await expect(playhead(page)).toHaveText("00:05.000");
  await page.keyboard.press("PageDown");
  await playhead(page).filter({ hasText: "00:05.050" }).waitFor();
  await page.keyboard.press("PageUp");
  await expect(playhead(page)).toHaveText("00:05.000");
  await expect(item).toBeVisible();
});

test("a clicker passes the introduction without leaving the lecture", async ({ plain }) => {
  const { page } = plain;
  await plain.visit("?lecture=reads/leader,introduction,election/crash#lesson=introduction");
  const introduction = page.getByRole("heading", { name: lessonText.introduction.title });
  await expect(introduction).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(said(page, lessonText.stepOf(3, 3)).first()).toBeVisible();
  await expect(page.getByRole("option").nth(1)).toContainText(lessonText.introduction.title);
  await page.keyboard.press("PageUp");
  await expect(introduction).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(said(page, lessonText.stepOf(1, 3)).first()).toBeVisible();
});

test("PageUp returns to a lecture that was finished", async ({ plain }) => {
  const { page } = plain;
  await plain.visit("?lecture=election/crash#lesson=election/crash/end");
  const finish = page.getByRole("button", { name: lessonText.onward.finish });
  await expect(finish).toHaveAttribute("aria-busy", "false");
  await page.keyboard.press("PageDown");
  await expect(crash(page)).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(finish).toHaveAttribute("aria-busy", "false");
  await page.keyboard.press("PageDown");
  await toOperatorView(page);
  await expect(page.getByRole("button", { name: moreText.back, exact: true })).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(finish).toHaveAttribute("aria-busy", "false");
});

test("a step and a run fit a frame, where Playground brings the actions", async ({ plain }) => {
  const { page } = plain;
  await page.setViewportSize({ width: 640, height: 360 });

  const tryIt = async (): Promise<void> => {
    await expect(page.getByRole("radio").last()).toBeInViewport({ ratio: 1 });
    expect(await axeFinds(page)).toEqual([]);
    await page.getByRole("button", { name: /playground$/i }).press("Enter");
    await expect(crash(page)).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("radio")).toHaveCount(0);
  };

  await plain.visit("?embed#lesson=old-terms/c/question");
  for (const name of [/^S1, leader, term 4: /, /^S5, /]) {
    await expect(page.getByRole("img", { name })).toBeInViewport({ ratio: 1 });
  }

  const visited = await page.evaluate(() => history.length);
  await tryIt();
  expect(await page.evaluate(() => history.length)).toBe(visited);
  await page.getByRole("button", { name: lessonText.back, exact: true }).click();
  await expect(page.getByRole("radio").first()).toBeVisible();

  await plain.visit(`?embed&theme=dark#run=${RUN}`);
  await page.getByRole("button", { name: lessonText.onward.next }).press("Enter");
  await tryIt();
});
