/** The sentence during a vote is short and steady, also for an exporter without extensions. */
import { expect, it } from "vitest";
import { plainExporter, readRecording } from "#tests/support/app/told-sentences.ts";
import { toldWin } from "#tests/support/core/wins.ts";

/** Five members, whose leader a has gone down. */
function afterCrash() {
  const all = plainExporter(["leader", "", "", "", ""]);
  all.change("update", "a", "inactive");
  all.pass(500);

  return {
    ...all,
    stand: (name: string, more?: object): void => {
      all.change("update", name, "candidate");
      all.ask(name, "abcde".replace(name, ""), more);
    },
    answer: (voters: string, candidate: string, word: string): void => {
      for (const voter of voters) all.event(voter, candidate, `vote-${word}`);
      all.pass(200);
    },
    aboutVotes: () => all.told.filter(({ isAboutVotes }) => isAboutVotes).map(({ text }) => text),
  };
}

const ASKING = "a went down. b is asking for votes, and needs 3.";

it("doesn't change with the ballots, however slow they are, and tells the win at once", () => {
  const { stand, answer, pass, change, aboutVotes, sentence } = afterCrash();
  stand("b");
  answer("c", "b", "granted");
  answer("d", "b", "refused");
  pass(4_000);
  answer("e", "b", "granted");
  change("update", "b", "leader");
  pass(100);
  expect(aboutVotes()).toEqual([ASKING]);
  expect(sentence()).toBe(`${toldWin("b")} with 3 of 5 votes, after a went down.`);
});

it("leaves time to read who stands, and then gives one reason for all split rounds", () => {
  const { stand, answer, pass, aboutVotes, told } = afterCrash();
  for (let round = 0; round < 6; round += 1) {
    stand("b");
    answer("d", "b", "granted");
    stand("c");
    answer("e", "c", "granted");
    answer("ce", "b", "refused");
    answer("bd", "c", "refused");
    pass(500);
  }

  expect(aboutVotes()).toEqual([
    ASKING,
    "a went down. b and c are asking for votes, and need 3.",
    "No winner yet. The votes were split: nobody got 3.",
  ]);

  // Both count as one sentence, whose 13 words take 3.25 s to read.
  expect((told.at(-1)?.from ?? 0) - (told.at(-3)?.from ?? 0)).toBe(3_300);
});

it("drops a sentence as soon as its candidate gives up", () => {
  const { stand, pass, change, sentence } = afterCrash();
  stand("b");
  pass(500);
  stand("c");
  change("update", "b", "follower");
  pass(100);
  expect(sentence()).not.toContain("b is asking");
});

it.each([
  [{}, "No answer came in time from d and e."],
  [{ latencyMs: 9_000 }, "A candidate needs 3 votes."],
])("misses only the answers to requests that have arrived: %o", (more, reason) => {
  const { stand, answer, pass, aboutVotes } = afterCrash();
  for (let round = 0; round < 2; round += 1) {
    stand("b", more);
    answer("c", "b", "granted");
    pass(3_000);
  }
  expect(aboutVotes()).toEqual([ASKING, `No winner yet. ${reason}`]);
});

it("stops missing an answer once it has come", () => {
  const { stand, answer, pass, sentence } = afterCrash();
  for (let round = 0; round < 2; round += 1) {
    stand("b");
    answer("c", "b", "granted");
    pass(3_500);
  }

  expect(sentence()).toBe("No winner yet. No answer came in time from d and e.");
  answer("d", "b", "refused");
  expect(sentence()).toBe("No winner yet. No answer came in time from e.");
  answer("e", "b", "refused");
  expect(sentence()).not.toContain("No answer");
});

it("doesn't say what a candidate needs once the last candidate has given up", () => {
  const { stand, answer, pass, change, sentence } = afterCrash();
  for (let round = 0; round < 2; round += 1) {
    stand("b", { latencyMs: 9_000 });
    answer("c", "b", "granted");
    pass(3_000);
  }

  expect(sentence()).toContain("A candidate needs");
  change("update", "b", "follower");
  pass(100);
  expect(sentence()).toBe(
    "No leader for … or longer. a went down. No winner after 1 round of voting.",
  );
});

it("names the new majority as soon as a learner is promoted", () => {
  const { change, pass, sentence } = plainExporter(["leader", "", "", "", "", "learner"]);
  change("update", "a", "inactive");
  change("update", "b", "candidate");
  pass(500);
  expect(sentence()).toContain("needs 3");
  change("update", "f", "follower");
  pass(100);
  expect(sentence()).toContain("needs 4");
});

it.each([
  ["cde", "b got 1 of the 3 votes needed: c, d and e refused."],
  // The vote of e may have gone unreported.
  ["cd", "c and d refused to vote for b."],
])("invents no reason and no count if %s refuse", (voters, reason) => {
  const { stand, answer, pass, sentence } = afterCrash();
  stand("b");
  answer(voters, "b", "refused");
  pass(3_500);
  expect(sentence()).toBe(`No winner yet. ${reason}`);
});

it("counts the vote of a member that has gone down since", () => {
  const { stand, answer, change, pass, sentence } = afterCrash();
  stand("b");
  answer("cd", "b", "granted");
  answer("e", "b", "refused");
  change("update", "a", "follower");
  answer("a", "b", "refused");
  change("update", "d", "inactive");
  pass(3_500);
  expect(sentence()).toContain("b is asking for votes");
});

it("says why nobody can win without a majority", () => {
  const { stand, answer, pass, change, aboutVotes } = afterCrash();
  for (const name of "de") change("update", name, "inactive");
  pass(1_500);
  for (let round = 0; round < 3; round += 1) {
    stand("b");
    answer("c", "b", "granted");
    pass(1_000);
  }
  expect(aboutVotes()).toEqual([
    "No majority for … or longer. With 3 of 5 voters down, nobody can win.",
  ]);
});

it("puts too few voters in reach before the refusals of real daemons", { tags: "long" }, () => {
  const { sentence } = readRecording("../lectures/pfsd-two-frozen", "11:21:05");
  expect(sentence()).toBe("No winner yet. Only 2 of 5 voters are in reach.");
});

it("keeps a loser's votes away when the winner dies, until it stands again", () => {
  const { stand, answer, pass, change, tallies, sentence } = afterCrash();
  stand("b");
  stand("c");
  answer("de", "b", "granted");
  answer("bde", "c", "refused");
  change("update", "b", "leader");
  pass(1_000);
  expect(tallies()).toEqual(["3 of 5 votes"]);
  change("update", "b", "inactive");
  pass(2_000);
  expect([tallies(), sentence()]).toEqual([[], "No leader for … or longer. b went down."]);
  stand("c");
  answer("d", "c", "granted");
  expect(tallies()).toEqual(["2 of 5 votes"]);
});

it("does so for a real pfsd daemon that keeps the role of candidate", { tags: "long" }, () => {
  const { tallies, sentence } = readRecording("../lectures/pfsd-beaten-candidate", "11:08:17");
  expect([tallies(), sentence()]).toEqual([[], "No leader for …. host-4 went down."]);
});

it("doesn't tell an old election again after newer news", { tags: "long" }, () => {
  const { stand, pass, change, told } = afterCrash();
  stand("b");
  change("update", "b", "leader");
  pass(16_000);
  const first = told.length;
  change("update", "a", "follower");
  pass(16_000);

  expect(told.slice(first).map(({ text }) => text)).toEqual([
    "a is back. b leads.",
    "Connected. b leads.",
  ]);
});
