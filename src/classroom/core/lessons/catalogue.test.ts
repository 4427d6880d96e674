import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { LESSONS } from "./catalogue.ts";

/** Matches a row such as "| A partition (a remark) | 4 | `partition` |". */
const ROW = /^\| ([^|(]+?)(?: \([^|]+\))? \| (\d+) \| `([\w-]+)` \|$/gm;

test("the guide to teaching lists the lessons in order, with their minutes", () => {
  const guide = readFileSync(
    new URL("../../../../docs/guides/teaching.md", import.meta.url),
    "utf8",
  );
  const listed = Array.from(guide.matchAll(ROW), ([, title, minutes, id]) => ({
    title,
    minutes: Number(minutes),
    id,
  }));

  expect(listed).toEqual(LESSONS.map(({ title, minutes, id }) => ({ title, minutes, id })));
});
