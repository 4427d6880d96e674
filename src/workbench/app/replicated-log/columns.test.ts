import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { type MemberLog, joined } from "#workbench/core/stream/replicated-log/index.ts";
import { logColumnsOf, headingOf } from "./columns.ts";
import { logInView } from "./log-in-view.ts";

/** Each log is a digit for each entry's term, or "?". */
function headings(logs: readonly string[], followed?: number, cameAt = 0): string {
  const members = logs.map((terms): [string, MemberLog] => {
    const runs = Array.from(terms, (term, at) => ({
      first: at + 1,
      last: at + 1,
      term: Number(term),
    }));

    return [
      terms,
      {
        runs: joined(runs.filter(({ term }) => term > 0)),
        lastIndex: terms.length,
        commitIndex: 1,
      },
    ];
  });

  const unwatched = cameAt === 0 ? [] : [{ first: 1, last: cameAt }];
  return logColumnsOf({ members: new Map(members), committed: [], unwatched }, followed)
    .map(headingOf)
    .join(" ");
}

test("the newest six indexes are in view, from the first known term on", () => {
  expect(headings([""])).toBe("1 2 3 4 5 6");
  expect(headings(["111111111", "1"])).toBe("4 5 6 7 8 9");
  expect(headings(["??????11"])).toBe("7 8 9 10 11 12");
});

test("equal entries from before the viewer came are one block, until it leaves the view", () => {
  const late = (logs: readonly string[], followed?: number) => headings(logs, followed, 9);
  expect(late(["1".repeat(9)])).toBe("2–9 10 11 12 13 14");
  expect(late(["1".repeat(14)])).toBe("2–9 10 11 12 13 14");
  expect(late(["1".repeat(15)])).toBe("10 11 12 13 14 15");
  expect(late([`${"?".repeat(9)}3`])).toBe("2–9 10 11 12 13 14");
  expect(late(["111111222"])).toBe("2–6 7–9 10 11 12 13");
  expect(late(["111111111", "11111"])).toBe("2–5 6–9 10 11 12 13");
  expect(late(["1".repeat(9)], 7)).toBe("2–6 7 8–9 10 11 12");
});

test("a conflict stays in view while the other side goes on", () => {
  expect(headings(["1111", `11${"2".repeat(18)}`])).toBe("3–4 5–16 17 18 19 20");
  expect(headings(["11", "123456789"])).toBe("2 5 6 7 8 9");
  expect(headings(["11", "1223344555666"])).toBe("2 9 10 11 12 13");
});

test("a replayed entry keeps its column while the logs grow", () => {
  expect(headings(["111111"], 7)).toBe("4 5 6 7 8 9");
  expect(headings(["1".repeat(30)], 7)).toBe("4 5 6 7 8 9");
});

test.each([
  [11, "6 7 8 9 10 11"],
  [50, "8 9 10 11 12 13"],
])("entries up to %i that were overwritten show beyond the logs' end", (last, expected) => {
  const runs = [
    { first: 1, last: 9, term: 1 },
    { first: 10, last: 10, term: 2 },
  ];
  const log = { runs, lastIndex: 10, commitIndex: 10, overwritten: [{ first: 10, last, term: 1 }] };
  const columns = logColumnsOf({ members: new Map([["a", log]]), committed: runs });
  expect(columns.map(headingOf).join(" ")).toBe(expected);
});

test(
  "real etcd's newest write has its name, four elections after a lost one",
  { tags: "long" },
  () => {
    const picture = logInView(watchRun("../lectures/etcd-writes-after-loss").store.getState());
    if (picture?.type !== "cells") throw new Error("The log has no cells.");
    expect(picture.columns.map(headingOf).join(" ")).toBe("23 24 25 26 27 28");
    expect(picture.rows.map(({ cells }) => cells.at(-1)?.name)).toEqual(Array(5).fill("x = 8"));
  },
);

test("of two overwritten entries, the newer one keeps a column", () => {
  const runs = [{ first: 1, last: 18, term: 3 }];
  const members = [2, 9].map((index): [string, MemberLog] => {
    const overwritten = [{ first: index, last: index, term: 1 }];
    return [`n${index}`, { runs, lastIndex: 18, commitIndex: 18, overwritten }];
  });
  const columns = logColumnsOf({ members: new Map(members), committed: runs });
  expect(columns.map(headingOf).join(" ")).toBe("9 10–14 15 16 17 18");
});

test("a viewer finds a cluster's old entries as one block, and sees new ones singly", () => {
  const { store, advance } = fakePage(undefined, 8_192);
  const report = (at: number, last: number): void => {
    const raft = {
      term: 1,
      lastLogIndex: last,
      lastLogTerm: 1,
      commitIndex: last,
      logTerms: "1:1",
    };
    const nodes = [
      { uuid: "a", state: "current|leader", raft },
      { uuid: "b", state: "follower", raft },
    ];
    advance(at, JSON.stringify({ type: "state", data: { nodes } }));
  };

  report(0, 9);
  report(1_000, 11);
  const picture = logInView(store.getState());
  if (picture?.type !== "cells") throw new Error("The log has no cells.");
  expect(picture.columns.map(headingOf).join(" ")).toBe("1–9 10 11 12 13 14");
});
