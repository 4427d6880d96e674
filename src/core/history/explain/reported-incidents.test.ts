import { expect, it } from "vitest";
import { leaderless } from "../../../../tests/support/core/rule-examples/example.ts";
import { withReported } from "./reported-incidents.ts";

it("attaches an election to the outage that only rounding parts from it", () => {
  const election = {
    id: "1",
    type: "election",
    at: 9_000.001,
    candidates: [],
    voters: [],
    confidence: "proven",
    evidence: [],
  } as const;
  expect(withReported([leaderless(5, 9)], [election], [])).toMatchObject([
    { type: "leaderless", explanations: [election] },
  ]);
});
