/** The classroom as one file: saved from the page, opened from the disk and from a course site. */
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import type { Download, Page } from "@playwright/test";
import { LOOKS, axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { replayed } from "../support/saving.ts";
import { PAGE, SUB_FOLDER, httpServer, staticServer } from "../support/servers.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { classroomShareText as text, shareText } from "#workbench/app/share/export.text.ts";
import { lessonListText } from "#classroom/app/lessons/lessons.text.ts";
import { captionText } from "#classroom/app/captions.text.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"], expected: /blocked by CORS/ });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const dialog = (page: Page) => page.getByRole("dialog", { name: shareText.title });

async function saveFile(page: Page): Promise<Download> {
  const coming = page.waitForEvent("download");
  await button(page, text.file.button).press("Enter");
  return coming;
}

test("a lecture is saved, plays from the disk, and is saved again for a course site", async ({
  plain,
  page,
  context,
}) => {
  await plain.open();
  await button(page, "Contents").click();
  await button(page, lessonListText.lecture.make).click();
  const steps = page.getByRole("dialog").getByRole("checkbox");
  await steps.nth(1).check();
  await steps.nth(0).check();
  await expect(page.getByText(text.link.isLocal("127.0.0.1"))).toBeVisible();

  const { page: disk } = await replayed(context, await saveFile(page));
  await expect(disk.getByRole("main")).toContainText("1 of 2");
  await disk.getByRole("combobox").selectOption({ index: 1 });
  const step = await disk.getByRole("heading", { level: 2 }).innerText();
  await button(disk, headerText.share).press("Enter");
  await button(disk, text.embed.button).press("Enter");
  await expect(dialog(disk)).toContainText(text.link.isLocal("file:"));
  await expect(dialog(disk).getByRole("alert")).toHaveText(text.embed.isLocal("file:"));

  for (const { viewport, colorScheme } of LOOKS) {
    await disk.setViewportSize(viewport);
    await disk.emulateMedia({ colorScheme });
    expect(await axeFinds(disk)).toEqual([]);
  }

  const again = await readFile(await (await saveFile(disk)).path(), "utf8");
  await disk.keyboard.press("Escape");
  await expect(button(disk, headerText.share)).toBeFocused();

  await context.setOffline(false);
  const pages: Record<string, string> = { "week%203/raft.html": again };
  const site = await staticServer(pages);
  const folder = `http://127.0.0.1:${site.port}${SUB_FOLDER}`;
  await page.bringToFront();
  await page.goto(`${folder}week%203/raft.html?download=0`);
  await expect(page.getByRole("heading", { name: step })).toBeVisible();
  await button(page, headerText.share).click();
  await button(page, text.embed.button).click();
  const frame = await page.evaluate(() => navigator.clipboard.readText());
  expect(frame).toMatch(/^<iframe src="[^"]+embed#lesson=[^"]+" .*width="640" height="360">/);
  pages["slides.html"] = `<!doctype html><link rel="icon" href="data:," />${frame}`;
  await page.goto(`${folder}slides.html`);
  await expect(page.frameLocator("iframe").getByRole("radio").first()).toBeAttached();
  await site.close();
});

test("the built folder, opened from the disk, leads to the built file", async ({
  page,
  context,
}) => {
  await context.setOffline(true);
  await page.goto(pathToFileURL(`${PAGE}/index.html`).href);
  await page.getByRole("link", { name: "raftglass-classroom.html" }).click();
  await page.getByRole("button", { name: "Crash S1" }).click();
  const restart = (scope: Page) => scope.getByRole("button", { name: /^Restart/ }).first();
  await expect(restart(page)).toBeVisible();
  await button(page, headerText.share).click();
  const { page: run } = await replayed(context, await saveFile(page));
  await expect(restart(run)).toBeVisible();

  await button(run, "Close the playground").click();
  await run.getByRole("region", { name: "Exercises" }).getByRole("button").first().click();
  await expect(run.getByText("Not yet")).toBeVisible();
  await button(run, "More").click();
  await run.locator("summary", { hasText: "Cluster" }).click();
  await expect(button(run, "Crash all")).toBeVisible();
  await expect(run.getByText(/autopilot|add voter/i)).toHaveCount(0);
});

test("a caption from a link stays text in the file", async ({ plain, page, context }) => {
  const words = '"></script><img src=x onerror=alert(1)>&amp;';
  await plain.open();
  await page.getByRole("button", { name: /Open the playground/ }).click();
  await page.getByRole("button", { name: captionText.add }).click();
  await page.getByRole("textbox", { name: /^Caption at/ }).fill(words);
  await button(page, captionText.done).click();
  await button(page, headerText.share).click();
  const { page: disk } = await replayed(context, await saveFile(page));
  await expect(disk.getByText(words, { exact: true })).toBeVisible();
});

test("the built file plays a real partition to its lost write", async ({ page, context }) => {
  await context.setOffline(true);
  await page.goto(pathToFileURL(`${PAGE}/index.html`).href);
  await page.getByRole("link", { name: "raftglass-classroom.html" }).click();
  await button(page, "Close the playground").click();
  await page.getByRole("button", { name: "Watch a real partition" }).click();
  await page.locator(".step-strip button").last().click();
  await expect(page).toHaveURL(/sample=partition/);
  await page.reload();
  await expect(page.locator(".summary")).toContainText(/lost/);
});

test("the file starts on a site that allows scripts from data: but not from blob:", async ({
  browser,
}) => {
  const file = await readFile(`${PAGE}/../raftglass-classroom.html`);
  const policy = "script-src 'unsafe-inline' data:";

  const site = await httpServer((_request, response) => {
    response.writeHead(200, { "Content-Type": "text/html", "Content-Security-Policy": policy });
    response.end(file);
  });

  // The usual page would fail the test for the blob that is refused.
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${site.port}/`);
  await expect(page.locator("#app")).toContainText("Crash S1");
  await page.close();
  await site.close();
});
