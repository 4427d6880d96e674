/** The law must fail when one surface of a real page is given another fact. */
import { expect, it } from "vitest";
import { watchRun } from "../../support/app/exporter-runs.ts";
import { contradictionsAt } from "./contradictions.ts";
import { pageViewOf } from "./page-view.ts";

const view = pageViewOf(watchRun("pfsd-leftover-candidate").store.getState());

it("reads who leads from the header and from the sentence", () => {
  expect([view.header.leader, view.sentence.elected]).toEqual(["host-1", "host-1"]);
  expect(contradictionsAt(view, [view])).toEqual([]);
});

it.each([
  [{ elected: "host-2" }, "the sentence and the header name different leaders"],
  [{ largestSide: 3 }, "the header counts on voters that the sentence puts on other sides"],
  [{ missing: ["host-2"] }, "the sentence tells of a fault in a healthy cluster"],
])("refuses a sentence with %o", (change, what) => {
  const changed = { ...view, sentence: { ...view.sentence, ...change } };
  expect(contradictionsAt(changed)[0]?.what).toBe(what);
});
