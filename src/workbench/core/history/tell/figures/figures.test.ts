import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OTHER_KINDS, SPANS_LIMIT } from "../../detect/tracks/series.ts";
import { duration, instant } from "#viewer/core/base/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { captureFrames } from "#tests/support/core/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { edgeShares, kindShares } from "./shares.ts";
import { leadershipFigures } from "./summary.ts";
import { UUIDS, moves, naive, written } from "#tests/support/core/written-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

describe("messages and active nodes over time", () => {
  it("equals a plain count, for any event log, however it is cut and read", async () => {
    await fc.assert(
      fc.property(moves, (steps) => {
        const film = written();
        let at = 0;
        for (const { wait, word, next, part } of steps) {
          at += wait;
          film.come({ at, word });
          if (next === "read") film.read(at);
          if (next !== "cut") continue;
          at = Math.floor(at * part);
          film.cut(at);
        }

        const now = at + 1;
        const { series } = film.read(now);
        const { counts, fewest } = naive(film.script, now, series.spanMs);
        expect(series.used).toBeLessThanOrEqual(SPANS_LIMIT);
        const said = new Map<string, number>();
        for (let span = 0; span < series.used; span += 1) {
          expect([span, series.active(span)]).toEqual([span, fewest(span)]);
          for (const [kind, name] of series.kinds.entries()) {
            const count = series.count(kind, span);
            if (count > 0) said.set(`${name} ${span}`, count);
          }
        }

        expect(said).toEqual(counts);
      }),
      { numRuns: shortOrLong(80, 300) },
    );
  });

  it("keeps counts of records that the event log has dropped", () => {
    const film = written(1_024);
    const nodes = UUIDS.map((uuid, place) => ({
      uuid,
      state: place === 0 ? "leader" : "follower",
    }));

    film.come({ at: 0, word: { type: "state", nodes } });
    for (let at = 1; at <= 5_000; at += 1) {
      const event = { type: "event", source: "a", target: "b", details: "heartbeat" } as const;
      film.come({ at: at * 10, word: event });
      if (at % 500 === 0) film.read(at * 10);
    }

    const { series } = film.read(50_000);
    const heartbeats = Array.from({ length: series.used }, (_, span) => series.count(0, span));
    expect(heartbeats.reduce((sum, count) => sum + count)).toBe(5_000);
    expect(series.active(10)).toBe(5);
  });

  it("has a limited number of kinds", () => {
    const film = written();
    for (let at = 0; at < 100; at += 1) {
      film.come({ at, word: { type: "event", source: "a", target: "b", details: `word ${at}` } });
    }
    const { series } = film.read(100);
    expect(series.kinds).toHaveLength(25);
    expect(series.kinds.at(-1)).toBe(OTHER_KINDS);
    expect(series.count(24, 0)).toBe(76);
  });
});

describe("tenures", () => {
  it("are the time ranges in which a node claims to lead, for any event log", async () => {
    await fc.assert(
      fc.property(moves, (steps) => {
        const film = written();
        let at = 0;
        for (const { wait, word, next } of steps) {
          at += wait;
          film.come({ at, word });
          if (next === "read") film.read(at);
        }

        const now = at + 1;
        const { leaderships } = film.read(now);
        const { stands } = naive(film.script, now, 1_000);

        const leads = (at: number): string[] =>
          leaderships
            .filter(({ begin, end }) => begin <= at && at < (end ?? Infinity))
            .map(({ uuid }) => uuid)
            .toSorted();
        for (const [place, { at: from, leaders }] of stands.entries()) {
          const to = stands[place + 1]?.at ?? now;
          if (to > from) expect(leads((from + to) / 2)).toEqual([...leaders].toSorted());
        }
      }),
      { numRuns: shortOrLong(80, 300) },
    );
  });

  it("of the capture are those of its leaders", () => {
    const film = written();
    for (const { at, wire } of captureFrames()) {
      for (const message of decode(wire)) if (message.ok) film.come({ at, word: message.value });
    }

    const { leaderships } = film.read(74_000);
    const figures = leadershipFigures(leaderships, instant(74_000), duration(74_000));
    expect(leaderships).toHaveLength(4);
    expect(figures).toMatchObject({ changes: 3, changesPerHour: (3 * 3_600) / 74 });

    // node-1, node-3 and node-4 were seen to lose it; node-3 led to the end.
    const [first, second, third, last] = leaderships.map(({ begin, end = 74_000 }) => end - begin);
    expect(figures.median).toBe([first, second, third].toSorted((a = 0, b = 0) => a - b)[1]);
    expect(figures.longest).toBe(Math.max(first ?? 0, second ?? 0, third ?? 0, last ?? 0));
  });

  it("cut off by a lost connection do not count for the median", () => {
    const film = written();
    film.come({ at: 0, word: "open" });
    film.come({ at: 0, word: { type: "state", nodes: [{ uuid: "a", state: "leader" }] } });
    film.come({ at: 1_000, word: "lost" });
    film.come({ at: 3_000, word: "open" });
    film.come({ at: 3_000, word: { type: "state", nodes: [{ uuid: "a", state: "leader" }] } });
    const { leaderships, series } = film.read(9_000);

    expect(leaderships).toMatchObject([
      { uuid: "a", begin: 0, end: 1_000, cutOff: true },
      { uuid: "a", begin: 3_000 },
    ]);

    expect(leadershipFigures(leaderships, instant(9_000), duration(7_000))).toEqual({
      changes: 0,
      changesPerHour: 0,
      longest: 6_000,
    });

    expect([0, 1, 2, 3, 4].map((span) => series.active(span))).toEqual([
      1,
      undefined,
      undefined,
      1,
      1,
    ]);
  });
});

describe("shares", () => {
  it("are the largest, and what is left", () => {
    const film = written();
    const send = (source: string, target: string, details: string, times: number): void => {
      for (let n = 0; n < times; n += 1) {
        film.come({ at: n, word: { type: "event", source, target, details } });
      }
    };

    send("a", "b", "heartbeat", 5);
    send("b", "a", "heartbeat-reply", 3);
    send("a", "c", "request-vote", 2);
    const kinds = kindShares(film.eventLog, 1);
    expect(kinds.largest).toEqual([{ of: "heartbeat", count: 8, part: 0.8 }]);
    expect(kinds).toMatchObject({ rest: { items: 1, count: 2, part: 0.2 }, total: 10 });

    expect(edgeShares(film.eventLog, 5).largest).toEqual([
      { of: { source: "a", target: "b" }, count: 5, part: 0.5 },
      { of: { source: "b", target: "a" }, count: 3, part: 0.3 },
      { of: { source: "a", target: "c" }, count: 2, part: 0.2 },
    ]);

    expect(kindShares(createEventLog(), 3)).toEqual({
      largest: [],
      rest: { items: 0, count: 0, part: 0 },
      total: 0,
    });
  });
});
