/** Measures `raftglass status` on recordings of busy members, beside parsing them. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { busyRecording } from "./busy-recording.ts";
import { COMMAND, ownCpuMs, run } from "./command-cost.ts";
import { FORM, sized } from "./form.ts";
import { measureParsing } from "./million.ts";
import { median } from "./table.ts";
import { type Figure, judgeAlone, judgeRatio } from "./targets.ts";

/** Nine minutes of five members, in 130 MB. */
const MESSAGES = sized({ tiny: 10_000, round: 100_000, full: 500_000 });
const RUNS = sized({ tiny: 1, short: 1, full: 5 });
const AIM = 3;

function parsingCpuMs(text: string): number {
  const before = ownCpuMs();
  measureParsing(text, MESSAGES);
  return ownCpuMs() - before;
}

function measure(what: string, members: number, folder: string): void {
  const path = join(folder, "busy.ndjson");
  const text = busyRecording(MESSAGES, members);
  writeFileSync(path, text);
  const parsing: number[] = [];
  const ours: number[] = [];
  for (let turn = 0; turn < RUNS; turn++) {
    if (FORM !== "round") parsing.push(parsingCpuMs(text));
    // This throws unless the answer is "Healthy".
    ours.push(run([process.execPath, COMMAND, "status", path], folder).cpuMs);
  }

  const figure: Figure = [median(ours), "ms"];
  if (parsing.length === 0) {
    judgeAlone(what, figure);
  } else {
    judgeRatio(what, figure, [median(parsing), "parsing"], ["≤", AIM]);
  }
}

export function benchStatus(): void {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  try {
    measure("five busy members: processor", 5, folder);
    measure("50 busy members: processor", 50, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
