/** What `status` says when heartbeats go on, but writes can't get into the leader's log. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { type Message, type RaftFacts, encode } from "#viewer/core/protocol/index.ts";
import { verdictAt, verdictsOf } from "../support/verdicts.ts";

const LOG = { term: 1, commitIndex: 5, lastLogIndex: 5, lastLogTerm: 1 };

/** The stream of b's exporter, in which a has led b and c for some seconds. */
function watch(kind: string) {
  const lines = [JSON.stringify({ format: "raftglass-recording", version: 1, start: 0 })];
  const send = (message: Message, afterMs = 0): void =>
    void lines.push(JSON.stringify([afterMs, "f", encode(message)]));

  const report = (uuid: string, state: string, facts?: RaftFacts): void => {
    const node = { uuid, state, ...(facts && { raft: { ...LOG, ...facts } }) };
    send({ type: "nodechange", action: "update", node });
  };

  const call = (target: string): void => {
    const payload = { term: 1 };
    send({ type: "event", source: "a", target, details: "heartbeat", payload });
    send({ type: "event", source: target, target: "a", details: "heartbeat-reply", payload });
  };

  const run = (seconds: number, called = ["b", "c"]): void => {
    for (let second = 0; second < seconds; second++) {
      send({ type: "nodechange", action: "update", node: { uuid: "b" } }, 1_000);
      for (const target of called) call(target);
    }
  };

  const states = { a: "leader", b: "current|follower", c: "follower" };
  const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state, raft: LOG }));
  send({ type: "state", nodes, origin: { kind, exporters: [] } });
  run(10);

  const verdict = () => verdictAt(`${lines.join("\n")}\n`);
  const kinds = () => verdict()?.answer.problems.map((each) => each.kind);
  return { send, report, run, verdict, kinds };
}

describe.each([
  ["a", "leader", "stalledMs", "no-commit", /^a leads, but writes fail/],
  ["c", "follower", "leaderUnreachableMs", "cannot-forward", /^a leads, but c can't pass writes/],
])("%s, the %s, reports %s", (uuid, state, fact, kind, sentence) => {
  it("is a doubt, then a problem, and ends with the next sound report", () => {
    const { report, run, verdict } = watch("any");
    report(uuid, state, { [fact]: 1_500 });
    run(3);
    expect(verdict()).toMatchObject({ code: 3, problems: [] });

    report(uuid, state, { [fact]: 5_000 });
    run(1);
    expect(verdict()).toMatchObject({ code: 4, problems: [{ kind }] });
    expect(verdict()?.sentence).toMatch(sentence);

    report(uuid, state, {});
    run(3);
    expect(verdict()).toMatchObject({ code: 0, problems: [] });
  });

  it("is not repeated once the member's own reports are missing", () => {
    const { report, run, verdict } = watch("any");
    report(uuid, state, { [fact]: 5_000 });
    run(1);
    report(uuid, state);
    run(3);
    expect(verdict()?.problems).toEqual([]);
  });
});

describe("a leader whose check stays open", () => {
  const committed = (index: number): RaftFacts => ({ commitIndex: index, lastLogIndex: index });

  it("is not stuck once it commits, however long it idles, until a later check hangs", () => {
    const { report, run, verdict, kinds } = watch("any");
    report("a", "leader", { stalledMs: 1_500 });
    for (const follower of ["b", "c"]) {
      report(follower, follower === "b" ? "current|follower" : "follower", committed(6));
    }
    for (let second = 2; second < 20; second++) {
      report("a", "leader", { ...committed(6), stalledMs: second * 1_000 });
      run(1);
    }
    expect(verdict()).toMatchObject({ code: 0, problems: [] });
    expect(kinds()).toEqual([]);

    report("a", "leader", { ...committed(6), stalledMs: 5_000 });
    run(1);
    expect(kinds()).toEqual(["no-commit"]);
  });

  it("is stuck if its last commit may have come before the check", () => {
    const { report, run, kinds } = watch("any");
    report("a", "leader", { stalledMs: 0 });
    report("a", "leader", { ...committed(6), stalledMs: 5_000 });
    run(1);
    expect(kinds()).toContain("no-commit");
  });
});

describe("a leader that is listed as unreachable", () => {
  it.each([
    ["pfsd", true],
    // Its reports use the export port, which says nothing of Raft's.
    ["hashicorp/raft", false],
  ])("and is heard: in %s, writes fail: %s", (kind, fails) => {
    const { report, run, kinds } = watch(kind);
    report("a", "unreachable");
    run(8);
    expect(kinds()?.includes("cannot-forward")).toBe(fails);
  });

  it("is no one-way link if it is heard only just before and after a cut", () => {
    const { report, run, kinds } = watch("pfsd");
    report("a", "unreachable");
    run(1);
    run(10, ["c"]);
    run(3);
    report("a", "leader", {});
    run(3);
    expect(kinds()).not.toContain("cannot-forward");
  });
});

it("ends the lead of a pfsd with the reply of a follower whose later term is known already", () => {
  const { send, report, verdict } = watch("pfsd");
  report("c", "candidate", { term: 2 });
  expect(verdict()?.leaders).toEqual(["a"]);

  const payload = { term: 2, success: false };
  send({ type: "event", source: "c", target: "a", details: "heartbeat-reply", payload });
  expect(verdict()).toMatchObject({ state: "no-leader", leaders: [] });
});

const recording = (name: string): string =>
  gunzipSync(readFileSync(`tests/fixtures/exporter-runs/${name}.ndjson.gz`)).toString();

it("tells a real follower's blocked calls as one problem, and never calls that healthy", () => {
  const verdicts = verdictsOf(recording("pfsd-blocked-follower"));
  expect(verdicts.filter(({ code }) => code === 0)).toEqual([]);
  expect(verdicts.at(-1)?.answer.problems).toMatchObject([
    { kind: "cannot-forward", members: ["host-5"], beganUnseen: true },
  ]);
});

it("blames just the real followers whose writes failed, and tells each thaw that deposed", () => {
  const answer = verdictAt(recording("pfsd-checked"))?.answer;
  const blamed = answer?.problems
    .filter(({ kind }) => kind === "cannot-forward")
    .toSorted((a, b) => a.from - b.from);
  expect(blamed?.flatMap(({ members }) => members)).toEqual([
    "host-1",
    "host-3",
    "host-4",
    "host-5",
  ]);

  const deposers = JSON.stringify(answer).matchAll(/(host-\d) answered it with the higher term/g);
  const names = new Set([...deposers].map(([, name]) => name));
  expect(names).toEqual(new Set(["host-2", "host-3", "host-4", "host-5"]));
});
