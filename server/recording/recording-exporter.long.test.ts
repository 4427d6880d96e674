import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  withInferred,
} from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { openBytes } from "../commands/open-files.ts";
import { createAccessGuard } from "../http/access-guard.ts";
import {
  type RecordingExporterOptions,
  type RecordingExporter,
  openRecordingExporter,
} from "./recording-exporter.ts";
import { type ManualClock, createManualClock } from "#tests/support/server/manual-clock.ts";
import { opened } from "#tests/support/server/temporary.ts";
import { watch } from "#tests/support/server/test-viewer.ts";

const file = fileURLToPath(
  new URL("../../public/recordings/five-nodes-three-crashes.ndjson", import.meta.url),
);
/** What the file holds, read in the plainest way: the message without the brackets around it. */
const LINES = readFileSync(file, "utf8").trimEnd().split("\n");
const WIRES = LINES.map((line) => line.slice(line.indexOf(",") + 1, -1));
const STAMPS = LINES.map((line) => Number(line.slice(1, line.indexOf(","))));
/** It is played from its first frame on. */
const TIMES = STAMPS.map((stamp) => stamp - (STAMPS[0] ?? 0));

async function play(
  options: Partial<RecordingExporterOptions>,
): Promise<{ exporter: RecordingExporter; clock: ManualClock }> {
  const clock = createManualClock();
  const exporter = await opened(
    openRecordingExporter({
      openBytes,
      file,
      speed: 1,
      loop: false,
      startS: 0,
      guard: createAccessGuard({ host: "127.0.0.1", hosts: [], origins: [] }),
      listenOn: { host: "127.0.0.1", port: 0, portOption: "--export-port" },
      clock,
      ...options,
    }),
  );

  return { exporter, clock };
}

function fold(wires: readonly string[]): Cluster {
  const draft = openDraft(EMPTY_CLUSTER);
  for (const wire of wires) {
    for (const item of decode(wire)) if (item.ok) apply(draft, item.value, instant(0));
  }
  return closeDraft(draft);
}

const nodesOf = (cluster: Cluster): unknown[] =>
  [...cluster.nodes.values()].map(({ changedAt: _changedAt, isFirstSight: _sight, ...node }) =>
    withInferred(node, { absence: undefined }),
  );

/** The first frame is played before anyone can listen: the greeting tells it. */
function expectPlayed(texts: readonly string[], wires: readonly string[]): void {
  expect(nodesOf(fold(texts.slice(0, 1)))).toEqual(nodesOf(fold(wires.slice(0, 1))));
  expect(texts.slice(1)).toEqual(wires.slice(1));
}

describe("an exporter that plays a recording", () => {
  it("sends byte for byte and in order what the file holds", async () => {
    const { exporter, clock } = await play({});
    const viewer = await watch(exporter.address);
    clock.advance(100_000);
    await viewer.received(WIRES.length);
    expectPlayed(viewer.texts, WIRES);
    await exporter.ended;
  });

  it("has sent, at any instant, what is due by then and no more", async () => {
    const { exporter, clock } = await play({ speed: 2 });
    const viewer = await watch(exporter.address);
    clock.advance(10_000);
    const due = TIMES.filter((at) => at <= 20_000).length;
    await viewer.received(due);
    // One more that must come next shows that nothing came before it.
    clock.advance((TIMES[due] ?? 0) / 2 - 10_000);
    await viewer.received(due + 1);
    expectPlayed(viewer.texts, WIRES.slice(0, due + 1));
  });

  it.each([5_000, 19_500, 22_000, 39_000, 74_351])(
    "greets who joins after %i ms with the fold of what was played",
    async (elapsed) => {
      const { exporter, clock } = await play({ loop: true });
      clock.advance(elapsed);
      const late = await watch(exporter.address);

      // Longer than any silence in the capture.
      clock.advance(10_000);
      await late.received(2);
      const played = TIMES.filter((at) => at <= elapsed).length;
      expect(nodesOf(fold(late.texts.slice(0, 1)))).toEqual(nodesOf(fold(WIRES.slice(0, played))));
      expect(late.texts[1]).toBe(WIRES[played % WIRES.length]);
      expect(fold(late.texts).origin).toMatchObject({ kind: "recording" });
    },
  );

  it("shows who leads to the first viewer when it begins 7 s into the capture", async () => {
    const { exporter } = await play({ startS: 7, loop: true });
    const viewer = await watch(exporter.address);
    await viewer.received(1);
    const nodes = [...fold(viewer.texts.slice(0, 1)).nodes.values()];
    expect(nodes).toHaveLength(5);
    expect(nodes.filter((node) => node.role === "leader")).toHaveLength(1);
  });

  it("plays at once a recording that counts from 1970", async () => {
    const folder = mkdtempSync(join(tmpdir(), "raftglass-"));
    const late = join(folder, "late.ndjson");
    const lines = WIRES.slice(0, 2).map((wire, n) => `[${1_700_000_000_000 + n * 500},${wire}]`);
    writeFileSync(late, lines.join("\n"));
    const { exporter, clock } = await play({ file: late });
    rmSync(folder, { recursive: true });
    expect(exporter.title).toBe("late.ndjson (2 frames, 0.5 s)");
    const viewer = await watch(exporter.address);
    clock.advance(500);
    await viewer.received(2);
    await exporter.ended;
  });

  it("plays the whole again in a loop, to all viewers at the same time", async () => {
    const { exporter, clock } = await play({ loop: true, startS: 70 });
    const one = await watch(exporter.address);
    const two = await watch(exporter.address);
    clock.advance(4_351.5 + 1_000 + 74_351.5);
    const tail = WIRES.filter((_, index) => (TIMES[index] ?? 0) >= 70_000);
    const count = 1 + tail.length + WIRES.length;
    await Promise.all([one.received(count), two.received(count)]);
    expect(one.texts.slice(1)).toEqual([...tail, ...WIRES]);
    expect(two.texts).toEqual(one.texts);
  });
});
