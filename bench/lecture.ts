/** Measures `raftglass status` on recordings with many faults, beside parsing them. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { COMMAND } from "./command-cost.ts";
import { sized } from "./form.ts";
import { hourOfDemo, parsingCpuMs, pfsdLecture } from "./lecture-recordings.ts";
import { median } from "./table.ts";
import { judgeRatio } from "./targets.ts";

const RUNS = sized({ tiny: 1, short: 1, full: 5 });
/** Makes the command write its main thread's nanoseconds, and all threads' microseconds. */
const TELL_TIMES = `data:text/javascript,
  import { readFileSync, writeSync } from "node:fs";
  process.on("exit", () => {
    const main = parseInt(readFileSync("/proc/self/schedstat", "utf8"));
    const { user, system } = process.cpuUsage();
    writeSync(3, JSON.stringify([main, user + system]));
  });`;

function timeStatus(path: string, home: string): { mainMs: number; cpuMs: number } {
  const words = ["--import", TELL_TIMES, COMMAND, "status", path];
  const { stdout, stderr, output } = spawnSync(process.execPath, words, {
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    encoding: "utf8",
    env: { HOME: home },
  });

  // The exit code tells the cluster's health, and a recording may end in a fault.
  if (stdout === "" || stderr !== "") throw new Error(`status gave no answer: ${stderr}`);
  const [mainNs, allMicros] = JSON.parse(output[3] ?? "") as [number, number];
  return { mainMs: mainNs / 1e6, cpuMs: allMicros / 1e3 };
}

function measure(what: string, recording: string, folder: string): void {
  const path = join(folder, "lecture.ndjson");
  writeFileSync(path, recording);
  const runs = Array.from({ length: RUNS }, () => ({
    parsingMs: parsingCpuMs(recording),
    ...timeStatus(path, folder),
  }));
  const of = (key: keyof (typeof runs)[number]): number => median(runs.map((run) => run[key]));
  judgeRatio(`${what}: main thread`, [of("mainMs"), "ms"], [of("parsingMs"), "parsing"]);
  judgeRatio(`${what}: processor`, [of("cpuMs"), "ms"], [of("parsingMs"), "parsing"]);
}

export function benchLecture(): void {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  try {
    measure("status of a pfsd lecture", pfsdLecture(), folder);
    measure("status of an hour of the demo", hourOfDemo(), folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
