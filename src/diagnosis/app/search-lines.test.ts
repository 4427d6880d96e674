import { expect, test } from "vitest";
import { etcdLine, openTexts } from "#tests/support/app/logs-fixture.ts";
import { type SearchProgress, searchLines } from "./search-lines.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";

async function search(files: Record<string, string>, text: string): Promise<SearchProgress> {
  const all: SearchProgress[] = [];
  for await (const progress of searchLines(openTexts(files), text)) all.push(progress);
  const last = all.at(-1);
  if (last === undefined) throw new Error("there is always a last result");
  return last;
}

test("finds lines of all logs, by their times, also those that are not about Raft", async () => {
  const { lines, isDone } = await search(
    {
      "a.log": etcdLine(0, `${A} became leader at term 2`) + etcdLine(7, "Disk is SLOW"),
      "b.log": etcdLine(1, `${B} became follower at term 2`) + etcdLine(5, "slow network"),
    },
    "slow",
  );

  expect(isDone).toBe(true);
  expect(lines).toEqual([
    { file: "b.log", line: 2, at: 5_000, member: "b" },
    { file: "a.log", line: 2, at: 7_000, member: "a" },
  ]);
});

test("of a text that is everywhere only the first lines of each log are listed", async () => {
  const many = Array.from({ length: 25_000 }, (_, index) => etcdLine(index, "tick")).join("");
  const { lines, isCut, searched } = await search(
    { "a.log": etcdLine(0, `${A} became leader at term 2`) + many },
    "tick",
  );
  expect(lines).toHaveLength(1_000);
  expect(isCut).toBe(true);
  expect(searched).toBeLessThan(25_000);
});
