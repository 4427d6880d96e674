import { expect, it } from "vitest";
import { changeBetween } from "./when.ts";
import { whenText } from "./when-text.ts";

const time = (at: number): string => `:${Math.floor(at)}`;

it.each([
  ["the line is the event", 10, 20, true, "at :20"],
  ["a timeout follows a sign of life", 10, 20, false, "between :10 and :20"],
  ["both are in one second", 20.1, 20.9, false, "at :20"],
  ["the clocks disagree", 21, 20, false, "at :20"],
  ["nothing shows the old state", -Infinity, 20, false, "at :20 or earlier"],
  ["the line has no time", 10, Infinity, false, "at :10 or later"],
  ["no line has a time", -Infinity, Infinity, false, ""],
])("rule 3: %s", (_, lastOld, firstNew, isEvent, text) => {
  expect(whenText("at", changeBetween(lastOld, firstNew, isEvent), time)).toBe(text);
});
