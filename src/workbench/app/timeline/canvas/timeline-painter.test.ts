import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { windowPlacing } from "#workbench/core/picture/axis/time-window.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
} from "#viewer/core/cluster/index.ts";
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import {
  composeTimeline,
  Timeline,
  createTimelineScene,
  timelineIncidentsOf,
} from "#workbench/core/picture/timeline/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { FakeCanvas, FakeImageData } from "#tests/support/app/fake-canvas.ts";
import { pixelOf } from "#viewer/app/paint/index.ts";
import { createTimelinePainter } from "./timeline-painter.ts";

const SIZE = { width: 496, height: 124 };

beforeEach(() => {
  vi.stubGlobal("ImageData", FakeImageData);
});

afterEach(() => {
  vi.unstubAllGlobals();
});

/** Three nodes for 40 s; the first leads until 20 s, and nobody from then on. */
function composed(isExpected = false) {
  const eventLog = createEventLog();
  const draft = openDraft(EMPTY_CLUSTER);
  const note = (change: ClusterChange): void => {
    eventLog.appendNote(change.at, { type: "change", change, sentence: "changed" });
  };

  const nodes = ["leader", "follower", "inactive"].map((state, index) => ({
    uuid: `node-${index + 1}`,
    state,
  }));

  apply(draft, { type: "state", nodes }, instant(0), note);
  const gone = { uuid: "node-1", state: "inactive" };
  apply(draft, { type: "nodechange", action: "update", node: gone }, instant(20_000), note);
  const timeline = new Timeline(new EventLogHistory(eventLog));
  timeline.catchUp({ cluster: closeDraft(draft), until: eventLog.next });
  const scene = createTimelineScene();

  composeTimeline(scene, {
    timeline,
    incidents: timelineIncidentsOf(
      [{ type: "two-leaders", seq: 0, begin: instant(30_000), leaders: [] }],
      Infinity,
      () => isExpected,
    ),
    window: windowPlacing(-10_000, 0, 60_000),
    size: SIZE,
    liveTime: 40_000,
    markers: [],
  });

  return scene;
}

for (const theme of ["light", "dark"] as const) {
  for (const ratio of [1, 1.5, 2]) {
    it(`draws each node as it stands, ${theme}, ${ratio} pixels to one`, () => {
      const canvas = new FakeCanvas();
      const painter = createTimelinePainter(canvas as unknown as HTMLCanvasElement);
      painter.resize(SIZE.width, SIZE.height, ratio);
      const scene = composed();

      // Lines of the grid would be in between.
      scene.ticks = [];
      painter.paint(scene, theme);
      const palette = PALETTES[theme];
      expect([canvas.width, canvas.height]).toEqual([SIZE.width * ratio, SIZE.height * ratio]);

      /** Every colour in a row, or in the strip, between two instants. */
      const colors = (strip: { y: number; height: number }, from: number, to: number) => {
        const x = (at: number): number => scene.left + ((at + 10_000) / 60_000) * scene.columns;
        const seen = new Set<number>();
        for (
          let y = Math.round((strip.y + 1) * ratio);
          y < (strip.y + strip.height - 1) * ratio;
          y += 1
        ) {
          const row = canvas.pixels.subarray(y * canvas.width, (y + 1) * canvas.width);
          for (const pixel of row.subarray(x(from) * ratio + 2, x(to) * ratio - 2)) seen.add(pixel);
        }

        return seen;
      };

      const [first, second, third] = scene.rows;
      if (!first || !second || !third) throw new Error("there are three nodes");

      const of = (status: "leader" | "follower" | "inactive") => pixelOf(palette.status[status]);
      const ground = pixelOf(palette.surface);
      expect(colors(first, 0, 20_000)).toContain(of("leader"));
      expect(colors(first, 0, 20_000)).not.toContain(of("follower"));
      expect(colors(first, 20_000, 30_000)).toEqual(new Set([of("inactive"), ground]));
      expect(colors(second, 0, 30_000)).toEqual(new Set([of("follower"), ground]));
      expect(colors(third, 0, 30_000)).toEqual(new Set([of("inactive"), ground]));
      expect(colors(scene.band, 0, 20_000)).toContain(of("leader"));
      expect(colors(scene.band, 20_000, 30_000)).not.toContain(of("leader"));

      // Before the beginning, and what has not happened yet: nothing of any node.
      for (const strip of scene.rows) {
        expect(colors(strip, -10_000, 0)).not.toContain(of("follower"));
        expect(colors(strip, 40_000, 50_000)).toEqual(new Set([ground]));
      }
    });
  }
}

it.each([false, true])("has the colour of alarms unless a test expects the incident: %s", (is) => {
  const canvas = new FakeCanvas();
  const painter = createTimelinePainter(canvas as unknown as HTMLCanvasElement);
  painter.resize(SIZE.width, SIZE.height, 1);
  const scene = composed(is);
  painter.paint(scene, "light");
  expect(scene.bars.at(-1)?.type).toBe(is ? "expected" : "two-leaders");
  expect(canvas.pixels.includes(pixelOf(PALETTES.light.alarm))).toBe(!is);
});

it("gives trouble a toothed edge, and a leader a plain one", () => {
  const canvas = new FakeCanvas();
  const painter = createTimelinePainter(canvas as unknown as HTMLCanvasElement);
  painter.resize(SIZE.width, SIZE.height, 1);
  const scene = composed();
  painter.paint(scene, "light");
  const edge = canvas.pixels.subarray(scene.band.y * canvas.width);
  const gap = pixelOf(PALETTES.light.surface);
  const bars = scene.bars.map(({ type, x0, x1 }) => [type, edge.subarray(x0, x1).includes(gap)]);
  expect(Object.fromEntries(bars)).toEqual({ leader: false, "two-leaders": true });
});

it.each([
  [120, { text: "no data · 9.0 s", x: 128 }],
  [180, { text: "no data", x: 108 }],
])("keeps a folded band's label clear of a grip at %i", (x0, label) => {
  const canvas = new FakeCanvas();
  const painter = createTimelinePainter(canvas as unknown as HTMLCanvasElement);
  painter.resize(SIZE.width, SIZE.height, 1);
  const scene = composed();
  scene.axis = { ...scene.axis, height: 0 };
  scene.bars = [{ type: "gap", x0: 100, x1: 240, texts: ["no data · 9.0 s", "no data"] }];
  scene.timeRange = { x0, x1: 300 };
  painter.paint(scene, "light");
  expect(canvas.texts).toContainEqual(label);
});
