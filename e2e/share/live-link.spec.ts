/** The live link and its QR code: who can join with them, and that nothing else holds the token. */
import { execFileSync } from "node:child_process";
import type { Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { liveLinkText as text, shareText } from "#workbench/app/share/export.text.ts";
import { factsAt, tokenIn } from "#tests/support/server/printed-link.ts";
import { expectAccessible } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { copied, outputsOf, saved, share, sharePanel, svgOf } from "../support/saving.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const commands: Command[] = [];
test.afterEach(() => Promise.all(commands.splice(0).map((command) => command.stop())));

async function start(...words: readonly string[]): Promise<Command> {
  const command = await Command.start(...words, "--port=0", "--export-port=0");
  commands.push(command);
  return command;
}

const dialogOf = (page: Page) => page.getByRole("dialog", { name: text.title });

/** Reads the QR code in a picture of the whole screen, as a camera would. */
async function scan(page: Page): Promise<string> {
  await expect(dialogOf(page).locator("canvas")).toBeVisible();
  const input = await page.screenshot();
  return String(execFileSync("zbarimg", ["-q", "--raw", "png:-"], { input, stdio: "pipe" })).trim();
}

test("a phone watches a relay from the projector's QR code alone", async ({
  page,
  raftglass,
  exporter,
  browser,
}) => {
  const relay = await start("relay", exporter.address, "--host=0.0.0.0");
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await page.emulateMedia({ colorScheme: "dark" });
  await page.goto(`${relay.page}&projector`);
  await expect(raftglass.summary).toContainText("node-1 leads");
  expect(await page.content()).not.toContain(relay.token);
  expect(fetched.join()).not.toContain("QrCode");

  await page.getByRole("button", { name: headerText.more.name }).click();
  await page.getByRole("menuitem", { name: headerText.liveLink }).click();
  const link = await scan(page);
  expect(link).toMatch(/^http:\/\/(?!127\.)[\d.]+:\d+\/\?token=\w+$/);
  await expect(dialogOf(page)).toContainText(link);
  await expect(dialogOf(page).getByRole("button", { name: text.copy })).toBeInViewport({
    ratio: 1,
  });
  await expectAccessible(page, 100, "the live link");

  const context = await browser.newContext({ viewport: { width: 390, height: 664 } });
  const phone = new Raftglass(await context.newPage(), link);
  await phone.page.goto(link);
  await expect(phone.badge).toHaveText("live");
  await expect(phone.health).toContainText("node-1 leads");
  await context.close();

  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toBeHidden();
  await expect(page).toHaveURL(/\/\?projector=?$/);
});

test("the viewer's token is only in the live link, and the owner's in nothing", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { page: printed, token } = await start("relay", exporter.address, "--host=0.0.0.0");
  await page.goto(printed);
  await expect(raftglass.badge).toHaveText("live");

  const link = await copied(page, text.copy);
  const viewerToken = tokenIn(link);
  expect(viewerToken).toMatch(/^[0-9a-f]{32}$/);
  expect(link).not.toContain(token);
  await sharePanel(page).getByRole("button", { name: text.show }).click();
  expect(await scan(page)).toBe(link);
  await page.keyboard.press("Escape");

  // With the texts, the most is shared.
  await sharePanel(page).getByRole("checkbox").check();
  const png = (await saved(page, "image", shareText.image.graphPng)).bytes;
  const outputs = [
    ...(await outputsOf(page)),
    await copied(page, shareText.link.copy),
    await svgOf(page, shareText.image.graphSvg),
    png.toString("latin1"),
    page.url(),
    await page.content(),
  ];
  for (const secret of [token, viewerToken]) {
    expect(outputs.findIndex((output) => output.includes(secret))).toBe(-1);
  }
});

test("a relay on loopback has no QR code, and says what to do", async ({
  page,
  raftglass,
  exporter,
}) => {
  const relay = await start("relay", exporter.address);
  await page.goto(relay.page);
  await expect(raftglass.badge).toHaveText("live");
  const { viewerToken = "" } = await factsAt(relay.page);
  expect(await copied(page, text.copy)).toBe(relay.page.replace(relay.token, viewerToken));
  await expect(page.getByText(text.copiedOwn)).toBeVisible();

  await sharePanel(page).getByRole("button", { name: text.show }).click();
  await expect(dialogOf(page)).toContainText("raftglass … --host 0.0.0.0");
  await expect(dialogOf(page).getByRole("img")).toHaveCount(0);
});

test("a demo on loopback says how to start it for a class", async ({ page }) => {
  const demo = await start("demo", "--no-chaos");
  await page.goto(demo.page);
  await expect(page.locator(".demo-actions")).toBeVisible();
  await copied(page, text.copy);
  await sharePanel(page).getByRole("button", { name: text.show }).click();
  await expect(dialogOf(page)).toContainText("raftglass demo --host 0.0.0.0");
});

test("the link to another exporter lacks the server's token", async ({
  page,
  raftglass,
  exporter,
}) => {
  const demo = await start("demo", "--no-chaos", "--host=0.0.0.0");
  await page.goto(`${demo.page}&exporter=${exporter.address}`);
  await expect(raftglass.badge).toHaveText("live");
  const { searchParams } = new URL(await copied(page, text.copy));
  expect([...searchParams]).toEqual([["exporter", `ws://${exporter.address}/`]]);

  await (await share(page)).getByRole("button", { name: text.show }).click();
  await expect(dialogOf(page)).toContainText(`raftglass relay ${exporter.address} --host 0.0.0.0`);
});
