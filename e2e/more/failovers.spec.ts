/** The capture, played at speed: three leaders fail, and three times the next one wins. */
import { headerText } from "../../src/app/header/header.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";
import { CAPTURE, Command } from "../command.ts";
import { expect, test } from "../fixtures.ts";
import { startText } from "../../src/app/start/start.text.ts";
import { eventsText } from "../../src/app/panels/events/events.text.ts";
import { incidentsText } from "../../src/app/incidents/incidents.text.ts";
import { timeText } from "../../src/app/time/time.text.ts";

/** What an element said, one after the other, and when. */
interface Saying {
  readonly text: string;
  readonly at: number;
}

declare const window: { sayings?: Map<string, Saying[]> };

/** Writes down what the first such element says: the page may be faster than a test looks. */
function listen(selector: string): void {
  const said: Saying[] = [];
  (window.sayings ??= new Map()).set(selector, said);
  const look = (): void => {
    const text = document.querySelector(selector)?.textContent ?? "";
    if (text !== "" && text !== said.at(-1)?.text) said.push({ text, at: performance.now() });
  };
  new MutationObserver(look).observe(document, {
    subtree: true,
    childList: true,
    characterData: true,
  });
}

function sayings(selector: string): readonly Saying[] {
  return window.sayings?.get(selector) ?? [];
}

const HEALTH = `[aria-label="${headerText.health.name}"] bdi`;
const ANNOUNCED = `[aria-label="${pageText.announcements}"]`;
/**
 * Three times as fast as it was, 25 s: a busy machine connects late, and must see the first. It may
 * also stand still for a second, and incidents that seem closer than that are one.
 */
const SPEED = 3;
const LATE_MS = 500;

test("each of the three failovers is shown, explained and announced", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  for (const selector of [HEALTH, ANNOUNCED]) await page.evaluate(listen, selector);
  const play = await Command.start("play", CAPTURE, "--speed", `${SPEED}`, "--export-port", "0");
  await page.getByLabel(startText.connect.label).fill(play.exporter);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(plain.badge).toHaveText("ended", { timeout: 60_000 });

  const health = await page.evaluate(sayings, HEALTH);
  const led = health.map(({ text }) => text).filter((text) => text.endsWith(" leads"));
  expect(led).toEqual(["node-1 leads", "node-3 leads", "node-4 leads", "node-3 leads"]);
  expect(health.some(({ text }) => text.startsWith("No leader for "))).toBe(true);
  await expect(plain.health).toContainText(/Last known: node-3 led/);

  // The feed draws only what is in view: so everything must be.
  await page.setViewportSize({ width: 1_280, height: 4_000 });
  await plain.tab(pageText.panels.titles.events);
  await page
    .getByRole("combobox", { name: "Kind" })
    .selectOption({ label: eventsText.filters.changesOnly });
  await expect(plain.sentences.filter({ hasText: "node-5 is in the cluster" })).toHaveCount(1);
  const sentences = await plain.sentences.allTextContents();
  const wins = sentences.toReversed().filter((text) => text.includes(" became leader, "));
  expect(wins).toEqual([
    expect.stringMatching(/^node-3 became leader, \S+ m?s after node-1 went down$/),
    expect.stringMatching(/^node-4 became leader, \S+ m?s after node-3 went down$/),
    expect.stringMatching(/^node-3 became leader, \S+ m?s after node-4 went down$/),
  ]);
  expect(sentences.filter((text) => text.endsWith("went down, it was leader"))).toHaveLength(3);

  // The same as cards, newest first, each with its cause.
  await plain.tab(pageText.panels.titles.incidents);
  const list = page.getByRole("list", { name: incidentsText.list });
  const cards = list.getByRole("heading");
  // A busy machine may connect after the first election.
  for (const nth of [0, 1, 2]) await expect(cards.nth(nth)).toHaveText(/^No leader for \S+ m?s$/);
  for (const sentence of [
    /node-1 went down while it was leader. node-3 won after at least 2 rounds\./,
    /node-3 went down while it was leader. node-4 won after at least 2 rounds\./,
    /node-4 went down while it was leader. node-3 won after at least 2 rounds\./,
  ]) {
    await expect(list).toContainText(sentence);
  }
  await page.getByText(incidentsText.figures.name).click();
  const figures = page.getByRole("region", { name: incidentsText.figures.name });
  await expect(figures).toContainText(/[34] elections and 3 changes of leader in/);
  await expect(page.getByText(/^\d\d\.\d % with a leader$/)).toBeVisible();

  // A click goes to where it began: the leader still leads, and all later cards stay.
  await cards.nth(2).getByRole("button").click();
  await expect(plain.health).toContainText("node-1 leads");
  await expect(cards.nth(2)).toBeVisible();
  await expect(figures).toContainText(/[01] elections? and 0 changes/);
  for (const key of ["ArrowUp", "ArrowUp", "Enter"]) await page.keyboard.press(key);
  await expect(plain.health).toContainText("node-4 leads");
  await page.getByRole("button", { name: timeText.goLive }).click();
  await expect(plain.badge).toHaveText("ended");

  const announced = await page.evaluate(sayings, ANNOUNCED);
  expect(announced.some(({ text }) => text.includes("became leader"))).toBe(true);
  // At most one in 2 s; a busy machine may have shown the first of them late.
  const span = (announced.at(-1)?.at ?? 0) - (announced[0]?.at ?? 0);
  expect(span).toBeGreaterThan(2_000 * (announced.length - 1) - LATE_MS);

  const ended = await play.stop();
  expect(ended.code).toBe(0);
});

test("the picture shows each role as reported, in table and graph alike", async ({ raftglass }) => {
  // Two elections are still on at 24 s: several candidates at once, and the old leader is down.
  const slowly = ["--start", "24", "--speed", "0.01", "--export-port", "0"];
  const play = await Command.start("play", CAPTURE, ...slowly);
  await raftglass.show(play.exporter);
  await expect(raftglass.row("node-1")).toContainText("down");
  for (const name of ["node-2", "node-3", "node-4", "node-5"]) {
    await expect(raftglass.row(name)).toContainText("candidate");
  }
  await expect(raftglass.health).toContainText("No leader");
  await expect(raftglass.health).toContainText("4 nodes are asking for votes");
  await raftglass.row("node-1").click();
  await expect(raftglass.selected).toHaveText("node-1 selected, down");
  await play.stop();
});
