/** How the header tells the loss of a leader. */
import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { describeLeaderLoss } from "./use-explained-line.ts";

test("a deleted leader keeps its name", () => {
  const page = fakePage(undefined, 16_384);
  const nodes = ["leader", "follower", "follower"].map((state, n) => ({
    uuid: `uuid-${n}`,
    commonName: `node-${n}`,
    state,
  }));

  page.advance(0, encode({ type: "state", nodes }));
  page.advance(5_000, encode({ type: "nodechange", action: "delete", node: { uuid: "uuid-0" } }));
  page.advance(7_000);
  expect(describeLeaderLoss(page.live, page.store.getState().cluster)).toBe(
    "node-0 left the cluster.",
  );
});
