/** A timeline with a failover on it, under Playwright's clock, which also decides when frames come. */
import type { Locator, Page } from "@playwright/test";
import type { Exporter } from "./exporter.ts";
import { expect } from "./fixtures.ts";
import type { Raftglass } from "./raftglass.ts";
import { UUIDS, heartbeats, nodechange } from "./wire.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
/** Where its columns of time begin, on a wide page. */
const LEFT = 80;
/** What is left free at both ends when all is shown, as a share of the window. */
const MARGIN = 0.04;
/** After so long a silence the clock is paused, and time passes only when a test says so. */
const SILENCE_MS = 15_000;
/** Pausing makes the clock jump, as in a suspended tab. A message right after it would end a gap. */
const AWAKE_MS = 3_000;
/** Long enough for the page to draw again. */
export const SOON = 300;

/**
 * Lets the clock go on until the check holds. What a click or a key starts may take real time, and
 * the page draws it only when its own clock goes on. `soon` is the time limit for each try.
 */
export async function whileClockRuns(
  page: Page,
  check: (soon: { readonly timeout: number }) => Promise<void>,
): Promise<void> {
  await expect(async () => {
    await page.clock.runFor(SOON);
    await check({ timeout: 200 });
  }).toPass({ intervals: [0] });
}

interface Watched {
  readonly timeline: Locator;
  /** When the first leader failed. */
  readonly failed: number;
  /** The instant that is shown, once the page has drawn again. */
  readonly now: () => Promise<number>;
  /** The present, when the clock was stopped. */
  readonly present: number;
  /** How much time the timeline shows. */
  readonly span: number;
  /** Again, once time has passed. */
  readonly showAll: () => Promise<void>;
  /** In the window's pixels, where an instant is on the lanes. */
  readonly at: (milliseconds: number) => Promise<{ x: number; y: number }>;
}

/**
 * Node-1 leads, for 2 s nobody does, and for 3 s now it has been node-2. The timeline shows all of it;
 * the instant in view is the failure.
 */
export async function watched(
  page: Page,
  raftglass: Raftglass,
  exporter: Exporter,
): Promise<Watched> {
  await page.clock.install({ time: 0 });
  await raftglass.show(exporter.address);
  const timeline = page.getByRole("slider", { name: timelineText.label });
  await expect(timeline.locator("canvas")).toBeVisible();
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + SILENCE_MS - AWAKE_MS);
  await page.clock.runFor(AWAKE_MS);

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
    Number(await timeline.getAttribute(`aria-value${name}`));

  const now = async (): Promise<number> => {
    await page.clock.runFor(SOON);
    return valueOf("now");
  };

  // The instant of the first failure is where the key goes.
  await timeline.press("PageUp");
  const failure = / · no leader · node-1 is down$/;
  await whileClockRuns(page, (soon) =>
    expect(timeline).toHaveAttribute("aria-valuetext", failure, soon),
  );
  const failed = await now();
  let from = 0;
  let present = 0;
  let span = 0;

  const showAll = async (): Promise<void> => {
    await timeline.press("*");
    // Two frames: later ones tell of a later present, but what is shown stays.
    await page.clock.runFor(34);
    from = await valueOf("min");
    present = await valueOf("max");
    span = (present - from) / (1 - 2 * MARGIN);
  };

  await showAll();
  return {
    timeline,
    failed,
    now,
    present,
    span,
    showAll,
    at: async (milliseconds) => {
      const box = await timeline.boundingBox();
      if (box === null) throw new Error("the timeline is not there");
      const share = (milliseconds - from) / span + MARGIN;
      return { x: box.x + LEFT + share * (box.width - LEFT), y: box.y + box.height / 2 };
    },
  };
}
