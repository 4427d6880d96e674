/** The tape below the picture: its content, and how it leads to any instant. */
import { type Locator, type Page } from "@playwright/test";
import type { Exporter } from "./exporter.ts";
import { chooseFromTime } from "./find.ts";
import { expect, test } from "./fixtures.ts";
import { whileClockRuns } from "./page-clock.ts";
import type { Raftglass } from "./raftglass.ts";
import { UUIDS, heartbeats, nodechange } from "./wire.ts";
import { tapeText, timeText } from "../src/app/time/time.text.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
/** Where its columns of time begin, on a wide page. */
const LEFT = 80;
/** What is left free at both ends when all is shown, as a share of the window. */
const MARGIN = 0.04;
/** Of the page's clock: from then on time passes only when a test says so. */
const STANDS_AT = 20_000;
/** Long enough for the page to draw again. */
const SOON = 300;

interface Watched {
  readonly tape: Locator;
  /** When the first leader failed. */
  readonly failed: number;
  /** The instant that is shown, once the page has drawn again. */
  readonly now: () => Promise<number>;
  /** The present, when the clock was stopped. */
  readonly present: number;
  /** How much time the tape shows. */
  readonly span: number;
  /** Again, once time has passed. */
  readonly showAll: () => Promise<void>;
  /** In the window's pixels, where an instant is on the lanes. */
  readonly at: (milliseconds: number) => Promise<{ x: number; y: number }>;
}

test.use({ sinceStart: true });

/**
 * Node-1 leads, for 2 s nobody does, and for 3 s now it has been node-2. The tape shows all of it;
 * the instant in view is the failure.
 */
async function watched(page: Page, raftglass: Raftglass, exporter: Exporter): Promise<Watched> {
  await page.clock.install({ time: 0 });
  await raftglass.show(exporter.address);
  const tape = page.getByRole("slider", { name: tapeText.label });
  await expect(tape.locator("canvas")).toBeVisible();
  // The way back is loaded when it is first gone, and no clock of ours makes that quicker.
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await page.getByRole("button", { name: timeText.goLive }).click();
  await page.clock.pauseAt(STANDS_AT);
  const sendAll = async (...texts: readonly string[]): Promise<void> => {
    const before = await raftglass.records();
    exporter.send(...texts);
    await expect.poll(() => raftglass.records()).toBe(before + texts.length);
  };
  await sendAll(nodechange("update", { uuid: FIRST, commonName: "node-1", state: "inactive" }));
  await page.clock.runFor(2_000);
  await sendAll(nodechange("update", { uuid: SECOND, commonName: "node-2", state: "leader" }));
  await page.clock.runFor(2_000);
  await sendAll(...heartbeats());
  await page.clock.runFor(1_000);
  const valueOf = async (name: "min" | "now" | "max"): Promise<number> =>
    Number(await tape.getAttribute(`aria-value${name}`));
  const now = async (): Promise<number> => {
    await page.clock.runFor(SOON);
    return valueOf("now");
  };
  // The instant of the first failure is where the key goes.
  await tape.press("PageUp");
  const failure = / · no leader for 0 ms · node-1 is down$/;
  await whileClockRuns(page, (soon) =>
    expect(tape).toHaveAttribute("aria-valuetext", failure, soon),
  );
  const failed = await now();
  let [from, present, span] = [0, 0, 0];
  const showAll = async (): Promise<void> => {
    await tape.press("*");
    // Two frames: later ones tell of a later present, but what is shown stays.
    await page.clock.runFor(34);
    [from, present] = [await valueOf("min"), await valueOf("max")];
    span = (present - from) / (1 - 2 * MARGIN);
  };
  await showAll();
  return {
    tape,
    failed,
    now,
    present,
    span,
    showAll,
    at: async (milliseconds) => {
      const box = await tape.boundingBox();
      if (box === null) throw new Error("the tape is not there");
      const share = (milliseconds - from) / span + MARGIN;
      return { x: box.x + LEFT + share * (box.width - LEFT), y: box.y + box.height / 2 };
    },
  };
}

test("a click shows that instant, and one behind the present is live again", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { tape, failed, now, present, at, showAll } = await watched(page, raftglass, exporter);
  const newer = await at(present - 1_000);
  await page.mouse.click(newer.x, newer.y);
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-2 leads", soon),
  );
  await showAll();
  const early = await at(failed - 2_000);
  await page.mouse.click(early.x, early.y);
  // No message had come for a while by then.
  await whileClockRuns(page, (soon) => expect(raftglass.health).toContainText("node-1 led", soon));
  await expect(tape).toHaveAttribute("aria-valuetext", / · node-1 leads · 5 nodes up$/);
  // A column is a few dozen milliseconds.
  expect(Math.abs((await now()) - (failed - 2_000))).toBeLessThan(60);
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  await showAll();
  const none = await at(failed + 1_000);
  await page.mouse.click(none.x, none.y);
  const noLeader = /no leader for \S+ m?s · node-1 is down$/;
  await whileClockRuns(page, (soon) =>
    expect(tape).toHaveAttribute("aria-valuetext", noLeader, soon),
  );
  // Where nothing has happened yet.
  await tape.press("*");
  await page.clock.runFor(SOON);
  const box = await tape.boundingBox();
  await page.mouse.click((box?.x ?? 0) + (box?.width ?? 0) - 3, none.y);
  await whileClockRuns(page, (soon) =>
    expect(raftglass.health).toContainText("node-2 leads", soon),
  );
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeHidden();
});

test("under the pointer stands what was then, and nothing of what is to come", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { at, failed, present } = await watched(page, raftglass, exporter);
  const early = await at(failed - 2_000);
  await page.mouse.move(early.x, early.y);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · node-1 leads · 5 nodes up$/)).toBeVisible();
  const late = await at(present + 900);
  await page.mouse.move(late.x, late.y);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · not yet$/)).toBeVisible();
  await page.mouse.move(10, 10);
  await page.clock.runFor(SOON);
  await expect(page.getByText(/ · not yet$/)).toBeHidden();
});

test("it can be used by keys alone: instants, incidents, markers, a stretch", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { tape, failed, now, span } = await watched(page, raftglass, exporter);
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await tape.press(key);
    await page.clock.runFor(SOON);
  };
  await press("m");
  const name = page.getByRole("textbox", { name: tapeText.markerName });
  // Each of these letters is an order elsewhere on the strip.
  await expect(name).toBeFocused();
  await page.keyboard.type("a crash, r. [ml] 1");
  await page.keyboard.press("Enter");
  await expect(name).toBeHidden();
  await expect(tape).toBeFocused();
  await expect.poll(now).toBe(failed);
  await press("Home");
  const start = /^00:00\.000 · /;
  await whileClockRuns(page, (soon) => expect(tape).toHaveAttribute("aria-valuetext", start, soon));
  await press("]");
  await expect(name).toHaveValue("a crash, r. [ml] 1");
  await expect.poll(now).toBe(failed);
  await page.getByRole("button", { name: tapeText.removeMarker }).press("Enter");
  await expect(name).toBeHidden();
  await expect(page.getByRole("button", { name: timeText.play })).toBeFocused();

  await press("b", "Shift+ArrowRight");
  // The slider tells whole milliseconds.
  await expect.poll(async () => Math.abs((await now()) - failed - span / 10)).toBeLessThan(3);
  await press("Enter", "ArrowLeft");
  // The window is about as long as the stretch now, and a step is a hundredth of it.
  await expect.poll(now).toBeLessThan(failed + span / 10 - 3);
  expect(await now()).toBeGreaterThan(failed + span / 10 - 50);
  await press("End");
  const goLive = page.getByRole("button", { name: timeText.goLive });
  await whileClockRuns(page, (soon) => expect(goLive).toBeHidden(soon));
});

test("a stretch that is dragged over can be repeated, or shown alone", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { at, failed, now } = await watched(page, raftglass, exporter);
  const [from, to] = [await at(failed - 3_000), await at(failed + 1_000)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
  const stretch = page.getByRole("group", { name: tapeText.selection });
  await stretch.getByRole("button", { name: tapeText.loopSelection }).click();
  await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  const seen: number[] = [];
  for (let n = 0; n < 20; n += 1) {
    await page.clock.runFor(700);
    seen.push(await now());
  }
  expect(Math.min(...seen)).toBeGreaterThan(failed - 3_100);
  expect(Math.max(...seen)).toBeLessThan(failed + 1_100);
  // It went round: later ones are before earlier ones.
  expect(seen.some((at, n) => n > 0 && at < (seen[n - 1] ?? 0))).toBe(true);
});

test("both ends of a marked stretch can be dragged, and moved by keys", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { at, failed } = await watched(page, raftglass, exporter);
  const [from, to, later] = [await at(failed), await at(failed + 1_000), await at(failed + 2_000)];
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
  const { begin, end } = tapeText.ends;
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
  await page.getByRole("button", { name: tapeText.clearSelection }).press("Enter");
  await page.clock.runFor(SOON);
  await expect(grip(begin)).toBeHidden();
  await expect(page.getByRole("button", { name: timeText.play })).toBeFocused();
});

test("plots stand under the same time: a click on them shows that instant", async ({
  page,
  raftglass,
  exporter,
}) => {
  const { tape, failed, now, at, showAll } = await watched(page, raftglass, exporter);
  await chooseFromTime(page, tapeText.plots);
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
  // No message had come for a while by then.
  await expect(raftglass.health).toContainText("node-1 led");
  await page.mouse.click(early.x, early.y);
  await expect.poll(async () => Math.abs((await now()) - (failed - 2_000))).toBeLessThan(60);
  await expect(tape).toHaveAttribute("aria-valuetext", / · node-1 leads · 5 nodes up$/);

  await page.reload();
  await page.clock.resume();
  await expect(plots).toBeVisible();
  await chooseFromTime(page, tapeText.plots);
  await expect(plots).toBeHidden();
});
