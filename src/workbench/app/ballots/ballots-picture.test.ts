/** The cells and verdicts of everyday elections, on an exporter without extensions. */
import { expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { ballotsPicture } from "./ballots-picture.ts";

function loseLeader() {
  const page = watchExporter({
    states: ["current|leader", "follower", "follower", "follower", "follower"],
  });
  page.beat(5);
  page.change("a", "inactive");
  page.environment.pass(2_000);

  const event = (source: string, target: string, details: string): void => {
    page.send("event", { source: `id-${source}`, target: `id-${target}`, details });
    page.environment.pass(1);
  };
  const stand = (name: string): void => {
    page.change(name, "candidate");
    for (const other of "bcde".replace(name, "")) event(name, other, "request-vote");
  };
  const columns = () => {
    page.environment.pass(300);
    return ballotsPicture(page.state(), 12)?.columns.map(({ heading, cells, lead, rest }) => [
      `${heading}: ${lead}${rest}`,
      cells.map(({ before, word, after }) => [before, word, after].join(" ").trim()).join(", "),
    ]);
  };

  /** b and c stand, and get one vote each. */
  const tie = (): void => {
    stand("b");
    stand("c");
    event("d", "b", "vote-granted");
    event("e", "c", "vote-granted");
    event("e", "b", "vote-refused");
    page.environment.pass(2_000);
    for (const name of "bc") page.change(name, "follower");
  };

  return { ...page, event, stand, tie, columns };
}

it("has rounds, and keeps a tie beside the win that follows it", () => {
  const { tie, stand, event, change, columns } = loseLeader();
  tie();
  stand("d");
  event("b", "d", "vote-granted");
  expect(columns()?.at(-1)).toEqual([
    "Round 2: Voting: 3 votes needed",
    "down, for d, , for itself, ",
  ]);

  event("e", "d", "vote-granted");
  change("d", "leader");
  expect(columns()).toEqual([
    ["Before: a led, until it went down", "led, , , , "],
    ["Round 1: A tie: 2 votes each, 3\u00A0needed", "down, for itself, for itself, for b, for c"],
    ["Round 2: d wins: 3 votes, 3\u00A0needed", "down, for d, ?, for itself, for d"],
  ]);
});

it("folds failed rounds, and says why they failed", () => {
  const { tie, stand, columns } = loseLeader();
  tie();
  tie();
  stand("d");
  expect(columns()?.[1]).toEqual([
    "Rounds 1–2: No winner: votes were split",
    "down, stood twice, stood twice, voted twice, voted twice",
  ]);
});

it("keeps a losing rival and its voter", () => {
  const { stand, event, change, columns } = loseLeader();
  change("a", "follower");
  stand("b");
  stand("c");
  event("e", "c", "vote-granted");
  event("e", "b", "vote-refused");
  event("d", "b", "vote-granted");
  event("a", "b", "vote-granted");
  change("b", "leader");
  change("c", "follower");
  expect(columns()?.at(-1)).toEqual([
    "Round 1: b wins: 3 votes, 3\u00A0needed",
    "for b, for itself, for itself, for b, for c",
  ]);
});

it.each(["vote", "request_vote_response"])("quotes a bare %s, and doesn't count it", (word) => {
  const { stand, event, change, columns } = loseLeader();
  stand("b");
  event("c", "b", word);
  event("d", "b", word);
  change("b", "leader");
  expect(columns()?.at(-1)).toEqual([
    `Round 1: b wins: 2 answered “${word}”`,
    `down, for itself, “${word}” to b, “${word}” to b, ?`,
  ]);
});

it("takes no pre-vote for a vote", () => {
  const { event, stand, change, columns } = loseLeader();
  change("c", "pre-candidate");
  for (const name of "bde") event("c", name, "pre-vote");
  for (const name of "bde") event(name, "c", "pre-vote-reply");
  expect(columns()).toHaveLength(1);

  stand("c");
  expect(columns()?.at(-1)).toEqual(["Round 1: Voting: 3 votes needed", "down, , for itself, , "]);
});

it("gives each reason of folded rounds its share, and each member what it did most", () => {
  const { tie, stand, change, environment, columns } = loseLeader();
  for (const name of "de") change(name, "inactive");
  for (let round = 0; round < 2; round += 1) {
    stand("b");
    environment.pass(2_000);
    change("b", "follower");
  }
  for (const name of "de") change(name, "follower");
  environment.pass(2_000);
  tie();
  stand("d");
  expect(columns()?.[1]).toEqual([
    "Rounds 1–3: No winner: too few could vote twice; votes were split once",
    "down, stood 3 times, stood once, down twice, down twice",
  ]);
});

it("calls no open round lost that a member could win by coming back", () => {
  const { stand, event, change, environment, columns } = loseLeader();
  for (const name of "de") change(name, "inactive");
  stand("b");
  event("c", "b", "vote-granted");
  environment.pass(2_000);
  expect(columns()?.at(-1)?.[0]).toBe("Round 1: Voting: 3 votes needed");
});

it("stops numbering the rounds of an outage whose first rounds are no longer kept", () => {
  const { tie, stand, event, change, columns, beat } = loseLeader();
  const headings = () => columns()?.map(([verdict]) => verdict?.split(":")[0]);
  for (let round = 0; round < 100; round += 1) tie();
  stand("d");
  expect(headings()).toEqual(["Before", "Rounds 1–100", "Round 101"]);

  change("d", "follower");
  for (let round = 0; round < 100; round += 1) tie();
  stand("d");
  const cut = ["Before", "Recent rounds", "Last round"];
  expect(headings()).toEqual(cut);

  for (const name of "be") event(name, "d", "vote-granted");
  change("d", "leader");
  expect(headings()).toEqual(cut);

  beat(5);
  change("d", "inactive");
  stand("b");
  expect(headings()).toEqual(["Before", "Round 1"]);
});
