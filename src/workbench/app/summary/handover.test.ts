/** An exporter may report the new leader just before it demotes the old one. */
import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { sessionHistory } from "../store/index.ts";
import { findLastElection } from "./recent-past.ts";

/** b takes over from c. With `current`, the stream is a's own view. */
function handover(stateOfA: string, gapMs: number) {
  const { advance, store, live } = fakePage();
  const update = (at: number, uuid: string, state: string): void =>
    advance(at, encode({ type: "nodechange", action: "update", node: { uuid, state } }));

  const nodes = [
    { uuid: "a", state: stateOfA },
    { uuid: "b", state: "follower" },
    { uuid: "c", state: "leader" },
  ];

  advance(0, encode({ type: "state", nodes }));
  for (let at = 100; at < 3_000 + gapMs; at += 100) {
    advance(at, encode({ type: "event", source: "c", target: "a", details: "heartbeat" }));
    if (at === 3_000) update(at, "b", "leader");
  }

  update(3_000 + gapMs, "c", "follower");
  advance(6_000);
  const { winner, stillClaimed } = findLastElection(store.getState(), instant(6_000)) ?? {};

  return {
    winner,
    stillClaimed,
    incidents: sessionHistory(live).incidents.map(({ type }) => type),
  };
}

it.each([0.2, 1, 28])("takes one daemon's two updates, %d ms apart, for one change", (gapMs) => {
  expect(handover("current|follower", gapMs)).toEqual({
    winner: "b",
    incidents: ["leader-change"],
  });
});

it.each([0.2, 28])("sees no second claim in any exporter's updates, %d ms apart", (gapMs) => {
  expect(handover("follower", gapMs)).toMatchObject({ winner: "b", stillClaimed: undefined });
});

it.each([
  ["follower", 300],
  ["current|follower", 2_000],
])("still tells of two leaders if a is %s, and they last %d ms", (state, gapMs) => {
  expect(handover(state, gapMs)).toMatchObject({ stillClaimed: "c", incidents: ["two-leaders"] });
});
