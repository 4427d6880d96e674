/** The canvases on Chromium's GPU path, with an emulated GPU and a screen of high density. */
import type { Locator, Page } from "@playwright/test";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { chooseFromTime } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { share } from "../support/saving.ts";
import { sequenceOf } from "../support/sequence.ts";
import { UUIDS, event, heartbeats } from "../support/wire.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const EMULATED_GPU = [
  "--enable-gpu",
  "--use-angle=swiftshader",
  "--ignore-gpu-blocklist",
  "--enable-gpu-rasterization",
];

test.use({
  deviceScaleFactor: 2,
  launchOptions: [
    async ({ launchOptions }, provide) => {
      const others = (launchOptions.args ?? []).filter((flag) => flag !== "--disable-gpu");
      await provide({ ...launchOptions, args: [...others, ...EMULATED_GPU] });
    },
    { scope: "worker" },
  ],
});

/**
 * The number of pixels of each canvas that differ from its first. They are read through copies,
 * because reading a canvas takes it off the GPU.
 */
function countInk(canvases: Locator): Promise<readonly number[]> {
  return canvases.evaluateAll((all: HTMLCanvasElement[]) =>
    all.map((canvas) => {
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", {
        willReadFrequently: true,
      });
      copy?.drawImage(canvas, 0, 0);
      const image = copy?.getImageData(0, 0, canvas.width, canvas.height);
      const pixels = new Uint32Array(image?.data.buffer ?? new ArrayBuffer(0));
      return pixels.reduce((count, pixel) => count + Number(pixel !== pixels[0]), 0);
    }),
  );
}

/** How many of these canvases show more than one colour. */
async function countPictures(canvases: Locator): Promise<number> {
  return (await countInk(canvases)).filter((ink) => ink > 0).length;
}

async function resetGpu(page: Page): Promise<void> {
  const restored = await page.evaluateHandle(() => ({
    done: new Promise((resolve) => {
      document.querySelector("#graph > canvas")?.addEventListener("contextrestored", resolve);
    }),
  }));
  const devtools = await page.context().browser()?.newBrowserCDPSession();
  await devtools?.send("Browser.crashGpuProcess");
  await restored.evaluate(({ done }) => done.then(() => undefined));
}

test("the picture and its packets come back after a reset of the GPU", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.showAtRest(exporter.address);
  await clock.stop();
  const canvases = raftglass.graph.locator("canvas");
  const before = await countPictures(canvases);
  exporter.send(event(FIRST, SECOND, "write-request"));
  await expect.poll(() => countPictures(canvases)).toBeGreaterThan(before);
  const pictures = await countPictures(canvases);
  await resetGpu(page);
  await expect.poll(() => countPictures(raftglass.canvas)).toBe(1);

  // The canvases may come back in several frames, and then a packet leaves a spare image.
  await expect.poll(() => countPictures(canvases)).toBeGreaterThanOrEqual(pictures);
});

/** Waits until the canvases are at rest, resets the GPU, and expects the same pictures again. */
async function expectRepainted(page: Page, canvases: Locator, count: number): Promise<void> {
  let before: readonly number[] = [];
  await expect(async () => {
    const last = before;
    before = await countInk(canvases);
    expect(before.filter((ink) => ink > 0)).toHaveLength(count);
    expect(before).toEqual(last);
  }).toPass({ intervals: [1_000] });

  await resetGpu(page);
  // Edges may be smoothed differently after the reset.
  const shares = async () => (await countInk(canvases)).map((ink, n) => ink / (before[n] ?? 0));
  await expect.poll(shares).toEqual(before.map(() => expect.closeTo(1, 1)));
}

test.describe("while paused, a reset of the GPU leaves nothing blank", () => {
  test.use({ hasPanel: false, hasTimeline: true });

  test.beforeEach(async ({ page, clock, raftglass, exporter }) => {
    await raftglass.showAtRest(exporter.address);
    await sequenceOf(page).choose("Both");
    const before = await raftglass.records();
    exporter.send(...heartbeats().flatMap((message) => [later(200), message]));
    await expect.poll(() => raftglass.records()).toBe(before + heartbeats().length);
    await clock.pass(500);
    await page.getByRole("button", { name: "Pause" }).click();
  });

  test("in the folded sequence, the timeline and the plots", async ({ page }) => {
    await chooseFromTime(page, timelineText.plots);
    await expectRepainted(page, page.locator("#sequence canvas, #dock canvas"), 4);
  });

  test("in the sequence on a time axis, and in the preview of an image", async ({ page }) => {
    await sequenceOf(page).fold.uncheck();
    await share(page);
    await expectRepainted(page, page.locator("#sequence canvas, .share-preview canvas"), 2);
  });
});

/**
 * Runs in the page. Keeps the last frame that was painted directly, which begins by resetting the
 * transform, and the one that replaces it. The result counts the pixels in which they differ
 * clearly, if the second is shifted by so many.
 */
function watchRest(canvas: HTMLCanvasElement): (dx: number, dy: number) => number {
  const { width, height } = canvas;
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("The canvas has no context.");

  const read = (): Uint8ClampedArray => {
    const copy = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
    copy?.drawImage(canvas, 0, 0);
    return copy?.getImageData(0, 0, width, height).data ?? new Uint8ClampedArray();
  };

  const reset = context.resetTransform.bind(context);
  const put = context.putImageData.bind(context);
  let isDirect = false;
  let pair: readonly [Uint8ClampedArray, Uint8ClampedArray] | undefined;

  context.resetTransform = () => {
    isDirect = true;
    reset();
  };

  context.putImageData = (...words: readonly unknown[]) => {
    const moving = isDirect ? read() : undefined;
    Reflect.apply(put, undefined, words);
    if (moving !== undefined) pair = [moving, read()];
    isDirect = false;
  };

  return (dx, dy) => {
    if (pair === undefined) throw new Error("No frame was painted directly.");
    const [moving, resting] = pair;
    const shift = 4 * (dy * width + dx);
    let count = 0;

    // Green stands for the brightness.
    for (let at = 1; at < moving.length; at += 4) {
      const green = moving[at] ?? 0;
      if (Math.abs(green - (resting[at + shift] ?? green)) > 48) count += 1;
    }

    return count;
  };
}

test("the picture doesn't jump when a dragged node comes to rest", async ({
  raftglass,
  exporter,
}) => {
  await raftglass.showAtRest(exporter.address);
  exporter.send(...heartbeats());
  await expect.poll(() => raftglass.records()).toBeGreaterThan(heartbeats().length);
  await raftglass.idle();
  const differing = await raftglass.canvas.evaluateHandle(watchRest);
  await raftglass.drag(SECOND, -60, 40);

  const [inPlace, ...shifted] = await differing.evaluate((count) => [
    count(0, 0),
    count(1, 0),
    count(-1, 0),
    count(0, 1),
    count(0, -1),
  ]);

  // A shift by one pixel of the screen, which is half a CSS pixel, would change far more.
  expect(inPlace).toBeLessThan(Math.min(...shifted) / 10);
});
