import { expect, test } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import type { RaftFacts } from "#viewer/core/protocol/index.ts";
import { TERM_COLORS, termColor } from "#viewer/core/picture/theme/index.ts";
import { termClass } from "../ui/term-class.ts";

function watch() {
  const { inbox, send } = watchLog();
  const { colorTerms } = inbox.termColors;
  const report = (uuid: string, raft: RaftFacts): void =>
    send(1, { type: "nodechange", action: "update", node: { uuid, state: "follower", raft } });
  const colorsOf = (...terms: readonly number[]) =>
    terms.map((term) => termColor(term, colorTerms));

  send(0, { type: "state", nodes: [{ uuid: "a" }, { uuid: "b" }] });
  return { report, colorsOf, colorTerms };
}

test.each([[[1, 9]], [[1, 2, 9, 10, 17]], [[8, 16, 24, 32, 40, 48]]])(
  "the entries of terms %j get different colours, which no later term changes",
  (terms) => {
    const { report, colorsOf } = watch();
    const first: string[] = [];
    for (const [at, term] of terms.entries()) {
      report("a", { term, lastLogIndex: at, lastLogTerm: terms[at - 1] ?? 0 });
      first.push(...colorsOf(term));
      report("a", { term, lastLogIndex: at + 1, lastLogTerm: term });
    }

    expect(colorsOf(...terms)).toEqual(first);
    expect(new Set(first).size).toBe(terms.length);
  },
);

test("a term has its own colour if that is free", () => {
  const { report, colorsOf } = watch();
  const terms = Array.from({ length: 20 }, (_, at) => at + 1);
  for (const term of terms) report("a", { term, lastLogIndex: term, lastLogTerm: term });
  expect(colorsOf(...terms)).toEqual(terms.map((term) => termColor(term)));
});

test("in a log that was there before the viewer, the oldest term has its own colour", () => {
  const { report, colorsOf } = watch();
  report("a", { term: 17, lastLogIndex: 11, lastLogTerm: 9, logTerms: "1:1 11:9" });
  expect(colorsOf(1, 9, 17)).toEqual([1, 2, 3].map((term) => termColor(term)));
});

test("a term keeps apart from that of a member which has stayed behind", () => {
  const { report, colorsOf } = watch();
  report("a", { term: 3 });
  report("b", { term: 11 });
  expect(colorsOf(3, 11)).toEqual([termColor(3), termColor(4)]);
});

test("a term that comes back into view gives way, to a colour that also suits its past", () => {
  const { report, colorsOf } = watch();
  for (const term of [23, 24, 25, 31]) report("a", { term });
  report("a", { term: 32 });
  const before = colorsOf(31, 32);
  report("b", { term: 23 });
  report("b", { term: 24 });

  expect(colorsOf(31, 32)).toEqual(before);
  expect(new Set(colorsOf(23, 24, 32)).size).toBe(3);
  expect(new Set(colorsOf(24, 25)).size).toBe(2);
});

test("if no colour is free, a term has none, and keeps that look", () => {
  const { report, colorsOf, colorTerms } = watch();
  const terms = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  for (const term of terms) report(`member-${term}`, { term });
  expect(colorsOf(...terms.slice(0, 8))).toEqual(TERM_COLORS);
  expect(TERM_COLORS).not.toContain(termColor(9, colorTerms));
  expect(termClass(9, colorTerms)).toBe("t0");

  for (const term of terms) report(`member-${term}`, { term: 9 });
  expect(termClass(9, colorTerms)).toBe("t0");
});

test("a storm of terms is forgotten, and changes no colour in view", { tags: "long" }, () => {
  const { report, colorsOf, colorTerms } = watch();
  const log = { lastLogIndex: 2, lastLogTerm: 9, logTerms: "1:1 2:9" };
  report("a", { term: 9, ...log });
  for (let term = 10; term < 10_100; term++) report("b", { term, ...log });

  expect(colorTerms.size).toBe(10_000);
  expect(colorsOf(1, 9)).toEqual([termColor(1), termColor(2)]);
});
