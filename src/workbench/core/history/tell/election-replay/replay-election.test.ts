/** The steps of an election, on written messages: their order, and whose votes count. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { split } from "#tests/support/core/rule-examples/example.ts";
import { toldStep } from "#tests/support/core/wins.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import type { Election } from "../../explain/index.ts";
import type { ElectionReplay, ReplayStep } from "./replay.ts";
import { replayElection } from "./replay-election.ts";
import { EventLogHistory } from "../../intake/index.ts";

const THREE = { b: "follower", c: "follower" };
const FOUR = { ...THREE, d: "follower" };

function role(uuid: string, state: string, term = 2): Message {
  return { type: "nodechange", action: "update", node: { uuid, state, raft: { term } } };
}

function ask(source: string, target: string): Message {
  return { type: "event", source, target, details: "request-vote", payload: { term: 2 } };
}

function vote(source: string, target: string, voteGranted = true): Message {
  const payload = { term: 2, voteGranted };
  return { type: "event", source, target, details: "request-vote-reply", payload };
}

/** a leads the others in term 1, and goes down. The messages follow, 10 ms apart. */
function replayOf(
  others: Record<string, string>,
  messages: readonly Message[],
  winner?: string,
  partitions: Election["partitions"] = [],
): ElectionReplay | undefined {
  const { inbox, eventLog, send } = watchLog();
  const members = Object.entries({ a: "leader", ...others });
  const nodes = members.map(([uuid, state]) => ({ uuid, state, raft: { term: 1 } }));
  send(0, { type: "state", nodes });
  send(2_000, role("a", "inactive", 1));
  for (const [n, message] of messages.entries()) send(2_010 + 10 * n, message);
  const to = winner === undefined ? undefined : eventLog.lastAt;

  const [election] = new EventLogHistory(eventLog).read({
    cluster: inbox.journal.streamState.cluster,
    until: eventLog.next,
  }).elections;

  const span = { ...election!, partitions, after: 0, from: instant(2_000), to, winner };
  return replayElection(eventLog, inbox.journal.streamState.cluster, span, String);
}

function stepsOf(...election: Parameters<typeof replayOf>): readonly ReplayStep[] {
  return replayOf(...election)?.steps ?? [];
}

it("puts a candidacy before its request, and the deciding vote before the win", () => {
  const messages = [ask("b", "c"), role("b", "candidate"), role("b", "leader"), vote("c", "b")];
  expect(stepsOf(THREE, messages, "b").map(({ label }) => label)).toEqual([
    "a goes down",
    "b is a candidate",
    "b asks c",
    "c votes yes",
    toldStep("b"),
  ]);
});

it("needs three votes of four, so a third that is reported late still comes before the win", () => {
  const asked = [role("b", "candidate"), ask("b", "c"), ask("b", "d")];
  const steps = stepsOf(FOUR, [...asked, vote("c", "b"), role("b", "leader"), vote("d", "b")], "b");
  expect(steps.slice(-3).map(({ explanation }) => explanation)).toEqual([
    "With its own, 2 of 4: no majority.",
    "With its own, 3 of 4: a majority.",
    "c and d voted for it.",
  ]);
});

it("blames a split for a failed round, unless an answer has crossed it", () => {
  const cut = split(0, 10) as Election["partitions"][number];
  const sides = [["b"], ["a", "c", "d"]];
  const problem = { ...cut.problem, sides, confidence: "proven" as const };
  const asked = [role("b", "candidate"), ask("b", "c"), ask("b", "d")];
  const sequel = [role("c", "candidate", 3), role("c", "leader", 3)];

  const told = (answers: readonly Message[], healedAt = 2_035): string | undefined =>
    replayOf(FOUR, [...asked, ...answers, ...sequel], "c", [
      { ...cut, problem, end: instant(healedAt) },
    ])
      ?.folded.map(({ explanation }) => explanation)
      .join(" ");

  expect(told([])).toContain("The split left no candidate a majority.");
  // The campaign of a member that stays cut off is no round of the election.
  expect(told([], 10_000)).not.toContain("split");
  expect(told([vote("c", "b", false), vote("d", "b", false)])).toMatch(
    /^(?!.*split).*did not get 3 votes/,
  );
});

it("draws a member that answers as running, unless it has only just gone down", () => {
  const asked = [role("b", "candidate"), ask("b", "c"), ask("b", "d"), role("d", "inactive")];
  const steps = stepsOf({ ...FOUR, c: "inactive" }, [...asked, vote("c", "b"), vote("d", "b")]);
  const { nodes } = steps.at(-1)!.cluster;
  expect(nodes.get("c")).toMatchObject({ isInactive: false, role: "unknown" });
  expect(nodes.get("d")).toMatchObject({ isInactive: true });
});

it("counts a learner neither as a vote nor as a voter", () => {
  const messages = [role("b", "candidate"), ask("b", "l"), vote("l", "b")];
  const steps = stepsOf({ ...THREE, l: "follower|learner" }, messages);
  expect(steps.at(-1)?.tallies).toMatchObject([{ candidate: "b", text: "1 of 3 votes" }]);
});

it("explains a refusal only if the stream shows the reason", () => {
  const refused = [role("b", "candidate"), ask("b", "c"), vote("c", "b", false)];
  expect(stepsOf(THREE, refused).at(-1)?.explanation).toBe("No reason is given.");
  expect(stepsOf(THREE, [role("c", "candidate"), ...refused]).at(-1)?.explanation).toBe(
    "It has already voted for itself in term 2.",
  );
});

function labelsWith(request: string, reply: string): readonly string[] {
  const messages: Message[] = [
    role("b", "candidate"),
    { type: "event", source: "b", target: "c", details: request },
    { type: "event", source: "b", target: "d", details: request },
    { type: "event", source: "c", target: "b", details: reply },
    { type: "event", source: "d", target: "b", details: reply },
    role("b", "leader"),
  ];
  return stepsOf(FOUR, messages, "b").map(({ label }) => label);
}

it.each([
  ["request_vote", "response_vote", "b asks 2 nodes"],
  ["vote", "voted", "b asks for votes"],
  ["MsgVote", "MsgVoteResp", "b asks for votes"],
])("reads %s and %s as votes, in the steps that unknown words have", (request, reply, asks) => {
  const unknown = labelsWith("x", "y");
  expect(labelsWith(request, reply)).toEqual(
    unknown.toSpliced(2, 3, asks, "c answers", "d answers"),
  );
});

it("only quotes a “vote” that may be a reply", () => {
  expect(labelsWith("election", "vote")).toContain("c sends “vote”");
});

it("gives a pre-vote a section of its own, without an outcome", () => {
  const preVote: Message = {
    type: "event",
    source: "b",
    target: "c",
    details: "pre-vote",
    payload: { term: 2 },
  };
  const election = [role("b", "candidate"), ask("b", "c"), vote("c", "b"), role("b", "leader")];
  expect(replayOf(THREE, [preVote, ...election], "b")?.sections).toMatchObject([
    { title: "Term 1", outcome: "a led", reason: "" },
    { title: "Pre-vote for term 2", outcome: "", reason: "" },
    { title: "Term 2", outcome: "won in 30 ms" },
  ]);
});

it("says of a term that is still open that it has no winner yet", () => {
  const { sections } = replayOf(THREE, [role("b", "candidate"), ask("b", "c")])!;
  expect(sections.at(-1)).toEqual({
    first: 1,
    title: "Term 2",
    outcome: "no winner yet",
    reason: "",
  });
});

/** The reasons that are given if b stands in term 5 and asks c, and these messages follow. */
function reasonsAfter(messages: readonly Message[], id?: string): readonly string[] {
  const request = { ...ask("b", "c"), payload: { term: 5 }, ...(id && { id }) };
  return stepsOf(THREE, [role("b", "candidate", 5), request, ...messages])
    .flatMap(({ refusals = [] }) => refusals)
    .map(({ reason }) => reason);
}

function answer(term: number, voteGranted = false, id?: string): Message {
  return { ...vote("c", "b"), payload: { term, voteGranted }, ...(id && { id }) } as Message;
}

it("blames the voter's term only if the reply is known to answer that request", () => {
  const twoSeconds = Array.from({ length: 200 }, () => role("b", "candidate", 5));
  expect(reasonsAfter([answer(7)])).toEqual(["later term"]);
  expect(reasonsAfter([answer(4)])).toEqual(["earlier term"]);

  // b may have asked again in term 7, unseen.
  expect(reasonsAfter([...twoSeconds, answer(7)])).toEqual([]);
  expect(reasonsAfter([...twoSeconds, answer(7, false, "r1-reply")], "r1")).toEqual(["later term"]);

  // c thaws, and answers an old request first.
  expect(reasonsAfter([answer(4), answer(5, true)])).toEqual([]);
});
