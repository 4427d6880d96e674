import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { PrintedLineReader } from "../printed/index.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import {
  RunReader,
  type TestRun,
  firstToShow,
  joinedSteps,
  logColumns,
  openingOf,
  proofEntries,
  termInRuns,
} from "./index.ts";

/** The lines are 1 ms apart; a number is a pause. */
function runsOf(...lines: readonly (object | number)[]): readonly TestRun[] {
  const printed = new PrintedLineReader();
  const reader = new RunReader();
  let at = 0;
  reader.addFrame({ at: instant(0), wire: ORIGIN_FRAME });

  for (const line of lines) {
    const wires = typeof line === "number" ? [] : printed.read(JSON.stringify(line));
    for (const wire of wires ?? []) reader.addFrame({ at: instant(at), wire });
    at += typeof line === "number" ? line : 1;
  }

  return reader.finish().runs;
}

const begin = (test = "T") => ({ test, members: ["a", "b", "c"] });
const runOf = (...lines: readonly (object | number)[]) => runsOf(begin(), ...lines)[0] as TestRun;
const factsOf = (run: TestRun, node: string) => run.nodes.get(node)?.history.at(-1);

/** The terms, `_` for an unknown one, and `?` if the log may be longer. */
function logOf(run: TestRun, node: string): string {
  const { runs = [], length = 0, isOpen = true } = factsOf(run, node)?.log ?? {};
  const terms = Array.from({ length }, (_, at) => termInRuns(runs, at + 1) ?? "_");
  return terms.join("") + (isOpen ? "?" : "");
}

function append(call: number | undefined, term: number, prev: readonly number[], terms: number[]) {
  const [prevLogIndex, prevLogTerm] = prev;
  const entries = terms.map((each) => ({ term: each }));
  const fields = { term, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
  return { from: "a", to: "b", kind: "append-entries", call, ...fields };
}

function reply(call: number | undefined, term: number, success = true) {
  return { from: "b", to: "a", kind: "append-entries-reply", call, term, success };
}

function report(term: number, lastLogIndex: number, lastLogTerm: number, commitIndex = 0) {
  return { node: "b", role: "follower", term, lastLogIndex, lastLogTerm, commitIndex };
}

function vote(from: string, to: string, term: number) {
  return { from, to, kind: "request-vote-reply", term, voteGranted: true };
}

function ask(from: string, to: string, term: number, lastLogIndex = 0, lastLogTerm = 0) {
  return { from, to, kind: "request-vote", term, lastLogIndex, lastLogTerm, instance: 1 };
}

const twice = ["a", "b"].flatMap((node) => [ask(node, "c", 1), vote("c", node, 1)]);

describe("a node's log", () => {
  it("has what it sent as leader, and what it acknowledged", () => {
    const run = runOf(append(1, 2, [2, 1], [2, 2]), reply(1, 2));
    expect(["a", "b", "c"].map((node) => logOf(run, node))).toEqual(["_122?", "_122?", "?"]);
  });

  it("is not filled in from the leader's, although Log Matching would allow it", () => {
    const sent = [append(1, 1, [0, 0], [1, 1, 1]), append(2, 1, [3, 1], [])];
    const run = runOf(...sent, reply(2, 1));
    expect([logOf(run, "a"), logOf(run, "b")]).toEqual(["111?", "__1?"]);
  });

  it("has nothing of a request that was refused", () => {
    expect(logOf(runOf(append(1, 1, [1, 1], [1]), reply(1, 1, false)), "b")).toBe("?");
  });

  it("has only what all requests have that a reply without `call` may belong to", () => {
    const sent = [append(undefined, 1, [0, 0], [1]), append(undefined, 1, [0, 0], [1, 1])];
    expect(logOf(runOf(...sent, reply(undefined, 1)), "b")).toBe("1?");
  });

  it("ends where a candidate says, until it follows another", () => {
    expect(logOf(runOf(ask("a", "b", 3, 3, 2)), "a")).toBe("__2");
    expect(logOf(runOf(ask("a", "b", 3, 3, 2), vote("a", "c", 4)), "a")).toBe("__2?");
  });

  it("ends where the node reports, whatever a late reply acknowledges", () => {
    const cut = [append(1, 1, [0, 0], [1, 1, 1]), report(1, 3, 1), report(1, 2, 1)];
    const run = runOf(...cut, reply(1, 1));
    expect(logOf(run, "b")).toBe("11");
    expect(run.news).toContainEqual(expect.objectContaining({ type: "cut", from: 3, to: 2 }));
  });

  it("takes nothing from a reply of an earlier term", () => {
    const late = [append(1, 1, [0, 0], [1, 1]), append(2, 2, [0, 0], [2]), reply(2, 2)];
    expect(logOf(runOf(...late, reply(1, 1)), "b")).toBe("2?");
  });

  it("hatches what a new leader may have replaced, until a reply shows what stayed", () => {
    const old = [1, 2, 3].map((index) => report(1, index, 1, 1));
    const replaced = [...old, append(1, 2, [2, 1], [2, 2]), report(2, 4, 2, 1)];
    expect(logOf(runOf(...replaced), "b")).toBe("1__2");
    expect(logOf(runOf(...replaced, reply(1, 2)), "b")).toBe("1122");
  });

  it("is unknown after a restart, until the node shows that it has kept it", () => {
    const restarted = [append(1, 1, [0, 0], [1, 1]), reply(1, 1), { stop: "b" }, { start: "b" }];
    expect(logOf(runOf(...restarted), "b")).toBe("?");
    expect(logOf(runOf(...restarted, append(2, 1, [2, 1], []), reply(2, 1)), "b")).toBe("11?");
    expect(logOf(runOf(...restarted, report(1, 0, 0)), "b")).toBe("");
  });

  it("has the node's own commit index and applied entry, never the leader's", () => {
    const told = { ...append(1, 1, [0, 0], [1, 1]), leaderCommit: 2 };
    const run = runOf(told, reply(1, 1), { node: "b", applied: 1, command: 7 });
    expect(factsOf(run, "a")).toMatchObject({ commitIndex: 2, applied: undefined });
    expect(factsOf(run, "b")).toMatchObject({ commitIndex: undefined, applied: 1 });
  });
});

describe("a program that numbers its first entry 0", () => {
  const first = { ...append(1, 1, [-1, -1], [1]), leaderCommit: -1 };
  const second = { ...append(2, 2, [0, 1], [2]), leaderCommit: 0 };

  it("has its logs and commit index counted from 1, as what it applies is", () => {
    const run = runOf(ask("a", "b", 1, -1, -1), first, reply(1, 1), second, ask("c", "a", 3, 0, 1));
    expect(["a", "b", "c"].map((node) => logOf(run, node))).toEqual(["12?", "1?", "1"]);
    expect(factsOf(run, "a")?.commitIndex).toBe(1);
    const event = { type: "event", source: "a", target: "b", details: second.kind } as const;
    const proof = [{ at: instant(0), message: { ...event, payload: second } }];
    expect(proofEntries(run, proof)).toEqual([{ node: "a", index: 2 }]);
  });

  it("keeps a field as it is that began at 0, once a winner shows that it is a length", () => {
    const lines = [ask("a", "b", 1), { ...first, leaderCommit: 0 }, ask("c", "a", 3, 1, 1)];
    expect(logOf(runOf(...lines), "c")).toBe("?");
    const run = runOf(...lines, ask("a", "b", 2, 1, 1), second);
    expect([logOf(run, "c"), factsOf(run, "a")?.commitIndex]).toEqual(["1", undefined]);
  });

  it("is not one that sends -1 for “none”, or a dummy entry", () => {
    const others = [append(1, 1, [-1, -1], []), append(2, 1, [-1, -1], [0, 1])];
    const run = runOf(...others, append(3, 1, [0, 0], [1]));
    expect([logOf(run, "a"), run.conventions.isRenumbered]).toEqual(["1?", false]);
  });
});

describe("a test", () => {
  const beat = append(1, 1, [0, 0], []);

  it("has one step for a burst of crashes and cuts, and none for its set-up", () => {
    const setUp = [{ stop: "a" }, { start: "a" }, { network: [["a", "b", "c"]] }];
    const crash = [{ network: [["a", "b"], ["c"]] }, { stop: "c" }];
    const cut = [{ start: "c" }, { network: [["a"], ["b", "c"]] }];
    const { steps } = runOf(...setUp, beat, ...crash, 100, ...cut, { failed: "no" });

    expect(steps).toMatchObject([
      { type: "start" },
      { type: "faults", crashed: ["c"], restarted: [], groups: undefined },
      { type: "faults", crashed: [], restarted: ["c"], groups: [["b", "c"], ["a"]] },
      { type: "failed", text: "no" },
    ]);
  });

  it("joins a step with its outcome, also if steps overlap or repeat", () => {
    const x = { step: "x" };
    const y = { step: "y" };
    const { steps } = runOf(x, y, { ...x, passed: true }, { ...x, passed: false }, x);

    expect(
      joinedSteps(steps)
        .slice(1)
        .map((step) => [step.at, "passed" in step && step.passed === true]),
    ).toEqual([
      [1, true],
      [2, false],
      [4, false],
      [5, false],
    ]);
  });

  it("has a leader until it steps down, even while it is cut off", () => {
    const next = { ...append(2, 2, [0, 0], []), from: "b", to: "c" };
    const { leads } = runOf(beat, { network: [["a"], ["b", "c"]] }, next, vote("a", "c", 3));
    expect(leads).toEqual([
      { node: "a", term: 1, at: 1, until: 4 },
      { node: "b", term: 2, at: 3, until: undefined },
    ]);
  });

  it("opens at its first finding, or else at its failure", () => {
    const end = [100, { failed: "" }, 100, { step: "clean up" }];
    expect(openingOf(runOf(...twice, ...end))).toBe(4);
    expect(openingOf({ ...runOf(...twice, ...end), findings: [] })).toBe(105);
  });

  it("is the first to be shown if it failed, and has only its own findings", () => {
    const sound = [beat, { passed: true }];
    const failed = [...twice, { failed: "" }];
    const runs = runsOf(begin("A"), ...sound, begin("B"), ...failed, begin("C"), ...sound);
    const wrong = runs.map(({ findings }) => findings.filter(({ level }) => level === "wrong"));
    expect(wrong).toMatchObject([[], [{ kind: "two-votes" }], []]);
    expect(firstToShow(runs)?.name).toBe("B");
  });
});

it("opens a test that crashed, where it did, and not at an earlier note", () => {
  const call = { term: 2, call: 1 };
  const noted = [
    { from: "a", to: "b", kind: "RequestVote", ...call },
    { from: "b", to: "a", kind: "RequestVoteReply", ...call, term: 1, granted: false },
  ];

  const run = firstToShow(runsOf(begin("A"), ...noted, { passed: true }, begin("B"), ...noted));
  expect(run).toMatchObject({
    name: "B",
    findings: [{ kind: "stalled" }, { kind: "old-term-reply" }, { kind: "no-leader" }],
  });
});

it("gives entries that look alike in every log one column, and a proof's entry its own", () => {
  const terms = Array.from({ length: 1_000 }, (_, at) => (at < 600 ? 1 : 2));
  const run = runOf({ ...append(1, 2, [0, 0], terms), leaderCommit: 900 });
  const nodes = [...run.nodes.values()].flatMap(({ history }) => history.slice(-1));
  expect(logColumns(nodes, [700], 4).map(({ last }) => last)).toEqual([
    600, 699, 700, 900, 1_000, 1_001,
  ]);
});
