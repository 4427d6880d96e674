/** The page as an installed app: only a Chromium with windows can install one. */
import { readFile, writeFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { CAPTURE, Command } from "../support/command.ts";
import { source } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ serviceWorkers: "allow" });

/** Resolves when the browser has kept everything. */
async function isStored(page: Page): Promise<void> {
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");
}

/** What Chromium's own protocol tells, and Playwright does not know of. */
interface Installer {
  send(method: "Page.getAppId"): Promise<{ readonly appId?: string }>;
  send(method: "PWA.install", params: { manifestId: string }): Promise<unknown>;
  send(
    method: "PWA.launchFilesInApp",
    params: { manifestId: string; files: readonly string[] },
  ): Promise<unknown>;
}

test("the installed app opens the recording that was double-clicked", async ({
  playwright,
  launchOptions,
  exporter,
}, testInfo) => {
  // An app is installed in a profile, and the usual contexts have none.
  const profile = testInfo.outputPath("profile");
  const context = await playwright.chromium.launchPersistentContext(profile, launchOptions);
  const command = await Command.start("serve", "--port", "0", "--exporter", exporter.address);
  const page = await context.newPage();
  await page.goto(command.page);
  await isStored(page);
  const installer = (await context.newCDPSession(page)) as unknown as Installer;
  const { appId = "" } = await installer.send("Page.getAppId");
  expect(appId).toBe(command.bareAddress);
  await installer.send("PWA.install", { manifestId: appId });
  const file = testInfo.outputPath("mine.ndjson");
  await writeFile(file, await readFile(CAPTURE));
  await installer.send("PWA.launchFilesInApp", { manifestId: appId, files: [file] });
  const sources = async (): Promise<string> =>
    (await Promise.all(context.pages().map((one) => source(one).allTextContents()))).join(" ");
  await expect.poll(sources).toContain("mine.ndjson");
  await context.close();
  await command.stop();
});
