/**
 * `npm run bench`: every figure beside a peer or a bare limit. Each benchmark has a process of its
 * own, so that one that crashes takes its browsers with it and the others still run.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { cpus, loadavg } from "node:os";
import { fileURLToPath } from "node:url";
import { benchSequence } from "./sequence.ts";
import { benchDrawing } from "./drawing.ts";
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
import { benchTimeline } from "./timeline.ts";
import { benchTime } from "./time.ts";
import { benchTimePage } from "./time-page.ts";
import { benchTakingIn } from "./taking-in.ts";
import { benchToPicture } from "./to-picture.ts";
import { benchWeight } from "./weight.ts";
import { FORM } from "./form.ts";
import type { Sites } from "./viewer.ts";

/** Each answers whether its targets are met. */
const BENCHES: Readonly<Record<string, (sites: Sites) => Promise<boolean> | boolean>> = {
  everyday: benchEveryday,
  drawing: ({ pages }) => benchDrawing(pages),
  "taking-in": benchTakingIn,
  flood: benchFlood,
  "to-picture": benchToPicture,
  weight: benchWeight,
  simulation: benchSimulation,
  "fan-out": benchFanOut,
  "slow-viewers": benchSlowViewers,
  "simulated-picture": benchSimulatedPicture,
  timeline: ({ pages }) => benchTimeline(pages),
  sequence: ({ pages }) => benchSequence(pages),
  time: benchTime,
  "time-page": benchTimePage,
  logs: benchLogs,
  follow: benchFollow,
  "exporter-cost": benchExporterCost,
};
/** The exit code of a benchmark's process that ran to its end and missed a target. */
const MISSED = 20;

async function runOne(name: string): Promise<number> {
  const pages = await servePages(fileURLToPath(new URL("../pages", import.meta.url)));
  // A page that is measured has its own exporter in its address; this one stays silent.
  const silent = await startExporter();
  const app = await startCommand("serve", "--exporter", silent.url);
  return (await BENCHES[name]?.({ app: app.url, pages: pages.url })) === true ? 0 : MISSED;
}

async function runAll(names: readonly string[]): Promise<number> {
  const began = performance.now();
  const load = loadavg()[0]?.toFixed(2);
  console.log(`# Raftglass bench, ${FORM} form\n`);
  console.log(`${cpus().length} cores, load ${load} before it began, Node ${process.version}`);
  const missed: string[] = [];
  const crashed: string[] = [];
  for (const name of names) {
    const child = fork(fileURLToPath(import.meta.url), [name, `--${FORM}`]);
    closeWithUs(child);
    const [code] = (await once(child, "exit")) as [number | null];
    if (code !== 0) (code === MISSED ? missed : crashed).push(name);
  }
  const minutes = ((performance.now() - began) / 60_000).toFixed(1);
  console.log(`\n${names.length - crashed.length} of ${names.length} ran, in ${minutes} minutes.`);
  if (crashed.length > 0) console.log(`CRASHED: ${crashed.join(", ")}.`);
  if (FORM === "tiny") console.log("At this size the figures mean nothing.");
  else if (missed.length > 0) console.log(`A target is MISSED in ${missed.join(", ")}.`);
  else if (crashed.length === 0) console.log("Every target is kept.");
  // The short form has too few runs to fail by its figures.
  return crashed.length > 0 || (FORM === "full" && missed.length > 0) ? 1 : 0;
}

// Browsers and servers are ended by the listeners of "exit", which a signal alone would skip.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
process.once("SIGHUP", () => process.exit(129));

const known = Object.keys(BENCHES);
const named = process.argv.slice(2).filter((word) => word !== `--${FORM}`);
const unknown = named.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`There is no bench ${unknown}. There are ${known.join(", ")}.`);
  console.error("Either --short or --tiny makes them quicker.");
  process.exit(2);
}
const isForked = process.send !== undefined;
process.exit(await (isForked ? runOne(named[0] ?? "") : runAll(named.length > 0 ? named : known)));
