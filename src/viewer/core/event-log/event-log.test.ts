import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { instant } from "../base/index.ts";
import type { EventMessage } from "../protocol/index.ts";
import { OUTCOME, RECORD } from "./columns.ts";
import type { Note } from "./notes.ts";
import { OTHER_WORDS, type EventLog, createEventLog } from "./event-log.ts";
import { NO_EDGE } from "./traffic.ts";

function event(source: string, target: string, more: Partial<EventMessage> = {}): EventMessage {
  return { type: "event", source, target, details: "heartbeat", ...more };
}

function note(sentence: string): Note {
  return { type: "connection", at: instant(0), state: "open", sentence };
}

/** An event log that got this many events, the n-th at instant n. */
function filled(count: number, capacity?: number): EventLog {
  const eventLog = createEventLog(capacity);
  for (let n = 0; n < count; n++) eventLog.appendEvent(instant(n), event("a", `${n % 10}`));
  return eventLog;
}

describe("the ring", () => {
  it.each([
    [0, 1_024],
    [1_024, 1_024],
    [1_025, 2_048],
    [5_000, 8_192],
  ])("asked for %i places has %i", (asked, given) => {
    expect(createEventLog(asked).capacity).toBe(given);
  });

  it("starts empty", () => {
    const eventLog = createEventLog();
    const { first, next, lastAt } = eventLog;
    expect([first, next, lastAt, eventLog.seqAt(instant(0))]).toEqual([0, 0, 0, 0]);
  });

  it("has nothing under a number that it never gave", () => {
    const eventLog = createEventLog();
    expect([eventLog.eventAt(0), eventLog.noteAt(0)]).toEqual([undefined, undefined]);
  });

  it("grows as it fills, and forgets nothing until it is full", () => {
    const eventLog = filled(4_096, 4_096);
    expect([eventLog.first, eventLog.next, eventLog.columns.at.length]).toEqual([0, 4_096, 4_096]);
    for (const seq of [0, 1_023, 1_024, 2_048, 4_095]) expect(eventLog.eventAt(seq)?.at).toBe(seq);
  });

  it("then forgets the oldest, and numbers never change", () => {
    const eventLog = filled(10_000, 4_096);
    expect([eventLog.first, eventLog.next]).toEqual([10_000 - 4_096, 10_000]);
    expect(eventLog.eventAt(eventLog.first - 1)).toBeUndefined();
    expect(eventLog.eventAt(eventLog.next)).toBeUndefined();
    expect(eventLog.eventAt(-1)).toBeUndefined();
    for (const seq of [eventLog.first, 7_777, 9_999]) {
      expect(eventLog.eventAt(seq)).toMatchObject({ at: seq, target: `${seq % 10}` });
    }
  });

  it("never runs backwards, though a clock may", () => {
    const eventLog = createEventLog();
    for (const at of [5, 9, 7, 12]) eventLog.appendEvent(instant(at), event("a", "b"));
    expect([0, 1, 2, 3].map((seq) => eventLog.eventAt(seq)?.at)).toEqual([5, 9, 9, 12]);
    expect(eventLog.lastAt).toBe(12);
  });
});

describe("an event", () => {
  it("is read back as it was appended", () => {
    const eventLog = createEventLog();
    eventLog.appendEvent(
      instant(1),
      event("__proto__", "b", { outcome: "dropped", latencyMs: 2.5 }),
    );

    expect(eventLog.eventAt(0)).toEqual({
      at: 1,
      source: "__proto__",
      target: "b",
      details: "heartbeat",
      outcome: "dropped",
      latencyMs: 2.5,
    });

    expect(eventLog.columns.outcome[0]).toBe(OUTCOME.dropped);
  });

  it("without latency has none, and without outcome was delivered", () => {
    const eventLog = createEventLog();
    eventLog.appendEvent(instant(1), event("a", "b"));

    expect(eventLog.eventAt(0)).toEqual({
      at: 1,
      source: "a",
      target: "b",
      details: "heartbeat",
      outcome: "delivered",
    });

    expect(eventLog.longestLatency).toBe(0);
  });

  it("of absurd latency has a finite one", () => {
    const eventLog = createEventLog();
    eventLog.appendEvent(instant(1), event("a", "b", { latencyMs: 1e300 }));
    expect(eventLog.eventAt(0)?.latencyMs).toBe(3_600_000);
    expect(eventLog.longestLatency).toBe(3_600_000);
  });

  it("without both ends is stored and counted, and has no edge", () => {
    const eventLog = createEventLog();
    for (const [source, target] of [
      ["", "b"],
      ["a", ""],
      ["", ""],
    ] as const) {
      expect(eventLog.appendEvent(instant(1), event(source, target))).toBe(true);
    }

    expect(Array.from(eventLog.columns.edge.slice(0, 3))).toEqual([NO_EDGE, NO_EDGE, NO_EDGE]);
    expect(eventLog.traffic.edges.source).toEqual([]);
    expect(eventLog.traffic.byKind).toEqual([3]);
    expect(eventLog.eventAt(0)).toMatchObject({ source: "", target: "b" });
  });

  it("has as ordinal how many its edge had carried before", () => {
    const eventLog = createEventLog();
    for (const target of ["b", "c", "b", "b", "c"]) {
      eventLog.appendEvent(instant(0), event("a", target));
    }
    expect(Array.from(eventLog.columns.ordinal.slice(0, 5))).toEqual([0, 0, 1, 2, 1]);
  });

  it("beyond the limit of kinds is listed as other words; the protocol's own kinds stay", () => {
    const eventLog = createEventLog();
    const say = (details: string): void => {
      expect(eventLog.appendEvent(instant(0), event("a", "b", { details }))).toBe(true);
    };
    for (let n = 0; n < 4_096; n++) say(`${n}`);
    for (const details of ["one more", "7", "x".repeat(2_000_000), "timeout-now"]) say(details);

    expect([4_096, 4_097, 4_098, 4_099].map((seq) => eventLog.eventAt(seq)?.details)).toEqual([
      OTHER_WORDS,
      "7",
      OTHER_WORDS,
      "timeout-now",
    ]);

    expect(eventLog.kinds.size).toBe(4_098);
    expect(eventLog.traffic.byKind.reduce((sum, count) => sum + count, 0)).toBe(4_100);
  });

  it("is not stored when there is no room for its nodes; events between known nodes are", () => {
    const eventLog = createEventLog();
    for (let n = 0; n < 65_536; n++) eventLog.appendEvent(instant(0), event("a", `${n}`));
    expect(eventLog.appendEvent(instant(0), event("a", "one more"))).toBe(false);
    expect(eventLog.appendEvent(instant(0), event("a", "7"))).toBe(true);
  });
});

describe("a note", () => {
  it("is found by its number, and is no event", () => {
    const eventLog = createEventLog();
    eventLog.appendEvent(instant(1), event("a", "b"));
    eventLog.appendNote(instant(2), note("Connected."));
    expect([eventLog.eventAt(0)?.details, eventLog.noteAt(0)]).toEqual(["heartbeat", undefined]);
    expect([eventLog.eventAt(1), eventLog.noteAt(1)?.sentence]).toEqual([undefined, "Connected."]);
    expect(eventLog.columns.record[1]).toBe(RECORD.note);
  });

  it("goes when its place in the ring is taken", () => {
    const eventLog = createEventLog(1_024);
    eventLog.appendNote(instant(0), note("first"));
    for (let n = 0; n < 1_023; n++) eventLog.appendEvent(instant(n), event("a", "b"));
    expect(eventLog.noteAt(0)?.sentence).toBe("first");
    eventLog.appendEvent(instant(1_024), event("a", "b"));
    expect(eventLog.noteAt(0)).toBeUndefined();
    expect(eventLog.eventAt(1_024)?.source).toBe("a");
  });

  it("has a share of the memory: the oldest records go first", () => {
    const eventLog = createEventLog(1_024);
    const long = "x".repeat(1_000);
    for (let n = 0; n < 100; n++) eventLog.appendNote(instant(n), note(`${n} ${long}`));
    const { first, next, from } = eventLog;
    expect([next, from]).toEqual([100, first - 1]);
    expect(first).toBeGreaterThan(50);
    expect(eventLog.spareBytes).toBeGreaterThanOrEqual(0);

    expect([eventLog.noteAt(first - 1), eventLog.noteAt(first)?.type]).toEqual([
      undefined,
      "connection",
    ]);
  });
});

describe("seqAt", () => {
  it("is the first record at that instant or later, whatever the ring went through", async () => {
    const instants = fc.array(fc.nat(30), { maxLength: 1_500 });
    await fc.assert(
      fc.property(instants, fc.integer({ min: -2, max: 32 }), (steps, asked) => {
        const eventLog = createEventLog(1_024);
        const sorted = steps.toSorted((a, b) => a - b);
        for (const at of sorted) eventLog.appendEvent(instant(at), event("a", "b"));
        let expected = eventLog.first;
        while (expected < eventLog.next && (sorted[expected] ?? 0) < asked) expected += 1;
        expect(eventLog.seqAt(instant(asked))).toBe(expected);
      }),
      { numRuns: 50 },
    );
  });
});

describe("traffic", () => {
  const names = fc.constantFrom("", "a", "b", "c", "__proto__");
  const sent = fc.array(fc.tuple(names, names, fc.constantFrom("x", "y", "constructor")), {
    maxLength: 2_500,
  });

  it("counts what a naive count counts, though the ring has forgotten", async () => {
    await fc.assert(
      fc.property(sent, (events) => {
        const eventLog = createEventLog(1_024);
        const counts = (): Map<string, number> => new Map();
        const naive = { kinds: counts(), sent: counts(), received: counts(), edges: counts() };
        const add = (map: Map<string, number>, key: string) =>
          map.set(key, (map.get(key) ?? 0) + 1);
        for (const [at, [source, target, details]] of events.entries()) {
          eventLog.appendEvent(instant(at), event(source, target, { details }));
          add(naive.kinds, details);
          add(naive.sent, source);
          add(naive.received, target);
          if (source !== "" && target !== "") add(naive.edges, `${source} ${target}`);
        }

        const { uuids, kinds, traffic } = eventLog;
        const counted = (counts: readonly number[], textOf: (id: number) => string) =>
          new Map([...counts.entries()].filter(([, n]) => n > 0).map(([id, n]) => [textOf(id), n]));
        const uuidOf = (id: number): string => uuids.textOf(id);
        expect(counted(traffic.byKind, (id) => kinds.textOf(id))).toEqual(naive.kinds);
        expect(counted(traffic.sent, uuidOf)).toEqual(naive.sent);
        expect(counted(traffic.received, uuidOf)).toEqual(naive.received);
        const { source, target, count } = traffic.edges;
        const edgeOf = (id: number): string =>
          `${uuidOf(source[id] ?? -1)} ${uuidOf(target[id] ?? -1)}`;
        expect(counted(count, edgeOf)).toEqual(naive.edges);
      }),
      { numRuns: 40 },
    );
  });

  it("knows when an edge last carried something", () => {
    const eventLog = createEventLog();
    for (const [at, target] of [
      [1, "b"],
      [5, "c"],
      [9, "b"],
    ] as const) {
      eventLog.appendEvent(instant(at), event("a", target));
    }
    expect(eventLog.traffic.edges.lastAt).toEqual([9, 5]);
  });

  it("has a limited number of edges; events on further ones are stored and not drawn", () => {
    const eventLog = createEventLog();
    for (let n = 0; n < 65_536; n++) {
      eventLog.appendEvent(instant(0), event(`s${n >> 8}`, `t${n & 255}`));
    }
    expect(eventLog.appendEvent(instant(0), event("t0", "s0"))).toBe(true);
    expect(eventLog.traffic.edges.source).toHaveLength(65_536);
    expect(eventLog.columns.edge[eventLog.indexOf(65_536)]).toBe(NO_EDGE);
  });
});

describe("cut", () => {
  it("drops what is after the instant, with its counts, and numbers go on from there", () => {
    const eventLog = filled(100);
    eventLog.appendNote(instant(100), note("late"));
    eventLog.cut(instant(49));
    expect([eventLog.next, eventLog.lastAt, eventLog.cuts]).toEqual([50, 49, 1]);
    expect(eventLog.noteAt(100)).toBeUndefined();
    expect(eventLog.traffic.byKind).toEqual([50]);
    expect(eventLog.traffic.edges.count.reduce((sum, count) => sum + count, 0)).toBe(50);
    expect(Math.max(...eventLog.traffic.edges.lastAt)).toBe(49);
    eventLog.appendEvent(instant(50), event("a", "b"));
    expect([eventLog.eventAt(50)?.target, eventLog.eventAt(51)]).toEqual(["b", undefined]);
  });

  it("of a ring that had forgotten brings nothing forgotten back", () => {
    const eventLog = filled(3_000, 1_024);
    const { first } = eventLog;
    eventLog.cut(instant(2_500));
    expect([eventLog.first, eventLog.next]).toEqual([first, 2_501]);
    expect(eventLog.eventAt(first - 1)).toBeUndefined();
    expect(eventLog.seqAt(instant(0))).toBe(first);
    for (let n = 0; n < 1_024; n++) eventLog.appendEvent(instant(3_000), event("a", "b"));
    expect([eventLog.first, eventLog.next]).toEqual([2_501, 3_525]);
  });

  it("before everything empties it", () => {
    const eventLog = filled(10);
    eventLog.cut(instant(-1));
    expect([eventLog.first, eventLog.next, eventLog.lastAt]).toEqual([0, 0, 0]);
    eventLog.appendEvent(instant(0), event("a", "b"));
    expect(eventLog.eventAt(0)?.at).toBe(0);
  });
});
