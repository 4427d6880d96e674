/**
 * A short share of `npm run verify -- faults --etcd`. It judges only what no delay can change: the
 * accusations of `check`, and that each cell was on its member's disk at some time.
 */
import { beforeAll, expect, it } from "vitest";
import { scoreCells } from "../verification/faults/cells.ts";
import { runEtcd } from "../verification/faults/etcd-cluster.ts";
import type { Run, StoredEntry } from "../verification/faults/saved-run.ts";
import type { FaultKind, PlannedFault } from "../verification/faults/schedule.ts";
import { checkMistakes } from "../verification/faults/score.ts";
import { trueSeconds } from "../verification/faults/truth.ts";

let run: Run;

function onLeader(kind: FaultKind, from: number): PlannedFault {
  return { kind, from, until: from + 2_500, target: "leader", choice: 0 };
}

function wrongCellsOf(judged: Run): readonly string[] {
  const { mistakes } = scoreCells(judged, Infinity);
  return mistakes.flatMap(({ kind, said }) => (kind === "wrongCell" ? said : []));
}

beforeAll(async () => {
  const faults = [onLeader("isolate", 1_000), onLeader("freeze", 4_500), onLeader("kill", 10_000)];
  // A leader sends an entry while it stores it, so the kill comes when nothing is written.
  const spells = [
    { from: 0, writesPerSecond: 10 },
    { from: 7_500, writesPerSecond: 0 },
  ];
  const observed = await runEtcd({ voters: 3, spells, faults, lengthMs: 14_000 }, "etcd");
  run = { ...observed, name: "etcd", seconds: trueSeconds(observed) };
}, 180_000);

it("shows only cells that the members have stored, through a cut, a freeze and a kill", () => {
  expect(wrongCellsOf(run)).toEqual([]);
  expect(scoreCells(run).named).toBeGreaterThan(0);
});

it("accuses nobody", async () => {
  expect(await checkMistakes(run)).toEqual([]);
});

it.each<[string, (entry: StoredEntry) => StoredEntry]>([
  ["has term", (entry) => ({ ...entry, term: entry.term + 1 })],
  ["is called", (entry) => ({ ...entry, label: "y = 0" })],
  // Only etcd-1 keeps its entries, so no majority has them.
  ["is marked", (entry) => ({ ...entry, term: entry.member === "etcd-1" ? entry.term : 0 })],
])('says that a cell "%s" wrongly, if the disks are changed', (words, change) => {
  const disks = run.disks!.map((record) => ("index" in record ? change(record) : record));
  expect(wrongCellsOf({ ...run, disks }).join()).toContain(words);
});
