/** The order and the count of the listed cards. */
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { countCards } from "../../summary/recent-past.ts";
import { incidentCards, newestFirst, shownTime } from "./incident-cards.ts";

it("lists a join, but counts it as no incident", () => {
  const { live, store, advance } = fakePage(undefined, 8_192);
  const change = (action: "add" | "update", uuid: string, state: string): string =>
    encode({ type: "nodechange", action, node: { uuid, state } });

  advance(0, encode({ type: "state", nodes: [{ uuid: "a", state: "current|leader" }] }));
  advance(1_000, change("add", "b", "follower"));
  advance(2_000, change("add", "c", "follower"));
  expect(incidentCards(live, String).map(({ title }) => title)).toEqual(["b added", "c added"]);
  expect(countCards(store.getState())).toBe(0);

  advance(3_000, change("update", "c", "inactive"));
  expect(countCards(store.getState())).toBe(1);
});

it("orders a real lecture's cards by the times that they show", { tags: "long" }, () => {
  const cards = incidentCards(watchRun("../lectures/pfsd-writes-and-restarts").live, String);
  const descending = cards.map(shownTime).toSorted((a, b) => b - a);
  expect(cards.map(shownTime).toReversed()).not.toEqual(descending);
  expect(newestFirst(cards).map(shownTime)).toEqual(descending);
});
