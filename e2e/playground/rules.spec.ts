/** The panel of rules: stepping through decisions, links to them, and questions. */
import type { Page } from "@playwright/test";
import { LOOKS, axeFinds } from "../support/axe.ts";
import { moreButton } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { replayed } from "../support/saving.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { classroomShareText } from "#workbench/app/share/export.text.ts";
import { rulesText as text } from "#classroom/app/playground/rules/rules.text.ts";
import { briskCluster } from "#classroom/core/exercises/index.ts";
import { LESSONS, planLesson } from "#classroom/core/lessons/index.ts";
import { type Run, encodeRun, seconds } from "#classroom/core/simulation/index.ts";

const panel = (page: Page) => page.getByRole("region", { name: text.label });
const title = (page: Page) => panel(page).getByRole("heading");
const deciding = (page: Page) => panel(page).locator("[data-deciding=true]");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** S1 stands. S2's log ends in a later term, and S3's conflicts with S1's at index 8. */
const ELECTION: Run = {
  setup: briskCluster(1, {
    voters: 3,
    holdsTimers: true,
    logs: [
      [1, 1, 1, 1, 1, 1, 1, 2],
      [1, 1, 1, 1, 1, 1, 1, 2, 3],
      [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1],
    ],
  }),
  actions: [{ at: 1_000, action: { type: "time-out-now", node: 1 } }],
  until: 1_000,
};

function figure8(stepId: string): Run {
  const planned = LESSONS.filter(({ id }) => id === "old-terms")
    .flatMap((lesson) => planLesson(lesson).steps)
    .find(({ step }) => step.id === stepId);
  if (planned === undefined) throw new Error(`Figure 8 has no step ${stepId}.`);
  return planned.run;
}

/** Presses Back or Next until the panel's text matches. Returns the titles that were left. */
async function stepUntil(page: Page, name: string, wanted: RegExp): Promise<string[]> {
  const titles: string[] = [];
  await expect(title(page)).toBeVisible();
  while (!wanted.test((await panel(page).textContent()) ?? "")) {
    const before = (await title(page).textContent()) ?? "";
    titles.push(before);
    await panel(page).getByRole("button", { name }).press("Enter");
    await expect(title(page)).not.toHaveText(before);
  }
  return titles;
}

/** Takes the same way in the other direction, by key. */
async function retrace(page: Page, key: string, titles: readonly string[]): Promise<void> {
  for (const each of titles.toReversed()) {
    await page.keyboard.press(key);
    await expect(title(page)).toHaveText(each);
  }
}

test("a refused vote and a rejected append, forwards and backwards", async ({ plain, page }) => {
  await plain.visit(`#run=${encodeRun(ELECTION)}`);
  await button(page, "Rules").click();
  await expect(title(page)).toContainText("S1 timed out");
  await expect(panel(page)).toContainText("No earlier decision.");

  const toVote = await stepUntil(page, text.next, /S2 got S1’s RequestVote/);
  await expect(deciding(page)).toHaveText("✗lastLogTerm ≥ own last term? 2 < 3§5.4.1");
  await expect(panel(page)).toContainText("Reply: voteGranted = false, term = 4.");
  await expect(panel(page)).toContainText("Its election timer was not restarted.");
  await expect(page.locator(".ring-server.deciding")).toContainText("S2");

  const toAppend = await stepUntil(page, text.next, /S3 got S1’s AppendEntries/);
  await expect(deciding(page)).toContainText("prevLogTerm? index 8: 1 ≠ 2");
  await expect(panel(page)).toContainText("Reply: success = false, term = 4.");
  const mark = page.getByRole("img", { name: /^S3/ }).locator(".compared-entry");
  await expect(mark).toBeInViewport({ ratio: 0.9 });

  const toEnd = await stepUntil(page, text.next, /Nothing more happens for now/);
  await expect(button(page, text.next)).toBeDisabled();
  await retrace(page, "k", [...toVote, ...toAppend, ...toEnd]);

  await button(page, "Choose S3").click();
  await expect(title(page)).toBeHidden();
  await page.keyboard.press("j");
  await expect(deciding(page)).toContainText("votedFor → S1");
});

test("the ring shows what the line in view sends", async ({ plain, page }) => {
  const leaving = page.locator(".unsent-messages .message");
  const inFlight = page.locator(".ring-picture > .moving-parts .message");
  await plain.visit(`?rules=1000-1#run=${encodeRun({ ...ELECTION, until: seconds(5) })}`);
  await expect(deciding(page)).toContainText("Ask the others for their votes");
  await expect(leaving).toHaveCount(2);
  await expect(inFlight).toHaveCount(0);

  await stepUntil(page, text.next, /S2 got S1’s RequestVote/);
  await expect(leaving.locator(".vote-mark").first()).toBeVisible();

  await page.keyboard.press("e");
  await expect(leaving, "without the rules, the ring shows only the network").toHaveCount(0);
});

test("Figure 8: an old entry on a majority is not committed", async ({ plain, page }) => {
  await plain.visit(`?rules#run=${encodeRun(figure8("e"))}`);
  await expect(title(page)).toContainText(/ago|just now/);
  const titles = await stepUntil(page, text.previous, /✓matchIndex ≥ N.*✗log\[N\]/);
  await expect(deciding(page)).toHaveText("✗log[N].term = currentTerm? 2 ≠ 4§5.4.2");
  await expect(panel(page)).toContainText("commitIndex stays");
  await retrace(page, "j", titles.slice(1));
  await stepUntil(page, text.previous, /→Commit and apply/);
  await expect(panel(page)).toContainText("commitIndex is now 3.");
});

test("Figure 8 without its rule names the broken rule, and fits every screen", async ({
  plain,
  page,
}) => {
  await plain.visit(`?rules#run=${encodeRun(figure8("modified"))}`);
  await button(page, "Choose S1").click();
  await expect(title(page)).toContainText(/^S1/);
  await stepUntil(page, text.previous, /Broken rule “Commits old terms by counting”/);

  for (const { viewport, colorScheme } of LOOKS) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    expect(await axeFinds(page)).toEqual([]);
  }

  const result = panel(page).getByText("commitIndex is now 2.");
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(result).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(result).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".ring-server.deciding .term")).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.keyboard.press("p");
  await expect(page.locator(".projected")).toBeVisible();
  await expect(result).toBeInViewport({ ratio: 1 });
});

test("a link and the classroom file open at the decision in view", async ({
  plain,
  page,
  context,
}) => {
  await plain.visit(`?rules=1000-1#run=${encodeRun({ ...ELECTION, until: seconds(5) })}`);
  await expect(title(page)).toContainText("S1 timed out");
  await page.keyboard.press("j");
  await expect(page).toHaveURL(/rules=\d{6}-1#/);
  const shown = (await title(page).textContent()) ?? "";
  await page.reload();
  await expect(title(page)).toHaveText(shown);
  await expect(page).toHaveURL(/rules=\d{6}-1#/);

  await button(page, headerText.share).click();
  const download = page.waitForEvent("download");
  await button(page, classroomShareText.file.button).click();
  const { page: disk } = await replayed(context, await download);
  await expect(title(disk)).toHaveText(shown);
  await stepUntil(disk, text.next, /→Become the leader/);
  await disk.keyboard.press("e");
  await expect(disk).not.toHaveURL(/rules=/);
});

test("neither Next nor a link passes an open question", async ({ plain, page }) => {
  const question = { question: "Will S2 vote?", choices: ["Yes", "No"], answer: 1, because: "" };
  const captions = [
    { at: 1_000, text: "S1 stands." },
    { at: 100_000, text: "", question },
  ];

  const run = encodeRun({ ...ELECTION, until: seconds(5), captions });
  await plain.visit(`?rules#run=${run}`);
  await expect(panel(page)).toContainText(text.questionNext);
  await page.keyboard.press("j");
  await expect(page.getByText(question.question)).toBeVisible();
  await page.keyboard.press("e");
  await page.keyboard.press("j");
  await expect(panel(page)).toBeHidden();
  await expect(page.getByText(question.question)).toBeVisible();

  await plain.visit(`?rules=${seconds(4)}#run=${run}`);
  await expect(page.getByText(question.question)).toBeVisible();
  await expect(panel(page)).toBeHidden();
});

test("on a phone, More opens the rules, and an action shows its own", async ({ plain, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await plain.visit(`#run=${encodeRun({ ...ELECTION, until: seconds(5) })}`);
  await moreButton(page).click();
  await button(page, "Rules").click();
  await stepUntil(page, text.previous, /→Commit and apply/);
  await page.keyboard.press("w");
  await expect(title(page)).toContainText("S1 got a client’s write");
});

test("looking back into an exercise's opening counts, but acting there doesn't", async ({
  plain,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await plain.visit("#exercise=another-leader");
  await button(page, "Rules").click();
  await stepUntil(page, text.previous, /→Commit and apply/);
  await expect(page.locator(".exercise-verdict.open")).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press("c");
  await expect(page.locator(".exercise-verdict.refused")).toBeVisible();
});

test("the dock's labels are whole on a large screen, and the projector's dock opens the rules", async ({
  plain,
  page,
}) => {
  const cutOff = () =>
    page
      .locator(".playground-dock :is(.button, .ellipsis)")
      .evaluateAll((all) =>
        all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
      );

  await page.setViewportSize({ width: 1920, height: 1080 });
  await plain.visit(`#run=${encodeRun({ ...ELECTION, until: seconds(5) })}`);
  await button(page, "Choose S1").click();
  expect(await cutOff()).toEqual([]);
  await button(page, "Cut off S1").click();
  await button(page, "Crash S1").click();
  await expect(button(page, "Restart S1").last()).toBeVisible();
  await page.keyboard.press("p");
  await page.locator(".projected").getByRole("button", { name: "Rules" }).click();
  await expect(title(page)).toBeVisible();
  expect(await cutOff()).toEqual([]);
});
