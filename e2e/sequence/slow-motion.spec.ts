/** An election in slow motion: live, from a link, and the recorded one of real pfsd daemons. */
import type { Page } from "@playwright/test";
import { shareText } from "../../src/app/share/export.text.ts";
import { slowMotionText as text } from "../../src/app/slow-motion/slow-motion.text.ts";
import { readRun } from "../../tests/support/server/exporter-runs.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";

const sentenceOf = (page: Page) => page.locator(".step-sentence");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test.use({ hasPanel: false, permissions: ["clipboard-read", "clipboard-write"] });

test("a clicker steps through a live election, and a link opens at a step @smoke", async ({
  raftglass,
  exporter,
  another,
}) => {
  const { page } = raftglass;
  const [state = "", ...frames] = readRun("pfsd-killed-leader").entries.map((entry) => entry.text);
  exporter.greeting = [state];
  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("host-1 leads");
  await expect(button(page, text.watch)).toHaveCount(0);
  exporter.send(...frames);
  await button(page, text.watch).click();
  await expect(button(page, text.play), "with reduced motion, steps wait").toBeFocused();
  await expect(sentenceOf(page)).toContainText("host-1 goes down.");
  await expect(raftglass.health).toContainText("Now: host-2 leads");
  for (const key of ["PageDown", "ArrowRight", "PageDown", "PageDown", "PageUp"])
    await page.keyboard.press(key);
  await expect(sentenceOf(page)).toContainText("host-3 refuses host-2.");
  await expect(page.locator("[aria-current=step]")).toContainText("+2.440 s");

  await page.goBack();
  await expect(sentenceOf(page)).toHaveCount(0);
  await page.goForward();
  await expect(sentenceOf(page)).toContainText("host-3 refuses host-2.");

  await button(page, "Share…").click();
  await button(page, shareText.link.copy).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain("&step=4#recording=");
  await another.page.goto(await copied());
  await expect(sentenceOf(another.page)).toContainText("host-3 refuses host-2.");

  const hosts = another.page.getByRole("textbox", { name: "Hosts" });
  await hosts.fill(exporter.address);
  await hosts.press("Enter");
  await expect(sentenceOf(another.page), "another source ends the replay").toHaveCount(0);

  await button(page, text.backToLive).click();
  await expect(page).not.toHaveURL(/election=/);
});

test("the start page plays a real election to its winner", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: text.sample.title }).click();
  await page.getByRole("button", { name: "host-3 votes yes" }).click();
  await page.reload();
  await expect(sentenceOf(page)).toContainText("host-2 has 2 of 3: a majority.");
  expect(await axeFinds(page)).toEqual([]);
  await page.keyboard.press("Space");
  await expect(button(page, text.again)).toBeVisible();
  await expect(sentenceOf(page)).toContainText("host-2 leads term 3.");
  await page.keyboard.press("Escape");
  await expect(sentenceOf(page)).toHaveCount(0);
});
