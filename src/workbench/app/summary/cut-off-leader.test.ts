/** What the page says while the leader is cut off, and the others fail to elect one. */
import { expect, it } from "vitest";
import { change, pageOfThree } from "#tests/support/app/three-members.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { incidentCards } from "../incidents/cards/incident-cards.ts";
import { summarize } from "./summarize.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";

function afterCut() {
  const page = pageOfThree();
  page.advance(2_000, change("a", "follower", 1));
  page.advance(2_500, change("b", "candidate", 2));
  page.advance(3_000, change("b", "leader", 2));
  page.advance(6_000, change("b", "leader|isolated", 2));
  page.advance(7_000, change("c", "candidate", 3));
  page.advance(8_000, change("c", "candidate", 4));
  page.advance(8_500);
  const state = page.store.getState();
  const now = instant(8_500);
  const connection = connectionOf(state, now);
  const line = buildStatusLine(state, now, connection);
  const cards = incidentCards(requireValue(state.session, "a session"), String);

  return { line, cards, sentence: summarize(state, now, line, connection) };
}

it("titles the card in the header's words", () => {
  const { line, cards } = afterCut();
  expect(line.headline).toBe("No working leader for 2 s");
  expect(cards.map(({ title }) => title)).toEqual(["No leader for 1.0 s", line.headline]);
});

it("tells of the failed rounds, and not of the election that was won earlier", () => {
  expect(afterCut().sentence.rest).toBe("A candidate needs 2 votes.");
});
