import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import { NO_EDGE, RECORD } from "#viewer/core/event-log/index.ts";
import { MAX_ARROWS, divisionMs } from "./compose-arrows.ts";
import { arrowsOf, createSequenceFixture } from "#tests/support/core/sequence-fixture.ts";
import { arrowUnder, laneUnder } from "./sequence-hit.ts";
import { arrowText } from "./sequence-text.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const THREE = { a: "leader", b: "follower", c: "follower" };

function three() {
  const fixture = createSequenceFixture();
  fixture.state(0, THREE);
  return fixture;
}

describe("an arrow", () => {
  it("is slanted by the reported latency, else upright and marked as seen", () => {
    const fixture = three();
    fixture.send(100, "a", "b", { latencyMs: 40 });
    fixture.send(300, "a", "c");
    fixture.pass(1_000);
    // The plot begins at 116; lines are 100 apart, the first at 26 + 50.
    expect(arrowsOf(fixture.scene(0, 1_000))).toEqual([
      "heartbeat from a to b: 216 76 256 176",
      "heartbeat from a to c: 416 76 416 276 noLatency",
    ]);
  });

  it("of a reply stands apart from its request, and shows a refused vote", () => {
    const fixture = three();
    fixture.send(100, "a", "b", { details: "request-vote" });
    fixture.send(100, "b", "a", { details: "request-vote-reply", payload: { granted: false } });
    expect(arrowsOf(fixture.scene(0, 1_000))).toEqual([
      "request-vote from a to b: 216 76 216 176 noLatency",
      "request-vote-reply from b to a: 224 176 224 76 noLatency refused reply",
    ]);
  });

  it("tells replies, losses and refusals apart, and goes half the way where it was lost", () => {
    const fixture = three();
    fixture.send(100, "b", "a", { details: "append-entries-reply", latencyMs: 10 });
    fixture.send(200, "a", "b", { latencyMs: 50, outcome: "dropped" });
    fixture.send(300, "a", "b", { outcome: "refused" });
    fixture.send(400, "c", "c", { details: "write" });

    expect(arrowsOf(fixture.scene(0, 1_000))).toEqual([
      "append-entries-reply from b to a: 216 176 226 76 reply",
      "heartbeat from a to b: 316 76 341 126 lost",
      "heartbeat from a to b: 416 76 416 126 noLatency lost undelivered",
      "write from c to itself: 516 276 516 276 noLatency self",
    ]);
  });

  it("that was reported as sent, and then as failed, is only drawn as lost", () => {
    const fixture = three();
    fixture.send(200, "a", "b", { id: "1" });
    fixture.send(300, "a", "b", { id: "1", outcome: "dropped" });
    expect(arrowsOf(fixture.scene(0, 1_000))).toEqual([
      "heartbeat from a to b: 416 76 416 126 noLatency lost",
    ]);
  });

  it("that began before the window and lands in it is there", () => {
    const fixture = three();
    fixture.send(100, "a", "b", { latencyMs: 500 });
    fixture.send(110, "a", "b", { latencyMs: 20 });
    expect(arrowsOf(fixture.scene(400, 1_400))).toEqual(["heartbeat from a to b: -184 76 316 176"]);
  });

  it("runs downwards where time does", () => {
    const fixture = three();
    fixture.send(100, "a", "b", { latencyMs: 40 });
    const size = { width: 376, height: 1_044 };
    expect(arrowsOf(fixture.scene(0, 1_000, { orientation: "down", size }))).toEqual([
      "heartbeat from a to b: 138 147 230 186",
    ]);
  });

  it("of a node without a line, or without both ends, is left out", () => {
    const fixture = three();
    fixture.send(100, "a", "");
    fixture.send(200, "a", "b");
    expect(arrowsOf(fixture.scene(0, 1_000, { order: ["a", "c"] }))).toEqual([]);
  });
});

describe("bundling", () => {
  it("makes one of what lies closer together than can be read, and says how many", () => {
    const fixture = three();
    for (let n = 0; n < 38; n++) fixture.send(500 + n / 4, "a", "b");
    const [arrow, ...others] = arrowsOf(fixture.scene(0, 1_000));
    expect(others).toEqual([]);
    expect(arrow).toMatch(/^38 heartbeats from a to b: \d+ 76 \d+ 176 noLatency bundle$/);
  });

  it("keeps kinds, directions and outcomes apart", () => {
    const fixture = three();
    for (let n = 0; n < 4; n++) {
      fixture.send(504 + n, "a", "b");
      fixture.send(504 + n, "b", "a", { details: "heartbeat-reply" });
      fixture.send(504 + n, "a", "b", { outcome: "dropped" });
    }

    const words = arrowsOf(fixture.scene(0, 1_000)).map((line) => line.split(":")[0]);
    expect(words).toEqual([
      "4 heartbeats from a to b",
      "4 × heartbeat-reply from b to a",
      "4 heartbeats from a to b",
    ]);
  });

  it("ends where one comes near enough", () => {
    const fixture = three();
    for (let n = 0; n < 10; n++) fixture.send(500 + n, "a", "b");
    expect(fixture.scene(0, 1_000).arrows.count).toBe(1);
    expect(fixture.scene(495, 515).arrows.count).toBe(10);
  });

  it("does not change while the window moves, and little while it grows", () => {
    const fixture = three();
    const random = randomFrom(7);
    for (let at = 0; at < 5_000; at += random() * 12) {
      fixture.send(at, "a", random() < 0.5 ? "b" : "c");
    }

    const inside = (from: number): string[] => {
      const { arrows } = fixture.scene(from, from + 1_000);
      return Array.from({ length: arrows.count }, (_, n) => n)
        .filter((n) => arrows.first[n]! > 1_500 && arrows.last[n]! < 1_700)
        .map((n) => `${arrows.seq[n]} ${arrows.repeats[n]}`);
    };

    const still = inside(1_000);
    expect(still.length).toBeGreaterThan(8);
    for (const from of [1_001, 1_007.3, 1_250, 1_499]) expect(inside(from)).toEqual(still);
    expect(divisionMs(1)).toBe(divisionMs(1.5));
  });

  it("loses no event and shows none twice, whatever comes", async () => {
    const event = fc.record({
      wait: fc.double({ min: 0, max: 30, noNaN: true }),
      from: fc.constantFrom("a", "b", "c", "x", ""),
      to: fc.constantFrom("a", "b", "c", ""),
      details: fc.constantFrom("heartbeat", "append-entries", "write"),
      latencyMs: fc.constantFrom(0, 3, 80),
      outcome: fc.constantFrom("delivered" as const, "dropped" as const, "refused" as const),
    });

    await fc.assert(
      fc.property(
        fc.array(event, { maxLength: 200 }),
        fc.integer({ min: 0, max: 900 }),
        (all, from) => {
          const fixture = three();
          let at = 0;
          for (const { wait, from: source, to, ...more } of all) {
            at += wait;
            fixture.send(at, source, to, more);
          }

          const { arrows } = fixture.scene(from, from + 700);
          const seen = Array.from({ length: arrows.count }, (_, n) => arrows.repeats[n]!);
          expect(seen.reduce((sum, n) => sum + n, 0)).toBe(arrows.events);

          // A bundle may reach beyond the edge: what lies wholly inside must be counted once.
          const { columns } = fixture.eventLog;
          const inside = { real: 0, outside: 0 };
          for (let seq = 0; seq < fixture.eventLog.next; seq++) {
            const i = fixture.eventLog.indexOf(seq);
            if (columns.record[i] !== RECORD.event || columns.edge[i] === NO_EDGE) continue;
            const begin = columns.at[i]!;
            const end = columns.at[i]! + columns.latency[i]!;
            if (begin >= from + 40 && begin < from + 660) {
              inside.real += 1;
            } else if (end >= from - 40 && begin < from + 740) {
              inside.outside += 1;
            }
          }

          expect(arrows.events).toBeGreaterThanOrEqual(inside.real);
          expect(arrows.events).toBeLessThanOrEqual(inside.real + inside.outside);
        },
      ),
      { numRuns: shortOrLong(30, 100) },
    );
  });
});

describe("a flood", () => {
  it(
    "draws no more than there is room for, and tells how many events are left out",
    { tags: "long" },
    () => {
      const fixture = createSequenceFixture();
      const names = Array.from({ length: 60 }, (_, n) => `n${n}`);
      fixture.state(0, Object.fromEntries(names.map((name) => [name, "follower"])));
      let sent = 0;
      for (let at = 0; at < 1_000; at += 10) {
        for (const from of names.slice(0, 20)) {
          for (const to of names.slice(0, 20)) {
            if (from === to) continue;
            fixture.send(at, from, to);
            sent += 1;
          }
        }
      }

      const { arrows } = fixture.scene(0, 1_000);
      expect(arrows.events).toBe(sent);
      expect(arrows.count).toBeLessThanOrEqual(MAX_ARROWS);
      expect(arrows.count).toBeGreaterThan(MAX_ARROWS * 0.9);
      let drawn = 0;
      for (let n = 0; n < arrows.count; n++) drawn += arrows.repeats[n]!;
      expect(drawn + arrows.leftOut).toBe(sent);

      // Not the end alone is missing.
      expect(arrows.first[arrows.count - 1]).toBeGreaterThan(950);
    },
  );
});

describe("what lies under a point", () => {
  it("is the nearest arrow, the line of a node, or nothing", () => {
    const fixture = three();
    fixture.send(100, "a", "b", { latencyMs: 40 });
    fixture.pass(1_000);
    const scene = fixture.scene(0, 1_000);
    expect(arrowUnder(scene.arrows, { x: 236, y: 126 })).toBe(0);
    expect(arrowUnder(scene.arrows, { x: 600, y: 126 })).toBeUndefined();
    expect(laneUnder(scene, { x: 600, y: 178 })).toBe("b");
    expect(laneUnder(scene, { x: 40, y: 300 })).toBe("c");
    expect(laneUnder(scene, { x: 600, y: 126 })).toBeUndefined();
    expect(laneUnder(scene, { x: 600, y: 5 })).toBeUndefined();
  });

  it("is an arrow that can be selected by its event, also in a bundle", () => {
    const fixture = three();
    for (let n = 0; n < 5; n++) fixture.send(505 + n, "a", "b");
    const seq = fixture.eventLog.seqAt(instant(507));
    expect(arrowsOf(fixture.scene(0, 1_000, { selectedEvent: seq }))[0]).toMatch(
      /bundle selected$/,
    );
    const near = arrowsOf(fixture.scene(500, 520, { selectedEvent: seq }));

    expect(near.map((line) => line.endsWith(" selected"))).toEqual([
      false,
      false,
      true,
      false,
      false,
    ]);
  });
});

describe("the words of an arrow", () => {
  it("say what, from whom to whom, when, and how it was placed", () => {
    const fixture = three();
    fixture.send(61_234.5, "a", "b", { latencyMs: 12.4 });
    fixture.send(61_300, "c", "c", { details: "write", latencyMs: 0.25 });
    fixture.send(61_400, "a", "b", { details: "timeout-now", outcome: "refused" });
    for (let n = 0; n < 3; n++) fixture.send(61_507 + n, "b", "a", { outcome: "dropped" });
    const scene = fixture.scene(61_000, 62_000);
    const words = Array.from({ length: scene.arrows.count }, (_, n) =>
      arrowText(scene.arrows, n, scene),
    );

    expect(words).toEqual([
      "heartbeat from a to b, at 01:01.234, latency 12 ms (reported)",
      "write from c to itself, at 01:01.300, latency 0.25 ms (reported)",
      "timeout-now from a to b, at 01:01.400, latency unknown, not delivered",
      "3 heartbeats from b to a, from 01:01.507 to 01:01.509, latency unknown, lost",
    ]);
  });
});
