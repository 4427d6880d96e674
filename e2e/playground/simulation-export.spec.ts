/** Files saved from a simulation: each is opened and checked. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { begin, strip, toOperatorView, withLeader, speedUp } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { closeShare, replayed, saved, seenImage, share, watchedFilm } from "../support/saving.ts";
import { playhead } from "../support/find.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";

test.use({ hasTimeline: true });

const back = (page: Page) =>
  strip(page).getByRole("button", { name: timeText.previousChange, exact: true });
const clock = (page: Page) => playhead(strip(page));

/** What is seen of an instant: when it is, who leads, what each node is and has said. */
async function seen(raftglass: Raftglass): Promise<string> {
  const { page, health } = raftglass;
  await raftglass.idle();
  const rows = await raftglass.rows.allInnerTexts();
  const all = [await clock(page).innerText(), await health.innerText(), ...rows];
  return all.join(" | ").replaceAll(/\s+/g, " ");
}

/** Each change from the end back to the first candidate, and the beginning. */
async function changes(raftglass: Raftglass): Promise<readonly string[]> {
  const { page } = raftglass;
  const states: string[] = [];
  while (!/candidate/.test(states.at(-1) ?? "")) {
    const last = await clock(page).innerText();
    await back(page).click();
    await expect(clock(page)).not.toHaveText(last);
    states.push(await seen(raftglass));
  }

  await back(page).press("Home");
  await expect(clock(page)).toHaveText("00:00.000");
  return [...states, await seen(raftglass)];
}

test("the page that replays tells what was simulated, from the disk and without a network", async ({
  plain,
  page,
  context,
}) => {
  await withLeader(plain);
  const panel = await share(page);
  await panel.getByRole("button", { name: shareText.timeRange.titles.all }).click();
  const { download } = await saved(page, "replay");
  await closeShare(page);
  await page.getByRole("tab", { name: pageText.panels.titles.nodes }).click();

  // Only the table names the candidate.
  await expect(plain.names).toHaveCount(5);
  const simulated = await changes(plain);
  expect(simulated.join("\n")).toMatch(
    /node-1 leads.+\n.+No leader.+node-1 candidate.+\n.+No leader/,
  );

  const replay = await replayed(context, download);
  await replay.tab(pageText.panels.titles.nodes);
  await expect(replay.names).toHaveCount(5);
  await expect(replay.badge).toContainText("recording");
  const play = strip(replay.page).getByRole("button", { name: /^(Pause|Play)$/ });
  await play.press("End");
  await expect(replay.health).toContainText("node-1 leads");
  expect(await changes(replay)).toEqual(simulated);

  // It plays from there, by itself.
  await play.press("Space");
  await expect(clock(replay.page)).not.toHaveText("00:00.000");
  await expect(replay.page).toHaveTitle(/5 nodes/);
});

test("the picture is that of the instant that is shown, present or past", async ({
  plain,
  page,
  context,
}) => {
  await withLeader(plain);
  await plain.idle();

  const saving = async (): Promise<Buffer> => {
    const { bytes } = await saved(page, "image", shareText.image.graphPng);
    await closeShare(page);
    return bytes;
  };

  const present = await saving();
  // What is painted there is no empty ground.
  const blank = await context.newPage();
  expect((await seenImage(blank, present)).colors).toBeGreaterThan(20);
  expect(await saving(), "time stands still").toEqual(present);
  await back(page).click();
  await back(page).click();
  await expect(plain.health).toContainText(incidentsText.figures.leaderless);
  await plain.idle();
  expect((await saving()).equals(present), "nobody leads in it").toBe(false);
});

test("a film goes at the pace of what is seen, and leaves the simulation as it was", async ({
  plain,
  page,
  context,
}) => {
  await withLeader(plain);
  await speedUp(plain);
  const present = await clock(page).innerText();
  const panel = await share(page);
  await panel.getByRole("button", { name: shareText.timeRange.titles.all }).click();
  const coming = page.waitForEvent("download");
  const began = performance.now();
  await panel.getByRole("button", { name: shareText.video.title }).click();
  const made = page.getByRole("progressbar", { name: shareText.progress });
  await expect
    .poll(() => made.evaluate((bar) => (bar as HTMLProgressElement).value))
    .toBeGreaterThan(0.1);
  await page.getByRole("button", { name: shareText.video.stop }).click();
  const download = await coming;
  const took = (performance.now() - began) / 1_000;
  const film = await watchedFilm(await context.newPage(), await readFile(await download.path()));
  expect(film.width).toBeGreaterThanOrEqual(1_280);

  // The simulation itself goes fifty times as fast: these 2 s would be a few frames.
  expect(film.length).toBeGreaterThan(1);
  expect(film.length).toBeLessThan(took + 0.5);
  expect(film.moves, "packets travel in it").toBeGreaterThan(2);

  await closeShare(page);
  await expect(plain.badge).toHaveText(/^simulation paused$/i);
  await strip(page).getByRole("button", { name: timeText.toPresent, exact: true }).click();
  await expect(clock(page)).toHaveText(present);
  await expect(plain.health).toContainText("node-1 leads");
});

test("of the shortest simulation there is a film, too", async ({ plain, page, context }) => {
  await begin(plain);
  await toOperatorView(page);
  await page.getByRole("button", { name: timeText.pauseSimulation }).click();
  const { bytes } = await saved(page, "video");
  const film = await watchedFilm(await context.newPage(), bytes);
  expect(film.width).toBeGreaterThan(0);
});
