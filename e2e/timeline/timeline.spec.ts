/** The timeline below the picture: its content, and how it leads to any instant. */
import { expect, test } from "../support/fixtures.ts";
import { SOON, watched, whileClockRuns } from "../support/timeline.ts";
import { node, nodechange } from "../support/wire.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true, sinceStart: true });

test("a click shows that instant, and one behind the present is live again", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { timeline, failed, now, present, at, showAll } = await watched(page, raftglass, exporter);
  // Under the pointer stands what was then, and nothing of what is to come.
  const pointed = await at(failed - 2_000);
  await page.mouse.move(pointed.x, pointed.y);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · node-1 leads · 5 nodes up$/)).toBeVisible();
  const late = await at(present + 900);
  await page.mouse.move(late.x, late.y);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · not yet$/)).toBeVisible();
  await page.mouse.move(10, 10);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · not yet$/)).toBeHidden();

  await showAll();
  const newer = await at(present - 1_000);
  await page.mouse.click(newer.x, newer.y);
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-2 leads", soon),
  );
  await showAll();
  const early = await at(failed - 2_000);
  await page.mouse.click(early.x, early.y);
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-1 leads", soon),
  );
  await expect(timeline).toHaveAttribute("aria-valuetext", / · node-1 leads · 5 nodes up$/);

  // A column is a few dozen milliseconds.
  expect(Math.abs((await now()) - (failed - 2_000))).toBeLessThan(60);
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  await showAll();
  const none = await at(failed + 1_000);
  await page.mouse.click(none.x, none.y);
  const noLeader = /no leader for \S+ m?s or longer · node-1 is down$/;
  await whileClockRuns(page, (soon) =>
    expect(timeline).toHaveAttribute("aria-valuetext", noLeader, soon),
  );

  // Where nothing has happened yet.
  await timeline.press("*");
  await page.clock.runFor(SOON);
  const box = await timeline.boundingBox();
  await page.mouse.click((box?.x ?? 0) + (box?.width ?? 0) - 3, none.y);
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-2 leads", soon),
  );
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeHidden();
});

test("it can be used by keys alone: instants, incidents, markers, a time range", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { timeline, failed, now, span } = await watched(page, raftglass, exporter);
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await timeline.press(key);
    await page.clock.runFor(SOON);
  };

  await press("m");
  const name = page.getByRole("textbox", { name: timelineText.markerName });

  // Each of these letters is an order elsewhere on the strip.
  await expect(name).toBeFocused();
  await page.keyboard.type("a crash, r. [ml] 1");
  await page.keyboard.press("Enter");
  await expect(name).toBeHidden();
  await expect(timeline).toBeFocused();
  await expect.poll(now).toBe(failed);
  await press("Home");

  // The first state, which comes a moment after the connection.
  const start = /^00:0\d\.\d+ · node-1 leads · 5 nodes up/;
  await whileClockRuns(page, (soon) =>
    expect(timeline).toHaveAttribute("aria-valuetext", start, soon),
  );
  await press("]");
  await expect(name).toHaveValue("a crash, r. [ml] 1");
  await expect.poll(now).toBe(failed);
  await page.getByRole("button", { name: timelineText.removeMarker }).press("Enter");
  await expect(name).toBeHidden();
  await expect(page.getByRole("button", { name: timeText.play })).toBeFocused();

  await press("b", "Shift+ArrowRight");
  // The slider tells whole milliseconds.
  await expect.poll(async () => Math.abs((await now()) - failed - span / 10)).toBeLessThan(3);
  await press("Enter", "ArrowLeft");

  // The window is about as long as the time range now, and a step is a hundredth of it.
  await expect.poll(now).toBeLessThan(failed + span / 10 - 3);
  expect(await now()).toBeGreaterThan(failed + span / 10 - 50);
  await press("End");
  const goLive = page.getByRole("button", { name: timeText.goLive });
  await whileClockRuns(page, (soon) => expect(goLive).toBeHidden(soon));
});

test("it is drawn again as soon as an outage begins or ends", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { timeline } = await watched(page, raftglass, exporter);
  await timeline.press("End");
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-2 leads", soon),
  );
  const canvas = timeline.locator("canvas");
  const pixels = () => canvas.evaluate((own: HTMLCanvasElement) => own.toDataURL());
  for (const changed of [node(2, "inactive"), node(3, "leader")]) {
    await page.clock.runFor(SOON);
    const before = await pixels();
    const records = await raftglass.records();
    exporter.send(nodechange("update", changed));
    await expect.poll(() => raftglass.records()).toBe(records + 1);
    // A few frames. Otherwise a live timeline is drawn once a second.
    await page.clock.runFor(100);
    expect((await pixels()) === before).toBe(false);
  }
});
