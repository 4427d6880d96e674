import { describe, expect, it } from "vitest";
import { windowPlacing } from "../axis/time-window.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { captureFrames } from "#tests/support/core/index.ts";
import { measureTimeline } from "./compose-timeline.ts";
import { SIZE, composed, read } from "#tests/support/core/composed-fixture.ts";
import {
  type TimelineFixture,
  createTimelineFixture,
} from "#tests/support/core/timeline-fixture.ts";
import { adjacentIncident, timelineIncidentsOf } from "./timeline-incidents.ts";
import { instantText } from "./instant-text.ts";
import { ROW_PX } from "./timeline-rows.ts";
import { CUT_OFF, STATUS_BY_PRIORITY } from "../../history/detect/tracks/index.ts";
import { topPriorityCode } from "./read-timeline.ts";

function states(fixture: TimelineFixture, at: number, all: Readonly<Record<string, string>>): void {
  const nodes = Object.entries(all).map(([uuid, state]) => ({ uuid, commonName: uuid, state }));
  fixture.receive({ at, message: { type: "state", nodes } });
}

function becomes(
  fixture: TimelineFixture,
  at: number,
  uuid: string,
  state: string,
  term?: number,
): void {
  const node = { uuid, state, ...(term !== undefined && { raft: { term } }) };
  fixture.receive({ at, message: { type: "nodechange", action: "update", node } });
}

function many(count: number, fixture = createTimelineFixture()): TimelineFixture {
  const all: Record<string, string> = { "node-1": "leader" };
  for (let n = 2; n <= count; n += 1) all[`node-${n}`] = "follower";
  states(fixture, 10, all);
  return fixture;
}

describe("the capture", () => {
  const fixture = createTimelineFixture();
  for (const { at, wire } of captureFrames()) {
    for (const item of decode(wire)) if (item.ok) fixture.receive({ at, message: item.value });
  }

  const scene = composed(fixture, 74_000);

  it("has a lane for each node, in the order of the names", () => {
    const names = ["node-1", "node-2", "node-3", "node-4", "node-5"];
    expect(scene.rows.map(({ label }) => label)).toEqual(names);
    expect(scene.rows.every(({ type, height }) => type === "node" && height === 16)).toBe(true);
  });

  it("has no lanes where there is only room for the band and the axis", () => {
    expect(composed(fixture, 74_000, { size: { ...SIZE, height: 52 } }).rows).toEqual([]);
  });

  it("has its four leaders in the band, and what was wrong between them", () => {
    const bars = scene.bars.toSorted((a, b) => a.x0 - b.x0);
    expect(bars.map(({ type, texts }) => [type, texts[0]])).toEqual([
      ["leaderless", expect.stringMatching(/^no leader · /)],
      ["leader", "node-1"],
      ["leaderless", "no leader · 8.2 s"],
      ["leader", "node-3"],
      ["leaderless", expect.stringMatching(/^no leader · /)],
      ["leader", "node-4"],
      ["leaderless", "no leader · 9.6 s"],
      ["leader", "node-3"],
    ]);

    for (const [index, { x0 }] of bars.entries()) {
      if (index > 0) expect(x0).toBeGreaterThanOrEqual(bars[index - 1]?.x1 ?? 0);
    }
  });

  it("tells what was at an instant", () => {
    const { timeline, marks } = read(fixture, 74_000);
    const words = [10_000, 21_000, 30_000].map((at) =>
      instantText(timeline, marks, at, { liveTime: 74_000 }),
    );
    expect(words).toEqual([
      "00:10.000 · node-1 leads · 5 nodes up",
      "00:21.000 · no leader for 2.1 s · node-1 is down",
      "00:30.000 · node-3 leads · 5 nodes up",
    ]);
  });

  it("is gone through by its incidents", () => {
    const { marks } = read(fixture, 74_000);
    const begins: number[] = [];
    for (
      let at = adjacentIncident(marks, -1, 1);
      at !== undefined;
      at = adjacentIncident(marks, at, 1)
    ) {
      begins.push(at);
    }

    expect(begins).toHaveLength(4);
    const back: number[] = [];
    for (
      let at = adjacentIncident(marks, 1e9, -1);
      at !== undefined;
      at = adjacentIncident(marks, at, -1)
    ) {
      back.push(at);
    }

    expect(back).toEqual(begins.toReversed());
  });
});

describe("rows", () => {
  it("are six at most: those with changes, and one for all without", () => {
    const fixture = many(60);
    becomes(fixture, 20_000, "node-1", "inactive");
    becomes(fixture, 22_000, "node-7", "candidate");
    becomes(fixture, 23_000, "node-7", "leader", 2);
    becomes(fixture, 24_000, "node-33", "inactive");
    becomes(fixture, 25_000, "node-5", "inactive");
    const { rows } = composed(fixture, 40_000);
    const labels = ["node-1", "node-2", "node-5", "node-7", "node-33", "55 more"];
    expect(rows.map(({ label }) => label)).toEqual(labels);
    expect(rows.map(({ type }) => type)).toEqual(["node", "node", "node", "node", "node", "rest"]);
  });

  it("are those with most changes, and the last shows the worst of the others", () => {
    const fixture = many(50);
    for (let n = 2; n <= 40; n += 1) {
      for (let time = 0; time < n; time += 1) {
        becomes(fixture, 1_000 * n + 2 * time, `node-${n}`, "candidate");
        becomes(fixture, 1_000 * n + 2 * time + 1, `node-${n}`, "follower");
      }
    }

    becomes(fixture, 50_000, "node-50", "inactive");
    const { rows, runs } = composed(fixture, 60_000);

    expect(rows.map(({ label }) => label)).toEqual([
      "node-1",
      "node-37",
      "node-38",
      "node-39",
      "node-40",
      "45 more",
    ]);

    const isLastRow = (_: number, n: number): boolean => n < runs.count && runs.row[n] === 5;
    expect(STATUS_BY_PRIORITY[runs.code.findLast(isLastRow) ?? -1]).toBe("inactive");
  });

  it("name a node that is down rather than one that is not, and by its short name", () => {
    const fixture = createTimelineFixture();
    const all: Record<string, string> = { a: "follower", b: "follower", c: "leader" };
    for (const name of ["d", "e", "f", "g"]) all[name] = name === "g" ? "inactive" : "follower";
    states(fixture, 0, all);
    const shortNames = new Map([["g", "short"]]);
    const { rows } = composed(fixture, 40_000, { shortNames });
    expect(rows.map(({ label }) => label)).toEqual(["a", "b", "c", "d", "short", "2 more"]);
  });

  it("fit at every size, and together stand for all nodes", () => {
    for (const count of [1, 3, 4, 5, 6, 12, 101]) {
      for (const height of [124, 108]) {
        const { rows, lanes } = composed(many(count), 40_000, { size: { width: 390, height } });
        const rest = Number(
          /^\d+/.exec(rows.find(({ type }) => type === "rest")?.label ?? "0")?.[0],
        );
        expect(rest + rows.filter(({ type }) => type === "node").length).toBe(count);

        for (const [index, row] of rows.entries()) {
          expect(row.height).toBeGreaterThanOrEqual(ROW_PX);
          expect(row.y + row.height).toBeLessThanOrEqual(lanes.y + lanes.height);
          const before = rows[index - 1];
          if (before !== undefined) expect(row.y).toBe(before.y + before.height);
        }
      }
    }
  });
});

describe("the band", () => {
  it.each([1, 20, 22])("names term %i for a leader of term 20 that has it after a gap", (term) => {
    const fixture = createTimelineFixture();
    const greet = (at: number, raft: { term: number }): void => {
      const nodes = ["a", "b", "c"].map((uuid) => ({
        uuid,
        commonName: uuid,
        state: uuid === "a" ? "leader" : "follower",
        raft,
      }));
      fixture.receive({ at, message: { type: "state", nodes } });
    };

    greet(0, { term: 20 });
    fixture.receive({ at: 20_000, connection: "lost" });
    fixture.receive({ at: 30_000, connection: "open" });
    greet(30_000, { term });
    // A vote makes the history judge this instant, and the next change makes it do so again.
    const vote = {
      type: "event",
      source: "c",
      target: "a",
      details: "request-vote-reply",
    } as const;
    fixture.receive({ at: 30_000, message: vote });
    becomes(fixture, 30_000, "c", "candidate");
    becomes(fixture, 60_000, "b", "follower");

    const leaders = composed(fixture, 60_000).bars.filter(({ type }) => type === "leader");
    expect(leaders.map(({ texts }) => texts[0])).toEqual(["a · term 20", `a · term ${term}`]);
  });

  it("tells two leaders, none, no majority and no connection", () => {
    const fixture = createTimelineFixture();
    states(fixture, 0, { a: "leader", b: "follower", c: "follower" });
    becomes(fixture, 10_000, "b", "leader", 2);
    becomes(fixture, 20_000, "a", "follower");
    becomes(fixture, 25_000, "a", "inactive");
    becomes(fixture, 27_000, "c", "inactive");
    becomes(fixture, 30_000, "b", "inactive");
    fixture.receive({ at: 40_000, connection: "lost" });
    fixture.receive({ at: 50_000, connection: "open" });
    const { bars } = composed(fixture, 60_000);
    const inOrder = bars.toSorted((one, other) => one.x0 - other.x0);

    expect(inOrder.map(({ type, texts }) => [type, texts[0]])).toEqual([
      ["leader", "a"],
      ["two-leaders", "two leaders · 10.0 s"],
      ["leader", "b · term 2"],
      ["quorum-lost", expect.stringMatching(/^no majority · /)],
      ["leaderless", "no leader · 10.0 s or longer"],
      ["gap", "no connection · 10.0 s"],
    ]);

    const { timeline, marks: found } = read(fixture, 60_000);
    const textAt = (at: number): string => instantText(timeline, found, at, { liveTime: 60_000 });
    expect(textAt(15_000)).toBe("00:15.000 · 2 leaders: a, b (term 2) · 3 nodes up");
    expect(textAt(28_000)).toBe(
      "00:28.000 · b claims to lead, term 2 · no majority · a and c are down",
    );
    expect(textAt(45_000)).toMatch(/no connection/);
    expect(textAt(55_000)).toBe("00:55.000 · leader not known · 3 of 3 not known");
    expect(textAt(60_001)).toBe("01:00.001 · not yet");
  });

  it("names no leader for the time in which the source is silent", () => {
    const window = windowPlacing(0, 0, 60_000);
    const { bars, left, columns } = composed(many(3), 60_000, { window, confirmedTime: 30_000 });
    expect(bars.map(({ type, x1 }) => [type, x1])).toEqual([["leader", left + columns / 2]]);
  });

  it("names no leader that is cut off, also where the others' roles are not known", () => {
    const fixture = createTimelineFixture();
    states(fixture, 0, { a: "leader|isolated", b: "unreachable", c: "unreachable" });
    expect(composed(fixture, 5_000).bars).toEqual([]);
  });

  it("says no length of what still lasts, which the header counts", () => {
    const fixture = many(3);
    becomes(fixture, 10_000, "node-1", "inactive");
    const { bars } = composed(fixture, 13_700);
    const ongoing = bars.find(({ type }) => type === "leaderless");
    expect(ongoing?.texts).toEqual(["no leader"]);
  });

  it("shows that an outage has ended when the other side of a split has elected", () => {
    const fixture = many(3);
    becomes(fixture, 10_000, "node-1", "leader|isolated");
    becomes(fixture, 14_000, "node-2", "leader");
    const { bars } = composed(fixture, 15_000);
    const outage = bars.find(({ type }) => type === "leaderless");
    const next = bars.find(({ type }) => type === "two-leaders");
    expect(outage?.texts).toEqual(["no working leader · 4.0 s", "4.0 s"]);
    expect((next?.x0 ?? NaN) - (outage?.x1 ?? NaN)).toBe(2);
  });
});

it("marks the lane of a node that is cut off, also in a pixel that it shares", () => {
  const leader = STATUS_BY_PRIORITY.indexOf("leader");
  const follower = STATUS_BY_PRIORITY.indexOf("follower");
  const fixture = many(3);
  becomes(fixture, 10_000, "node-3", "follower|isolated");
  const { runs } = composed(fixture, 20_000);
  expect([runs.row[runs.count - 1], runs.code[runs.count - 1]]).toEqual([2, follower + CUT_OFF]);
  expect(topPriorityCode((1 << leader) | (1 << (follower + CUT_OFF)))).toBe(leader + CUT_OFF);
});

it("writes the time of day where it is known", () => {
  const fixture = many(3);
  const dayShift = (14 * 60 + 31) * 60_000 + 800;
  const window = windowPlacing(0, 0, 60_000);
  const scene = composed(fixture, 40_000, { dayShift, window, playhead: 12_345 });
  expect(scene.ticks.slice(0, 2).map(({ text }) => text)).toEqual(["14:31:10", "14:31:20"]);
  expect(scene.ticks[0]?.x).toBeCloseTo(scene.left + (9_200 / 60_000) * scene.columns);
  expect(scene.playhead?.text).toBe("14:31:13.1");
});

describe("where memory begins", () => {
  it("is marked, and nothing is drawn before it", () => {
    const fixture = many(3, createTimelineFixture(1_024));
    for (let n = 0; n < 5_000; n += 1) {
      const event = { type: "event" as const, source: "node-1", target: "node-2", details: "x" };
      fixture.receive({ at: 100 + n * 10, message: event });
    }

    const window = windowPlacing(0, 0, 60_000);
    const { memory, runs, bars } = composed(fixture, 50_100, { window });
    expect(memory.text).toBe("history begins 00:39");
    const first = Math.floor(memory.x);
    expect(runs.count).toBe(3);
    for (const x of [...runs.x0.subarray(0, 3), bars[0]?.x0]) expect(x).toBe(first);
    const { timeline } = read(fixture, 50_100);
    expect(instantText(timeline, timelineIncidentsOf([]), 1_000, { liveTime: 50_100 })).toBe(
      "00:01.000 · no longer in the history",
    );
  });
});

it(
  "costs no more for thousands of changes in a pixel than there are pixels",
  { tags: "long" },
  () => {
    const fixture = many(5);
    for (let n = 0; n < 9_000; n += 1) {
      becomes(fixture, 1_000 + n * 4, "node-2", n % 2 === 0 ? "candidate" : "follower");
    }
    const { columns } = measureTimeline(SIZE);
    const scene = composed(fixture, 3_600_000);
    const codes = [...scene.runs.code.subarray(0, scene.runs.count)];
    expect(scene.runs.count).toBeLessThan(4 * columns);
    expect(codes).toContain(STATUS_BY_PRIORITY.indexOf("candidate"));
  },
);

it("draws what has not happened yet as nothing", () => {
  const fixture = many(3);
  const { runs, liveX } = composed(fixture, 5_000, { window: windowPlacing(0, 0, 20_000) });
  for (const x1 of runs.x1.subarray(0, runs.count)) expect(x1).toBe(Math.ceil(liveX));
});
