/** The cards of incidents: what happened and why; replayed, and read message by message. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { CAPTURE } from "../support/command.ts";
import { playButton } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { event, node, nodechange } from "../support/wire.ts";
import { later } from "../support/page-clock.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { eventsTabText } from "#workbench/app/panels/events/events-tab.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { toldHandover, toldStep, toldWin } from "#tests/support/core/wins.ts";

const cardList = (page: Page): Locator => page.getByRole("list", { name: incidentsText.list });
const titles = (page: Page): Locator => cardList(page).getByRole("heading");
const steps = (page: Page): Locator =>
  page.getByRole("list", { name: incidentsText.steps }).getByRole("listitem");

/** The frames of a real cluster between two instants, with the time that passed between them. */
function captured(fromMs: number, untilMs: number): readonly string[] {
  const lines = readFileSync(CAPTURE, "utf8").trimEnd().split("\n");
  const bursts = new Map<number, string[]>();
  for (const [at, wire] of lines.map((line) => JSON.parse(line) as [number, object])) {
    if (at < fromMs || at >= untilMs) continue;
    // Playwright spends more time on a frame than the page does, so those of 10 ms are joined.
    const rounded = at - (at % 10);
    bursts.set(rounded, [...(bursts.get(rounded) ?? []), JSON.stringify(wire)]);
  }

  let now = fromMs;
  const frames = [...bursts].flatMap(([at, wires]) => {
    const wait = later(at - now);
    now = at;
    return [wait, `[${wires.join()}]`];
  });

  return [...frames, later(untilMs - now)];
}

test("a failover is shown while it lasts, replayed, and read message by message @smoke", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [];
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("waiting");
  await clock.stop();

  // node-1 fails after 18.9 s, and node-3 is elected 8.2 s later.
  exporter.send(...captured(0, 20_000));
  await expect(titles(page).first()).toHaveText("No leader for 1 s");
  await expect(raftglass.health).toContainText("No leader for 1 s");
  await expect(cardList(page)).toContainText(
    "node-1 went down while it was leader. As node-1 sees it, nothing can be committed until",
  );

  // The lines of an outage grow while it lasts.
  await titles(page).first().getByRole("button").click();
  await expect(steps(page).first()).toContainText("node-1, the leader, goes down");
  await expect(steps(page).last()).toContainText(incidentsText.now);
  exporter.send(...captured(20_000, 24_000));
  await expect(steps(page).nth(1)).toContainText("node-3 starts an election");
  await expect(raftglass.summary).toContainText(/node-3 is (?:asking for votes|a candidate)/);
  exporter.send(...captured(24_000, 29_000));
  await expect(steps(page).last()).toContainText(toldStep("node-3", { shownBy: "change" }));
  await expect(titles(page).first()).toHaveText("No leader for 8.2 s");
  await expect(cardList(page)).toContainText(`${toldWin("node-3", { rounds: 2 })}.`);
  await expect(raftglass.announced).toContainText(toldWin("node-3", { shownBy: "change" }));

  await page.getByRole("button", { name: incidentsText.replay, exact: true }).click();
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  await expect(raftglass.health).toContainText("node-1 leads");

  await expect(async () => {
    await clock.pass(2_000);
    await expect(raftglass.health).toContainText("No leader", { timeout: 200 });
  }).toPass({ intervals: [0] });

  await page.getByRole("button", { name: incidentsText.showMessages }).click();
  await expect(page.getByRole("tabpanel", { name: pageText.panels.titles.events })).toBeVisible();
  await expect(page.getByText(/^Messages from \d\d:\d\d:\d\d to \d\d:\d\d:\d\d$/)).toBeVisible();
  await expect(raftglass.sentences.filter({ hasText: /^node-1 went down/ })).toBeInViewport();
  await page
    .getByRole("combobox", { name: eventsTabText.filters.kind })
    .selectOption({ label: eventsTabText.filters.changesOnly });
  await expect(
    raftglass.sentences.filter({ hasText: toldWin("node-3", { shownBy: "change" }) }),
  ).toBeVisible();
  await page.getByRole("button", { name: eventsTabText.showAll, exact: true }).click();
  await expect(page.getByRole("button", { name: eventsTabText.pause })).toBeVisible();

  await test.step("the later failovers have their cards, too, and all are counted", async () => {
    await page.getByRole("button", { name: timeText.goLive }).click();
    await raftglass.tab(pageText.panels.titles.incidents);
    exporter.send(...captured(29_000, 75_000));

    for (const sentence of [
      `node-3 went down while it was leader. ${toldWin("node-4", { rounds: 2 })}.`,
      `node-4 went down while it was leader. ${toldWin("node-3", { rounds: 2 })}.`,
    ]) {
      await expect(cardList(page)).toContainText(sentence);
    }

    await page.getByText(incidentsText.figures.name).click();
    const figures = page.getByRole("region", { name: incidentsText.figures.name });
    await expect(figures).toContainText("4 elections and 3 changes of leader in");

    // A click goes to where one began: the later cards stay, and the figures are those of then.
    await titles(page).nth(1).getByRole("button").click();
    await expect(raftglass.health).toContainText("node-3 leads");
    await expect(figures).toContainText("2 elections and 1 change");
    await expect(cardList(page)).toContainText("node-4 went down while it was leader.");
  });
});

test("a recording's figures begin with its share of time with a leader", async ({
  page,
  plain,
}) => {
  await plain.openRecording();
  await plain.tab(pageText.panels.titles.incidents);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await playButton(page).press("End");

  // Its four outages take 31.1 of its 74.4 s.
  await expect(page.getByText(incidentsText.figures.ledSoFar("58.2"))).toBeVisible();
});

test("keys walk through the cards, and the focus stays when one opens or closes", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  const first = node(1).uuid;
  const second = node(2).uuid;
  await raftglass.open(exporter.address);
  await expect(page.getByText(/^No problems since \d\d:\d\d:\d\d$/)).toBeVisible();
  await clock.stop();
  exporter.send(event(first, second, "timeout-now"), nodechange("update", node(1, "follower")));
  exporter.send(event(second, first, "request-vote"), event(first, second, "request-vote-reply"));
  exporter.send(later(300));
  await expect(raftglass.health).toContainText("No leader");
  exporter.send(nodechange("update", node(2, "leader")), later(2_400));
  await expect(titles(page)).toHaveText(["Lead handed over"]);
  await expect(cardList(page)).toContainText(`${toldHandover("node-1", "node-2")}.`);

  // A handover is no problem.
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  await expect(raftglass.health).toContainText("node-2 leads");

  // More than a second later it is another incident.
  exporter.send(later(1_100), nodechange("update", node(2, "inactive")), later(200));
  await expect(titles(page)).toHaveText([/^No leader/, "Lead handed over"]);
  exporter.send(later(500), nodechange("update", node(3, "leader")), later(200));
  await expect(titles(page)).toHaveText([/^No leader for \S+ m?s or longer$/, "Lead handed over"]);
  await expect(cardList(page)).toContainText(
    `node-2 went down while it was leader. ${toldWin("node-3")}.`,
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
