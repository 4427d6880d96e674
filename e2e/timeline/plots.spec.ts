/** The timeline's time ranges and plots. */
import { expect, test } from "../support/fixtures.ts";
import { chooseFromTime } from "../support/find.ts";
import { SOON, watched, whileClockRuns } from "../support/timeline.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true, sinceStart: true });

test("a time range that is dragged over can be repeated, or shown alone", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { at, failed, now } = await watched(page, raftglass, exporter);
  const from = await at(failed - 3_000);
  const to = await at(failed + 1_000);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
  const timeRange = page.getByRole("group", { name: timelineText.selection });
  await timeRange.getByRole("button", { name: timelineText.loopSelection }).click();
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  const seen: number[] = [];
  for (let n = 0; n < 8; n += 1) {
    await page.clock.runFor(700);
    seen.push(await now());
  }

  expect(Math.min(...seen)).toBeGreaterThan(failed - 3_100);
  expect(Math.max(...seen)).toBeLessThan(failed + 1_100);

  // It went round: later ones are before earlier ones.
  expect(seen.some((at, n) => n > 0 && at < (seen[n - 1] ?? 0))).toBe(true);
});

test("both ends of a marked time range can be dragged, and moved by keys", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { at, failed } = await watched(page, raftglass, exporter);
  const from = await at(failed);
  const to = await at(failed + 1_000);
  const later = await at(failed + 2_000);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
  await page.clock.runFor(SOON);
  const grip = (name: string) => page.getByRole("slider", { name });

  const valueOf = async (name: string): Promise<number> => {
    await page.clock.runFor(SOON);
    return Number(await grip(name).getAttribute("aria-valuenow"));
  };

  const { begin, end } = timelineText.ends;
  const expectEndAt = (instant: number): Promise<void> =>
    expect.poll(async () => Math.abs((await valueOf(end)) - instant)).toBeLessThan(60);
  await expectEndAt(failed + 1_000);
  await page.mouse.move(to.x, to.y);
  await page.mouse.down();
  await page.mouse.move(later.x, later.y, { steps: 5 });
  await page.mouse.up();
  await page.clock.runFor(SOON);
  await expectEndAt(failed + 2_000);
  const before = await valueOf(begin);
  await grip(begin).press("Shift+ArrowLeft");
  await page.clock.runFor(SOON);
  await expect.poll(() => valueOf(begin)).toBeLessThan(before - 200);
  await page.getByRole("button", { name: timelineText.clearSelection }).press("Enter");
  await page.clock.runFor(SOON);
  await expect(grip(begin)).toBeHidden();
  await expect(page.getByRole("button", { name: timeText.play })).toBeFocused();
});

test("plots stand under the same time: a click on them shows that instant", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { timeline, failed, now, at, showAll } = await watched(page, raftglass, exporter);
  await chooseFromTime(page, timelineText.plots);
  await page.clock.runFor(SOON);
  const plots = page.getByRole("region", { name: "Plots" });
  const rates = plots.getByRole("img", { name: /^Messages a second: at most [\d.]+, last / });

  // They are loaded when they are first wished, and no clock of ours makes that quicker.
  await whileClockRuns(page, (soon) => expect(rates.locator("canvas")).toBeVisible(soon));
  await expect(plots).toContainText("heartbeat");
  await expect(plots).toContainText("observed");
  await expect(plots.getByRole("img", { name: "Nodes up: at least 4" })).toBeVisible();

  await showAll();
  const early = await at(failed - 2_000);
  const box = await rates.boundingBox();

  // Below one another the same place is the same instant. A plot that is drawn anew takes no click.
  await expect(async () => {
    await page.mouse.click(early.x, (box?.y ?? 0) + 20);
    expect(Math.abs((await now()) - (failed - 2_000))).toBeLessThan(60);
  }).toPass();

  await expect(raftglass.health).toContainText("node-1 leads");
  await page.mouse.click(early.x, early.y);
  await expect.poll(async () => Math.abs((await now()) - (failed - 2_000))).toBeLessThan(60);
  await expect(timeline).toHaveAttribute("aria-valuetext", / · node-1 leads · 5 nodes up$/);

  await page.reload();
  await page.clock.resume();
  await expect(plots).toBeVisible();
  await chooseFromTime(page, timelineText.plots);
  await expect(plots).toBeHidden();
});
