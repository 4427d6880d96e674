/** Measures the processor time that the Go exporter costs three hashicorp/raft members. */
import { setTimeout as sleep } from "node:timers/promises";
import { ExportedRaft } from "#tests/support/exporter/exported-raft.ts";
import { sized } from "./form.ts";
import { countingViewer } from "./relay-viewers.ts";
import { type Target, judgeRatio } from "./targets.ts";

/** A page holds one stream while that stream hears every member. */
const PAGES = 10;
/** 500 writes a second. */
const WRITE_INTERVAL = "2ms";
/** The exporter stays awake for 5 s after the first election. */
const ASLEEP_MS = 6_000;

async function readCounters(cluster: ExportedRaft) {
  const times = await Promise.all(cluster.members.map((member) => member.ask("cpu")));
  return {
    microseconds: times.reduce((sum, time) => sum + Number(time) / 1_000, 0),
    write: Number(await (await cluster.leader()).ask("applied")),
    s: performance.now() / 1_000,
  };
}

async function measure(cluster: ExportedRaft, per: "s" | "write"): Promise<number> {
  const duration = sized({ tiny: 100, short: 5_000, full: 20_000 });
  await sleep(duration / 4);
  const before = await readCounters(cluster);
  await sleep(duration);
  const after = await readCounters(cluster);
  return (after.microseconds - before.microseconds) / (after[per] - before[per]);
}

export async function benchExporterCost(): Promise<void> {
  // Both clusters run at once, so that the machine's other work affects them alike.
  const exporting = new ExportedRaft();
  const plain = new ExportedRaft(exporting);
  process.once("exit", () => [plain, exporting].forEach((cluster) => cluster.remove()));

  async function compare(what: string, per: "s" | "write", target: Target): Promise<void> {
    const [ours, peer] = await Promise.all([measure(exporting, per), measure(plain, per)]);
    judgeRatio(what, [ours, `µs/${per}`], [peer, "no exporter"], target);
  }

  const leaders = await Promise.all([exporting.start(), plain.start({ exports: false })]);
  await sleep(sized({ tiny: 0, short: ASLEEP_MS, full: ASLEEP_MS }));
  await compare("idle, unwatched", "s", ["≤", 1.3]);
  for (const leader of leaders) await leader.ask(`load ${WRITE_INTERVAL}`);
  await compare("writing, unwatched", "write", ["≤", 1.05]);
  const port = Number(leaders[0].exporter.split(":")[1]);
  const pages = await Promise.all(Array.from({ length: PAGES }, () => countingViewer(port)));
  await compare("writing, ten pages", "write", ["≤", 1.15]);
  for (const page of pages) page.close();
  for (const cluster of [plain, exporting]) cluster.stop();
}
