/** The cards of a late viewer, who gets the past of a member that was cut off. */
import { expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { incidentCards } from "./incident-cards.ts";

const WHOLE = "current|follower follower follower leader";
const ALONE = "current|follower unreachable unreachable unreachable";

/** The past has these states of a, b, c and d, 10 s apart. The last goes on in the present. */
function pageAfter(...lists: readonly string[]) {
  const page = fakePage();
  for (const [step, list] of [...lists, lists.at(-1)!].entries()) {
    const nodes = list.split(" ").map((state, index) => ({ uuid: "abcd".charAt(index), state }));
    const origin = { exporters: [], ...(step < lists.length && { abridged: true as const }) };
    page.advance(10_000 * step, encode({ type: "state", nodes, origin }));
  }
  return page;
}

it("names the member that has missed all others, and not those", () => {
  expect(shownIn(pageAfter(WHOLE, ALONE, WHOLE)).cards.map(({ text }) => text)).toEqual([
    "a probably cut off: a reached no other member. It was cut off, unless they all froze.",
  ]);
});

it.each([
  ["one is still in reach", WHOLE, "current|follower unreachable unreachable leader"],
  [
    "it leads",
    "current|leader follower follower follower",
    "current|leader unreachable unreachable unreachable",
  ],
])("names the others if %s", (_, whole, apart) => {
  expect(shownIn(pageAfter(whole, apart, whole)).cards[0]?.text).toMatch(
    /b.* c.* were unreachable/,
  );
});

it("dates a member that was only found down by its return", () => {
  const down = "current|follower inactive follower leader";
  const untilOf = (...lists: readonly string[]) =>
    incidentCards(pageAfter(...lists).live, String).map(({ title, until }) => [title, until]);

  expect(untilOf(down, WHOLE)).toEqual([["b down", 10_000]]);
  expect(untilOf(down)).toEqual([[expect.stringMatching(/^b down for 10 s/), undefined]]);
});
