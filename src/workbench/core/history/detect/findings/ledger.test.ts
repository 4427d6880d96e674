/** The ledger's rules: what counts as committed, where a log ends, and which entry waits. */
import { expect, it } from "vitest";
import { type JsonObject, instant, ok } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import type { Message, RaftFacts } from "#viewer/core/protocol/index.ts";
import { Intake } from "../../intake/index.ts";

/** n1 leads n2 and n3, and nobody has reported an index yet. Each message comes a second later. */
function watch() {
  const intake = new Intake(createEventLog(), {});
  const { ledger } = intake.findings.detectors.replication;
  let at = 0;

  const send = (message: Message): void => {
    at += 1_000;
    intake.receive([ok(message)], instant(at));
  };

  const report = (uuid: string, state: string, raft: RaftFacts): void =>
    send({ type: "nodechange", action: "update", node: { uuid, state, raft } });

  /** n1 sends n3 the entry with this index, and n3 replies. */
  const offer = (index: number, reply: JsonObject): void => {
    const call = { id: `${at}`, source: "n1", target: "n3", details: "append-entries" };
    const back = { id: `${at}-reply`, source: "n3", target: "n1", details: "append-entries-reply" };
    send({ type: "event", ...call, payload: { term: 2, prevLogIndex: index - 1, entryCount: 1 } });
    send({ type: "event", ...back, payload: { term: 2, ...reply } });
  };

  const endOfN3 = () => ledger.logOf("n3").end(undefined, true);
  const followers = ["n2", "n3"].map((uuid) => ({ uuid, state: "follower" }));
  send({ type: "state", nodes: [{ uuid: "n1", state: "leader" }, ...followers] });
  return { ledger, report, offer, endOfN3 };
}

it("shows what a member lacks, and since when, though the leader reports nothing", () => {
  const { ledger, report, offer, endOfN3 } = watch();
  expect(endOfN3()).toBeUndefined();
  report("n2", "follower", { commitIndex: 517 });
  offer(517, { success: false, lastLogIndex: 440 });
  expect(endOfN3()).toMatchObject({ index: 440, field: "refused" });
  expect(ledger.commits.firstLacked(440)).toMatchObject({ index: 517, time: { at: 2_000 } });
});

it("ends a refusal only when the member accepts an entry beyond it", () => {
  const { offer, endOfN3 } = watch();
  offer(517, { success: false, lastLogIndex: 440 });
  offer(440, { success: true });
  expect(endOfN3()).toMatchObject({ index: 440, field: "refused" });
  offer(441, { success: true });
  expect(endOfN3()).toEqual({ index: 441, field: "accepted" });
});

it("learns nothing about a log from a refusal in a later term", () => {
  const { offer, endOfN3 } = watch();
  offer(517, { term: 3, success: false, lastLogIndex: 440 });
  expect(endOfN3()).toBeUndefined();
});

it("takes a commit from a learner, but not from a member that is down", () => {
  const { ledger, report } = watch();
  report("n2", "follower|learner", { commitIndex: 7 });
  report("n3", "inactive", { commitIndex: 900 });
  expect(ledger.commits.newest?.index).toBe(7);
});

it("keeps a commit when a restart resets the member's commit index", () => {
  const { ledger, report } = watch();
  report("n2", "follower", { commitIndex: 7 });
  report("n2", "follower", { commitIndex: 0 });
  expect(ledger.commits.newest?.index).toBe(7);
});

it("lets entries wait only once the leader has one of its own term", () => {
  const { ledger, report } = watch();
  report("n1", "leader", { term: 2, commitIndex: 5, lastLogIndex: 6, lastLogTerm: 1 });
  expect(ledger.oldestWaiting()).toBeUndefined();
  report("n1", "leader", { term: 2, commitIndex: 5, lastLogIndex: 7, lastLogTerm: 2 });
  expect(ledger.oldestWaiting()).toMatchObject({ index: 7, time: { at: 3_000 } });
});

it("counts the commits that it had set aside once their member leads, with their age", () => {
  const { ledger, report } = watch();
  report("n2", "follower", { term: 2, commitIndex: 500, lastLogIndex: 500 });
  for (let second = 0; second < 3; second++) {
    report("n1", "leader", { term: 2, commitIndex: 5, lastLogIndex: 5 });
  }
  const setAsideAt = ledger.lastReset?.time;
  expect(ledger.commits.newest?.index).toBe(5);

  report("n2", "leader", { term: 3, commitIndex: 500, lastLogIndex: 500 });
  expect(ledger.commits.newest).toMatchObject({ index: 500, time: setAsideAt });
  expect(ledger.logOf("n2").ahead).toBeUndefined();
});
