/**
 * What `election`, `drag` and `throttled` run on, if the environment chooses it.
 *
 * - `RAFTGLASS_BENCH_GPU`: ANGLE's back end for a real GPU, or `none` as the control.
 * - `RAFTGLASS_BENCH_SCREEN`: the window and its pixel ratio, such as `1920x1080@2`.
 */
import type { Screen } from "./bench-page.ts";
import type { Gpu } from "./chromium.ts";

const GPUS: readonly Gpu[] = ["vulkan", "gl-egl", "none"];

export const CHOSEN_GPU = parseGpu(process.env["RAFTGLASS_BENCH_GPU"]);
export const CHOSEN_SCREEN = parseScreen(process.env["RAFTGLASS_BENCH_SCREEN"]);

function parseGpu(text: string | undefined): Gpu | undefined {
  if (!text) return undefined;
  const gpu = GPUS.find((each) => each === text);
  if (gpu === undefined) throw new Error(`RAFTGLASS_BENCH_GPU must be one of ${GPUS.join(", ")}.`);
  return gpu;
}

function parseScreen(text: string | undefined): Screen | undefined {
  if (!text) return undefined;
  const [, width, height, ratio = 1] = /^(\d+)x(\d+)(?:@([1-9](?:\.\d+)?))?$/.exec(text) ?? [];
  if (width === undefined) throw new Error("RAFTGLASS_BENCH_SCREEN must be like 1920x1080@2.");
  return { width: Number(width), height: Number(height), pixelRatio: Number(ratio) };
}
