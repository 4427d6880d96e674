/** The titles of cards that last, while nothing comes. */
import { expect, it } from "vitest";
import { encode } from "../../../../core/stream/protocol/index.ts";
import { fakePage } from "../../../store/fake-session.ts";
import { incidentCards } from "./incident-cards.ts";

const state = (...states: string[]): string =>
  encode({
    type: "state",
    nodes: states.map((text, index) => ({ uuid: "abc".charAt(index), state: text })),
  });
const HEARTBEAT = encode({ type: "event", source: "a", target: "b", details: "heartbeat" });
const LEADER_DOWN = state("inactive", "follower", "follower");

it.each([
  ["No leader for 2 s", 2_000, LEADER_DOWN],
  ["No leader for 2 s or longer", 33_000, LEADER_DOWN],
  ["1 of 3 voters down for 2 s or longer", 33_000, state("leader", "follower", "inactive")],
  ["No connection for 27 s", 27_000, "lost"],
])("a card says “%s” after %d ms without a message", (title, pauseMs, last) => {
  const { live, advance } = fakePage();
  advance(0, state("leader", "follower", "follower"));
  for (let at = 1_000; at <= 5_000; at += 1_000) advance(at, HEARTBEAT);
  advance(5_000, last);
  advance(5_000 + pauseMs);
  expect(incidentCards(live, String).map((card) => card.title)).toEqual([title]);
});
