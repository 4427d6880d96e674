/** The projector view of a live cluster, and the wake lock that it shares with the classroom. */
import type { Page } from "@playwright/test";
import { headerText } from "../../src/app/header/header.text.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, state } from "../support/wire.ts";

test.use({ hasPanel: false, viewport: { width: 1280, height: 720 } });

/** A browser without a screen grants no lock. This one does, and lists each call on `<html>`. */
async function grantWakeLocks(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const calls: string[] = [];
    const note = (call: string): Promise<void> => {
      calls.push(call);
      document.documentElement.dataset["locks"] = calls.join(" ");
      return Promise.resolve();
    };
    const request = (type: string) => note(type).then(() => ({ release: () => note("released") }));
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
  });
}

function setHidden(page: Page, isHidden: boolean): Promise<void> {
  return page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);
}

test("Projector enlarges the live view, and keeps the screen awake", async ({
  page,
  raftglass,
  exporter,
}) => {
  const lastEntries = [{ index: 1, term: 1, kind: "write", label: "x = 7" }];
  const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1, lastEntries };
  exporter.greeting = [state(...FIVE.map((node) => ({ ...node, raft })))];
  await grantWakeLocks(page);
  await raftglass.open(exporter.address);
  await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
  await page.getByRole("menuitemcheckbox", { name: headerText.more.projector }).click();
  await expect(page).toHaveURL(/projector/);
  const name = page.locator(".entry-cell > small").last();
  await expect(name).toHaveCSS("font-size", "25px");
  await expect(name).toBeInViewport();
  expect(await axeFinds(page)).toEqual([]);
  const root = page.locator("html");
  await setHidden(page, true);
  await setHidden(page, false);
  await expect(root).toHaveAttribute("data-locks", "screen released screen");
  await page.keyboard.press("Shift+P");
  await expect(root).toHaveCSS("font-size", "16px");
  await expect(root).toHaveAttribute("data-locks", "screen released screen released");
});

test("a lesson on a projector keeps the screen awake", async ({ page, server }) => {
  await grantWakeLocks(page);
  await page.goto(`${server.page}?projector#lesson=election`);
  await expect(page.locator("html")).toHaveAttribute("data-locks", "screen");
});
