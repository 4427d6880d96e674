import { expect, it } from "vitest";
import {
  FAILED,
  TEST,
  appends,
  applies,
  asks,
  checked,
  times,
} from "#tests/support/core/lab-script.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { type Dialect, SoundRun } from "#tests/support/core/sound-run.ts";
import { randomFrom } from "#viewer/core/base/index.ts";

const PASSED = { passed: true };

function dialectOf(seed: number): Dialect {
  const random = randomFrom(-seed);
  const oneOf = <const T>(all: readonly T[]): T => all[Math.floor(random() * all.length)] as T;

  // In one program -1 has one meaning: with two, a sound run looks just like an off-by-one bug.
  const ways = ["fromOne", oneOf(["fromZero", "minusOneForNone"])] as const;
  const usual = oneOf(ways);

  return {
    appends: usual,
    commits: oneOf([usual, usual, ...ways]),
    votes: oneOf([usual, usual, ...ways, "lengthWithDummy"]),
    states: oneOf([usual, undefined, ...ways, "lengthWithDummy"]),
    entries: oneOf(["list", "list", "list", "list", "bytes", "count", "commands", "absent"]),
    asksItself: random() < 0.3,
    repliesLag: random() < 0.3,
  };
}

it("finds nothing in a sound run, whatever its conventions", { tags: "long" }, () => {
  const accused = Array.from({ length: shortOrLong(100, 1_000) }, (_, seed) => {
    const dialect = dialectOf(seed);
    const { findings } = checked(new SoundRun(seed, dialect).lines);
    const first = findings.find(({ kind }) => kind !== "no-leader");
    return first ? [`${seed} ${Object.values(dialect).join()}: ${first.sentence}`] : [];
  });
  expect(accused.flat()).toEqual([]);
});

it.each([0, 1])("finds the same bug in a log that counts from %i", (first) => {
  const { findings } = checked(
    TEST,
    asks("AB", 1, [first - 1, 0], true),
    appends("AB", 1, [first - 1, 0], [1, 1], true, first - 1),
    appends("AB", 1, [first + 1, 1], [], true, first + 1),
    asks("CB", 2, [first, 1], true),
    appends("CB", 2, [first, 1], [], undefined, first),
    PASSED,
  );

  expect(findings.map(({ kind }) => kind)).toEqual(["stale-vote", "missing-entry"]);
  expect(findings[0]?.sentence).toContain("entry 1 of term 1: its own had entry 2 of term 1");
});

it("counts the vote that a candidate grants itself", () => {
  const { findings } = checked(
    TEST,
    asks("AA", 1, [0, 0], true),
    asks("BA", 1, [0, 0], true),
    PASSED,
  );
  expect(findings).toMatchObject([{ level: "wrong", kind: "two-votes" }]);
});

it("does not check commits if `leaderCommit` may be an index or a count", () => {
  const { findings, rules } = checked(
    TEST,
    appends("AB", 1, [-1, -1], [1], true, 0),
    times(15, () => [100, appends("AB", 1, [0, 1], [], true, 0)]),
    PASSED,
  );
  expect(findings).toEqual([]);
  expect(rules.find(({ name }) => name === "commits")?.missing).toContain("`leaderCommit` counts");
});

it("keeps a snapshot among the last messages before a failure, despite heartbeats", () => {
  const snapshot = { from: "A", to: "C", kind: "InstallSnapshot", term: 1 };
  const beats = times(8, () => appends("AB", 1, [0, 0], [], true));
  const cause = checked(TEST, beats, snapshot, beats, FAILED).tests[0]?.cause;
  expect(cause?.sentence).toContain("came after install-snapshot from A to C and append-entries");
  expect(cause?.proof).toHaveLength(7);
});

it("lets nodes skip the first entry of a term, unless one of them applies it", () => {
  const led = [TEST, asks("AB", 2, [1, 1], true), appends("AB", 2, [1, 1], [2, 2, 2], true)];
  const levels = (other: number, next: number): string[] =>
    checked(led, applies("B", other), applies("A", 1), applies("A", next), PASSED).findings.map(
      ({ level }) => level,
    );
  expect([levels(1, 3), levels(2, 3), levels(1, 4)]).toEqual([[], ["wrong"], ["noted"]]);
});

/** A commits alone, in a log that counts from 0. `none` is printed for -1 in the `fields`. */
function commitsAlone(none: string, fields: string): ReturnType<typeof checked> {
  const run = JSON.stringify([
    asks("AB", 1, [-1, -1], true),
    appends("AB", 1, [-1, -1], [1, 1], false, -1),
    appends("AB", 1, [1, 1], [], false, 1),
  ]).replaceAll(new RegExp(`(?<=(?:${fields})":)-1`, "g"), none);
  return checked(TEST, JSON.parse(run) as object[], PASSED);
}

it.each(["-1", "null", "4294967295", "18446744073709551615", '"18446744073709551615"'])(
  "reads %s as no entry",
  (none) => {
    for (const fields of ["Index|Commit", "Index|Commit|Term"]) {
      expect(commitsAlone(none, fields).findings.map(({ sentence }) => sentence)).toEqual([
        "A committed entry 2 in term 1, when only 1 of 3 nodes were known to have it.",
      ]);
    }
  },
);

it.each([
  ["prevLogIndex", "early-commit"],
  ["leaderCommit", "early-commit"],
  ["lastLogIndex", "stale-vote"],
] as const)("with an unreadable %s, lists %s as not checked", (field, kind) => {
  for (const none of ['"none"', "false", "0.5", "9223372036854775807"]) {
    const rule = commitsAlone(none, field).rules.find(({ kinds }) => kinds.includes(kind));
    expect(rule?.missing).toContain(`not clear where \`${field}\``);
  }
});

it.each([0, 1])("counts from 1 where progress stopped, in a log that counts from %i", (first) => {
  const none = first - 1;
  const last = first + 3;
  const written = appends("AB", 1, [none, 0], [1, 1, 1, 1], true, none);
  const beat = (link: string, isTaken = true) => appends(link, 1, [last, 1], [], isTaken, last);
  const cause = (...steps: object[]) => checked(TEST, written, steps).tests[0]?.cause?.sentence;
  expect(cause([beat("AB"), applies("B", 1)])).toContain(
    "told that entry 4 is committed, but applied nothing after entry 1.",
  );
  expect(cause([times(5, () => [beat("AB"), beat("AC", false)])], FAILED)).toContain(
    `prevLogIndex stayed at 4${first === 0 ? " (counting from 1)" : ""}.`,
  );
  const applied = TEST.members.map((node) => times(4, (n) => applies(node, n)));
  expect(cause([applied, times(12, () => [100, beat("AB"), beat("AC")])], FAILED)).toContain(
    "entries up to 4, and its commit index had been 4 for",
  );
});

it.each([
  ["AC", "BA", true],
  ["BA", "AC", true],
  ["AA", "BA", false],
  ["CA", "BA", false],
])("after the requests %s and %s, calls a vote of A inferred: %s", (one, other, isInferred) => {
  const votes = [one, other].map((link) => asks(link, 1, [0, 0], true));
  const sentence = checked(TEST, votes, PASSED).findings[0]?.sentence ?? "";
  expect(sentence).toMatch(/^A voted for/);
  expect(/inferred .* if A asks itself .* print that call/.test(sentence)).toBe(isInferred);
});
