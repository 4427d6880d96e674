/**
 * Measures the main thread's processor time for the demo's election and for a drag, beside
 * force-graph. With an emulated GPU, that thread does what it does on a laptop. The other threads
 * are left out, because they do the emulating.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type BenchPage, meterMainThread } from "./bench-page.ts";
import { openChromium } from "./chromium.ts";
import { type Act, type Take, type Viewer, playScene } from "./demo-scenes.ts";
import { FORM, sized } from "./form.ts";
import { median } from "./table.ts";
import { type Figure, judgeAlone, judgeChecks, judgeRatio } from "./targets.ts";

interface Case extends Omit<Take, "who"> {
  readonly emulatesGpu: boolean;
}

const RUNS = sized({ tiny: 1, short: 1, full: 3 });
/** A comparison of two commits reads only our own figures. */
const VIEWERS: readonly Viewer[] = FORM === "round" ? ["ours"] : ["ours", "peer"];

/** Covers the crash, the election and the new leader's first heartbeats. */
const ELECTION_MS = sized({ tiny: 200, full: 7_000 });
const DRAG_MS = sized({ tiny: 500, short: 3_000, full: 7_000 });
/** At the start of a drag, an emulated GPU may stall for seconds. These frames are not counted. */
const FIRST_FRAMES = sized({ tiny: 10, full: 20 });
const TIMEOUT_MS = 30_000;

/** Runs in the page. */
function paintedFrames(): number {
  return Reflect.has(window, "raftglass") ? window.raftglass.frames : window.bench.frames;
}

async function timeElection(page: BenchPage, act: Act): Promise<{ ms: number }> {
  const readMainMs = await meterMainThread(page);
  await act(sleep(ELECTION_MS));
  return { ms: await readMainMs() };
}

/** It gives the time of one frame, because cheaper frames would only bring more of them. */
async function timeDrag(page: BenchPage, act: Act): Promise<{ ms: number }> {
  const painted = (): Promise<number> => page.evaluate(paintedFrames);
  const watch = async (): Promise<number> => {
    const warm = (await painted()) + FIRST_FRAMES;
    const end = performance.now() + TIMEOUT_MS;
    while ((await painted()) < warm && performance.now() < end) await sleep(100);
    const before = await painted();
    const readMainMs = await meterMainThread(page);
    await sleep(DRAG_MS);
    return (await readMainMs()) / ((await painted()) - before);
  };

  const watching = watch();
  await act(watching);
  return { ms: await watching };
}

async function measure(pages: string, { emulatesGpu, ...take }: Case): Promise<void> {
  const chromium = await openChromium({ uncapped: false, emulatesGpu });
  const isDrag = take.scene === "drag";
  const costs: Record<Viewer, number[]> = { ours: [], peer: [] };
  const checks: boolean[] = [];
  for (let run = 0; run < RUNS; run++) {
    for (const who of VIEWERS) {
      const time = isDrag ? timeDrag : timeElection;
      const played = await playScene(chromium, pages, { ...take, who }, time);
      costs[who].push(played.ms);
      checks.push(played.hasHappened);
    }
  }

  checks.push((await chromium.hasGpu()) === emulatesGpu);
  await chromium.close();
  const setup = `${emulatesGpu ? "emulated" : "no"} GPU, pixel ratio ${take.pixelRatio}`;
  const what = `${setup}: main thread`;
  const figure: Figure = [median(costs.ours), isDrag ? "ms/frame" : "ms"];
  if (costs.peer.length === 0) {
    judgeAlone(what, figure);
  } else {
    judgeRatio(what, figure, [median(costs.peer), "force-graph"]);
  }

  judgeChecks(`${setup}: the ${take.scene} took place so`, checks);
}

export async function benchElection(pages: string): Promise<void> {
  await measure(pages, { scene: "election", pixelRatio: 1, emulatesGpu: true });
}

export async function benchDrag(pages: string): Promise<void> {
  await measure(pages, { scene: "drag", pixelRatio: 2, emulatesGpu: true });
  await measure(pages, { scene: "drag", pixelRatio: 1, emulatesGpu: false });
}
