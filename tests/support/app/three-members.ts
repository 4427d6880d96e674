/** For tests: a live page that watches the members a, b and c, and the frames that change them. */
import { encode } from "#viewer/core/protocol/index.ts";
import { LIVE, fakePage } from "./fake-session.ts";

/** A page whose first frame, at 0, says that a leads term 1. `leaderState` is a's state in it. */
export function pageOfThree(leaderState = "leader"): ReturnType<typeof fakePage> {
  const page = fakePage(LIVE, 16_384);
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? leaderState : "follower",
    raft: { term: 1 },
  }));
  page.advance(0, encode({ type: "state", nodes }));
  return page;
}

/** The frame that gives a member a new state and term. */
export function change(uuid: string, state: string, term: number): string {
  return encode({ type: "nodechange", action: "update", node: { uuid, state, raft: { term } } });
}
