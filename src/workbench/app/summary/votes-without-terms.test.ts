/** The tallies of exporters that give no term with their nodes, their events, or either. */
import { describe, expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { plainExporter } from "#tests/support/app/told-sentences.ts";
import { votesInView } from "#workbench/app/store/votes-in-view.ts";

describe.each(["nothing", "nodes", "events"])("with terms on %s", (where) => {
  const ofNode = (term: number) => (where === "nodes" ? { raft: { term } } : {});
  const ofEvent = (term: number) => (where === "events" ? { payload: { term } } : {});

  /** a is down, and b has asked everybody in term 2. */
  function stand() {
    const all = plainExporter(["leader", "", "", "", ""], ofNode(1));
    all.change("update", "a", "inactive");
    all.pass(500);
    all.change("update", "b", "candidate", ofNode(2));
    all.ask("b", "acde", ofEvent(2));

    const grant = (voter: string, term = 2): void => {
      all.event(voter, "b", "vote-granted", ofEvent(term));
      all.pass(1_000);
    };

    return { ...all, grant };
  }

  it.each(["ade", "de", "c"])("keeps the votes when %s are asked again", (voters) => {
    const { ask, grant, change, pass, tallies, page } = stand();
    grant("c");

    for (let retries = 0; retries < 2; retries += 1) {
      ask("b", voters, ofEvent(2));
      pass(1_000);
      expect(tallies()).toEqual(["2 of 5 votes"]);
    }

    grant("d");
    change("update", "b", "leader", ofNode(2));
    pass(1_500);
    expect(tallies()).toEqual(["3 of 5 votes"]);
    const win = replaysIn(page.live).at(-1)?.replay?.steps.at(-1);
    expect(win?.tallies).toMatchObject([{ fraction: "3/5" }]);
  });

  it("doesn't take a retry for a failed round", () => {
    const { ask, grant, pass, sentence } = stand();
    grant("c");
    ask("b", "ade", ofEvent(2));
    pass(3_000);
    expect(sentence()).toBe("a went down. b is asking for votes, and needs 3.");
  });

  it("counts a vote that comes after everybody was asked again", () => {
    const { ask, grant, pass, tallies } = stand();
    pass(1_000);
    ask("b", "acde", ofEvent(2));
    grant("c");
    expect(tallies()).toEqual(["2 of 5 votes"]);
  });

  it.each(["acde", "edc"])("doesn't add up two elections, if the second asks %s", (voters) => {
    const { ask, grant, change, pass, tallies } = stand();
    grant("c");
    ask("b", "de", ofEvent(2));
    pass(2_000);
    ask("b", voters, ofEvent(3));
    change("update", "b", "candidate", ofNode(3));
    grant("d", 3);
    expect(tallies()).toEqual(["2 of 5 votes"]);
  });
});

it.each(["de", ""])(
  "shows no tally if a voter changes its answer, with %j asked again",
  (voters) => {
    const { ask, event, change, pass, tallies } = plainExporter(["inactive", "", "", "", ""]);
    change("update", "b", "candidate");
    ask("b", voters && "cde");
    event("c", "b", "vote-granted");
    event("d", "b", "vote-refused");
    pass(2_000);
    expect(tallies()).toEqual(["2 of 5 votes"]);
    ask("b", voters);
    event("d", "b", "vote-granted");
    pass(1_000);
    expect(tallies()).toEqual([]);
  },
);

it("counts votes when the table of kinds is full", () => {
  const { event, change, pass, tallies } = plainExporter(["inactive", "", "", "", ""]);
  for (let file = 0; file < 4_200; file += 1) event("c", "d", `file${file}.txt written`);
  change("update", "b", "candidate");
  event("c", "b", "VoteGranted");
  pass(1_000);
  expect(tallies()).toEqual(["2 of 5 votes"]);
});

it("shows the one vote that a follower's exporter reports, and no tally", () => {
  const all = plainExporter(["leader", "current|follower", "follower", "follower", "follower"]);
  const { event, change, ask, pass, tallies, page } = all;
  const votes = () => votesInView(page.store.getState()).stances.votes;
  for (let beats = 0; beats < 8; beats += 1) {
    event("a", "b", "heartbeat");
    pass(500);
  }

  change("update", "a", "inactive");
  change("update", "c", "candidate");
  ask("c", "b");
  event("b", "c", "vote-granted");
  change("update", "c", "leader");
  pass(1_000);
  expect([tallies(), votes()]).toEqual([[], [{ voter: "id-b", candidate: "id-c" }]]);
  pass(7_500);
  expect(votes()).toEqual([]);
});
