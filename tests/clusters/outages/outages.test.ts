/**
 * Real clusters are put into outages; logs and bridges must say what is wrong, during and after.
 * `npm run history:check` runs all of them, `npm run clusters` a share. The method is in
 * tests/verification/README.md. `RAFTGLASS_OUTAGES` picks outages by a pattern, and with
 * `RAFTGLASS_REJUDGE=1` the saved runs are judged again, without servers.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { type JudgedOutage, judgeOutage } from "./support/judge.ts";
import { recordAll } from "./support/record.ts";
import { OUTAGE_RUNS } from "./support/systems.ts";
import { outageTable, scoreOf, stepsOf } from "./support/table.ts";

const { env } = process;
/** Outages whose course doesn't depend on luck, as it does for an emptied "existing" member. */
const SHARE = "^(?:etcd-(?:no-majority|quota|lost-data-new|other-cluster)|nats-certificate)$";
const isAll = env["RAFTGLASS_FAULTS"] === "all";
const WANTED = new RegExp(env["RAFTGLASS_OUTAGES"] ?? (isAll ? "" : SHARE));
const RUNS = OUTAGE_RUNS.filter(({ name }) => WANTED.test(name));
/** Logs, recordings and truth stay there. */
const FOLDER = env["RAFTGLASS_OUTAGES_FOLDER"] ?? "dist/outages";
const LIMIT = { timeout: 3_600_000 };

it.runIf(env["RAFTGLASS_REJUDGE"] !== "1")("clusters break, and are repaired", LIMIT, async () => {
  const { skipped, failed } = await recordAll(RUNS, FOLDER);
  for (const line of skipped) console.log(`Skipped ${line}.`);
  expect(failed).toEqual([]);
});

it("logs and bridges give the state and the first cause", LIMIT, async () => {
  const judged: JudgedOutage[] = [];
  for (const run of RUNS) {
    const folder = join(FOLDER, run.name);
    if (existsSync(join(folder, "truth.json"))) judged.push(await judgeOutage(run, folder));
  }

  console.log(outageTable(judged));
  const rows = judged.flatMap((each) => each.rows);
  const { right, of } = scoreOf(rows);
  const accused = rows.filter(({ moment, mistakes }) => !moment.cause && mistakes.length > 0);
  expect.soft(judged.flatMap(({ falselyHealthy }) => falselyHealthy)).toEqual([]);
  expect.soft(accused.map(({ outage, source }) => `${outage}, ${source}`)).toEqual([]);
  expect.soft(stepsOf(rows, "failed")).toEqual([]);
  expect(right / of).toBeGreaterThanOrEqual(isAll ? 0.95 : 1);
});
