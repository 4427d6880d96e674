/** What the page makes of an etcd cluster's elections, from the bridge's messages. */
import { describe, expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { createFactsReporter, stateMessageOf } from "../bridge-messages.ts";
import type { MemberFacts } from "../cluster-facts.ts";

type RoundFacts = Pick<MemberFacts, "role" | "term" | "votedFor" | "silent" | "condition">;

/** Shows a viewer all facts, one list for each 100 ms; returns the incidents. */
function incidentsOf(...rounds: readonly (readonly RoundFacts[])[]) {
  const facts = rounds.map((members, index) => ({
    at: index * 100,
    members: members.map((own, number) => {
      const id = "abc".charAt(number);
      return { id, name: id, addr: "", learner: false, ...own };
    }),
  }));

  const [first = { at: 0, members: [] }, ...later] = facts;
  const viewer = createClusterFixture();
  const reporter = createFactsReporter(first);
  viewer.receive(0, stateMessageOf(first, { kind: "etcd" }));

  for (const now of later) {
    for (const message of reporter.messagesFor(now)) viewer.receive(now.at, message);
  }

  return viewer.incidentsUntil(rounds.length * 100).filter(({ type }) => type === "leaderless");
}

const DOWN: RoundFacts = {
  role: "leader",
  term: 5,
  silent: "connection refused",
  condition: "down",
};
const follower = (term: number, votedFor = ""): RoundFacts => ({
  role: "follower",
  term,
  votedFor,
});
const candidate = (term: number): RoundFacts => ({ role: "candidate", term, votedFor: "b" });

describe("an election that", () => {
  it("is won in the seventh term has seven rounds", () => {
    const terms = [6, 7, 8, 9, 10, 11, 12];
    const incidents = incidentsOf(
      [{ role: "leader", term: 5, votedFor: "a" }, follower(5, "a"), follower(5, "a")],
      ...terms.map((term) => [DOWN, candidate(term), follower(term)]),
      [DOWN, { role: "leader", term: 12, votedFor: "b" }, follower(12, "b")],
    );
    expect(incidents).toMatchObject([{ rounds: 7, winner: "b", lost: { uuid: "a" } }]);
  });

  it("nobody has won ends without a winner when the old leader is back", () => {
    const old: RoundFacts = { role: "leader", term: 5, votedFor: "a" };
    const incidents = incidentsOf(
      [old, follower(5, "a"), follower(5, "a")],
      [DOWN, candidate(6), follower(5, "a")],
      [DOWN, candidate(7), follower(5, "a")],
      [old, { ...candidate(8), condition: "isolated" }, follower(5, "a")],
    );

    expect(incidents).toHaveLength(1);
    expect(incidents[0]).toMatchObject({ rounds: 2, end: 300 });
    expect(incidents[0]).not.toHaveProperty("winner");
  });
});
