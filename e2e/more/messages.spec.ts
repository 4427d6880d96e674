/** A message in flight, chosen by a click in the picture or by keyboard alone. */
import { type Page } from "@playwright/test";
import { strip, tabTo, withLeader } from "../classroom.ts";
import { expect, test } from "../fixtures.ts";
import type { Raftglass } from "../raftglass.ts";
import { fact, inFlight } from "../find.ts";
import { messageText } from "../../src/app/teach/simulation.text.ts";
import { timeText } from "../../src/app/time/time.text.ts";

/** Clicks on its way from node to node until a message is hit. */
async function clickMessage(raftglass: Raftglass, from: string, to: string): Promise<void> {
  const { page } = raftglass;
  // On a phone the panel below it was scrolled to.
  await raftglass.graph.scrollIntoViewIfNeeded();
  const [start, end] = [await raftglass.pointOf(from), await raftglass.pointOf(to)];
  const found = page.getByRole("region", { name: messageText.label });
  for (let part = 0.1; part < 0.95; part += 0.03) {
    await page.mouse.click(start.x + (end.x - start.x) * part, start.y + (end.y - start.y) * part);
    if (await found.isVisible()) return;
  }
  throw new Error(`there is no message to be hit from ${from} to ${to}`);
}

/** Steps until a message is on its way and well away from both ends: "node-1 → node-3". */
async function messageInFlight(page: Page): Promise<readonly [string, string]> {
  const step = strip(page).getByRole("button", { name: timeText.stepSimulation });
  const list = inFlight(page);
  for (let steps = 0; steps < 40; steps += 1) {
    const before = await list.innerText();
    await step.click();
    // The cluster answers from its worker; each event changes what is on its way, or how long.
    await expect.poll(() => list.innerText(), { intervals: [20] }).not.toBe(before);
    for (const text of await list.getByRole("listitem").allInnerTexts()) {
      const [, from = "", to = "", left = ""] =
        /(node-\d)\s*→\s*(node-\d)\s*(\d+) ms/.exec(text) ?? [];
      if (from !== to && Number(left) > 120 && Number(left) < 620) return [from, to];
    }
  }
  throw new Error("no message is long enough under way");
}

test("on a phone a message is clicked in the picture, read, delayed and dropped", async ({
  page,
  plain,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await withLeader(plain);
  await page.locator("summary", { hasText: "in flight" }).click();
  const [from, to] = await messageInFlight(page);
  await plain.idle();
  await clickMessage(plain, from, to);
  const message = page.getByRole("region", { name: messageText.label });
  // An answer may fly close beside it.
  const ends = await message
    .getByRole("definition")
    .filter({ hasText: /^node-/ })
    .allInnerTexts();
  expect(ends.toSorted()).toEqual([from, to].toSorted());
  await expect(fact(message, "Term")).toContainText("1");
  const arrives = fact(message, messageText.arrives);
  const before = await arrives.innerText();
  await message.getByRole("button", { name: messageText.delay }).click();
  await expect(arrives).not.toHaveText(before);
  await message.getByRole("button", { name: messageText.drop }).click();
  await expect(message).toContainText("no longer in flight");
  await message.getByRole("button", { name: messageText.close }).click();
  await expect(message).toHaveCount(0);
});

test("keyboard alone: a message is opened, delayed and dropped", async ({ page, plain }) => {
  await withLeader(plain);
  const { keyboard } = page;
  await page.getByRole("tab", { name: "Act", exact: true }).focus();
  await tabTo(page, page.locator("summary", { hasText: "in flight" }));
  await keyboard.press("Enter");
  const [from, to] = await messageInFlight(page);
  await page.locator("summary", { hasText: "in flight" }).focus();
  await tabTo(
    page,
    inFlight(page)
      .getByRole("button")
      .filter({ hasText: `${from} → ${to}` })
      .first(),
  );
  await keyboard.press("Enter");
  const message = page.getByRole("region", { name: messageText.label });
  await expect(message).toBeInViewport();
  const arrives = fact(message, messageText.arrives);
  const before = await arrives.innerText();
  await tabTo(page, message.getByRole("button", { name: messageText.delay }));
  await keyboard.press("Enter");
  await expect(arrives).not.toHaveText(before);
  await keyboard.press("Shift+Tab");
  await expect(message.getByRole("button", { name: messageText.drop })).toBeFocused();
  await keyboard.press("Enter");
  await expect(message).toContainText("no longer in flight");
});
