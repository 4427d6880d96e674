/**
 * Measures a reload after an hour of the demo: the page replays its saved session, connects, and
 * then checks Raft's rules on that past.
 */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { WebSocketServer } from "ws";
import { meterMainThread } from "./bench-page.ts";
import { openChromium } from "./chromium.ts";
import { sized } from "./form.ts";
import { hourOfDemo, linesOf, parsingCpuMs } from "./lecture-recordings.ts";
import { median } from "./table.ts";
import { judgeChecks, judgeRatio } from "./targets.ts";
import type { Sites } from "./viewer.ts";

const RUNS = sized({ tiny: 1, short: 1, full: 5 });
/** The page saves a chunk this often. */
const CHUNK_MS = 2_000;
const AFTERWARDS_MS = 500;
const TIMEOUT_MS = 120_000;

/** Its times count from the start of the session. `packed` is in Base64. */
interface Chunk {
  readonly packed: string;
  readonly letters: number;
  readonly from: number;
  readonly to: number;
}

interface Saved {
  readonly chunks: readonly Chunk[];
  readonly unsaved: string;
  readonly until: number;
}

/** Cuts a recording into chunks. The last `state` stands in for each chunk's keyframe. */
function saved(lines: readonly string[]): Saved {
  const chunks: Chunk[] = [];
  let at = 0;
  let text = "";
  let keyframe = "";
  let lastState = "";
  for (const line of lines) {
    const [ms, , wire] = JSON.parse(line) as [number, string, string];
    at += ms;
    text += `${line}\n`;
    if ((JSON.parse(wire) as { type?: string }).type === "state") lastState = wire;
    if (at < CHUNK_MS * (chunks.length + 1)) continue;
    const packed = gzipSync(keyframe + text).toString("base64");
    chunks.push({ packed, letters: text.length, from: chunks.at(-1)?.to ?? 0, to: at });
    keyframe = `${JSON.stringify([0, "k", lastState])}\n`;
    text = "";
  }

  return { chunks, unsaved: text, until: at };
}

/** Runs in the page. Stores the session in the released format, as if it had just ended. */
async function store({ chunks, unsaved, until, url }: Saved & { url: string }): Promise<void> {
  const id = "bench";
  const start = Date.now() - until;
  const opening = indexedDB.open("raftglass", 1);

  opening.addEventListener("upgradeneeded", () => {
    const sessions = opening.result.createObjectStore("sessions", { keyPath: "id" });
    sessions.put({ id, source: url, from: start, until: start + until });
    const ofChunks = opening.result.createObjectStore("chunks", { keyPath: ["id", "number"] });
    for (const [number, { packed, letters, from, to }] of chunks.entries()) {
      const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
      const times = { wall: start + from, endsAt: start + to };
      ofChunks.put({ id, number, packed: bytes, letters, hasKeyframe: true, ...times });
    }
  });

  await new Promise((resolve) => {
    opening.addEventListener("success", resolve);
  });
  opening.result.close();
  const end = { first: 0, next: chunks.length, unsaved, at: until };
  const point = { id, urls: [url], start, until, end, elections: [], switches: [], markers: [] };
  sessionStorage.setItem("raftglass.bookmark", JSON.stringify(point));
}

interface Measured {
  readonly mainMs: number;
  readonly cpuMs: number;
  /** The main thread's time until the rules have been checked, and the page is at rest. */
  readonly checkedMs: number;
  /** There are records, and no more came. The exporter sends none. */
  readonly isWhole: boolean;
}

async function reload(site: string, session: Saved): Promise<Measured> {
  const exporter = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(exporter, "listening");
  const url = `ws://127.0.0.1:${(exporter.address() as AddressInfo).port}/`;
  const chromium = await openChromium({ uncapped: false });
  const page = await chromium.newPage();

  // Any file of the site gives access to its storage.
  await page.goto(`${site}files.json`);
  await page.until(() => location.pathname === "/files.json");
  await page.evaluate(store, { ...session, url });
  const readMainMs = await meterMainThread(page);
  const cpuBefore = chromium.cpuMs();

  await Promise.all([
    once(exporter, "connection", { signal: AbortSignal.timeout(TIMEOUT_MS) }),
    page.goto(`${site}?offline=off&exporter=${encodeURIComponent(url)}`),
  ]);

  const mainMs = await readMainMs();
  const cpuMs = chromium.cpuMs() - cpuBefore;
  const records = await page.evaluate(() => window.raftglass.records);
  await page.until(() => !window.raftglass.isChecking);
  await sleep(AFTERWARDS_MS);
  const checkedMs = await readMainMs();
  const isWhole = records > 0 && records === (await page.evaluate(() => window.raftglass.records));
  await page.close();
  await chromium.close();
  exporter.close();

  return { mainMs, cpuMs, checkedMs, isWhole };
}

export async function benchReload({ app }: Sites): Promise<void> {
  const recording = hourOfDemo();
  const session = saved(linesOf(recording));
  const parsing: number[] = [];
  const runs: Measured[] = [];
  for (let run = 0; run < RUNS; run++) {
    parsing.push(parsingCpuMs(recording));
    runs.push(await reload(app, session));
  }

  const judge = (what: string, key: "mainMs" | "cpuMs" | "checkedMs"): void => {
    const ms = median(runs.map((run) => run[key]));
    judgeRatio(`after an hour of the demo: ${what}`, [ms, "ms"], [median(parsing), "parsing"]);
  };

  judge("main thread", "mainMs");
  judge("processor", "cpuMs");
  judge("main thread, until the rules are checked", "checkedMs");

  judgeChecks(
    "the replay had ended when the page connected",
    runs.map(({ isWhole }) => isWhole),
  );
}
