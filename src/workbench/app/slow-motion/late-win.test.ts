/** The replay of an election that is won just after the old leader is reconnected. */
import { expect, test } from "vitest";
import { change, pageOfThree } from "#tests/support/app/three-members.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { replayOf, sessionElections } from "./slow-motion.ts";

const message = (source: string, target: string, details: string): string =>
  JSON.stringify({ type: "event", data: { event: { source, target, details } } });

test.each([7_900, 7_500])("shows the votes from before a repair at %i ms", (repairedAt) => {
  const page = pageOfThree();
  page.advance(4_000, change("a", "leader|isolated", 1));
  page.advance(7_000, change("b", "candidate", 2));
  page.advance(7_010, message("b", "c", "request-vote"));
  page.advance(7_400, message("c", "b", "request-vote-reply"));
  page.advance(repairedAt, change("a", "leader", 1));
  page.advance(8_000, change("b", "leader", 2));
  page.advance(8_300, change("a", "follower", 2));
  page.advance(10_000);
  const session = requireValue(page.store.getState().session, "a session");
  const won = requireValue(sessionElections(session).at(-1), "an election");
  const steps = replayOf(session, won)?.steps ?? [];
  expect(steps.flatMap(({ messages }) => messages).map(({ source }) => source)).toEqual(["b", "c"]);
});
