import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createTimelineFixture } from "#tests/support/core/timeline-fixture.ts";
import { STATUS_BY_PRIORITY } from "../../history/detect/tracks/index.ts";
import { EventLogHistory } from "../../history/intake/index.ts";
import { createEventMatcher } from "./event-matcher.ts";
import { parseSearch } from "./sequence-search.ts";

function received(capacity?: number) {
  const fixture = createTimelineFixture(capacity);
  const history = new EventLogHistory(fixture.eventLog);

  return {
    fixture,
    read: () => history.read(fixture.known),
    /** A report of one follower, which says its term if it has one. */
    node(at: number, uuid: string, term?: number): void {
      const node = { uuid, state: "follower", ...(term !== undefined && { raft: { term } }) };
      fixture.receive({ at, message: { type: "nodechange", action: "update", node } });
    },
  };
}

describe("the term of a node", () => {
  it("is the last one reported, at any instant, however it is read", async () => {
    const step = fc.tuple(
      fc.integer({ min: 0, max: 9 }),
      fc.constantFrom("a", "b", "c"),
      fc.option(fc.integer({ min: 1, max: 4 }), { nil: undefined }),
      fc.boolean(),
    );

    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const all = received();
        const log: { at: number; uuid: string; term: number }[] = [];
        let at = 0;
        for (const [after, uuid, term, isRead] of steps) {
          at += after;
          all.node(at, uuid, term);
          if (term !== undefined) log.push({ at, uuid, term });
          if (isRead) all.read();
        }

        const { tracks } = all.read();
        for (const uuid of ["a", "b", "c"]) {
          for (let then = 0; then <= at; then += 3) {
            const last = log.findLast((one) => one.uuid === uuid && one.at <= then);
            expect(tracks.termAt(uuid, then)).toBe(last?.term);
          }
        }
      }),
    );
  });

  it("is read anew after messages were taken back", () => {
    const all = received();
    all.node(0, "a", 1);
    all.node(10, "a", 2);
    all.node(20, "a", 3);
    expect(all.read().tracks.termAt("a", 25)).toBe(3);
    all.fixture.cut(15);
    all.node(16, "a", 7);
    const { tracks } = all.read();
    expect([5, 12, 15, 16, 25].map((at) => tracks.termAt("a", at))).toEqual([1, 2, 2, 7, 7]);
  });

  it("does not confirm its role after a reconnect", () => {
    const all = received();
    all.node(0, "a", 1);
    all.fixture.receive({ at: 5, connection: "open" });
    const node = { uuid: "a", raft: { term: 2 } };
    all.fixture.receive({ at: 10, message: { type: "nodechange", action: "update", node } });
    const { tracks } = all.read();
    const track = tracks.nodes.get("a")?.track;
    expect(tracks.termAt("a", 10)).toBe(2);
    expect(STATUS_BY_PRIORITY[track?.codeOf(track.indexAt(10)) ?? -1]).toBe("unknown");
  });

  it("is known as far back as the event log goes", () => {
    const all = received(1_024);
    for (let n = 0; n < 5_000; n += 1) {
      all.node(n, "a", n);
      if (n % 100 === 0) all.read();
    }
    const { tracks, from } = all.read();
    expect([10, from, 4_999].map((at) => tracks.termAt("a", at))).toEqual([undefined, from, 4_999]);
  });
});

it("finds the messages that a node sent in a term, and of an untold one none", () => {
  const all = received();
  const { eventLog } = all.fixture;
  const sent: number[] = [];

  const send = (at: number, source: string): void => {
    all.fixture.receive({ at, message: { type: "event", source, target: "a", details: "ping" } });
    sent.push(eventLog.indexOf(eventLog.next - 1));
  };

  all.node(0, "a", 3);
  send(1, "a");
  all.node(2, "a", 4);
  send(2, "a");
  send(3, "untold");
  all.node(5, "a", 12);
  send(6, "a");

  const found = (text: string): readonly number[] => {
    const search = parseSearch(text);
    if (!search.ok) throw new Error(search.error);
    const input = { eventLog, search: search.value, hiddenKinds: new Set<string>() };
    const matcher = createEventMatcher({ ...input, nameOf: (uuid) => uuid, history: all.read() });
    matcher.update();
    return [0, 1, 2, 3].filter((index) => matcher.matches(sent[index] ?? 0));
  };

  expect(found("term:3")).toEqual([0]);
  expect(found("term:4")).toEqual([1]);
  expect(found("term:3..5")).toEqual([0, 1]);
  expect(found("term:3 term:12")).toEqual([0, 3]);
  expect(found("-term:4")).toEqual([0, 2, 3]);
  expect(found("term:5..9")).toEqual([]);
});
