import { expect, test } from "vitest";
import type { CellRow } from "./cells.ts";
import { numberedHeadings } from "./numbered-headings.ts";

function rowOf(text: string, line: number): CellRow {
  return { line, text, cells: text.split(";"), isPlaced: true };
}

/** Takes a table as the comments write it, and returns its headings in the same way. */
function headingsOf(table: string): string | undefined {
  const [heading = rowOf("", 0), ...rows] = table.split(" / ").map(rowOf);
  return numberedHeadings(heading, rows)?.join(";");
}

test.each([
  ["Knoten;Eintrag 1;Eintrag 2;Amtszeit / K1;1;1;2", "Knoten;1;2;Amtszeit"],
  ["Knoten;Eintrag 3;Eintrag 4 / K1;1;1", "Knoten;3;4"],
  ["Knoten;Term 1;Term 2 / K1;1;1", "Knoten;1;2"],
  ["Knoten;Column2;Column3 / K1;1;1", "Knoten;1;2"],
  ["Knoten;e0;e1 / K1;1;1", "Knoten;1;2"],
  ["e1;e2 / K1;1;1", "1;2"],
  ["id;1;2 / 1;3;3 / 2;3;3", "id;1;2"],
  ["id;1;2;Amtszeit / K1;3;3;4 / K2;3;3;4", "id;1;2;Amtszeit"],
])("%j has the headings %j", (table, headings) => {
  expect(headingsOf(table)).toBe(headings);
});

test.each([
  "S1;1;2 / 1;3;3 / 2;3;3",
  "Knoten;e1;e2 / K1;[1,1,2];1",
  "Knoten;Figure 1;Figure 2 / K1;1;1",
  "Knoten;Server 1;Server 2 / K1;1;1",
  "Knoten;(1);(2) / K1;1;1",
  "e1;e2 / K1;1",
  "Knoten;e1;e2 / 1;2 / 1;2",
  "id;1;2 / K1;3;3 / K2;3;3",
])("the numbers in %j don't show headings", (table) => {
  expect(headingsOf(table)).toBeUndefined();
});
