/** `npm run bench`: every figure beside a peer or a bare limit, or beside another commit's. */
import { writeFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg, totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { version } from "../package.json";
import { benchSequence } from "./sequence.ts";
import { benchDrawing } from "./drawing.ts";
import { benchEtcdPuts } from "./etcd-puts.ts";
import { benchEveryday, benchEverydayTimers } from "./everyday.ts";
import { benchExporterCost } from "./exporter-cost.ts";
import { servePages } from "./pages-server.ts";
import { startCommand, startExporter } from "./processes.ts";
import { benchFollow } from "./follow.ts";
import { benchFlood } from "./flood.ts";
import { benchFanOut } from "./relay-fan-out.ts";
import { benchSlowViewers } from "./relay-slow-viewers.ts";
import { benchDrag, benchElection } from "./laptop.ts";
import { benchLargeFrames } from "./large-frames.ts";
import { benchLecture } from "./lecture.ts";
import { benchReload } from "./reload.ts";
import { benchLogs } from "./logs.ts";
import { benchShippedLecture } from "./shipped-lecture.ts";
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
import { results } from "./targets.ts";
import { findCommit } from "./other-commit.ts";
import { BESIDE_PEERS, type Plan, againstCommit } from "./plans.ts";
import { type Outcome, type Row, formatResults, isFailure } from "./verdicts.ts";
import { FORM } from "./form.ts";
import type { Sites } from "./viewer.ts";

/** In the order of the table, which begins with what most users notice: watching a cluster. */
const BENCHES: Readonly<Record<string, () => Promise<void> | void>> = {
  everyday: () => startSites().then(benchEveryday),
  election: () => startPages().then(benchElection),
  drag: () => startPages().then(benchDrag),
  reload: () => startSites().then(benchReload),
  lecture: benchLecture,
  "shipped-lecture": benchShippedLecture,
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
  "large-frames": benchLargeFrames,
  "everyday-timers": () => startSites().then(benchEverydayTimers),
};
/** These repeat some rows of another, so they run only if they are named. */
const EXCERPTS = new Set(["everyday-timers"]);
const ALIASES = new Map([
  ["tape", "timeline"],
  ["diagram", "sequence"],
]);
/** These import the code that they measure. The others drive the built product. */
const BUNDLE_SOURCES = new Set([
  "one-file",
  "etcd-puts",
  "time",
  "drawing",
  "timeline",
  "sequence",
  "simulation",
]);

async function startPages(): Promise<string> {
  return (await servePages(fileURLToPath(new URL("../pages", import.meta.url)))).url;
}

async function startSites(): Promise<Sites> {
  // A page that is measured has its own exporter in its address; this one stays silent.
  const silent = await startExporter();
  const app = await startCommand("serve", "--no-token", "--exporter", silent.url);
  return { app: app.url, pages: await startPages() };
}

async function runOne(name: string): Promise<number> {
  await BENCHES[name]?.();
  await new Promise((sent) => process.send?.(results, sent));
  return 0;
}

async function describeMachine({ title }: Plan): Promise<string> {
  const load = loadavg()[0]?.toFixed(2);
  const chromium = await openChromium({ uncapped: false });
  await chromium.close();
  return (
    `Raftglass ${version} on ${cpus()[0]?.model}, ${availableParallelism()} cores, ` +
    `${(totalmem() / 2 ** 30).toFixed(0)} GB of memory, Node ${process.versions.node}, ` +
    `Chromium ${chromium.version.split("/").at(-1)}.\n` +
    `${title}, with a load of ${load} at the start.`
  );
}

async function runAll(names: readonly string[], plan: Plan): Promise<number> {
  const began = performance.now();
  const machine = await describeMachine(plan);
  const byBench = new Map<string, Outcome>();
  const report = (): string => `${machine}\n\n${formatResults(plan.columns, byBench)}\n`;
  for (const name of names) {
    const before = performance.now();
    for await (const outcome of plan.run(name)) {
      byBench.set(name, outcome);
      // A run that is interrupted keeps what it has measured.
      writeFileSync(plan.report, report());
    }
    console.log(`\n${name} took ${((performance.now() - before) / 1_000).toFixed(0)} s.`);
  }

  console.log(`\n## Results\n\n${report()}\nSaved in ${plan.report}.`);
  const namesWith = (test: (row: Row) => boolean): string[] =>
    [...byBench].filter(([, rows]) => rows !== "crashed" && rows.some(test)).map(([name]) => name);
  const failed = namesWith(({ verdict }) => isFailure(verdict));
  const unclear = namesWith(({ verdict }) => verdict === "unclear");
  const crashed = names.filter((name) => byBench.get(name) === "crashed");
  const minutes = ((performance.now() - began) / 60_000).toFixed(1);
  console.log(`\n${names.length - crashed.length} of ${names.length} ran, in ${minutes} minutes.`);
  if (crashed.length > 0) console.log(`CRASHED: ${crashed.join(", ")}.`);

  if (FORM === "tiny") {
    console.log("At this size the figures mean nothing.");
  } else if (failed.length > 0) {
    console.log(`FAILED: ${failed.join(", ")}.`);
  } else if (unclear.length > 0) {
    console.log(`Still UNCLEAR: ${unclear.join(", ")}.`);
  } else if (crashed.length === 0) {
    console.log("Nothing failed.");
  }

  return crashed.length > 0 || (plan.failsByFigures && failed.length > 0) ? 1 : 0;
}

function refuse(...lines: readonly string[]): never {
  console.error(lines.join("\n"));
  process.exit(2);
}

function planAgainst(commit: string, names: readonly string[]): Plan {
  const hash = findCommit(commit) ?? refuse(`--against needs a commit, and "${commit}" is none.`);
  const bundling = names.filter((name) => BUNDLE_SOURCES.has(name));
  try {
    return againstCommit(hash, bundling.length > 0);
  } catch (error) {
    const hint = `If it lacks what the benchmarks import, leave out ${bundling.join(", ")}.`;
    return refuse(`${commit} can't be built. ${String(error)}`, bundling.length > 0 ? hint : "");
  }
}

// Browsers and servers are ended by the listeners of "exit", which a signal alone would skip.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
process.once("SIGHUP", () => process.exit(129));

const known = Object.keys(BENCHES);
const words = process.argv.slice(2).filter((word) => word !== `--${FORM}`);
const againstAt = words.indexOf("--against");
const against = againstAt === -1 ? undefined : (words.splice(againstAt, 2)[1] ?? "");
const all = known.filter((name) => !EXCERPTS.has(name));
const named = words.length > 0 ? words.map((name) => ALIASES.get(name) ?? name) : all;
const unknown = named.find((name) => !known.includes(name));
if (unknown !== undefined) {
  refuse(
    `There is no bench ${unknown}. There are ${known.join(", ")}.`,
    "Either --short or --tiny makes them quicker, and --against COMMIT looks for slowdowns.",
  );
}
const isForked = process.send !== undefined;
if (isForked) process.exit(await runOne(named[0] ?? ""));
const chosen = against === undefined ? BESIDE_PEERS : planAgainst(against, named);
process.exit(await runAll(named, chosen));
