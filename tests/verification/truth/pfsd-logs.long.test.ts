/** Holds the rebuilt logs against the entries that real pfsd daemons had on their disks. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { type MemberMoment, cellAt } from "#workbench/core/stream/replicated-log/index.ts";
import { watchLog } from "../../support/app/watched-log.ts";
import { mergeRun } from "../../support/pfsd-runs.ts";

function watchRun(run: string, hosts?: readonly number[]) {
  const { start, frames } = mergeRun(run, hosts && { hosts });
  const { inbox, history } = watchLog();
  for (const frame of frames) inbox.onFrame(frame);
  const { nodes } = inbox.journal.streamState.cluster;
  const names = (...steps: readonly (MemberMoment | undefined)[]): string =>
    steps.map((step) => nodes.get(step?.member ?? "")?.commonName).join(" ");
  return { run, start, history, nodes, names };
}

/** Each entry of entries.txt, with its cell at that time. */
function entriesOf({ run, start, history, nodes }: ReturnType<typeof watchRun>) {
  const text = readFileSync(
    new URL(`../../fixtures/pfsd-runs/${run}/entries.txt`, import.meta.url),
    "utf8",
  );

  return text
    .trim()
    .split("\n")
    .flatMap((line, row) => {
      const [time, name, ...entries] = line.split(" ");
      const at = Date.parse(`${new Date(start).toISOString().slice(0, 10)}T${time}Z`) - start;
      const { members, committed } = history.logsAt(instant(at));
      const uuid = [...nodes.values()].find(({ commonName }) => commonName === name)?.uuid;
      const log = requireValue(members.get(uuid ?? ""), "each host has a log");

      return entries.map((entry, n) => {
        const [index = "", term = "", id = ""] = entry.split(/:t?/);
        const cell = cellAt(log, Number(index), committed);
        const isEndRight = (n === entries.length - 1) === (Number(index) === log.lastIndex);

        return {
          isSplit: row < 5,
          name,
          index: Number(index),
          term: Number(term),
          id,
          cell,
          isEndRight,
        };
      });
    });
}

describe.each([
  { run: "partition-a", firstSeen: 46, lost: { index: 47, term: 3 }, lostIds: ["5641", "5d46"] },
  { run: "diverged", firstSeen: 9, lost: { index: 10, term: 1 }, lostIds: ["5805", "34e4"] },
])("$run", ({ run, firstSeen, lost, lostIds }) => {
  it("has every entry's term and fate, from the first one seen", () => {
    const watched = watchRun(run);
    const entries = entriesOf(watched).filter(({ index, cell }) => index >= firstSeen || cell.term);
    for (const entry of entries) {
      const isDoomed = lostIds.includes(entry.id);
      const cell = { term: entry.term, state: isDoomed ? "stored" : "committed", isDoomed };
      expect(entry).toMatchObject({ cell, isEndRight: true });
      const first = entries.find(({ name, index }) => name === entry.name && index === entry.index);
      expect(entry.cell.overwritten?.term).toBe(first?.id === entry.id ? undefined : lost.term);
      // A relabelled entry is still the same write.
      expect(entry.cell.entry?.term).toBe(entries.find(({ id }) => id === entry.id)?.term);
    }

    expect(watched.history.lastLostWrite()).toMatchObject(lost);
  });

  // In `diverged`, the recording of host-4 ends before the repair.
  it.each([1, 2, 3, 5])("is right or unknown after the repair, from host-%i alone", (host) => {
    for (const { term, cell } of entriesOf(watchRun(run, [host])).filter(
      ({ isSplit }) => !isSplit,
    )) {
      expect([term, undefined]).toContain(cell.term);
      expect([lost.term, undefined]).toContain(cell.overwritten?.term);
      expect(cell.state).toBe("committed");
    }
  });
});

it("follows a lost write to the entry that overwrote it", () => {
  const { history, names } = watchRun("partition-a");
  const write = requireValue(history.write({ index: 47, term: 3 }), "it was seen");
  const to = { index: 47, term: 5 };

  expect(write).toMatchObject({
    committed: undefined,
    majority: undefined,
    applied: [],
    lost: { to },
  });

  expect(names(write.request, ...write.stored)).toBe("host-1 host-5 host-1");
  expect(names(write.leaders.get(write.lost?.to.term ?? 0), write.lost)).toBe("host-2 host-2");
  expect(write.refused?.call?.term).toBe(3);
  const copy = { by: to, call: { first: 47, last: 49 } };
  expect(write.overwritten).toMatchObject([copy, copy]);
  expect(history.lastLostWrite(write.lost?.at)).toBeUndefined();
});

it("follows a write from its request until all have applied it", () => {
  const { history, names } = watchRun("one-write");
  const write = requireValue(history.write({ index: 12, term: 1 }), "it was seen");
  expect(names(write.request, write.stored[0], write.committed)).toBe("host-2 host-1 host-1");
  expect(write.majority).toBe(write.stored[2]);
  const replies = [write.stored, write.learnt].map((steps) => steps.filter(({ call }) => call));
  expect([write.sends, ...replies, write.applied].map(({ length }) => length)).toEqual([
    4, 4, 4, 5,
  ]);
});

it("doesn't call a relabelled entry lost", () => {
  const write = watchRun("diverged").history.write({ index: 13, term: 3 });
  expect(write).toMatchObject({ lost: undefined, overwritten: [], applied: { length: 5 } });
});
