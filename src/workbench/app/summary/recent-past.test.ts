import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { sessionHistory } from "../store/index.ts";
import { findTurningPoints } from "./recent-past.ts";

test.each([
  ["is no new leader in the same term", 2, [0]],
  ["has won again in a later term", 3, [0, 9_000]],
])("a leader that is seen after a gap %s", (_, laterTerm, wins) => {
  const page = fakePage();
  const connect = (at: number, term: number): void => {
    const nodes = [{ uuid: "a", state: "leader", raft: { term } }];
    const wire = JSON.stringify({ type: "state", data: { nodes } });
    page.inbox.onStatus({ type: "open", at: instant(at) });
    page.inbox.onFrame({ at: instant(at), wire });
    page.advance(at + 1_000);
  };

  connect(0, 2);
  page.advance(2_000, "lost");
  connect(9_000, laterTerm);
  expect(sessionHistory(page.live).leaderships).toHaveLength(2);
  expect(findTurningPoints(page.live).wins).toEqual(wins);
});
