/** Whose votes a ring shows, live and in slow motion, and why slow motion says that nobody won. */
import { describe, expect, it } from "vitest";
import { failureInView } from "#workbench/app/store/votes-in-view.ts";
import { replaysIn } from "../support/app/exporter-runs.ts";
import { plainExporter } from "../support/app/told-sentences.ts";
import { originOf } from "../support/core/origins.ts";

const inTerm = (term: number, more = {}) => ({ raft: { term, ...more } });

function cluster(states: readonly string[], hasTerms = true) {
  const ofNode = (term: number) => (hasTerms ? inTerm(term) : {});
  const all = plainExporter(states, ofNode(1));

  const stand = (node: string, term: number, voters: string, granting = ""): void => {
    const facts = hasTerms ? { payload: { term } } : {};
    all.change("update", node, "candidate", ofNode(term));
    all.ask(node, voters, facts);
    for (const voter of voters) {
      all.event(voter, node, granting.includes(voter) ? "vote-granted" : "vote-refused", facts);
    }
  };

  return {
    ...all,
    stand,
    become: (node: string, state: string, term: number) =>
      all.change("update", node, state, ofNode(term)),
    folded: () => replaysIn(all.page.live).at(-1)?.replay?.folded ?? [],
  };
}

describe.each([true, false])("with terms: %s", (hasTerms) => {
  function elected() {
    const all = cluster(["inactive", "", "", "", ""], hasTerms);
    all.stand("b", 2, "cde", "cd");
    all.become("b", "leader", 2);
    all.pass(1_000);
    expect(all.tallies()).toEqual(["3 of 5 votes"]);
    return all;
  }

  it("gives a leader that is back no ring from its old election", () => {
    const { become, pass, tallies } = elected();
    pass(8_000);
    become("b", "inactive", 2);
    pass(500);
    become("b", "leader", 2);
    pass(500);
    expect(tallies()).toEqual([]);
  });

  it("takes a winner's ring away when another wins", () => {
    const { stand, become, pass, tallies } = elected();
    stand("c", 3, "ade", "ade");
    become("c", "leader", 3);
    pass(500);
    expect(tallies()).toEqual(["4 of 5 votes"]);
  });

  it.each([
    ["the leader has called it and the newcomer", ["ab", "ae"], "2 of 5 votes"],
    ["the newcomer has led it", ["eb"], "2 of 5 votes"],
    ["it was cut off from the leader", ["ac", "ae"], "2 votes seen"],
    ["it only heard an old leader that never called the newcomer", ["ab", "de"], "2 votes seen"],
  ])("counts for a candidate that doesn't reach a newcomer, if %s", (_, calls, text) => {
    const { change, event, stand, pass, tallies } = cluster(["leader", "", "", ""], hasTerms);
    change("add", "e");

    for (let beat = 0; beat < 3; beat += 1) {
      for (const [source = "", target = ""] of calls) event(source, target, "heartbeat");
      pass(1_000);
    }

    pass(10_000);
    stand("b", 2, "cd", "c");
    pass(500);
    expect(tallies()).toEqual([text]);
  });

  it.each([
    [["leader", "current", "", ""], "2 of 5 votes"],
    [["leader", "", "current", ""], "2 votes seen"],
  ])("keeps the total only if the candidate reported the join: %j", (states, text) => {
    const { change, event, stand, pass, tallies } = cluster(states, hasTerms);
    change("add", "e");
    for (const target of "cd") event("a", target, "heartbeat");
    pass(10_000);
    stand("b", 2, "cd", "c");
    pass(500);
    expect(tallies()).toEqual([text]);
  });
});

it.each(["vote-refused reason=already-voted", "vote-refused d->b"])(
  "keeps the ring at %s",
  (refusal) => {
    const { become, ask, event, pass, tallies } = cluster(["inactive", "", "", "", ""]);
    become("b", "candidate", 2);
    ask("b", "cde");
    event("c", "b", "vote-granted latency=3ms");
    event("d", "b", refusal);
    pass(500);
    expect(tallies()).toEqual(["2 of 5 votes"]);
  },
);

it.each([
  ["pfsd", "id-c", "0 of 3 votes"],
  ["pfsd", "id-b", "1 of 3 votes"],
  ["my-raft", "b:7000", "1 of 3 votes"],
])("counts a candidate of %s that reports a vote for %s as %s", (kind, votedFor, text) => {
  const { send, change, stand, pass, tallies } = cluster(["inactive", "", ""]);
  send("state", { nodes: [], origin: originOf(kind) });
  stand("b", 2, "c");
  pass(100);
  change("update", "b", "candidate", inTerm(2, { votedFor }));
  pass(500);
  expect(tallies()).toEqual([text]);
});

it("counts a vote for the request that it names, whatever its term", () => {
  const { become, event, stand, pass, tallies, folded } = cluster(["inactive", "", "", "", ""]);
  become("b", "candidate", 2);
  event("b", "c", "request-vote", { id: "7", payload: { term: 2 } });
  event("c", "b", "request-vote-reply", { id: "7-reply", payload: { term: 3, granted: true } });
  pass(4_000);
  expect(tallies()).toEqual(["2 of 5 votes"]);
  stand("b", 3, "de");
  pass(500);
  expect(tallies()).toEqual(["1 of 5 votes"]);
  expect(folded().at(-1)?.tallies).toMatchObject([{ term: 3, granted: 1 }]);
});

it("says that too few voters were in reach, although more rounds failed for another reason", () => {
  const { become, stand, pass, folded } = cluster(["leader", "", "", "", ""]);
  for (const node of "de") become(node, "unreachable", 1);
  become("a", "inactive", 1);

  for (let term = 2; term < 9; term += 1) {
    stand("b", term, term < 5 ? "c" : "cd");
    pass(1_000);
  }

  stand("b", 9, "cd", "cd");
  become("b", "leader", 9);
  pass(1_500);
  expect(folded().find(({ withoutMajority }) => withoutMajority)?.explanation).toContain(
    "Only 2 of 5 were in reach.",
  );
});

it.each([
  [2, false],
  [3, true],
])("blames the short log of term 3's candidate for a refusal in term %i: %s", (term, isBlamed) => {
  const log = { lastLogIndex: 34, lastLogTerm: 2 };
  const { change, become, event, stand, pass, folded } = cluster(["leader", "", ""]);
  become("a", "inactive", 2);
  change("update", "c", "follower", inTerm(2, log));
  become("b", "candidate", 3);
  event("b", "c", "request-vote", { payload: { term: 3, lastLogIndex: 33, lastLogTerm: 1 } });
  event("c", "b", "vote-refused", { payload: { term } });
  pass(1_000);
  stand("c", 4, "b", "b");
  become("c", "leader", 4);
  pass(1_500);
  expect(folded().some(({ explanation }) => explanation.includes("behind"))).toBe(isBlamed);
});

it("no longer says that a voter refused, once it has voted for the candidate", () => {
  const { event, ask, become, stand, pass, page } = cluster(["leader", "", "", "", ""]);
  const refusers = () =>
    failureInView(page.store.getState(), { since: 0, wonTerm: 1, apart: [] })?.voters;
  become("a", "inactive", 1);
  stand("b", 2, "cde", "c");
  pass(2_000);
  expect(refusers()).toEqual(["id-d", "id-e"]);
  become("b", "candidate", 3);
  ask("b", "cde", { payload: { term: 3 } });
  event("d", "b", "vote-granted", { payload: { term: 3 } });
  pass(500);
  expect(refusers()).toEqual(["id-e"]);
});
