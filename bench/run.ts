/**
 * `npm run bench`: every figure beside a peer or a bare limit. Each benchmark has a process of its
 * own, so that one that crashes takes its browsers with it and the others still run.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg, totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { version } from "../package.json";
import { benchSequence } from "./sequence.ts";
import { benchDrawing } from "./drawing.ts";
import { benchEtcdPuts } from "./etcd-puts.ts";
import { benchEveryday } from "./everyday.ts";
import { benchExporterCost } from "./exporter-cost.ts";
import { servePages } from "./pages-server.ts";
import { closeWithUs, startCommand, startExporter } from "./processes.ts";
import { benchFollow } from "./follow.ts";
import { benchFlood } from "./flood.ts";
import { benchFanOut } from "./relay-fan-out.ts";
import { benchSlowViewers } from "./relay-slow-viewers.ts";
import { benchLogs } from "./logs.ts";
import { benchSimulation } from "./simulation.ts";
import { benchSimulatedPicture } from "./simulated-picture.ts";
import { benchStatus } from "./status.ts";
import { benchThrottled } from "./throttled.ts";
import { benchTimeline } from "./timeline.ts";
import { benchTime } from "./time.ts";
import { benchTimePage } from "./time-page.ts";
import { benchTakingIn } from "./taking-in.ts";
import { benchToPicture } from "./to-picture.ts";
import { benchOneFile } from "./one-file.ts";
import { benchWeight } from "./weight.ts";
import { openChromium } from "./chromium.ts";
import { type Result, results } from "./targets.ts";
import { formatResults, isFailure, verdictOf } from "./verdicts.ts";
import { FORM } from "./form.ts";
import type { Sites } from "./viewer.ts";

/** In the order of the table, which begins with what most users notice: watching a cluster. */
const BENCHES: Readonly<Record<string, () => Promise<void> | void>> = {
  everyday: () => startSites().then(benchEveryday),
  weight: () => startSites().then(benchWeight),
  "to-picture": () => startSites().then(benchToPicture),
  "taking-in": () => startSites().then(benchTakingIn),
  "exporter-cost": benchExporterCost,
  throttled: () => startPages().then(benchThrottled),
  "one-file": benchOneFile,
  "etcd-puts": benchEtcdPuts,
  "simulated-picture": () => startSites().then(benchSimulatedPicture),
  logs: benchLogs,
  follow: benchFollow,
  status: benchStatus,
  "time-page": benchTimePage,
  time: benchTime,
  drawing: () => startPages().then(benchDrawing),
  flood: () => startSites().then(benchFlood),
  timeline: () => startPages().then(benchTimeline),
  sequence: () => startPages().then(benchSequence),
  simulation: benchSimulation,
  "fan-out": benchFanOut,
  "slow-viewers": benchSlowViewers,
};
const ALIASES = new Map([
  ["tape", "timeline"],
  ["diagram", "sequence"],
]);
const REPORT = fileURLToPath(new URL(`../../bench-${FORM}.md`, import.meta.url));

async function startPages(): Promise<string> {
  return (await servePages(fileURLToPath(new URL("../pages", import.meta.url)))).url;
}

async function startSites(): Promise<Sites> {
  // A page that is measured has its own exporter in its address; this one stays silent.
  const silent = await startExporter();
  const app = await startCommand("serve", "--exporter", silent.url);
  return { app: app.url, pages: await startPages() };
}

async function runOne(name: string): Promise<number> {
  await BENCHES[name]?.();
  await new Promise((sent) => process.send?.(results, sent));
  return 0;
}

async function runInChild(name: string): Promise<readonly Result[] | "crashed"> {
  const child = fork(fileURLToPath(import.meta.url), [name, `--${FORM}`]);
  closeWithUs(child);
  const received: Result[] = [];
  child.on("message", (all: Result[]) => received.push(...all));
  const [code] = (await once(child, "close")) as [number | null];
  return code === 0 && received.length > 0 ? received : "crashed";
}

async function describeMachine(): Promise<string> {
  const load = loadavg()[0]?.toFixed(2);
  const chromium = await openChromium({ uncapped: false });
  await chromium.close();
  return (
    `Raftglass ${version} on ${cpus()[0]?.model}, ${availableParallelism()} cores, ` +
    `${(totalmem() / 2 ** 30).toFixed(0)} GB of memory, Node ${process.versions.node}, ` +
    `Chromium ${chromium.version.split("/").at(-1)}.\n` +
    `The ${FORM} form, with a load of ${load} at the start.`
  );
}

async function runAll(names: readonly string[]): Promise<number> {
  const began = performance.now();
  const machine = await describeMachine();
  const byBench = new Map<string, readonly Result[] | "crashed">();
  const report = (): string => `${machine}\n\n${formatResults(byBench)}\n`;
  const failed: string[] = [];
  const crashed: string[] = [];
  for (const name of names) {
    const before = performance.now();
    const outcome = await runInChild(name);
    if (outcome === "crashed") crashed.push(name);
    else if (outcome.some((result) => isFailure(verdictOf(name, result)))) failed.push(name);
    byBench.set(name, outcome);
    // A run that is interrupted keeps what it has measured.
    writeFileSync(REPORT, report());
    console.log(`\n${name} took ${((performance.now() - before) / 1_000).toFixed(0)} s.`);
  }
  console.log(`\n## Results\n\n${report()}\nSaved in ${REPORT}.`);
  const minutes = ((performance.now() - began) / 60_000).toFixed(1);
  console.log(`\n${names.length - crashed.length} of ${names.length} ran, in ${minutes} minutes.`);
  if (crashed.length > 0) console.log(`CRASHED: ${crashed.join(", ")}.`);
  if (FORM === "tiny") console.log("At this size the figures mean nothing.");
  else if (failed.length > 0) console.log(`A limit is BROKEN or missing in ${failed.join(", ")}.`);
  else if (crashed.length === 0) console.log("Every limit holds.");
  // The short form has too few runs to fail by its figures.
  return crashed.length > 0 || (FORM === "full" && failed.length > 0) ? 1 : 0;
}

// Browsers and servers are ended by the listeners of "exit", which a signal alone would skip.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
process.once("SIGHUP", () => process.exit(129));

const known = Object.keys(BENCHES);
const named = process.argv
  .slice(2)
  .filter((word) => word !== `--${FORM}`)
  .map((name) => ALIASES.get(name) ?? name);
const unknown = named.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`There is no bench ${unknown}. There are ${known.join(", ")}.`);
  console.error("Either --short or --tiny makes them quicker.");
  process.exit(2);
}
const isForked = process.send !== undefined;
process.exit(await (isForked ? runOne(named[0] ?? "") : runAll(named.length > 0 ? named : known)));
