/** The recorded lecture: a clicker alone gives it, wherever the page comes from. */
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { createExporterPage } from "../../src/workbench/app/share/page-file.ts";
import { slowMotionText } from "../../src/workbench/app/slow-motion/slow-motion.text.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ viewport: { width: 1_280, height: 720 } });

const CLASSROOM = pathToFileURL("dist/raftglass-classroom.html").href;
const FIRST = "This is a recording of five real pfsd daemons.";
/** A link to a chapter waits until the whole recording has been read. */
const READING = { timeout: 120_000 };

const sentence = (page: Page) => page.locator(".step-sentence");
const title = (page: Page) => page.locator(".step-dock").getByRole("heading");
const offer = (page: Page) => page.getByRole("button", { name: slowMotionText.lecture.title });

async function click(page: Page, key = "PageDown"): Promise<string> {
  const before = await sentence(page).innerText();
  await page.keyboard.press(key);
  await expect(sentence(page)).not.toHaveText(before);
  return sentence(page).innerText();
}

test("a clicker alone leads from the start page through all chapters", async ({ page, plain }) => {
  test.slow();
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  await plain.visit("");
  await expect(offer(page)).toBeVisible();
  expect(requested.filter((url) => /lecture|quiz/.test(url))).toEqual([]);

  await offer(page).click();
  await expect(sentence(page)).toContainText(FIRST, READING);
  await expect(page).toHaveURL(/sample=lecture/);
  await expect(page.locator(".on-projector")).toBeVisible();
  expect(await axeFinds(page)).toEqual([]);

  const titles = new Set<string>();
  const answers: string[] = [];
  for (let said = ""; !said.includes("the end of the recorded lecture");) {
    const isQuestion = (await title(page).innerText()) === "A question for the class";
    if (!isQuestion) titles.add(await title(page).innerText());
    said = await click(page);
    if (isQuestion) answers.push(said.split(".")[0] ?? "");
  }

  expect([...titles]).toEqual(
    ["A write", "A crash", "A cut", "A restart", "A thaw", "No majority", "Looking back"].map(
      (name, index, all) => `Recording, ${index + 1} of ${all.length}: ${name}`,
    ),
  );
  expect(answers).toEqual(["Yes", "Yes", "G stays", "Yes", "No", "No", "No"]);

  await page.keyboard.press("PageDown");
  await expect(page.getByRole("status").getByText("The lecture ends here.").first()).toBeVisible();
});

test("a link opens a chapter's step, and neither Esc nor going back loses the place", async ({
  page,
  plain,
}) => {
  test.slow();
  await plain.visit("?sample=lecture&write=11-3&step=1");
  await expect(sentence(page)).toContainText("write W as entry 11", READING);
  await expect(title(page)).toContainText("A cut");

  await page.keyboard.press("Escape");
  await expect(page.locator(".step-dock")).toHaveCount(0);
  await expect(page).toHaveURL(/sample=lecture/);
  await page.keyboard.press("PageDown");
  await expect(sentence(page)).toContainText("write W as entry 11");

  expect(await click(page, "PageUp")).toContain("We cut off the leader");
  expect(await click(page, "PageUp")).toContain("host-2 leads term 3");
});

test("the classroom file offers it, and plays it without a server", async ({ page }) => {
  test.slow();
  await page.goto(CLASSROOM);
  await page.getByRole("button", { name: "Close the playground" }).click();
  await offer(page).click();
  await expect(sentence(page)).toContainText(FIRST, READING);
  expect(await click(page)).toContain("We make a folder");
});

test("a daemon's page doesn't offer it, and says so to a link", async ({ page, plain }) => {
  const html = await createExporterPage((path) => readFile(`dist/page/${path}`, "utf8"));
  const body = await html.text();
  await page.route(/sample=lecture/, (route) => route.fulfill({ contentType: "text/html", body }));

  await plain.visit("?sample=lecture");
  await expect(page.getByText(slowMotionText.noLecture)).toBeVisible();
  await expect(page.getByRole("button", { name: slowMotionText.sample.title })).toBeVisible();
  await expect(offer(page)).toHaveCount(0);
});
