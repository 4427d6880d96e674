/** What a member's messages and status show of its state. */
import { expect, it } from "vitest";
import { KnownEntries } from "./known-entries.ts";
import { MemberState } from "./member-state.ts";
import { MESSAGE } from "./wire-decoder.ts";

it("gives no commit index for a new leader until it has shown its own", () => {
  const state = new MemberState("a", new KnownEntries(3));
  const status = { id: "a", votedFor: "", lastApplied: 2, progress: new Map() };
  state.onStatus({ ...status, role: "follower", term: 1, commitIndex: 2 });
  const message = { term: 2, index: 3, logTerm: 1, entries: [], commit: 0, isRejected: false };
  state.onSent({ ...message, type: MESSAGE.vote }, "b");
  expect(state.facts(true).commitIndex).toBe(2);
  state.onSent({ ...message, type: MESSAGE.heartbeat }, "b");
  expect(state.facts(true).commitIndex).toBeUndefined();
  state.onSent({ ...message, type: MESSAGE.append, commit: 3 }, "b");
  expect(state.facts(true).commitIndex).toBe(3);
});

it("keeps its term through a pre-vote, and raises it with a vote", () => {
  const state = new MemberState("a", new KnownEntries(3));
  const message = { term: 3, index: 3, logTerm: 1, entries: [], commit: 0, isRejected: false };
  state.onSent({ ...message, type: MESSAGE.preVote }, "b");
  expect(state).toMatchObject({ role: "pre-candidate", term: 2 });
  state.onSent({ ...message, type: MESSAGE.vote }, "b");
  expect(state).toMatchObject({ role: "candidate", term: 3 });
});
