import { expect, test } from "vitest";
import { VoteFactStore } from "./vote-facts.ts";

test("the facts of all records in the log are kept, and those of long-gone ones are not", () => {
  const capacity = 10;
  const store = new VoteFactStore();
  const request = { type: "event", source: "a", target: "b", details: "request-vote" } as const;

  for (let seq = 0; seq < 100; seq++) {
    const first = Math.max(0, seq + 1 - capacity);
    store.add(seq, 0, { ...request, payload: { term: seq + 1 } }, first);

    for (let kept = first; kept <= seq; kept++) expect(store.at(kept)?.term).toBe(kept + 1);
    expect(store.at(first - capacity)).toBeUndefined();
  }
});
