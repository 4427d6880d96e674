/** Measures what one large frame costs a relay with a small heap, which must search it for secrets. */
import { setTimeout as sleep } from "node:timers/promises";
import { ownCpuMs } from "./command-cost.ts";
import { sized } from "./form.ts";
import { SETTLE_MS, cpuMsOf, startRelay, until } from "./relay-process.ts";
import { RelayUpstream } from "./relay-upstream.ts";
import { countingViewer } from "./relay-viewers.ts";
import { frameOf, nodeAt } from "./stream.ts";
import { median } from "./table.ts";
import { judgeRatio } from "./targets.ts";

/** About this many characters are in each frame. */
const SIZE = sized({ tiny: 100_000, short: 2_000_000, full: 10_000_000 });
const RUNS = sized({ tiny: 1, short: 1, full: 3 });
/** Parsing a frame once is too quick to be measured. */
const PARSINGS = 10;
const SMALL_HEAP = ["--max-old-space-size=256"];
const ESCAPED_URL = "https%3A%2F%2Fapp.example";

/** An event's `details`. None has a secret, so the viewer gets each frame whole. */
const DETAILS: Readonly<Record<string, () => unknown>> = {
  "a snapshot with one escaped URL": () => snapshot((n) => (n === 0 ? ESCAPED_URL : `name-${n}`)),
  "an escaped URL in every value": () => snapshot((n) => `${ESCAPED_URL}%2F${n}`),
  "JSON in names, four levels deep": nestedNames,
  "commands as Go prints them": () => listOf((n) => `["SET" "key${n}" "v"]`).join(" "),
};

function listOf(item: (n: number) => string): readonly string[] {
  const length = SIZE / JSON.stringify(item(SIZE / 100)).length;
  return Array.from({ length }, (_, n) => item(n));
}

function snapshot(valueOf: (n: number) => string): string {
  const items = listOf((n) => JSON.stringify({ key: `user/${n}`, value: valueOf(n) }));
  return `{"type":"install-snapshot","items":[${items.join(",")}]}`;
}

function nestedNames(): unknown {
  let name = `%3A key ${"a ".repeat(SIZE / 2)}`;
  for (let level = 0; level < 4; level += 1) name = JSON.stringify({ [name]: 1 });
  return { [name]: 1 };
}

/** The relay's processor time until its viewer has the frame. */
async function relayingMs(text: string): Promise<number> {
  const upstream = await RelayUpstream.open();
  const { child, port } = await startRelay(upstream.url, SMALL_HEAP);
  await until(() => upstream.isConnected);
  const viewer = await countingViewer(port);
  await sleep(SETTLE_MS);

  viewer.bytes = 0;
  const before = cpuMsOf(child.pid);
  await upstream.write(frameOf(text));
  await until(() => viewer.bytes >= text.length);
  const ms = cpuMsOf(child.pid) - before;

  viewer.close();
  child.kill();
  upstream.close();
  return ms;
}

function parsingMs(text: string): number {
  const before = ownCpuMs();
  for (let turn = 0; turn < PARSINGS; turn += 1) JSON.parse(text);
  return (ownCpuMs() - before) / PARSINGS;
}

export async function benchLargeFrames(): Promise<void> {
  for (const [what, details] of Object.entries(DETAILS)) {
    const data = { source: nodeAt(0).uuid, target: nodeAt(1).uuid, details: details() };
    const text = JSON.stringify({ type: "event", data });
    const megabytes = text.length / 1e6;

    const ours: number[] = [];
    const parsing: number[] = [];
    for (let run = 0; run < RUNS; run += 1) {
      ours.push((await relayingMs(text)) / megabytes);
      parsing.push(parsingMs(text) / megabytes);
    }

    judgeRatio(what, [median(ours), "ms/MB"], [median(parsing), "parsing"]);
  }
}
