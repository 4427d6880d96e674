/**
 * Real clusters go through faults; then the history must tell of them what truly happened.
 * `npm run history:check` runs all of them, `npm run clusters` a small share.
 */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { freeFolder } from "../support/servers.ts";
import { type Row, judge } from "./support/judge.ts";
import { Recorder } from "./support/recorder.ts";
import { RUNS, STEADY_RUNS } from "./support/runs.ts";
import { tableOf } from "./support/table.ts";
import { missedThresholds } from "./support/thresholds.ts";

const isLong = process.env["RAFTGLASS_FAULTS"] === "all";
/** Logs and truth stay there, so that they can be read afterwards. */
const FOLDER = process.env["RAFTGLASS_HISTORY_FOLDER"] ?? "dist/history";

const rows: Row[] = [];
afterAll(() => {
  console.log(tableOf(rows));
});

it.for(isLong ? RUNS : STEADY_RUNS)(
  "$name",
  { timeout: 900_000 },
  async ({ name, start, faults, clocks }) => {
    const recorder = new Recorder(await start(join(await freeFolder(), name)));
    const folder = join(FOLDER, name);
    try {
      for (const fault of faults) await recorder.fault(fault.name, () => fault.act(recorder));
    } finally {
      await recorder.save(folder, clocks);
    }

    const judged = judge(folder);
    rows.push(...judged);
    expect(judged.filter(({ verdict }) => verdict === "WRONG")).toEqual([]);
    if (isLong) return;

    expect(judged.filter(({ verdict }) => verdict === "wrong guess")).toEqual([]);
    expect(judged.flatMap(({ differences }) => differences)).toEqual([]);
  },
);

it.runIf(isLong)("all faults together reach the thresholds", () => {
  expect(missedThresholds(rows)).toEqual([]);
});
