import { expect, it } from "vitest";
import { proseWith } from "./markdown-text.ts";

it.each([
  ["db (eu) leads.", "`db (eu)` leads."],
  ["The leader (db (eu)) is down.", "The leader (`db (eu)`) is down."],
  ["It follows m(1).", "It follows `m(1)`."],
  ["db (eu)'s disk is full (see m1.log).", "`db (eu)`'s disk is full (see `m1.log`)."],
])("a name keeps its own bracket in %j", (sentence, written) => {
  expect(proseWith(["db (eu)", "m(1)"], [])(sentence)).toBe(written);
});

it.each([
  ['=1+1,"q" leads.', '`=1+1,"q"` leads.'],
  ['It follows "db “eu”".', 'It follows "`db “eu”`".'],
  ['It said "m1.log".', 'It said "`m1.log`".'],
])("a name keeps its own quotation mark in %j", (sentence, written) => {
  expect(proseWith(['=1+1,"q"', "db “eu”"], [])(sentence)).toBe(written);
});
