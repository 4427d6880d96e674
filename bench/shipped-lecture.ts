/** Measures the wait for the recorded lecture that comes with the page, beside its start page. */
import { fileURLToPath } from "node:url";
import { firstVisitMs } from "./first-visit.ts";
import { sized } from "./form.ts";
import { servePages } from "./pages-server.ts";
import { median } from "./table.ts";
import { judgeRatio } from "./targets.ts";

const RUNS = sized({ tiny: 1, short: 3, full: 7 });
const PAGE = fileURLToPath(new URL("../../page/", import.meta.url));
const STEP = ".step-sentence";

/** Runs in the page. Notes when such an element has been drawn, with the graph if there is one. */
function meterFirstFrame(selector: string): void {
  window.delays = [];
  const has = (each: string): boolean => document.querySelector(each) !== null;
  const note = (): void => void window.delays.push(performance.now());
  const look = (): void => {
    const isDrawn = has(selector) && (!has("#graph") || window.raftglass.frames > 0);
    requestAnimationFrame(isDrawn ? note : look);
  };
  requestAnimationFrame(look);
}

function waitMs(address: string, selector: string): Promise<number> {
  return firstVisitMs(address, meterFirstFrame, selector);
}

export async function benchShippedLecture(): Promise<void> {
  const site = await servePages(PAGE);
  const start: number[] = [];
  const first: number[] = [];
  const linked: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    start.push(await waitMs(site.url, 'input[type="file"]'));
    first.push(await waitMs(`${site.url}/?sample=lecture`, STEP));
    linked.push(await waitMs(`${site.url}/?sample=lecture&write=11-3`, STEP));
  }

  site.close();
  judgeRatio("its first slide", [median(first), "ms"], [median(start), "the start page"]);
  judgeRatio("a link to a chapter", [median(linked), "ms"], [median(start), "the start page"]);
}
