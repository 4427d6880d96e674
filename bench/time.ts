/**
 * Measures how long a recording of a million messages takes to open and to seek, and its memory.
 */
import { mkdtempSync, openAsBlob, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { instant } from "#viewer/core/base/index.ts";
import { openPlainRecording } from "#workbench/core/inputs/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { INITIAL_CAMERA, createSceneComposer } from "#viewer/core/picture/scene/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type Session, createAppStore, Attachments } from "#workbench/app/store/index.ts";
import { openPlayhead } from "#workbench/app/playback/index.ts";
import { ownCpuMs } from "./command-cost.ts";
import { HOUR_MS, MESSAGES, OPEN_RATIO, measureParsing, recordingOf } from "./million.ts";
import { median, percentile, whole } from "./table.ts";
import { judgeAmount, judgeRatio } from "./targets.ts";
import { sized } from "./form.ts";
import { EntryReader } from "#workbench/app/files/reading/entry-reader.ts";
import { blobBytes } from "#workbench/app/files/reading/blob-bytes.ts";
import { recordingSource } from "#workbench/app/files/open/recording-source.ts";
import { Inbox } from "#workbench/app/store/inbox.ts";

/** A seek must cost a small share of parsing the recording again. */
const LIMITS = { seekRatio: 0.05, bytes: 100 };
const SEEKS = sized({ tiny: 20, full: 500 });
const SIZE = { width: 920, height: 600 };

/** All that is kept, in bytes; what is garbage is not. */
function usedBytes(): number {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * As the page opens a file, in turns; answers once all of it is shown, with the session, and how
 * long it took until its first frame was.
 */
async function opened(file: Blob) {
  const eventLog = createEventLog(MESSAGES * 2);
  const store = createAppStore();
  const inbox = new Inbox({ eventLog, store, onArrival: () => undefined });

  const clock = {
    now: () => performance.now(),
    timer: (ms: number, fire: () => void) => {
      const timer = setTimeout(fire, ms);
      return () => clearTimeout(timer);
    },
  };

  const began = performance.now();
  let firstMs = 0;

  const open = await new Promise<ReturnType<ReturnType<typeof recordingSource>["open"]>>((done) => {
    const source = recordingSource(
      () => new EntryReader(openPlainRecording(blobBytes(file))),
      clock,
    );

    const begun = source.open({
      onFrame(frame) {
        if (firstMs === 0) firstMs = performance.now() - began;
        inbox.onFrame(frame);
      },
      onRefusal: (at, refusal, bytes) => inbox.onRefusal(at, refusal, bytes),
      onCut: (at) => inbox.onCut(at),
      onStatus(status) {
        inbox.onStatus(status);
        if (status.type === "ended") setTimeout(() => done(begun), 0);
      },
    });
  });

  const session: Session = {
    name: { type: "recording", title: "a million messages" },
    eventLog,
    fullEventLog: eventLog,
    journal: inbox.journal,
    playheadTime: () => open.now(),
    liveTime: () => open.now(),
    showLive: () => undefined,
    attachments: new Attachments(),
    setTap: () => undefined,
    retry: () => undefined,
  };

  store.getState().showSession(session);
  return { store, clock, firstMs };
}

/** Each to an instant of chance: what the store, the panels and the picture read of it. */
function seeks({ store, clock }: Awaited<ReturnType<typeof opened>>, count: number): number[] {
  const playhead = openPlayhead(store, clock);
  const { session } = store.getState();
  if (playhead === undefined || session === undefined) throw new Error("Nothing is open.");

  const compose = createSceneComposer(session.eventLog);
  const layout = createLayout();
  const hiddenKinds = new Set<string>();

  return Array.from({ length: count }, (_, n) => {
    // Spread evenly, and far from one another.
    const at = instant(((n * 0.618_033_988_75) % 1) * HOUR_MS);
    const before = performance.now();
    playhead.seek(at);
    const { cluster, greyed } = store.getState();
    layout.sync(cluster);

    compose({
      cluster,
      layout,
      at,
      camera: INITIAL_CAMERA,
      size: SIZE,
      theme: "dark",
      greyed,
      selected: undefined,
      hovered: undefined,
      hiddenKinds,
      reducedMotion: false,
      isPaused: true,
    });

    return performance.now() - before;
  });
}

/** The text in a file, as a viewer has it. */
async function fileOf(folder: string, text: string): Promise<Blob> {
  const path = join(folder, "recording.ndjson");
  writeFileSync(path, text);
  return openAsBlob(path);
}

/** Milliseconds: all of it shown, its processor time, its first frame shown, and parsing alone. */
async function measured(file: Blob, text: string, runs: number) {
  const bare: number[] = [];
  const whole: number[] = [];
  const cpu: number[] = [];
  const first: number[] = [];
  for (let run = 0; run < runs; run++) {
    bare.push(measureParsing(text));
    const began = performance.now();
    const cpuBefore = ownCpuMs();
    const { firstMs } = await opened(file);
    whole.push(performance.now() - began);
    cpu.push(ownCpuMs() - cpuBefore);
    first.push(firstMs);
  }

  return { open: median(whole), cpu: median(cpu), first: median(first), bare: median(bare) };
}

export async function benchTime(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  try {
    await benchIn(folder, sized({ tiny: 1, short: 1, full: 5 }));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Each text its own: nothing of it is known from before. */
async function numbered(folder: string, runs: number) {
  const text = recordingOf(MESSAGES, true);
  return measured(await fileOf(folder, text), text, runs);
}

async function benchIn(folder: string, runs: number): Promise<void> {
  // As everywhere: what is measured is what the engine has compiled.
  await opened(new Blob([recordingOf(MESSAGES / 20, true)]));
  const own = await numbered(folder, runs);
  const text = recordingOf(MESSAGES);
  const file = await fileOf(folder, text);
  const plain = await measured(file, text, runs);
  await new Promise((done) => setTimeout(done, 50));
  const before = usedBytes();
  const all = await opened(file);
  const bytes = (usedBytes() - before) / MESSAGES;
  seeks(all, 50);
  const seeking = seeks(all, SEEKS);
  const p99 = percentile(seeking, 0.99);
  judgeRatio("open", [plain.open, "ms", plain.cpu], [plain.bare, "parsing"], ["≤", OPEN_RATIO]);
  judgeRatio("open, if no text repeats", [own.open, "ms", own.cpu], [own.bare, "parsing"]);
  judgeRatio("seek, p99", [p99, "ms"], [plain.bare, "parsing"], ["≤", LIMITS.seekRatio]);
  judgeAmount("memory per message", [bytes, "bytes"], ["≤", LIMITS.bytes]);
  console.log(`\nThe recording's first frame was read after ${whole(plain.first)} ms.`);
}
