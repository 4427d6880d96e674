/** Cards are rendered again only when they change, and yet always look like those of a new list. */
import type { Locator, Page } from "@playwright/test";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { node, nodechange } from "../support/wire.ts";

const cards = (page: Page): Locator =>
  page.getByRole("list", { name: incidentsText.list }).locator("> li");

/** The cards' markup, without the ids that React hands out and the empty styles that it leaves. */
const markup = (page: Page): Promise<string[]> =>
  cards(page).evaluateAll((all) =>
    all.map((card) => card.outerHTML.replaceAll(/_r_\w+_| style=""/g, "")),
  );

/** Says which cards are new, or were rendered since the last call: React then gives them new props. */
const rendered = (page: Page): Promise<boolean[]> =>
  cards(page).evaluateAll((all) =>
    all.map((card) => {
      const [, props] = Object.entries(card).find(([key]) => key.startsWith("__reactProps")) ?? [];
      const isNew = props === undefined || props !== Reflect.get(card, "seenProps");
      Reflect.set(card, "seenProps", props);
      return isNew;
    }),
  );

test("a card is rendered again when what it shows changes, and only then", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  const change = (number: number, role: string): string => nodechange("update", node(number, role));
  const failOver = async (from: number): Promise<void> => {
    exporter.send(later(2_000), change(from, "inactive"), later(500), change(from + 1, "leader"));
    exporter.send(later(100), change(from, "follower"), later(2_000));
    await expect(cards(page).first()).toContainText(toldWin(`node-${from + 1}`));
  };

  const expectAsNew = async (): Promise<void> => {
    const kept = await markup(page);
    await raftglass.tab(pageText.panels.titles.nodes);
    await expect(cards(page)).toHaveCount(0);
    await raftglass.tab(pageText.panels.titles.incidents);
    await expect.poll(() => markup(page)).toEqual(kept);
  };

  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.incidents);
  await clock.stop();
  for (const from of [1, 2, 3]) await failOver(from);
  const oldest = cards(page).last();
  const buttons = cards(page).getByRole("heading").getByRole("button");

  await test.step("another election", async () => {
    await rendered(page);
    await failOver(4);
    // The card that was the newest has lost the tab stop.
    expect(await rendered(page)).toEqual([true, true, false, false]);
    await expectAsNew();
  });

  await test.step("a name", async () => {
    await rendered(page);
    exporter.send(nodechange("update", { uuid: node(1).uuid, commonName: "first" }), later(300));
    await expect(oldest).toContainText("first went down");
    expect(await rendered(page)).toEqual([false, false, false, true]);
    await expectAsNew();
  });

  await test.step("the format of times", async () => {
    const before = await oldest.locator("time").textContent();
    await page.getByTitle(timeText.toElapsed).click();
    await expect(oldest.locator("time")).not.toHaveText(before ?? "");
    await expectAsNew();
  });

  await test.step("the focus", async () => {
    await rendered(page);
    await buttons.last().focus();
    await expect(buttons.last()).toHaveAttribute("tabindex", "0");
    expect(await rendered(page)).toEqual([true, false, false, true]);
    await buttons.first().focus();
    await expectAsNew();
  });

  await test.step("the playhead", async () => {
    await buttons.nth(1).click();
    await expect(cards(page).first()).toContainText(incidentsText.later);
    await expect(oldest).not.toContainText(incidentsText.later);
    // The member was renamed only later.
    await expect(oldest).toContainText("node-1 went down");
    await buttons.first().focus();
    await expectAsNew();
  });
});
