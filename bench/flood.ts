/**
 * Floods the page for ten seconds: no message may be lost, and the page must react all the time.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { statusText } from "#viewer/core/picture/theme/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import type { BenchPage } from "./bench-page.ts";
import { openChromium } from "./chromium.ts";
import { inputs } from "./inputs.ts";
import { meterInput } from "./meters.ts";
import type { Sent } from "./exporter-requests.ts";
import { startExporter } from "./processes.ts";
import type { AnnouncedNode } from "./stream.ts";
import { percentile, table, whole } from "./table.ts";
import { judgeAmount, judgeChecks, judgeDelay, judgeRatio } from "./targets.ts";
import { type Sites, openViewer } from "./viewer.ts";
import { sized } from "./form.ts";

const CASES = [
  { name: "20,000 frames/s, one message each", perSecond: 20_000, batch: 1 },
  { name: "200,000 messages/s, 100 in a frame", perSecond: 200_000, batch: 100 },
];
const INPUT_EVERY_MS = 200;
/** A response within this time feels immediate. */
const ANSWER_MS = 100;
/** The records of a full event log take 8 MB, its notes and the page itself the rest. */
const HEAP_LIMIT_MB = 96;
const TIMEOUT_MS = 15_000;

interface Outcome {
  readonly sent: Sent;
  readonly lagMs: number;
  readonly counted: number;
  readonly areNodesRight: boolean;
  readonly delays: readonly number[];
  readonly heapMb: readonly number[];
  readonly capShown: string;
}

/** In the page: a small history, so that the flood fills it. */
function rememberLittle(): void {
  localStorage.setItem("raftglass.memory", "262144");
}

/** In the page: so many messages of that type were counted, as the Protocol panel says it. */
function countedAs(type: string): number {
  const titles = [...document.querySelectorAll(".protocol dt")];
  const title = titles.find(({ textContent }) => textContent === type);
  const count = title?.parentElement?.querySelector("dd")?.textContent ?? "";
  return Number(count.replaceAll(/\D/g, ""));
}

/** In the page: the table of nodes. */
function rowsOfNodes(): AnnouncedNode[] {
  const textOf = (row: Element, part: string): string =>
    row.querySelector(part)?.textContent?.trim() ?? "";
  return [...document.querySelectorAll(".node-row")].map((row) => ({
    name: textOf(row, ".name"),
    role: row.querySelector<HTMLElement>(".cell-role")?.title ?? "",
    address: textOf(row, ".cell-address"),
  }));
}

async function flood(sites: Sites, each: (typeof CASES)[number], seconds: number) {
  const chromium = await openChromium({ uncapped: false });
  const exporter = await startExporter();
  const page = await openViewer(chromium, sites, "ours", exporter.url, meterInput, rememberLittle);
  const hands = await inputs(page);
  const over = new AbortController();

  const using = (async () => {
    for (let step = 0; !over.signal.aborted; step++) {
      const next = sleep(INPUT_EVERY_MS);
      await hands.next(step);
      await next;
    }
  })();

  const heapMb: number[] = [];
  const watching = (async () => {
    while (!over.signal.aborted) {
      heapMb.push(await heapOf(page, false));
      await sleep(1_000);
    }
  })();

  const { perSecond, batch } = each;
  const sent = await exporter.send({ type: "flood", perSecond, batch, seconds });
  const lagMs = await caughtUp(page, sent);
  over.abort();
  await Promise.all([using, watching]);
  const outcome = await outcomeOf(page, sent, lagMs, heapMb, hands.showTab);
  await page.close();
  exporter.close();
  await chromium.close();

  return outcome;
}

/** How long after its last byte the page has counted every message; NaN when it never has. */
async function caughtUp(page: BenchPage, sent: Sent): Promise<number> {
  // A record for each message at least: each change of role is one.
  const begin = performance.now();
  while (performance.now() - begin < TIMEOUT_MS) {
    const records = await page.evaluate(() => window.raftglass.records);
    const now = performance.timeOrigin + performance.now();
    if (records >= sent.messages) return Math.max(0, now - sent.ended);
    await sleep(20);
  }
  return Number.NaN;
}

async function outcomeOf(
  page: BenchPage,
  sent: Sent,
  lagMs: number,
  heapMb: readonly number[],
  showTab: (name: string) => Promise<void>,
): Promise<Outcome> {
  const delays = await page.evaluate(() => window.delays);
  await showTab("protocol");
  await page.until(() => document.querySelector(".protocol dt") !== null);
  await sleep(1_000);
  const counted = await page.evaluate(countedAs, "nodechange");
  const capShown = await page.evaluate(
    () => document.querySelector(".protocol .meter + .hint")?.textContent ?? "",
  );
  await showTab("nodes");
  await page.until(() => document.querySelector(".node-row") !== null);
  await sleep(500);
  const rows = await page.evaluate(rowsOfNodes);
  if (counted === 0 || capShown === "" || rows.length === 0) {
    throw new Error("The panels no longer show what this benchmark reads from them.");
  }

  const areNodesRight =
    rows.length === sent.announced.length &&
    sent.announced.every(({ name, role, address }) =>
      rows.some((row) => row.name === name && row.address === address && row.role === wordOf(role)),
    );

  const settled = await heapOf(page, true);
  return { sent, lagMs, counted, areNodesRight, delays, heapMb: [...heapMb, settled], capShown };
}

/** An inactive node keeps its role underneath; the table says what it is. */
function wordOf(role: string): string {
  return statusText((role.split("|")[0] ?? "") as NodeStatus);
}

/** Megabytes of JavaScript's heap, with what its typed arrays hold. */
async function heapOf(page: BenchPage, isCollected: boolean): Promise<number> {
  if (isCollected) await page.send("HeapProfiler.collectGarbage");
  const { usedSize, backingStorageSize = 0 } = await page.send<{
    usedSize: number;
    backingStorageSize?: number;
  }>("Runtime.getHeapUsage");
  return (usedSize + backingStorageSize) / 1_000_000;
}

export async function benchFlood(sites: Sites): Promise<void> {
  const seconds = sized({ tiny: 0.5, short: 3, full: 10 });
  const rows: string[][] = [];
  for (const each of sized({ tiny: CASES.slice(1), full: CASES })) {
    const { sent, lagMs, counted, areNodesRight, delays, heapMb, capShown } = await flood(
      sites,
      each,
      seconds,
    );

    const pace = (sent.messages * 1_000) / (sent.ended - sent.began);
    const slowest = Math.max(...delays);
    const what = `${whole(each.perSecond)}/s`;
    judgeDelay(`${what}: slowest input`, slowest, ANSWER_MS);
    judgeAmount(`${what}: heap`, [Math.max(...heapMb), "MB"], ["≤", HEAP_LIMIT_MB]);

    // On slow cores even a bare page falls behind, so `taking-in` judges the pace beside one.
    judgeRatio(`${what}: taken in`, [pace, "/s"], [each.perSecond, "the pace offered"]);
    judgeChecks(`${what}: loses nothing`, [
      counted === sent.changes,
      areNodesRight,
      /of 262,144 messages stored/.test(capShown),
    ]);

    rows.push([
      each.name,
      whole(pace),
      Number.isNaN(lagMs) ? "never" : lagMs.toFixed(0),
      `${whole(counted)} of ${whole(sent.changes)}`,
      areNodesRight ? "as sent" : "WRONG",
      `${percentile(delays, 0.5).toFixed(0)} / ${slowest.toFixed(0)} of ${delays.length}`,
      `${Math.max(...heapMb).toFixed(0)} / ${(heapMb.at(-1) ?? 0).toFixed(0)}`,
      capShown,
    ]);
  }

  const head = [
    "stream",
    "taken in /s",
    "behind at the end, ms",
    "changes of role counted",
    "nodes at the end",
    "input answered in ms, median / slowest",
    `heap in MB, most / settled (≤ ${HEAP_LIMIT_MB})`,
    "the page says",
  ];

  console.log(table(`Flood of ${seconds} s`, head, rows));
}
