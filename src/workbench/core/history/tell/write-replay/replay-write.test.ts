/** The steps of a write, on written messages: their order, and who counts towards a majority. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Message, Origin, RaftFacts } from "#viewer/core/protocol/index.ts";
import { SlideSource } from "../slide/index.ts";
import { replayWrite } from "./replay-write.ts";
import type { WonElection } from "./write-elections.ts";

const BEFORE = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1 };
const THREE = { b: "follower", c: "follower" };
const FOUR = { ...THREE, d: "follower" };
const WITH_LEARNER = { ...THREE, l: "follower|learner" };

/** a leads the others, appends entry 2, and sends it to all. Those in `accepting` reply in turn. */
function write(others: Record<string, string>, accepting: readonly string[], origin?: Origin) {
  const { inbox, eventLog, send, history } = watchLog();
  const elections: WonElection[] = [];
  let at = 0;

  const next = (message: Message): void => {
    at += 10;
    send(at, message);
  };

  const report = (uuid: string, state: string, change: RaftFacts): void => {
    const node = { uuid, state, raft: { ...BEFORE, lastLogIndex: 2, ...change } };
    next({ type: "nodechange", action: "update", node });
    const { term = 1 } = change;
    if (state === "leader" && elections.at(-1)?.term !== term) {
      elections.push({ winner: uuid, term, at: instant(at) });
    }
  };

  const members = Object.entries({ a: "leader", ...others });
  const nodes = members.map(([uuid, state]) => ({ uuid, state, raft: BEFORE }));
  next({ type: "state", nodes, ...(origin && { origin }) });
  report("a", "leader", {});
  const payload = { term: 1, prevLogIndex: 1, prevLogTerm: 1, entryCount: 1, leaderCommit: 1 };
  for (const target of Object.keys(others)) {
    next({ type: "event", id: target, source: "a", target, details: "append-entries", payload });
  }

  const success = { details: "append-entries-reply", payload: { term: 1, success: true } };
  for (const source of accepting) {
    next({ type: "event", id: `${source}-reply`, source, target: "a", ...success });
  }

  const replay = (index = 2) => {
    const slides = new SlideSource(inbox.journal, history);
    const source = { slides, eventLog, elections, nameOf: String };
    return replayWrite({ index, term: 1 }, source);
  };

  const phases = () => replay()?.steps.map((step) => step.write?.phase);
  const step = (phase: string) => replay()?.steps.find((each) => each.write?.phase === phase);
  return { next, report, replay, phases, step };
}

it("commits at the reply that makes the majority, though the leader reports that later", () => {
  const { report, phases, step } = write(THREE, ["b", "c"]);
  report("a", "leader", { commitIndex: 2 });
  expect(phases()).toEqual(["appended", "sent", "committed", "stored"]);
  expect(step("committed")?.messages).toMatchObject([{ source: "b", text: "stored" }]);
  expect(step("stored")?.explanation).toBe("The commit didn't wait for this copy.");
});

it("claims no commit that the source has not reported, even with every copy", () => {
  const { replay, step } = write(THREE, ["b", "c"]);
  expect(replay()?.outcome).toBe("open");
  expect(step("open")?.explanation).toBe("No commit has been seen.");
});

it("gives only a latest time for a commit that is known from an exporter's past", () => {
  const { next, report, step } = write(THREE, []);
  next({ type: "state", nodes: [], origin: { kind: "pfsd", abridged: true } });
  report("a", "leader", { commitIndex: 2 });
  next({ type: "state", nodes: [], origin: { kind: "pfsd" } });
  expect(step("sent")?.write?.isReported).toBe(false);
  expect(step("committed")?.write?.isReported).toBe(true);
});

it("keeps the time of a commit that was watched before an exporter's past came", () => {
  const { next, report, step } = write(THREE, []);
  report("a", "leader", { commitIndex: 2 });
  next({ type: "state", nodes: [], origin: { kind: "pfsd", abridged: true } });
  next({ type: "state", nodes: [], origin: { kind: "pfsd" } });
  expect(step("committed")?.write?.isReported).toBe(false);
});

it("says that two of four are no majority", () => {
  expect(write(FOUR, ["b"]).step("stored")).toMatchObject({
    headline: "It reaches b: two of four.",
    explanation: "That is not a majority.",
    write: { caption: { lead: "" } },
  });
});

it("commits with the third copy of four", () => {
  const { report, step } = write(FOUR, ["b", "c", "d"]);
  report("a", "leader", { commitIndex: 2 });
  expect(step("committed")?.explanation).toMatch(/^three of four have stored it/);
});

it("shows no tally for a commit if only two of four copies were seen", () => {
  const { report, step } = write(FOUR, ["b"]);
  report("a", "leader", { commitIndex: 2 });
  expect(step("committed")).toMatchObject({
    explanation: "a’s commit index has reached it.",
    tallies: [],
  });
});

it("doesn't count a learner's copy", () => {
  expect(write(WITH_LEARNER, ["l"]).step("stored")?.headline).toBe("It reaches l: one of three.");
  const { report, step } = write(WITH_LEARNER, ["l", "b"]);
  report("a", "leader", { commitIndex: 2 });
  expect(step("committed")?.tallies).toMatchObject([{ text: "2 of 3 have it" }]);
});

it("tells how a write is lost when another leader commits a rival entry", () => {
  const { report, replay, phases } = write(THREE, []);
  const rival = { term: 2, lastLogTerm: 2, commitIndex: 2 };
  report("b", "leader", { term: 2, lastLogIndex: 1 });
  report("b", "leader", rival);
  report("a", "follower", rival);
  expect(phases()).toEqual(["appended", "sent", "elected", "replaced", "overwritten"]);
  expect(replay()).toMatchObject({ outcome: "lost", isComplete: true });
});

it("parts the copies of two leaders, however soon the second is elected", () => {
  const { report, replay } = write(FOUR, ["b"]);
  report("b", "leader", { term: 2 });
  report("c", "follower", { term: 2 });

  expect(
    replay()
      ?.steps.slice(1)
      .map((step) => step.write),
  ).toMatchObject([
    { phase: "stored", members: ["b"] },
    { phase: "elected", members: ["b"], won: { term: 2, hasEntry: true } },
    { phase: "stored", members: ["c"] },
    { phase: "open", holders: ["a", "b", "c"] },
  ]);
});

it("claims no number of copies for a lost entry", () => {
  const { report, replay } = write(THREE, []);
  report("a", "leader", { lastLogIndex: 3 });
  const rival = { term: 2, lastLogIndex: 3, lastLogTerm: 2, commitIndex: 3 };
  report("b", "leader", rival);
  report("a", "follower", rival);
  expect(replay(3)?.steps.at(-1)?.explanation).toBe(
    "b’s entry 3 overwrites it. It was never committed.",
  );
});

it("dates a loss that one state reveals as a bound, and shows that state whole", () => {
  const { next, step } = write(THREE, []);
  const raft = { term: 2, lastLogIndex: 2, lastLogTerm: 2, commitIndex: 2 };
  const roles = Object.entries({ b: "leader", a: "follower", c: "follower" });
  next({ type: "state", nodes: roles.map(([uuid, state]) => ({ uuid, state, raft })) });
  const view = step("replaced")?.write;
  expect(view).toMatchObject({ isReported: true, holders: [] });
  expect(view?.logs.members.get("c")?.lastIndex).toBe(2);
});

it("has no replay of an entry that was never seen", () => {
  expect(write(THREE, []).replay(9)).toBeUndefined();
});

it("never draws the copy of a member of pfsd that accepts an entry, and then lacks it", () => {
  const { next, step } = write(FOUR, ["b", "c"], { kind: "pfsd" });
  const payload = { term: 1, success: false, lastLogIndex: 1 };
  next({ type: "event", source: "b", target: "a", details: "append-entries-reply", payload });

  expect(step("stored")?.write?.holders).toEqual(["a", "c"]);
  expect(step("stored")?.write?.logs.members.get("b")?.lastIndex).toBe(1);
});
