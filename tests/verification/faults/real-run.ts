/** Puts real processes through a schedule, while the built `raftglass record` records them all. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Conditions, Director } from "./director.ts";
import { type Testimony, readLines, recordingIn } from "./saved-run.ts";
import type { Schedule } from "./schedule.ts";
import type { Observations } from "./truth.ts";

const STEP_MS = 100;
const TIMEOUT_MS = 60_000;
/** The truth of a second depends on what follows it. */
const AFTERMATH_MS = 1_500;

export interface PlayedCluster {
  /** Of all members that a schedule may use. */
  readonly names: readonly string[];
  readonly exporters: readonly string[];
  readonly testimony: readonly Testimony[];
  /** The member that last said that it leads, of those with the highest term. */
  readonly leader: string;
  apply(conditions: Conditions): void;
}

export async function recordRun(schedule: Schedule, cluster: PlayedCluster): Promise<Observations> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-faults-"));
  const rehearsal = new Director(schedule, 0, cluster.names);
  const recording = new AbortController();
  const stop = (): void => recording.abort();
  process.on("exit", stop);

  try {
    cluster.apply(rehearsal.conditionsAt(0, ""));
    await waitFor("a first write", () => cluster.testimony.some((said) => "ok" in said && said.ok));
    const { exporters } = cluster;
    const words = ["dist/server/cli.js", "record", ...exporters, "-o", recordingIn(folder)];
    const recorder = spawn(process.execPath, words, { stdio: ["ignore", "ignore", "pipe"] });
    recording.signal.addEventListener("abort", () => recorder.kill("SIGINT"));
    const ended = once(recorder, "close");
    let said = "";
    recorder.stderr.on("data", (text) => {
      said += String(text);
    });
    await waitFor("the recorder", () => said !== "");

    const events = await play(schedule, cluster);
    const hasEndedEarly = recorder.exitCode !== null;
    recording.abort();
    await Promise.all([ended, sleep(AFTERMATH_MS)]);
    if (hasEndedEarly || recorder.exitCode !== 0) throw new Error(`The recorder failed: ${said}`);

    const lines = readLines(recordingIn(folder));
    return { lines, schedule: events, testimony: cluster.testimony };
  } finally {
    stop();
    process.off("exit", stop);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function play(schedule: Schedule, cluster: PlayedCluster): Promise<Observations["schedule"]> {
  const startedAt = Date.now();
  const director = new Director(schedule, startedAt, cluster.names);
  for (let ms = 0; ms < schedule.lengthMs; ms = Date.now() - startedAt) {
    cluster.apply(director.conditionsAt(ms, cluster.leader));
    await sleep(STEP_MS);
  }
  return [...director.events, { t: Date.now(), end: true }];
}

async function waitFor(what: string, hasCome: () => boolean): Promise<void> {
  for (const end = Date.now() + TIMEOUT_MS; !hasCome(); await sleep(STEP_MS)) {
    if (Date.now() > end) throw new Error(`Waited a minute in vain for ${what}.`);
  }
}
