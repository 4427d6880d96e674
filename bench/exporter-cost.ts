/** Measures what the Go exporter with ten viewers costs a cluster that writes as fast as it can. */
import { ExportedRaft } from "../tests/support/exporter/exported-raft.ts";
import { sized } from "./form.ts";
import { countingViewer } from "./relay-viewers.ts";
import { median } from "./table.ts";
import { judgeRatio } from "./targets.ts";

const VIEWERS = 10;
const LEAST_RATIO = 0.95;

async function measureWrites(cluster: ExportedRaft, exports: boolean): Promise<number> {
  const seconds = sized({ tiny: 0.1, short: 1.5, full: 3 });
  const leader = await cluster.start({ exports });
  const port = Number(leader.exporter.split(":")[1]);
  const viewers = await Promise.all(
    Array.from({ length: exports ? VIEWERS : 0 }, () => countingViewer(port)),
  );
  await leader.ask(`write ${seconds / 3}s`);
  const writes = Number(await leader.ask(`write ${seconds}s`));
  for (const viewer of viewers) viewer.close();
  cluster.stop();
  return writes / seconds;
}

export async function benchExporterCost(): Promise<void> {
  const cluster = new ExportedRaft();
  process.once("exit", () => cluster.remove());
  const pairs: { plain: number; watched: number }[] = [];
  while (pairs.length < sized({ tiny: 1, short: 3, full: 15 })) {
    const plain = await measureWrites(cluster, false);
    pairs.push({ plain, watched: await measureWrites(cluster, true) });
  }
  const ratios = pairs.map(({ plain, watched }) => watched / plain);
  const [ours, plain] = [
    median(pairs.map((pair) => pair.watched)),
    median(pairs.map((pair) => pair.plain)),
  ];
  const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
  judgeRatio(`writes (pairs: ${range})`, [ours, "/s"], [plain, "no exporter"], ["≥", LEAST_RATIO]);
}
