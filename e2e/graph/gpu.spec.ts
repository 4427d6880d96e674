/** The graph on Chromium's GPU path, with an emulated GPU and a screen of high density. */
import type { Locator, Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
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
 * How many of these canvases show more than one colour. They are read through copies, because
 * reading a canvas takes it off the GPU.
 */
function countPictures(canvases: Locator): Promise<number> {
  return canvases.evaluateAll((all: HTMLCanvasElement[]) => {
    const hasPicture = (canvas: HTMLCanvasElement): boolean => {
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", {
        willReadFrequently: true,
      });
      copy?.drawImage(canvas, 0, 0);
      const image = copy?.getImageData(0, 0, canvas.width, canvas.height);
      const pixels = new Uint32Array(image?.data.buffer ?? new ArrayBuffer(0));
      return pixels.some((pixel) => pixel !== pixels[0]);
    };
    return all.filter(hasPicture).length;
  });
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
