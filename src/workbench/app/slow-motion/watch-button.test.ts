/** Which election the button above the picture offers. */
import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { latestElection } from "./WatchButton.tsx";

const ledBy = (leader: string, term: number): string =>
  encode({
    type: "state",
    nodes: ["a", "b", "c"].map((uuid) => ({
      uuid,
      state: uuid === leader ? "leader" : "follower",
      raft: { term },
    })),
  });
const change = (uuid: string, state: string): string =>
  encode({ type: "nodechange", action: "update", node: { uuid, state, raft: { term: 2 } } });

test.each([
  ["b", 2, "b"],
  ["b", 4, undefined],
  ["c", 3, undefined],
])("if %s leads term %i after a gap, the offered win is that of %s", (leader, term, winner) => {
  const page = fakePage(undefined, 16_384);
  page.advance(0, ledBy("a", 1));
  page.advance(5_000, change("a", "inactive"));
  page.advance(6_000, change("b", "candidate"));
  page.advance(7_000, change("b", "leader"));
  page.advance(10_000, "lost");
  page.inbox.onStatus({ type: "open", at: instant(30_000) });
  page.advance(30_000, ledBy(leader, term));
  page.advance(32_000);
  expect(latestElection(page.store.getState())?.winner).toBe(winner);
});
