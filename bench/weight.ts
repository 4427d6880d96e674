/** Measures a first visit: what it loads, and the time until the whole page is there. */
import { execFileSync } from "node:child_process";
import { firstVisitMs } from "./first-visit.ts";
import { sized } from "./form.ts";
import { meterWholePage } from "./meters.ts";
import { startCommand } from "./processes.ts";
import { median } from "./table.ts";
import { judgeAmount, judgeRatio } from "./targets.ts";
import type { Sites } from "./viewer.ts";

const RUNS = sized({ tiny: 1, short: 3, full: 7 });

/** Asks tools/size.mjs, which `npm run verify -- size` runs. Its first line is about the demo. */
function judgeSize(): void {
  const report = execFileSync(process.execPath, ["tools/size.mjs"], { encoding: "utf8" });
  const numbers = report.replaceAll(",", "").match(/\d+/g) ?? [];
  const [bytes = NaN, mostBytes = NaN, requests = NaN, mostRequests = NaN] = numbers.map(Number);
  judgeAmount("the whole page, gzipped", [bytes, "bytes"], ["≤", mostBytes]);
  judgeAmount("scripts and styles", [requests, "requests"], ["≤", mostRequests]);
}

export async function benchWeight({ pages }: Sites): Promise<void> {
  judgeSize();
  const options = ["--no-chaos", "--export-port", "0", "--allow-origin", pages];
  const demo = await startCommand("demo", ...options);
  const emptyPage = `${pages}/react.html?exporter=${encodeURIComponent(demo.exporter ?? "")}`;
  const ours: number[] = [];
  const react: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    ours.push(await firstVisitMs(demo.url, meterWholePage));
    react.push(await firstVisitMs(emptyPage, meterWholePage));
  }

  demo.close();
  judgeRatio(
    "until the whole page is there",
    [median(ours), "ms"],
    [median(react), "an empty React page"],
  );
}
