/** Recordings with few messages a second and many faults, as a lecture has. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { demoSetup, worldWithLeader } from "#server/classroom/simulation/cluster-setup.ts";
import { runInRealTime } from "#server/classroom/simulation/real-time-pace.ts";
import { demoReporting, demoSchedule } from "#server/classroom/simulation/simulated-demo.ts";
import { createSimulationMessages } from "#server/classroom/simulation/simulation-exporter.ts";
import { instant } from "#viewer/core/base/index.ts";
import { createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { ownCpuMs } from "./command-cost.ts";
import { sized } from "./form.ts";
import { measureParsing } from "./million.ts";

/** The working tree, also while another commit is measured: both sides must read the same input. */
const ROOT = process.env["RAFTGLASS_BENCH_ROOT"] ?? ".";
const DEMO_MINUTES = sized({ tiny: 1, full: 60 });
const DEMO_START = Date.UTC(2026, 0, 5);

/** Real pfsd daemons, through crashes, freezes, splits and a sixth voter. */
export function pfsdLecture(): string {
  return gunzipSync(readFileSync(join(ROOT, "bench/pfsd-lecture.ndjson.gz"))).toString();
}

/** It is kept until the benchmarks are built again. */
export function hourOfDemo(): string {
  const path = join(ROOT, `dist/bench/runner/demo-${DEMO_MINUTES}.ndjson`);
  if (!existsSync(path)) writeFileSync(path, recordDemo());
  return readFileSync(path, "utf8");
}

/** The lines after the header. */
export function linesOf(recording: string): string[] {
  return recording.trimEnd().split("\n").slice(1);
}

export function parsingCpuMs(recording: string): number {
  const messages = linesOf(recording).length;
  const before = ownCpuMs();
  measureParsing(recording, messages);
  return ownCpuMs() - before;
}

/** What `npm start` sends, on a clock that doesn't wait. */
function recordDemo(): string {
  const world = worldWithLeader(demoSetup({ nodes: 5, seed: 1, chaos: true }));
  const messages = createSimulationMessages(world, { speed: 1, ...demoReporting(world) });
  const write = createLineWriter();
  const lines = [headerLine({ start: DEMO_START })];
  let now = 0;
  let next = { at: 0, call: (): void => {} };
  const add = (wire: string): void => void lines.push(write(instant(now), "f", wire));
  add(messages.initialState(world, DEMO_START));

  runInRealTime({
    world,
    speed: 1,
    schedule: demoSchedule(world.now),
    clock: {
      now: () => now,
      after(ms, call) {
        // Like a real timer, it is a little late.
        next = { at: now + ms + 1, call };
        return () => {};
      },
    },
    onFact: messages.onFact,
    onAdvance(after) {
      for (const wire of messages.takeNew(after, DEMO_START + now)) add(wire);
    },
  });

  while (now < DEMO_MINUTES * 60_000) {
    now = next.at;
    next.call();
  }

  return lines.join("");
}
