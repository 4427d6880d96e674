import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { lineOf } from "./raft-lines.ts";
import { etcdLine, openTexts } from "#tests/support/app/logs-fixture.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";

const { history } = openTexts({
  "a.log":
    etcdLine(0, `${A} became leader at term 2`) +
    etcdLine(5, `${A} [logterm: 2, index: 9, vote: 0] cast MsgVote for ${B} [x] at term 3`),
  "b.log":
    etcdLine(0, `${B} became follower at term 2`) +
    etcdLine(5, `${B} became candidate at term 3`) +
    etcdLine(5, `${B} [logterm: 2, index: 9] sent MsgVote request to ${A} at term 3`),
});

test("of several lines at one time, the one that says so is found", () => {
  const at = instant(5_000);
  expect(lineOf(history, { at, node: "b" })).toMatchObject({ file: "b.log", line: 2 });
  expect(lineOf(history, { at, node: "b", target: "a" })).toMatchObject({ line: 3 });
  expect(lineOf(history, { at, node: "a", target: "b" })).toMatchObject({ file: "a.log" });
});

test("what no line says has the last line before it", () => {
  const found = lineOf(history, { at: instant(3_000), node: "a" });
  expect(found).toMatchObject({ at: 0 });
  expect(lineOf(history, { at: instant(-1), node: "a" })).toBeUndefined();
});
