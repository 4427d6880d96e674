/** Measures what the Go exporter with ten viewers costs a cluster that writes as fast as it can. */
import { ExportedRaft } from "../tests/support/exporter/exported-raft.ts";
import { sized } from "./form.ts";
import { countingViewer } from "./relay-viewers.ts";
import { median, table, verdict, whole } from "./table.ts";

const VIEWERS = 10;
const LEAST_RATIO = 0.95;

async function measureWrites(cluster: ExportedRaft, exports: boolean): Promise<number> {
  const seconds = sized({ tiny: 0.1, full: 3 });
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

export async function benchExporterCost(): Promise<boolean> {
  const cluster = new ExportedRaft();
  process.once("exit", () => cluster.remove());
  const pairs: { plain: number; watched: number }[] = [];
  while (pairs.length < sized({ tiny: 1, short: 5, full: 15 })) {
    const plain = await measureWrites(cluster, false);
    pairs.push({ plain, watched: await measureWrites(cluster, true) });
  }
  const ratios = pairs.map(({ plain, watched }) => watched / plain);
  const isMet = median(ratios) >= LEAST_RATIO;
  const head = ["no exporter", `${VIEWERS} viewers`, `ratio (≥ ${LEAST_RATIO})`, "range", ""];
  const row = [
    whole(median(pairs.map(({ plain }) => plain))),
    whole(median(pairs.map(({ watched }) => watched))),
    median(ratios).toFixed(3),
    `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`,
    verdict(isMet),
  ];
  console.log(table("Exporter: writes a second of three hashicorp/raft processes", head, [row]));
  return isMet;
}
