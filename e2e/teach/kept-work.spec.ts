/** A teacher's work outlasts a student's press, another panel, a reload and Back. */
import type { Locator, Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { classroomShareText } from "#workbench/app/share/export.text.ts";
import { lessonListText, lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { givenText } from "#classroom/app/playground/given/given.text.ts";
import { captionText } from "#classroom/app/captions.text.ts";
import { axeFinds } from "../support/axe.ts";
import { moreButton, openGroup, press } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { replayed } from "../support/saving.ts";

const SETUP = "!2,('pace':'classroom'),!!0,'time-out-now',1**";
const CAPTIONS =
  "!!5000000,'First'*,!5100000,'Second'*," +
  "!5200000,'Third','Who_leads%3F',!'S1','S2'*,0,'It_won.'*,!5400000,'Last'**";
const LESSON = `${SETUP},5400000,${CAPTIONS},'Week_3'e`;
const FOR_STUDENTS = LESSON.replace(/e$/, ",'student'e");

const button = (page: Page, name: string): Locator =>
  page.getByRole("button", { name, exact: true });
const said = (page: Page, text: string): Locator => page.getByText(text, { exact: true });
const field = (page: Page, name: string | RegExp): Locator => page.getByRole("textbox", { name });

async function goOnTo(page: Page, text: string): Promise<void> {
  await page.keyboard.press("ArrowRight");
  await expect(said(page, text)).toBeVisible();
}

test("after a student's Write, Undo outlasts a reload, and Back brings the lesson too", async ({
  plain,
}) => {
  const { page } = plain;
  const write = async (): Promise<void> => {
    await page.getByRole("button", { name: /^Write/ }).click();
    await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
    await expect(page).not.toHaveURL(/'Last'/);
  };

  await plain.visit(`#run=${FOR_STUDENTS}`);
  await expect(said(page, "First")).toBeVisible();
  await goOnTo(page, "Second");
  await write();
  await page.goBack();
  await expect(said(page, lessonText.stepOf(2, 4))).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);

  await write();
  await page.reload();
  await expect(page.getByRole("alert")).toHaveText(captionText.lost(2));
  await button(page, captionText.undo).click();
  await expect(said(page, lessonText.stepOf(2, 4))).toBeVisible();
  await page.reload();
  await expect(said(page, lessonText.stepOf(2, 4))).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("a student sees an answer only after choosing, and keeps choice and verdict", async ({
  plain,
}) => {
  const { page } = plain;
  await plain.visit(`#run=${FOR_STUDENTS}`);
  await expect(said(page, "First")).toBeVisible();
  await goOnTo(page, "Second");
  await goOnTo(page, "Third");
  for (const key of ["ArrowRight", "PageDown", "Space", "2"]) await page.keyboard.press(key);
  await expect(page.getByRole("radio").last()).toBeChecked();
  await expect(said(page, "It won.")).toHaveCount(0);

  await page.reload();
  await expect(page.getByRole("radio").last()).toBeChecked();
  await button(page, lessonText.onward.chosen).dblclick();
  await expect(said(page, "It won.")).toBeVisible();

  for (let reloads = 0; reloads < 2; reloads += 1) {
    await page.reload();
    await expect(page.getByText(lessonText.wrongAnswer)).toBeVisible();
    await expect(button(page, lessonText.onward.chosen)).toHaveCount(0);
  }
  await goOnTo(page, "Last");
});

test("on a projector, a clicker passes the questions of a students' link", async ({ plain }) => {
  const { page } = plain;
  await plain.visit(`#run=${FOR_STUDENTS}`);
  await expect(said(page, "First")).toBeVisible();
  await goOnTo(page, "Second");
  await goOnTo(page, "Third");
  await expect(button(page, captionText.choose)).toBeDisabled();

  await page.keyboard.press("p");
  await expect(button(page, lessonText.onward.asking)).toBeEnabled();
  await page.keyboard.press("PageDown");
  await expect(said(page, "It won.")).toBeVisible();
});

test("an unfinished question is named, and waits through More and a reload", async ({ plain }) => {
  const { page } = plain;
  await plain.visit(`#run=${SETUP},5000000e`);
  await expect(button(page, "Crash node-1")).toBeVisible();
  await page.getByRole("button", { name: captionText.add }).click();
  await field(page, /^Question/).fill("Who leads?");
  await field(page, captionText.answer(1)).fill("S1");
  await field(page, captionText.answer(2)).fill("S2");
  await moreButton(page).click();
  await expect(page.getByRole("alert")).toHaveText(captionText.unfinished);
  expect(await axeFinds(page)).toEqual([]);

  await page.reload();
  await button(page, headerText.share).click();
  await expect(page.getByRole("dialog")).toContainText(captionText.notShared(5_000_000));
  await page.keyboard.press("Escape");
  await button(page, captionText.finish).click();
  await expect(field(page, captionText.answer(2))).toHaveValue("S2");
  await page.getByLabel(captionText.isRight(1)).check();
  await button(page, captionText.done).click();
  await expect(page).toHaveURL(/'Who_leads%3F',!'S1','S2'\*,0,/);
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("each tab keeps its own unfinished question, and a new tab finds the last", async ({
  plain,
  context,
}) => {
  const { page } = plain;
  const expectDraft = async (tab: Page, question: string, why: string): Promise<void> => {
    await button(tab, captionText.finish).click();
    await expect(field(tab, /^Question/)).toHaveValue(question);
    await expect(field(tab, captionText.reason)).toHaveValue(why);
  };

  await plain.visit(`#run=${SETUP},5000000e`);
  await expect(button(page, "Crash node-1")).toBeVisible();
  await page.keyboard.press("m");
  await field(page, /^Caption at/).fill("Look");
  await field(page, /^Question/).fill("Of A?");
  await field(page, captionText.answer(1)).fill("S1");
  await expect(page).toHaveURL(/Look/);
  const link = page.url();

  const other = await context.newPage();
  await other.goto(link);
  await expectDraft(other, "Of A?", "");
  await field(other, /^Question/).fill("Of B?");
  await field(page, captionText.reason).fill("Because");
  for (const tab of [page, other]) await tab.reload();
  await expectDraft(page, "Of A?", "Because");
  await expectDraft(other, "Of B?", "");

  // Finishing one draft leaves the other, and that one doesn't cover the finished question.
  await field(other, captionText.answer(2)).fill("S2");
  await other.getByLabel(captionText.isRight(1)).check();
  await button(other, captionText.done).click();
  await page.reload();
  await expectDraft(page, "Of A?", "Because");
  await field(page, captionText.reason).fill("Later");
  await other.reload();
  await expect(other.getByRole("alert")).toHaveCount(0);
  await other.getByRole("button", { name: captionText.edit }).click();
  await expect(field(other, /^Question/)).toHaveValue("Of B?");

  const third = await context.newPage();
  await third.goto(link);
  await expectDraft(third, "Of A?", "Later");
});

test("a lesson that was left is offered by a new playground, and listed under More", async ({
  plain,
}) => {
  const { page } = plain;
  const { left } = captionText;
  const listed = page.getByRole("list", { name: left.list }).getByRole("listitem");
  const learn = async (name: string | RegExp): Promise<void> => {
    await button(page, lessonListText.title).click();
    await page.getByRole("button", { name }).click();
  };

  await plain.visit(`#run=${LESSON}`);
  await expect(said(page, "First")).toBeVisible();
  await page.keyboard.press("m");
  await field(page, captionText.title).fill("Week 4");
  await expect(page.getByRole("heading", { name: "Week 4" })).toBeVisible();
  await learn(/^3\. /);
  await expect(page.getByRole("heading", { name: "Lesson 3" })).toBeVisible();
  await learn(lessonListText.playground.text);
  await expect(said(page, left.name("Week 4"))).toBeVisible();
  expect(await axeFinds(page)).toEqual([]);
  await button(page, left.open).click();
  await expect(said(page, "First")).toBeVisible();
  await expect(page).toHaveURL(/Who_leads.*Last.*Week_4/);

  // The offer ends with the first action. The list outlasts a reload, and has the lesson once.
  await learn(lessonListText.playground.text);
  await expect(button(page, left.open)).toBeVisible();
  await page.getByRole("button", { name: /^Write/ }).click();
  await expect(button(page, left.open)).toBeHidden();
  await page.reload();
  await openGroup(page, "run");
  await expect(listed).toContainText([left.name("Week 4")]);
  await expect(listed).toHaveCount(1);
  await listed.getByRole("button").click();
  await expect(page.getByRole("heading", { name: "Week 4" })).toBeVisible();
  await goOnTo(page, "Second");
});

test("a caption in a lecture is in the address while it is typed, and Back undoes a Write", async ({
  plain,
}) => {
  const { page } = plain;
  await plain.visit(`?lecture=run/1&run=${encodeURIComponent(LESSON)}`);
  await expect(said(page, "First")).toBeVisible();
  await page.getByRole("button", { name: captionText.edit }).click();
  await field(page, /^Caption at/).fill("Changed");
  await expect(page).toHaveURL(/Changed/);
  await page.reload();
  await expect(said(page, "Changed")).toBeVisible();

  await page.getByRole("button", { name: /^Write/ }).click();
  await expect(page.getByRole("alert")).toHaveText(captionText.lost(3));
  await page.keyboard.press("m");
  await field(page, /^Caption at/).fill("Shortened");
  await expect(page).not.toHaveURL(/Last/);
  await page.goBack();
  await expect(said(page, "(1/4)")).toBeVisible();
  await expect(page).toHaveURL(/Changed.*Last/);
});

test("Next in a lecture leaves the next run alone, although the editor is open", async ({
  plain,
}) => {
  const { page } = plain;
  const runs = [LESSON, LESSON.replace("First", "Other")].map(encodeURIComponent);
  await plain.visit(`?lecture=run/1,run/2&run=${runs.join("&run=")}`);
  await expect(said(page, "First")).toBeVisible();
  await page.getByRole("button", { name: captionText.edit }).click();
  await field(page, /^Caption at/).fill("Changed");
  await expect(page).toHaveURL(/Changed/);
  await page.locator(".lecture-run").getByRole("button", { name: lessonText.onward.next }).click();
  await expect(said(page, "Other")).toBeVisible();
  await expect(page).toHaveURL(/Changed.*&run=.*Other/);
});

test("the steps of a lecture and typed logs outlast their panels", async ({ plain }) => {
  const { page } = plain;
  const { make, chosen, clear } = lessonListText.lecture;
  const openMaker = async (): Promise<void> => {
    await button(page, lessonListText.title).click();
    await button(page, make).click();
  };

  await plain.visit(`#run=${SETUP},5000000e`);
  await openMaker();
  for (const place of [2, 0]) await page.getByRole("checkbox").nth(place).check();
  await page.reload();
  await openMaker();
  await expect(page.getByRole("checkbox", { checked: true })).toHaveCount(2);
  await button(page, clear).click();
  await expect(said(page, chosen(0))).toBeVisible();
  await page.keyboard.press("Escape");

  for (const isFirst of [true, false]) {
    await openGroup(page, "cluster");
    await press(page, givenText.open);
    if (isFirst) await field(page, givenText.field).fill("1 1 2");
    await expect(field(page, givenText.field)).toHaveValue("1 1 2");
  }
});

test.describe("a saved file", () => {
  test.use({ expected: /blocked by CORS/ });

  for (const [address, name] of [
    [`#run=${LESSON}`, "Week 3"],
    [`?lecture=run/1&run=${encodeURIComponent(LESSON)}`, lessonListText.ofFile.lecture],
  ] as const) {
    test(`lists “${name}” under Learn Raft`, async ({ plain, page, context }) => {
      await plain.visit(address);
      await expect(said(page, "First")).toBeVisible();
      await button(page, headerText.share).click();
      const download = page.waitForEvent("download");
      await button(page, classroomShareText.file.button).click();
      const { page: disk } = await replayed(context, await download);

      await button(disk, lessonListText.title).click();
      await disk.getByRole("button", { name: /^1\. Election/ }).click();
      await expect(disk.getByRole("heading", { name: "Lesson 1" })).toBeVisible();
      await button(disk, lessonListText.title).click();
      await disk.getByRole("button", { name }).click();
      await expect(said(disk, "First")).toBeVisible();
      await expect(disk.getByRole("button", { name: captionText.edit })).toHaveCount(0);
      await goOnTo(disk, "Second");
    });
  }
});
