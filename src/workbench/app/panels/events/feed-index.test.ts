import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import { type ClusterNode, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { type EventLog, createEventLog } from "#viewer/core/event-log/index.ts";
import { type FeedFilter, type FeedIndex, createFeedIndex } from "./feed-index.ts";

const ALL: FeedFilter = { show: "all", node: undefined };

function event(eventLog: EventLog, source: string, target: string, details: string): void {
  eventLog.appendEvent(instant(eventLog.next), { type: "event", source, target, details });
}

function nodeCalled(uuid: string): ClusterNode {
  const state = { type: "nodechange", action: "add", node: { uuid } } as const;
  const node = reduce(EMPTY_CLUSTER, state, instant(0)).nodes.get(uuid);
  if (node === undefined) throw new Error("the node was just added");
  return node;
}

function change(eventLog: EventLog, uuid: string): void {
  const at = instant(eventLog.next);
  const after = nodeCalled(uuid);
  eventLog.appendNote(at, { type: "change", change: { at, after }, sentence: `${uuid} joined` });
}

function seqs(index: FeedIndex): number[] {
  const all: number[] = [];
  for (let row = 0; row < index.records; row += 1) all.push(index.seqAt(row) ?? -1);
  return all;
}

test("the newest record is first, and an instant has its row", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  change(eventLog, "a");
  event(eventLog, "b", "a", "x");
  const index = createFeedIndex(eventLog, ALL);
  index.catchUp();
  expect(seqs(index)).toEqual([2, 1, 0]);
  expect([0, 1, 2, 3].map((at) => index.rowsSince(instant(at)))).toEqual([3, 2, 1, 0]);
  expect(index.records).toBe(3);
});

test("a kind that appears only after the filter was set is found", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  const index = createFeedIndex(eventLog, { show: { kind: "late" }, node: undefined });
  index.catchUp();
  expect(index.records).toBe(0);
  event(eventLog, "a", "b", "late");
  index.catchUp();
  expect(seqs(index)).toEqual([1]);
});

test("a filter by node lists its messages and changes, and nothing else", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  event(eventLog, "b", "c", "x");
  event(eventLog, "c", "a", "x");
  change(eventLog, "a");
  change(eventLog, "b");
  const at = instant(9);
  eventLog.appendNote(at, { type: "connection", at, state: "lost", sentence: "Lost" });
  const index = createFeedIndex(eventLog, { show: "all", node: "a" });
  index.catchUp();
  expect(seqs(index)).toEqual([3, 2, 0]);
});

test("the filter for notes leaves out all messages", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  change(eventLog, "a");
  const index = createFeedIndex(eventLog, { show: "notes", node: undefined });
  index.catchUp();
  expect(seqs(index)).toEqual([1]);
});

test("a paused list stays the same while the timeline grows", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  const index = createFeedIndex(eventLog, ALL);
  index.catchUp(1);
  event(eventLog, "a", "b", "x");
  index.catchUp(1);
  expect(seqs(index)).toEqual([0]);
  index.catchUp();
  expect(seqs(index)).toEqual([1, 0]);
});

test("records that the timeline drops leave the list, also while it is paused", () => {
  const eventLog = createEventLog(1_024);
  for (let i = 0; i < 10; i += 1) event(eventLog, "a", "b", "x");
  const index = createFeedIndex(eventLog, ALL);
  index.catchUp(10);
  for (let i = 0; i < 1_020; i += 1) event(eventLog, "a", "b", "x");
  index.catchUp(10);
  expect(seqs(index)).toEqual([9, 8, 7, 6]);
  expect(index.records).toBe(4);
});

test(
  "reading in bursts gives the same list as reading everything at once",
  { tags: "long" },
  async () => {
    const words = ["x", "y", "z"];
    const filters: FeedFilter[] = [
      ALL,
      { show: "notes", node: undefined },
      { show: { kind: "y" }, node: undefined },
      { show: "all", node: "x" },
      { show: { kind: "z" }, node: "y" },
    ];

    const bursts = fc.array(fc.integer({ min: 0, max: 700 }), { maxLength: 8 });
    await fc.assert(
      fc.property(fc.integer(), bursts, fc.constantFrom(...filters), (seed, sizes, filter) => {
        const random = randomFrom(seed);
        const word = (): string => words[Math.floor(random() * 3)] ?? "x";
        const eventLog = createEventLog(1_024);
        const index = createFeedIndex(eventLog, filter);
        for (const size of sizes) {
          for (let i = 0; i < size; i += 1) {
            if (random() < 0.2) {
              change(eventLog, word());
            } else {
              event(eventLog, word(), word(), word());
            }
          }
          index.catchUp();
        }

        const whole = createFeedIndex(eventLog, filter);
        whole.catchUp();
        expect(seqs(index)).toEqual(seqs(whole));
        expect(index.records).toBe(new Set(seqs(whole)).size);
      }),
      { numRuns: 60 },
    );
  },
);

test("a pause beyond the end of the timeline lists no row that does not exist", () => {
  const eventLog = createEventLog();
  event(eventLog, "a", "b", "x");
  const index = createFeedIndex(eventLog, ALL);
  index.catchUp(500);
  expect(seqs(index)).toEqual([0]);
  event(eventLog, "b", "a", "x");
  index.catchUp();
  expect(seqs(index)).toEqual([1, 0]);
});

test("after a cut the new records replace the old ones", () => {
  const eventLog = createEventLog();
  for (let n = 0; n < 6; n += 1) event(eventLog, "a", "b", "x");
  const index = createFeedIndex(eventLog, ALL);
  index.catchUp();
  eventLog.cut(instant(2));
  change(eventLog, "a");
  const { added } = index;
  index.catchUp();
  const fresh = createFeedIndex(eventLog, ALL);
  fresh.catchUp();
  expect(seqs(index)).toEqual(seqs(fresh));
  expect([index.records, index.added]).toEqual([fresh.records, added]);
  event(eventLog, "b", "a", "x");
  index.catchUp();
  expect(index.seqAt(0)).toBe(eventLog.next - 1);
});
