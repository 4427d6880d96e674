/** Measures how the exporter and other viewers fare when nine in ten viewers read nothing. */
import { setTimeout as sleep } from "node:timers/promises";
import { SETTLE_MS, mostMb, startRelay, until } from "./relay-process.ts";
import { RelayUpstream } from "./relay-upstream.ts";
import { readingViewer, stalledViewer } from "./relay-viewers.ts";
import { eventText, frameOf } from "./stream.ts";
import { percentile } from "./table.ts";
import { judgeAmount, judgeChecks, judgeRatio } from "./targets.ts";
import { sized } from "./form.ts";

const STALLED = 90;
const QUICK = 10;
const PER_SECOND = 1_000;
/** As an append-entries with entries in it. */
const FRAME_BYTES = 2_000;
const SLICE_MS = 5;
/** Stalled viewers must not hold up anybody. A p99 is noisy, so it may double. */
const MOST_RATIO = 2;
const MEMORY_MB = 150;

/** Stamped frames at a pace, with what the system took for each write. */
async function stream(upstream: RelayUpstream, seconds: number): Promise<readonly number[]> {
  const writes: Promise<number>[] = [];
  const filling = "x".repeat(FRAME_BYTES - eventText(0).length);
  const began = performance.now();
  let sent = 0;
  for (let elapsed = 0; elapsed < seconds * 1_000; elapsed = performance.now() - began) {
    const due = Math.floor((elapsed * PER_SECOND) / 1_000);
    const ts = (performance.timeOrigin + performance.now()).toFixed(3);
    const texts: Buffer[] = [];
    for (; sent < due; sent += 1) {
      texts.push(frameOf(eventText(sent).replace("{", `{"ts":${ts},"filling":"${filling}",`)));
    }
    if (texts.length > 0) writes.push(upstream.write(Buffer.concat(texts)));
    await sleep(SLICE_MS);
  }

  return Promise.all(writes);
}

async function figure(port: number, name: string): Promise<number> {
  const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  return Number(new RegExp(`^raftglass_relay_${name} (.+)$`, "m").exec(text)?.[1]);
}

export async function benchSlowViewers(): Promise<void> {
  const seconds = sized({ tiny: 0.2, short: 4, full: 20 });
  const upstream = await RelayUpstream.open();
  const serving = await startRelay(upstream.url);
  await until(() => upstream.isConnected);
  await sleep(SETTLE_MS);

  const quick = await Promise.all(
    Array.from({ length: QUICK }, (_, index) =>
      readingViewer(serving.port, index % 2 === 0 ? [] : ["raftglass.v1"]),
    ),
  );

  const measure = async () => {
    await sleep(sized({ tiny: 100, full: SETTLE_MS }));
    for (const viewer of quick) {
      viewer.frames = 0;
      viewer.lags.length = 0;
    }
    const writes = await stream(upstream, seconds);
    await sleep(sized({ tiny: 100, full: SETTLE_MS }));
    const lags = quick.flatMap((viewer) => viewer.lags);
    return { write: percentile(writes, 0.99), lag: percentile(lags, 0.99) };
  };

  // A cold relay would be too easy to match.
  await stream(upstream, seconds / 2);
  const alone = await measure();
  const stalled = await Promise.all(
    Array.from({ length: STALLED }, () => stalledViewer(serving.port)),
  );

  // First the systems' own buffers swallow megabytes for each: until then nobody is stalled.
  for (let waited = 0; waited < sized({ tiny: 1, full: 15 }); waited += 1) {
    await stream(upstream, 1);
    if ((await figure(serving.port, "viewers_slow_total")) >= STALLED) break;
  }

  const { write, lag } = await measure();
  const slow = await figure(serving.port, "viewers_slow_total");

  judgeRatio(
    "the exporter's write, p99",
    [write, "ms"],
    [alone.write, "none stalled"],
    ["≤", MOST_RATIO],
  );

  judgeRatio("the readers' lag, p99", [lag, "ms"], [alone.lag, "none stalled"], ["≤", MOST_RATIO]);
  judgeAmount("peak memory", [mostMb(serving), "MB"], ["<", MEMORY_MB]);
  const areServed = quick.every(({ frames }) => frames >= PER_SECOND * seconds * 0.95);
  judgeChecks(`${STALLED} stalled, ${QUICK} served`, [slow >= STALLED, areServed]);
  for (const viewer of [...stalled, ...quick]) viewer.close();
  serving.child.kill();
  upstream.close();
}
