import * as fc from "fast-check";
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { PastTraffic } from "./past-traffic.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const NAMES = ["a", "b", "c", "d", "e"] as const;

it(
  "counts what a naive count counts, wherever it goes, while the oldest are forgotten",
  { tags: "long" },
  async () => {
    const eventLog = createEventLog(65_536);
    const sent: (readonly [number, number])[] = [];

    const say = (count: number): void => {
      for (let n = 0; n < count; n += 1) {
        const i = sent.length;
        const ends = [(i * 7) % 5, (i * i + 3) % 5] as const;
        sent.push(ends);
        const source = NAMES[ends[0]] ?? "";
        const target = NAMES[ends[1]] ?? "";
        eventLog.appendEvent(instant(i), { type: "event", source, target, details: "x" });
      }
    };

    const past = new PastTraffic(eventLog);
    const look = (part: number): void => {
      const next = eventLog.first + Math.floor((eventLog.next - eventLog.first) * part);
      past.moveTo(next);
      const naive = new Map<string, number>();
      for (const [from, to] of sent.slice(0, next)) {
        const edge = `${NAMES[from]} ${NAMES[to]}`;
        naive.set(edge, (naive.get(edge) ?? 0) + 1);
      }

      const { source, target, count, lastAt } = past.edges;
      const counted = new Map<string, number>();
      for (const [edge, times] of count.entries()) {
        if (times === 0) continue;
        const textOf = (id = 0) => eventLog.uuids.textOf(id);
        counted.set(`${textOf(source[edge])} ${textOf(target[edge])}`, times);
        // Never later than what is shown.
        expect(lastAt[edge]).toBeLessThan(Math.max(1, next));
      }

      expect(counted).toEqual(naive);
    };

    // All edges are newer than what was counted first.
    look(0);
    say(70_000);
    look(0);

    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(9_000), fc.double({ min: 0, max: 1, noNaN: true })), {
          maxLength: 8,
        }),
        (moves) => {
          for (const [more, part] of moves) {
            say(more);
            look(part);
          }
        },
      ),
      { numRuns: shortOrLong(2, 12) },
    );

    say(120_000);
    for (const part of [0, 0.5, 0.01, 1, 0.999]) look(part);
  },
);
