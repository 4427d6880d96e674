import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";

const { start, win, miss, say } = etcdLines;
const id = (name: string): string => `${name}1`.repeat(8);
const stands = (at: number, name: string, term: number) =>
  say(at, name, `I | raft: ${id(name)} became candidate at term ${term}`);
const stepsDown = (at: number, leader: string, sender: string, term: number) => {
  const reply = `received a MsgAppResp message with higher term from ${id(sender)}`;
  return [
    ...say(at, leader, `I | raft: ${id(leader)} [term: ${term - 1}] ${reply} [term: ${term}]`),
    ...say(at, leader, `I | raft: ${id(leader)} became follower at term ${term}`),
  ];
};
const votes = (at: number, names: string, candidate: string, term: number) =>
  names.split("").flatMap((name) => {
    const own = `${id(name)} [logterm: 2, index: 9, vote: 0]`;
    const other = `${id(candidate)} [logterm: 2, index: 9]`;
    return say(at, name, `I | raft: ${own} cast MsgVote for ${other} at term ${term}`);
  });
const led = (names: string) => [start(0, names), win(2, names, "a", 2)];
const cutOff = (name: string, others: string) => [miss(58, name, others), miss(58, others, name)];
const lastElection = (...story: Parameters<typeof historyOfStory>) =>
  historyOfStory(...story).elections.at(-1);

test.each([
  ["three members", "abc", "abc", "c"],
  ["three members, without the winner's log", "abc", "ac", "c"],
  ["five members", "abcde", "abcde", "e"],
])("a member rejoins within the term that another one wins: %s", (_, names, writers, away) => {
  const others = names.replace(away, "");
  const election = lastElection(writers, [
    ...led(names),
    ...cutOff(away, others),
    stands(60, away, 3),
    stepsDown(60.3, "a", away, 3),
    votes(62.3, others.replace("b", ""), "b", 3),
    win(62.3, names, "b", 3),
  ]);

  expect(election).toMatchObject({
    term: 3,
    cause: "newer-term",
    confidence: "proven",
  });
  expect(election?.reason).toContain(`a stepped down because ${away} had a newer term`);
});

test("a loser that tells the old leader of the new term has not caused the election", () => {
  const election = lastElection("abc", [
    ...led("abc"),
    ...cutOff("a", "bc"),
    stands(60, "c", 3),
    stands(60.5, "b", 3),
    stepsDown(61, "a", "c", 3),
    votes(61.2, "a", "b", 3),
    win(61.2, "abc", "b", 3).slice(1),
  ]);

  expect(election?.term).toBe(3);
  expect(election?.culprit).toBeUndefined();
});

test("only a member that was cut off is said to have rejoined", () => {
  const election = lastElection("abc", [
    ...led("abc"),
    stands(60, "c", 3),
    stepsDown(60.3, "a", "c", 3),
    votes(62.3, "a", "b", 3),
    win(62.3, "abc", "b", 3),
  ]);
  expect(election?.term).toBe(3);
  expect(election?.reason).not.toContain("rejoined");
});

test.each([
  ["another member's vote confirms that a silent leader was lost", "b", "a"],
  ["its own vote doesn't", "c", undefined],
])("if a candidate wins only much later, %s", (_, voter, culprit) => {
  const election = lastElection("abc", [
    ...led("abc"),
    say(50, "a"),
    stands(60, "c", 3),
    votes(60.1, voter, "c", 3),
    win(95, "bc", "c", 3).slice(1),
  ]);

  expect(election?.term).toBe(3);
  expect(election?.culprit).toBe(culprit);
});

test.each([
  ["a prompt retry has the cause of the failed election", 65, "unreachable"],
  ["a long pause may hide a win by a member without a log", 80, undefined],
])("where followers don't name their leader, %s", (_, retryAt, cause) => {
  const candidacy = (at: number, term: number) =>
    say(
      at,
      "c",
      `[INFO] raft: Node at c:8300 [Candidate] entering Candidate state in term ${term}`,
    );
  const election = lastElection("c", [
    say(
      0,
      "c",
      '[INFO] raft: Node at c:8300 [Follower] entering Follower state (Leader: "a:8300")',
    ),
    say(60, "c", '[WARN] raft: Heartbeat timeout from "a:8300" reached, starting election'),
    candidacy(60, 3),
    say(
      60.1,
      "c",
      "[ERR] raft: Failed to make RequestVote RPC to {Voter a:8300 a:8300}: dial tcp: lookup a: no such host",
    ),
    say(
      60.1,
      "c",
      "[ERR] raft: Failed to make RequestVote RPC to {Voter b:8300 b:8300}: dial tcp b:8300: i/o timeout",
    ),
    candidacy(retryAt, 4),
  ]);

  expect(election?.term).toBe(4);
  expect(election?.cause).toBe(cause);
});
