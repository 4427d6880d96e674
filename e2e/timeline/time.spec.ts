/** Looking at an earlier instant, and returning to the present. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { UUIDS, event, heartbeats, node, nodechange } from "../support/wire.ts";
import { playhead, speedValue } from "../support/find.ts";
import { later } from "../support/page-clock.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const button = (name: string) => ({ name, exact: true }) as const;

test.use({ hasTimeline: true, sinceStart: true });

async function chooseSpeed(page: Page, speed: number): Promise<void> {
  await page.getByRole("button", { name: /^Speed / }).click();
  const name = timeText.speedValue(speed);
  await page.getByRole("menuitemcheckbox", button(name)).click();
  await expect(speedValue(page)).toHaveText(name);
}

test("pause, go back by changes, and be live again; a speed never leaks into live @smoke", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.show(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await raftglass.complete();
  await raftglass.idle();
  const places = await raftglass.places(UUIDS);
  exporter.send(nodechange("update", node(1, "inactive")));
  await expect(raftglass.health).toContainText(incidentsText.figures.leaderless);
  exporter.send(nodechange("update", node(2, "leader")));
  await expect(raftglass.health).toContainText("node-2 leads");

  await page.getByRole("button", button("Pause")).click();
  await expect(raftglass.badge).toContainText("paused");
  exporter.send(later(1_000), ...heartbeats());
  await expect(page.getByText(/^\d+ s behind$/)).toHaveAttribute("title", "8 new messages");
  await page.getByRole("button", button(timeText.previousChange)).click();
  await page.getByRole("button", button(timeText.previousChange)).click();
  await expect(raftglass.health).toContainText(incidentsText.figures.leaderless);
  await page.getByRole("button", button(timeText.previousChange)).click();
  await expect(raftglass.health).toContainText("node-1 leads");
  expect(await raftglass.places(UUIDS)).toEqual(places);

  // The replay must not reach the present by itself.
  await clock.stop();
  await chooseSpeed(page, 0.5);
  await expect(raftglass.badge).toContainText("replay");

  await page.getByRole("button", button(timeText.goLive)).click();
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.health).toContainText("node-2 leads");
  await expect(speedValue(page)).toHaveText("1×");
  await clock.pass(1_000);
  await raftglass.idle();
  expect(await raftglass.places(UUIDS)).toEqual(places);
});

test("a step by message shows what was known then, in every panel", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  for (const kind of ["one", "two", "three"]) {
    const before = await raftglass.records();
    exporter.send(event(FIRST, SECOND, kind));
    await expect.poll(() => raftglass.records()).toBe(before + 1);
  }

  await raftglass.tab(pageText.panels.titles.events);
  await page.getByRole("button", button("Pause")).click();
  await page.getByRole("button", button(timeText.previousMessage)).click();
  await expect(raftglass.feed.first()).toContainText("three");
  await page.getByRole("button", button(timeText.previousMessage)).click();
  await expect(raftglass.feed.first()).toContainText("two");
  await page.getByRole("button", button(timeText.nextMessage)).click();
  await expect(raftglass.feed.first()).toContainText("three");
  await page.getByRole("button", button(timeText.previousMessage)).click();
  await raftglass.tab(pageText.panels.titles.protocol);
  await expect(raftglass.fact("event")).toHaveText("2");
});

test("the keys of a player, with the focus on the strip or on the graph alone", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(nodechange("update", node(1, "inactive")));
  await expect(raftglass.health).toContainText(incidentsText.figures.leaderless);

  // The keys come with the strip.
  await expect(playhead(page)).toBeVisible();
  await page.locator("body").press(" ");
  await expect(raftglass.badge).toHaveText("live");

  const graph = page.locator("#graph");
  await graph.press(" ");
  await expect(raftglass.badge).toContainText("paused");
  await graph.press("m");
  await graph.press("PageUp");
  await graph.press("PageUp");
  await expect(raftglass.health).toContainText("node-1 leads");
  await graph.press("]");
  await expect(raftglass.health).toContainText(incidentsText.figures.leaderless);
  await clock.stop();
  await graph.press("<");
  await graph.press("<");
  await expect(speedValue(page)).toHaveText("0.2×");

  const pause = page.getByRole("button", { name: /^(Pause|Play)$/ });
  await pause.press("0");

  // The history begins with the first state: there are nodes, and no step leads further back.
  await expect(raftglass.badge).toContainText("paused");
  const first = await playhead(page).innerText();
  await expect(raftglass.health).toContainText("node-1 leads");
  await pause.press("Shift+ArrowLeft");
  await expect(playhead(page)).toHaveText(first);
  await pause.press("r");
  await pause.press("End");
  await expect(raftglass.badge).toHaveText("live");

  await test.step("who goes live by keyboard can pause again at once", async () => {
    await page.getByRole("button", button("Pause")).press("Space");
    await expect(raftglass.badge).toContainText("paused");
    await page.getByRole("button", button("Back to live")).press("Enter");
    await expect(raftglass.badge).toHaveText("live");
    await page.keyboard.press("Space");
    await expect(raftglass.badge).toContainText("paused");
  });
});

test("each key of the strip goes where help says", async ({ page, plain, clock }) => {
  await plain.openRecording();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  const now = playhead(page);
  const play = page.getByRole("button", { name: /^(Pause|Play)$/ });

  const goesTo = async (key: string, text: string): Promise<void> => {
    await play.press(key);
    await expect(now).toHaveText(text);
  };

  await page.getByRole("button", button("Pause")).click();
  await clock.stop();

  // Its end is known once all of it is read.
  await expect(() => goesTo("5", "00:37.170")).toPass();
  await goesTo("9", "01:06.906");
  await goesTo("0", "00:00.000");
  await goesTo("ArrowRight", "00:05.000");
  await goesTo("Shift+ArrowRight", "00:35.000");
  await goesTo("ArrowLeft", "00:30.000");
  await goesTo("Shift+ArrowLeft", "00:00.000");

  await goesTo("1", "00:07.434");
  await play.press("m");
  await goesTo("4", "00:29.736");
  await play.press("m");
  await goesTo("8", "00:59.472");
  await goesTo("[", "00:29.736");
  await goesTo("[", "00:07.434");
  await goesTo("]", "00:29.736");

  await play.press(".");
  await expect(now).not.toHaveText("00:29.736");
  const next = await now.innerText();
  await play.press(",");
  await expect(now).not.toHaveText(next);
  await play.press(".");
  await expect(now).toHaveText(next);

  await goesTo("0", "00:00.000");
  await play.press("PageDown");
  await expect(now).not.toHaveText("00:00.000");
  const change = await now.innerText();
  await play.press("PageDown");
  await expect(now).not.toHaveText(change);
  await play.press("PageUp");
  await expect(now).toHaveText(change);

  const speed = speedValue(page);
  await play.press(">");
  await expect(speed).toHaveText("2×");
  await play.press("<");
  await expect(speed).toHaveText("1×");
  const loop = page.getByRole("button", button(timeText.loop));
  await play.press("l");
  await expect(loop).toHaveAttribute("aria-pressed", "true");
  await play.press("l");
  await expect(loop).toHaveAttribute("aria-pressed", "false");
  await goesTo("End", "01:14.340");

  await test.step("slow motion goes down to a thousandth of the time", async () => {
    await play.press("0");
    await expect(async () => {
      await play.press("<");
      await expect(speed).toHaveText("0.001×", { timeout: 50 });
    }).toPass({ intervals: [50] });

    await play.press("<");
    await expect(speed).toHaveText("0.001×");

    // A speed that is chosen plays at once.
    await expect(play).toHaveAccessibleName("Pause");
    await clock.pass(5_000);
    await expect(now).toHaveText("00:00.005");
  });
});
