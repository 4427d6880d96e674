/** What only the page can open of the samples in released/0.1.0-b and the next release. */
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { toOperatorView } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";

const sample = (name: string): Promise<string> =>
  readFile(
    fileURLToPath(new URL(`../../tests/fixtures/released/0.1.0-b/${name}`, import.meta.url)),
    "utf8",
  );

/** Follows the link of that file, on our own server. */
async function follow(raftglass: Raftglass, file: string): Promise<void> {
  const { page } = raftglass;
  const { search, hash } = new URL(await sample(file));
  await raftglass.open();
  const address = page.url();
  await page.goto("about:blank");
  await page.goto(`${address}${search}${hash}`);
}

test("its links to an exercise and to a lecture open", async ({ page, plain }) => {
  await follow(plain, "link-exercise.txt");
  await expect(page.getByRole("region", { name: exerciseText.label, exact: true })).toContainText(
    "Done at 2.2 s",
  );

  await follow(plain, "link-lecture.txt");
  const steps = page
    .getByRole("region", { name: lessonText.label, exact: true })
    .getByRole("combobox");
  await expect(steps.locator("option")).toHaveCount(3);
  await steps.selectOption({ label: "3. Run 1" });
  await toOperatorView(page);
  await expect(plain.health).toContainText("S3 leads");
});

test("its link to a run opens, and the solved exercise is remembered", async ({ page, plain }) => {
  const stored = JSON.parse(await sample("local-storage.json")) as Record<string, string>;
  const key = "raftglass.exercises";
  await page.addInitScript(
    `if (location.host) localStorage.setItem("${key}", ${JSON.stringify(stored[key])})`,
  );
  await follow(plain, "link-run-of-page.txt");
  await toOperatorView(page);
  await expect(plain.health).toContainText("S3 leads");
  await page.getByRole("button", { name: "Learn Raft", exact: true }).click();
  await expect(page.locator(".exercise-solved")).toHaveText([exerciseText.solved]);
});

test("the links of 0.1.0-c show their caption and their problem", async ({ page, plain }) => {
  await follow(plain, "../0.1.0-c/link-captions.txt");
  await expect(page.locator("body")).toContainText("S1 leads. Café_1 (100%)");
  await follow(plain, "../0.1.0-c/link-with-problems.txt");
  await expect(page.locator("body")).toContainText("disk is full");
});

test("its chosen answer is remembered, and counts once it is checked", async ({ page, plain }) => {
  const stored = JSON.parse(await sample("local-storage.json")) as Record<string, string>;
  const key = "raftglass.lessons";
  await page.addInitScript(
    `if (location.host) localStorage["${key}"] ??= ${JSON.stringify(stored[key])}`,
  );
  await plain.visit("#lesson=election/votes/question");
  await page.getByRole("button", { name: lessonText.onward.chosen }).click();
  await page.reload();
  await expect(page.getByRole("radio", { checked: true })).toHaveAccessibleName(/2 votes/);
  await expect(page.getByRole("option").nth(1)).toContainText("✓");
});
