/** The cards of incidents: what happened and why; replayed, and read message by message. */
import type { Locator, Page } from "@playwright/test";
import { incidentsText } from "../src/app/incidents/incidents.text.ts";
import { eventsText } from "../src/app/panels/events/events.text.ts";
import { pageText } from "../src/app/parts/page.text.ts";
import { timeText } from "../src/app/time/time.text.ts";
import { CAPTURE, Command } from "./command.ts";
import { playButton } from "./find.ts";
import { expect, test } from "./fixtures.ts";
import { FIVE, event, node, nodechange, state } from "./wire.ts";

const cardList = (page: Page): Locator => page.getByRole("list", { name: incidentsText.list });
const titles = (page: Page): Locator => cardList(page).getByRole("heading");
const steps = (page: Page): Locator =>
  page.getByRole("list", { name: incidentsText.steps }).getByRole("listitem");

test("a failover is shown while it lasts, replayed, and read message by message", async ({
  page,
  raftglass,
}) => {
  test.slow();
  // A real cluster: node-1 fails after 18.9 s, and node-3 is elected 8.2 s later.
  const play = await Command.start("play", CAPTURE, "--start", "14", "--export-port", "0");
  await raftglass.open(play.exporter);
  const card = titles(page).first();
  await expect(card).toHaveText(/^No leader for \d+ s$/, { timeout: 30_000 });
  await expect(cardList(page)).toContainText(
    "node-1 went down while it was leader. As node-1 sees it, nothing can be committed until",
  );
  // Nobody opened it: an outage now is open, and its lines grow.
  await expect(steps(page).first()).toContainText("node-1, the leader, goes down");
  await expect(steps(page).last()).toContainText(incidentsText.now);
  await expect(steps(page).nth(1)).toContainText("node-3 starts an election", { timeout: 30_000 });
  await expect(steps(page).last()).toContainText("node-3 becomes leader", { timeout: 30_000 });
  // At once: the next leader fails soon, and its card would come first.
  await page.getByRole("button", { name: incidentsText.replay, exact: true }).click();
  await expect(titles(page).filter({ hasText: /^No leader for \d\.\d s$/ })).not.toHaveCount(0);
  await expect(cardList(page)).toContainText("node-3 won after at least 2 rounds.");
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(raftglass.health).toContainText("No leader", { timeout: 30_000 });

  await page.getByRole("button", { name: incidentsText.showMessages }).click();
  await expect(page.getByRole("tabpanel", { name: pageText.panels.titles.events })).toBeVisible();
  await expect(page.getByText(/^Messages from \d\d:\d\d:\d\d to \d\d:\d\d:\d\d$/)).toBeVisible();
  await expect(raftglass.sentences.filter({ hasText: /^node-1 went down/ })).toBeInViewport();
  await page
    .getByRole("combobox", { name: eventsText.filters.kind })
    .selectOption({ label: eventsText.filters.changesOnly });
  await expect(raftglass.sentences.filter({ hasText: "node-3 became leader" })).toBeVisible();
  await page.getByRole("button", { name: eventsText.showAll, exact: true }).click();
  await expect(page.getByRole("button", { name: eventsText.pause })).toBeVisible();
  await play.stop();
});

test("keys walk through the cards, and the focus stays when one opens or closes", async ({
  page,
  raftglass,
  exporter,
}) => {
  const [first, second] = [node(1).uuid, node(2).uuid];
  exporter.greeting = [state(...FIVE)];
  await raftglass.open(exporter.address);
  exporter.beat();
  await expect(page.getByText(/^No problems since \d\d:\d\d:\d\d$/)).toBeVisible();
  exporter.send(event(first, second, "timeout-now"), nodechange("update", node(1, "follower")));
  exporter.send(event(second, first, "request-vote"), event(first, second, "request-vote-reply"));
  await expect(raftglass.health).toContainText("No leader");
  exporter.send(nodechange("update", node(2, "leader")));
  await expect(titles(page)).toHaveText(["Lead handed over"]);
  await expect(cardList(page)).toContainText(/node-1 handed the lead to node-2 in \d/);
  // A handover is no problem.
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  await expect(raftglass.health).toContainText("node-2 leads");
  // More than a second later it is another incident.
  const handedOverAt = performance.now();
  await expect.poll(() => performance.now() - handedOverAt).toBeGreaterThan(1_100);
  exporter.send(nodechange("update", node(2, "inactive")));
  await expect(titles(page)).toHaveText([/^No leader/, "Lead handed over"]);
  exporter.send(nodechange("update", node(3, "leader")));
  await expect(titles(page)).toHaveText([/^No leader for \S+ m?s$/, "Lead handed over"]);
  await expect(cardList(page)).toContainText(
    "node-2 went down while it was leader. node-3 was elected.",
  );

  const buttons = titles(page).getByRole("button");
  await buttons.first().focus();
  await page.keyboard.press("ArrowDown");
  await expect(buttons.last()).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(buttons.last()).toHaveAttribute("aria-expanded", "true");
  await expect(buttons.last()).toBeFocused();
  await expect(playButton(page)).toHaveAccessibleName(timeText.play);
  await expect(raftglass.health).toContainText("node-1 leads");
  await page.keyboard.press("Enter");
  await expect(buttons.last()).toHaveAttribute("aria-expanded", "false");
  await expect(buttons.last()).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await expect(buttons.first()).toBeFocused();
  await page.getByRole("button", { name: timeText.goLive }).click();
  await expect(raftglass.health).toContainText("node-3 leads");
});

declare const window: { seconds: Set<string> };

test("the open card counts the same seconds as the header", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  exporter.beat(200, () => [event(node(2).uuid, node(3).uuid, "request-vote")]);
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  exporter.send(nodechange("update", node(1, "inactive")));
  await expect(titles(page)).toHaveText([/^No leader/]);
  // In every frame: both are drawn at once.
  await page.evaluate(() => {
    window.seconds = new Set();
    const read = (): void => {
      const texts = ["header .status-headline", ".card h3"].map(
        (selector) => document.querySelector(selector)?.textContent ?? "",
      );
      if (texts[0]?.startsWith("No leader") === true) window.seconds.add(texts.join(", "));
      requestAnimationFrame(read);
    };
    read();
  });
  await expect(titles(page)).toHaveText(["No leader for 3 s"]);
  const seconds = await page.evaluate(() => [...window.seconds]);
  expect(seconds.filter((pair) => new Set(pair.split(", ")).size !== 1)).toEqual([]);
});

test("a silent source is not called free of problems", async ({ page, raftglass, exporter }) => {
  await raftglass.open(exporter.address);
  exporter.beat();
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  exporter.quiet();
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(page.getByText(/^No problems since /)).toBeHidden();
});
