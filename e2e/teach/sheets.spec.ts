/** The sheets of the lessons, printed by Chromium into PDF files. */
import { type Page } from "@playwright/test";
import {
  lessonListText,
  lessonSheetText,
  lessonText,
} from "#classroom/app/lessons/lessons.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { expect, test } from "../support/fixtures.ts";

/** In pixels, without the margins of sheet.css. */
const PAPERS = [
  ["A4", 688, 1_016],
  ["Letter", 710, 950],
] as const;
const MINUTE = 60_000;

interface Heading {
  /** As PDF writes it, in parentheses. */
  readonly title: string;
  /** From 0. */
  readonly page: number;
}

/** The headings of a PDF file of Chromium, whose outline is plain text. */
function headingsOf(pdf: Buffer): {
  readonly headings: readonly Heading[];
  readonly pages: number;
} {
  const text = pdf.toString("latin1");
  const kids = /\/Kids \[([^\]]*)\]/.exec(text)?.[1] ?? "";
  const pages = [...kids.matchAll(/(\d+) 0 R/g)].map(([, id]) => id);
  const entries = text.matchAll(/\/Title (.*?)\s\/Dest \[(\d+) 0 R/gs);
  const headings = [...entries].map(([, title = "", id]) => ({ title, page: pages.indexOf(id) }));
  return { headings, pages: pages.length };
}

async function chooseLesson(page: Page, id: string): Promise<void> {
  await page.getByLabel(lessonSheetText.lesson, { exact: true }).selectOption(id);
  await expect(page).toHaveURL(new RegExp(`#lesson=${id}/sheet$`));
}

test("a lesson and the list of lessons lead to a sheet, and that back", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: startText.lesson.start }).click();
  const lesson = page.getByRole("region", { name: lessonText.label, exact: true });
  await lesson.getByRole("button", { name: lessonSheetText.print }).click();
  await expect(page.getByRole("heading", { name: lessonSheetText.answers })).toBeVisible();
  await page.getByRole("button", { name: lessonSheetText.leave }).click();
  await lesson.getByRole("button", { name: lessonListText.title }).last().click();
  await page.getByRole("button", { name: lessonSheetText.openAll }).click();
  await expect(page.getByRole("heading", { name: "Election", exact: true })).toBeVisible();

  // The step after the first question opens with its answer.
  await expect(page.locator(".sheet-part").nth(1)).toContainText("S2 became a candidate");
  await expect(page.locator(".sheet-part").nth(1)).not.toContainText("ran out first");
});

test("no picture or caption shows the answer to a question on its page", async ({ plain }) => {
  const { page } = plain;
  await plain.visit("#lesson=reads/sheet");

  // The leader's heartbeats are the answer, and so is the lesson's summary.
  await expect(page.locator(".sheet-part").first().locator(".ring-server")).toHaveCount(5);
  await expect(page.locator(".sheet .message")).toHaveCount(0);
  await expect(page.locator(".sheet")).not.toContainText("has to ask before it answers");
  await chooseLesson(page, "split-vote");

  // The second picture has five candidates, and the first question asks how many there will be.
  const { headings } = headingsOf(await page.pdf({ format: "A4", outline: true, tagged: true }));
  const pageOf = (words: string) => headings.find(({ title }) => title.includes(words))?.page;
  expect([pageOf("Five timers run out"), pageOf("The election of term 1")]).toEqual([0, 1]);
});

for (const [format, width, height] of PAPERS) {
  test(`on ${format}, answers have a page of their own, and nothing is cut off`, async ({
    plain,
  }) => {
    test.setTimeout(2 * MINUTE);
    const { page } = plain;
    await page.setViewportSize({ width, height });
    await plain.open();
    await page.goto(`${page.url()}#lesson=election/sheet`);
    const lessons = page.getByLabel(lessonSheetText.lesson, { exact: true }).locator("option");
    await expect(lessons).toHaveCount(11);
    const ids = await lessons.evaluateAll((all) => all.map((one) => one.getAttribute("value")));
    for (const id of ids) {
      await chooseLesson(page, id ?? "");
      const pdf = await page.pdf({ format, outline: true, tagged: true });
      const { headings, pages } = headingsOf(pdf);
      const answers = headings.filter(({ title }) => title === `(${lessonSheetText.answers})`);
      expect(answers, id ?? "").toMatchObject([{ page: pages - 1 }]);
      const others = headings.filter((heading) => !answers.includes(heading));
      expect(others).toHaveLength((await page.locator(".sheet :is(h1, h2, h3)").count()) - 1);
      for (const other of others) expect(other.page, other.title).toBeLessThan(pages - 1);

      await page.emulateMedia({ media: "print" });
      const cutOff = await page.locator(".sheet").evaluate((sheet, highest) => {
        const { left, right } = sheet.getBoundingClientRect();
        return [...sheet.querySelectorAll("*")]
          .filter((element) => {
            const box = element.getBoundingClientRect();
            const isPart = element.matches(".sheet-part, .sheet-answers");
            return box.left < left - 1 || box.right > right + 1 || (isPart && box.height > highest);
          })
          .map((element) => `${element.getAttribute("class")} ${element.textContent}`);
      }, height);

      expect(cutOff, id ?? "").toEqual([]);
      await page.emulateMedia({ media: null });
    }
  });
}
