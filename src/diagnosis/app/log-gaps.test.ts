import { expect, test } from "vitest";
import { logGapsOf } from "./log-times.ts";
import { etcdLine, openTexts } from "#tests/support/app/logs-fixture.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const C = "c3000000000000c3";

test("says of whom there is no log, and which log begins late or ends early", () => {
  const opened = openTexts({
    "a.log":
      etcdLine(0, `newRaft ${A} [peers: [${A},${B},${C}], term: 1]`) +
      etcdLine(1, `${A} became leader at term 2`) +
      etcdLine(100, `${A} became follower at term 3`),
    "b.log":
      etcdLine(40, "not about Raft") +
      etcdLine(50, `${B} became follower at term 2`) +
      etcdLine(60, "not about Raft"),
  });

  const gaps = logGapsOf(opened);
  expect(gaps).toEqual([
    { member: "b", why: "begins late", parts: [{ begin: 0, end: 40_000 }], others: ["a"] },
    { member: "b", why: "ends early", parts: [{ begin: 60_000, end: 100_000 }], others: ["a"] },
    { member: C, why: "no log", parts: [{ begin: 0, end: 100_000 }], others: ["a", "b"] },
  ]);
});

test("where times are whole seconds, a change may be up to a second later", () => {
  const line = `raft2026/01/05 10:00:08 INFO: ${A} became leader at term 2\n`;
  const [gap] = logGapsOf(openTexts({ "a.log": line }));
  expect(gap).toMatchObject({ why: "seconds", parts: [{ begin: 0, end: 1_000 }] });
});
