/** The health rule's verdicts: proof, counter-proof, doubt, and what was not checked. */
import { describe, expect, it } from "vitest";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { type JsonObject, instant } from "#viewer/core/base/index.ts";
import { type Message, type Origin, type RaftFacts, encode } from "#viewer/core/protocol/index.ts";
import { originOf } from "../support/core/origins.ts";

const OURS = { kind: "hashicorp/raft", exporters: [] };
const log = (index: number, term = 1) => ({
  term,
  commitIndex: index,
  lastLogIndex: index,
  lastLogTerm: term,
});

interface Setup {
  readonly origin?: Origin | undefined;
  /** Each member's first state; `a` leads. */
  readonly others?: Record<string, string>;
  readonly raft?: RaftFacts | undefined;
  /** Turns milliseconds since the start into the source's `ts`. */
  readonly tsOf?: (at: number) => number;
}

function watch(setup: Setup = {}) {
  const defaults = { origin: OURS, others: { b: "follower", c: "follower" }, raft: log(1) };
  const { origin, others, raft: first, tsOf = (at: number) => at } = { ...defaults, ...setup };
  const recording = new RecordingHistory();
  let at = 0;
  let ids = 0;
  const send = (message: Message) =>
    recording.add({ type: "frame", at: instant(at), text: encode({ ...message, ts: tsOf(at) }) });
  const report = (uuid: string, state: string, raft?: RaftFacts) =>
    send({ type: "nodechange", action: "update", node: { uuid, state, ...(raft && { raft }) } });

  /** A call of `a`, and its reply if one is given. */
  const call = (target: string, details: string, said: JsonObject = {}, reply?: JsonObject) => {
    ids += 1;
    const id = String(ids);
    send({ type: "event", id, source: "a", target, details, payload: { term: 1, ...said } });
    if (reply === undefined) return;
    const back = { id: `${id}-reply`, source: target, target: "a", details: `${details}-reply` };
    send({ type: "event", ...back, payload: { term: 1, ...reply } });
  };

  const nodes = Object.entries({ a: "leader", ...others }).map(([uuid, state]) => ({
    uuid,
    state,
    ...(first && state !== "running" && { raft: first }),
  }));

  send({ type: "state", nodes, ...(origin && { origin }) });
  const run = (
    seconds: number,
    each?: (second: number) => void,
    answering = Object.keys(others),
  ) => {
    for (let second = 0; second < seconds; second++) {
      at += 1_000;
      each?.(second);
      for (const uuid of answering) call(uuid, "heartbeat", {}, { success: true });
    }
    const { status, problems, notes } = answerOf(reportOfRecording(recording));
    const ongoing = problems.filter(({ until }) => until === undefined).map(({ kind }) => kind);
    const told = problems.map(({ sentence }) => sentence).join(" ");
    return { ...status, notes, problems, ongoing, told };
  };

  /** `a` and `b` have committed up to that index. */
  const commit = (index: number) => {
    report("a", "leader", log(index));
    report("b", "follower", log(index));
  };

  return { send, report, call, run, commit };
}

/** `c` was down for 20 s while the others went on to entry 500, and has just come back. */
function afterRestart(state = "follower") {
  const cluster = watch({ others: { b: "follower", c: state } });
  const { run, report, commit, call } = cluster;
  run(2, () => call("c", "append-entries", { prevLogIndex: 0, entryCount: 1 }, { success: true }));
  report("c", "inactive");
  commit(500);
  run(20, undefined, ["b"]);
  report("c", state, log(1));
  return cluster;
}

describe("a member that lacks entries", () => {
  it("is catching up if it would close the gap within a minute, until it stops gaining", () => {
    const { run, report, commit } = watch();
    commit(500);
    expect(run(20, (second) => report("c", "follower", log(10 * second + 10)))).toMatchObject({
      state: "healthy",
      problems: [],
      notes: ["c is catching up, and still lacks 300 entries."],
    });
    expect(run(7).ongoing).toEqual(["behind"]);
  });

  it("is behind if it gains more slowly", () => {
    const { run, report, commit } = watch();
    commit(500);
    expect(run(20, (second) => report("c", "follower", log(second + 2))).ongoing).toEqual([
      "behind",
    ]);
  });

  it("has one ongoing problem if its gap shrinks only between bursts", () => {
    const { run, report, commit } = watch();
    const { problems, ongoing } = run(100, (second) => {
      commit(1_000 * Math.floor(second / 20) + 200 * Math.min(5, (second % 20) + 1));
      report("c", "follower", log(10 * second + 1));
    });
    expect(problems).toHaveLength(1);
    expect(ongoing).toEqual(["behind"]);
  });

  it.each([20, 60])(
    "has one ongoing problem if it is a steady %i s late, as writes vary",
    (late) => {
      // Between 50 and 150 writes a second.
      const written = (second: number) =>
        Math.round(10_000 + 100 * second + 318 * Math.sin(second / 6.4));
      const { run, report, commit } = watch({ raft: log(written(-late)) });

      const { problems, ongoing } = run(120, (second) => {
        commit(written(second));
        report("c", "follower", log(written(second - late)));
      });

      expect(problems).toHaveLength(1);
      expect(ongoing).toEqual(["behind"]);
    },
  );

  it("differs if its log is longer, but ends in an older term", () => {
    const { run, report } = watch({ raft: log(5) });
    report("c", "follower", { ...log(5), lastLogIndex: 9, lastLogTerm: 0 });
    expect(run(8).sentence).toContain("c's log differs");
  });

  it("is judged by pfsd's kind of refusal, which has no last index", () => {
    const { run, commit, call } = watch({ others: { b: "follower", c: "running" } });
    const offer = (second: number) => {
      commit(second + 2);
      call("c", "append-entries", { prevLogIndex: second + 1, entryCount: 1 }, { success: false });
    };
    expect(run(9, offer).sentence).toContain("c is 9 entries behind");
    call("c", "append-entries", { prevLogIndex: 1, entryCount: 9 }, { success: true });
    expect(run(1).sentence).toMatch(/^Healthy: .* up\.$/);
  });

  it("is not confirmed once its reports have stopped, and no reply shows its log", () => {
    const { run, report, commit } = watch();
    run(2);
    report("c", "running");
    commit(9);
    expect(run(7).sentence).toMatch(/^Health not confirmed.* nothing shows that c has the newest/);
  });

  it("doesn't lack the entries of a cluster that is gone", () => {
    const { run, report, commit } = watch({ raft: log(900) });
    run(10);
    commit(1);
    report("c", "follower", log(1));
    expect(run(10)).toMatchObject({ state: "healthy", problems: [] });
  });

  it("doesn't lack them either if the new leader reports only its commit index", () => {
    const { run, report } = watch({ raft: log(900, 5) });
    run(5);
    const write = (second: number) => {
      report("a", "leader", { term: 1, commitIndex: second + 1 });
      for (const uuid of ["b", "c"]) report(uuid, "follower", log(second + 1));
    };
    expect(run(10, write)).toMatchObject({ state: "healthy", ongoing: [] });
  });
});

describe("a member that has committed more than the leader holds", () => {
  it("doesn't hide that nothing is committed", () => {
    const { run, report } = watch({ raft: log(10) });
    const { state, ongoing } = run(20, (second) => {
      report("a", "leader", { ...log(10), lastLogIndex: 11 + second });
      report("c", "follower", log(1_000));
    });
    expect(state).toBe("no-writes");
    expect(ongoing.toSorted()).toEqual(["behind", "no-commit"]);
  });

  it("doesn't make an outage healthy for a moment when it turns up", () => {
    const { run, report } = watch({ raft: log(10) });
    report("a", "leader", { ...log(10), lastLogIndex: 11 });
    run(8);
    const keep = () => report("c", "follower", log(1_000));
    expect(Array.from({ length: 8 }, () => run(1, keep).state)).not.toContain("healthy");
  });

  it("doesn't hide another member's lag", () => {
    const others = { b: "follower", c: "follower", d: "follower", e: "follower" };
    const { run, report } = watch({ others, raft: log(10) });
    const { told } = run(20, (second) => {
      report("a", "leader", log(11 + second));
      for (const uuid of ["d", "e"]) report(uuid, "follower", log(11 + second));
      report("c", "follower", log(1_000));
    });
    expect(told).toContain("b has been 20 entries behind");
  });

  it("is a problem after a partial restore, until it starts over too", () => {
    const { run, report } = watch({ raft: log(100) });
    run(3);

    const restored = () => {
      report("a", "leader", log(51, 2));
      report("b", "follower", log(51, 2));
      report("c", "follower", { ...log(100), term: 2 });
    };

    expect(run(20, restored).sentence).toContain("c has committed entries that the leader lacks");
    expect(run(1, restored)).toMatchObject({
      problems: { length: 1 },
      notes: [expect.stringContaining("At 4.0 s the leader's reports lacked entry 100")],
    });

    report("c", "follower", log(51, 2));
    expect(run(1).state).toBe("healthy");
  });

  it("is not blamed if the leader's report is only late", () => {
    const { run, report, commit } = watch();
    report("c", "follower", log(9));
    expect(run(9)).toMatchObject({ state: "unknown", problems: [] });
    commit(9);
    expect(run(1)).toMatchObject({ state: "healthy", problems: [] });

    const { problems } = run(20, (second) => {
      report("c", "follower", log(12 + second));
      commit(9 + second);
    });

    expect(problems).toEqual([]);
  });
});

it.each([900, 4_000, 30_000])("keeps an outage when the clock steps back by %i ms", (step) => {
  const { run, report } = watch({ tsOf: (at) => 1.8e12 + at - (at > 7_000 ? step : 0) });
  report("a", "leader", { ...log(1), lastLogIndex: 2 });
  expect(run(50)).toMatchObject({ ongoing: ["no-commit"], problems: { length: 1 } });
});

describe("a member that has come back", () => {
  it("is neither healthy nor blamed while the leader has yet to resume", () => {
    const { run, report, call } = afterRestart();
    expect(run(10)).toMatchObject({
      ongoing: [],
      sentence:
        "Health not confirmed: a leads, but c lacks 499 entries, and the leader has yet to " +
        "resume sending them.",
    });

    call("c", "append-entries", { prevLogIndex: 1, entryCount: 499 }, { success: true });
    report("c", "follower", log(500));
    expect(run(1)).toMatchObject({ state: "healthy", problems: [{ kind: "unreachable" }] });
  });

  it("is behind once it has had entries offered for 5 s, or the leader never resumes", () => {
    const { run, call } = afterRestart();
    const offer = () => call("c", "append-entries", { prevLogIndex: 1, entryCount: 9 });
    expect(run(3, offer).sentence).toContain("c lacks 499 entries, and has yet to catch up");
    expect(run(4, offer).ongoing).toEqual(["behind"]);
    expect(afterRestart().run(19).ongoing).toEqual(["behind"]);
  });

  it("is still behind if it was when it left", () => {
    const { run, report } = afterRestart();
    run(19);
    report("c", "inactive");
    run(1, undefined, ["b"]);
    report("c", "follower", log(1));
    expect(run(1).ongoing).toEqual(["behind"]);
  });

  it("is not healthy before it has answered, and not blamed before it is called", () => {
    const { run, report, call } = watch();
    run(2);
    report("c", "inactive");
    run(5, () => call("c", "heartbeat"), ["b"]);
    report("c", "follower", log(1));
    expect(run(8, undefined, ["b"]).sentence).toContain("the leader has yet to call it");
    expect(run(2, () => call("c", "heartbeat"), ["b"]).sentence).toContain("no reply from c");
    expect(run(5, () => call("c", "heartbeat"), ["b"]).ongoing).toEqual(["unreachable"]);
  });
});

describe("a member that is sent a snapshot", () => {
  it("is told as that for a minute, and is behind after it", () => {
    const { run, call } = afterRestart();
    call("c", "install-snapshot");
    expect(run(30)).toMatchObject({
      ongoing: [],
      sentence:
        "Health not confirmed: a leads, but c is being sent a snapshot, and still lacks 499 entries.",
    });
    expect(run(37).told).toMatch(/behind .* has been receiving a snapshot/);
  });

  it("gets that minute once, however often the leader starts again", () => {
    const { run, call } = afterRestart();
    const retry = (second: number) => {
      if (second % 10 !== 0) return;
      call("c", "append-entries", { prevLogIndex: 499, entryCount: 1 }, { success: false });
      call("c", "install-snapshot");
    };
    expect(run(50, retry)).toMatchObject({ state: "unknown", ongoing: [] });
    expect(run(20, retry).ongoing).toEqual(["behind"]);
  });

  it("stays behind if it was, until it has the entries", () => {
    const { run, call, report } = afterRestart();
    run(19);
    call("c", "install-snapshot");
    expect(run(10)).toMatchObject({ ongoing: ["behind"], problems: { length: 2 } });
    report("c", "follower", log(500));
    expect(run(1).state).toBe("healthy");
  });

  it("is behind if it refuses it", () => {
    const { run, call } = afterRestart();
    const { told } = run(8, () => call("c", "install-snapshot", {}, { success: false }));
    expect(told).toContain("sending it a snapshot failed");
  });

  it("takes nothing from the cluster's health if it is a learner", () => {
    const { run, call } = afterRestart("follower|learner");
    call("c", "install-snapshot");
    expect(run(30)).toMatchObject({
      state: "healthy",
      notes: [expect.stringContaining("c is being sent a snapshot")],
    });
  });
});

describe("the majority", () => {
  const followers = { b: "follower", c: "follower", d: "follower" };

  it("is not lost by silent learners", () => {
    const others = { b: "follower", c: "follower|learner", d: "follower|learner" };
    expect(watch({ others }).run(8, undefined, ["b"]).state).toBe("degraded");
  });

  it("is lost by two of four voters", () => {
    expect(watch({ others: followers }).run(8, undefined, ["b", "c"]).state).toBe("degraded");
    expect(watch({ others: followers }).run(8, undefined, ["b"]).state).toBe("no-writes");
  });

  it("is lost by a silent voter and one that is out of the leader's reach", () => {
    const { run, send } = watch({ others: followers });
    const reach = [{ from: "a", hears: ["a", "b", "c"], misses: ["d"] }];
    const nodes = [{ uuid: "d", state: "unreachable" }];
    send({ type: "state", partial: true, nodes, origin: { ...OURS, reach } });
    expect(run(8, undefined, ["b", "c"]).ongoing).not.toContain("no-majority");
    expect(run(8, undefined, ["b"]).told).toContain("too few answer");
  });

  it("is not missed while the leader's calls are unseen, but health is not confirmed", () => {
    const { run, report } = watch();
    run(3);
    report("a", "leader");
    const keepAlive = () => report("b", "follower", log(1));
    expect(run(20, keepAlive, [])).toMatchObject({ state: "unknown", problems: [] });
    report("a", "leader", log(1));
    expect(run(1, keepAlive, []).problems).toEqual([]);
  });
});

it("dates a silence as a bound unless the member was seen to answer before", () => {
  expect(watch().run(8, undefined, ["b"]).told).toContain("since 0.0 s or earlier.");
  const { run } = watch();
  run(2);
  expect(run(8, undefined, ["b"]).told).toContain("since 2.0 s.");
});

it("names a member that is out of reach in the headline, beside one that is down", () => {
  const others = { b: "follower", c: "follower", d: "follower", e: "follower" };
  const { run, report } = watch({ others });
  report("d", "inactive");
  report("e", "unreachable");
  expect(run(8, undefined, ["b", "c"]).sentence).toMatch(
    /^a leads, but d is down, and e is unreach/,
  );
});

it("doesn't count a member that comes back in a later term towards the majority", () => {
  const { run, report } = watch();
  run(2);
  report("c", "unreachable");
  run(8, () => report("a", "leader", log(1)), []);
  report("c", "follower", { ...log(1), term: 9 });
  expect(run(1, () => report("a", "leader", log(1)), []).state).toBe("no-writes");
});

it("doesn't wait for a call to a member that comes back in a later term", () => {
  const { run, report, call } = watch();
  run(2);
  report("c", "unreachable");
  run(8, () => report("a", "leader", log(1)), ["b"]);
  // As in one batch, the call and the return have the same time.
  call("c", "heartbeat", {});
  report("c", "follower", { ...log(1), term: 9 });
  expect(run(1, () => report("a", "leader", log(1)), ["b"]).state).toBe("degraded");
});

it("promises no tolerance that rests on a voter in doubt", () => {
  const others = { b: "follower", c: "follower", d: "follower", e: "follower" };
  const { run, report, call } = watch({ others });
  run(2);
  report("d", "inactive");
  report("e", "inactive");
  run(2, undefined, ["b", "c"]);
  report("d", "follower", log(1));
  expect(run(2, undefined, ["b", "c"]).sentence).toBe("a leads, but e is down.");
  call("d", "heartbeat", {}, { success: true });
  expect(run(1, undefined, ["b", "c", "d"]).sentence).toContain("tolerates 1 more failure");
});

describe("entries that wait", () => {
  it("are slow while the commit index creeps on, and fail once it stands still", () => {
    const { run, report } = watch();
    const creep = (second: number) => {
      for (const uuid of ["b", "c"]) report(uuid, "follower", log(second + 2));
      report("a", "leader", { ...log(second + 2), lastLogIndex: 100 * second + 100 });
    };
    expect(run(8, creep)).toMatchObject({ state: "degraded", ongoing: ["no-commit"] });
    expect(run(6)).toMatchObject({ state: "no-writes", ongoing: ["no-commit"] });
  });

  it("go on waiting through an election, for which the new leader isn't blamed at once", () => {
    const { run, report } = watch();
    report("a", "leader", { ...log(1), lastLogIndex: 2 });
    run(4);
    report("a", "leader", { ...log(1, 2), lastLogIndex: 3 });
    expect(run(2)).toMatchObject({
      ongoing: [],
      sentence: "Health not confirmed: a leads, but older entries still wait to be committed.",
    });
  });

  it.each([
    ["lacks", 1, "healthy"],
    ["has inherited", 2, "unknown"],
  ])("don't date the first write of a later leader that %s them", (_, end, state) => {
    const { run, report } = watch();
    report("a", "leader", { ...log(1), lastLogIndex: 2 });
    run(2);
    report("a", "leader", { ...log(1), term: 2, lastLogIndex: end });
    run(20);
    report("a", "leader", { ...log(1, 2), lastLogIndex: end + 1 });
    expect(run(2)).toMatchObject({ state, problems: [] });
    expect(run(5).told).toContain("committed nothing since 23.0 s");
  });

  it("are not those that a new leader's no-op has replaced", () => {
    const { run, report } = watch();
    report("a", "leader", { ...log(1), lastLogIndex: 2 });
    run(4);
    report("a", "leader", { ...log(1, 2), lastLogIndex: 2 });
    expect(run(3)).toMatchObject({ state: "healthy", problems: [] });
  });

  it("show in the calls of a leader that reports no indexes", () => {
    const { run, call } = watch({ origin: undefined, raft: undefined });
    const said = { prevLogIndex: 7, prevLogTerm: 1, entryCount: 1, leaderCommit: 7 };
    expect(run(8, () => call("b", "append-entries", said)).ongoing).toContain("no-commit");
  });
});

describe("“Healthy”", () => {
  it("is not said if the stream has no replies", () => {
    const { run, report } = watch({ origin: undefined, raft: undefined });
    const { state, sentence } = run(8, () => report("a", "leader"), []);
    expect(state).toBe("unknown");
    expect(sentence).toContain("no member as down. Nothing shows that a majority answers it.");
  });

  it("doesn't say that no member is down beside a state that it doesn't know", () => {
    const others = { b: "follower", c: "down" };
    const { run, report } = watch({ origin: undefined, raft: undefined, others });
    const { sentence } = run(8, () => report("a", "leader"), []);
    expect(sentence).toContain('the exporter reports c in the unknown state "down".');
    expect(sentence).not.toContain("no member as down");
  });

  it("names the members of which the stream shows nothing", () => {
    const { run } = watch({ others: { b: "follower", c: "running" } });
    expect(run(8).sentence).toMatch(/not checked in full: the stream doesn't show the log of c\.$/);
  });

  it("doesn't confirm logs whose last terms are unknown, since they may differ", () => {
    const { run } = watch({ raft: { term: 1, commitIndex: 1, lastLogIndex: 1 } });
    expect(run(8).sentence).toContain("doesn't show the logs of the followers");
  });

  it.each([
    ["seconds", (at: number) => 1.8e9 + at / 1_000],
    ["microseconds", (at: number) => 1.8e15 + at * 1_000],
  ])("is not kept by a ts in %s, which is ignored with a note", (_, tsOf) => {
    expect(watch({ tsOf }).run(8, undefined, ["b"])).toMatchObject({
      ongoing: ["unreachable"],
      notes: [expect.stringContaining("no time in milliseconds")],
    });
  });
});

describe("a later term", () => {
  it("of a voter leaves health unconfirmed, even if it seems to answer", () => {
    const { report, run } = watch();
    run(3);
    report("c", "candidate", { ...log(1), term: 2 });
    expect(run(1).sentence).toMatch(/^Health not confirmed: a leads, but c is in a later term/);
  });

  it("keeps its commits in the ledger, though a leader that lacks them outlasts it", () => {
    const { report, run } = watch();
    report("b", "follower", log(9, 2));
    report("c", "follower", log(9, 2));
    run(10, () => report("b", "follower", log(9, 2)), []);
    report("a", "follower", { ...log(1), term: 3 });
    report("c", "follower", { ...log(9, 2), term: 3 });
    report("b", "leader", { ...log(9, 2), term: 3 });
    expect(run(1, undefined, []).sentence).toMatch(/^Health not confirmed: b leads, but a lacks 8/);
  });
});

it("takes no success of pfsd for proof while refusals keep withdrawing it", () => {
  const { run, call, report, commit } = watch({ origin: { kind: "pfsd", exporters: [] } });
  commit(2);

  const fail = (): void => {
    report("c", "follower", log(1));
    call("c", "heartbeat", { prevLogIndex: 2 }, { success: false, nextIndex: 2 });
    call("c", "append-entries", { prevLogIndex: 1, entryCount: 1 }, { success: true });
  };

  expect(run(30, fail, ["b"]).ongoing).toEqual(["behind"]);
  const store = (): void => {
    report("c", "follower", log(2));
    call("c", "heartbeat", { prevLogIndex: 2 }, { success: true });
  };

  expect(run(10, store, ["b"]).ongoing).toEqual([]);
});

describe("the demo's real etcd", () => {
  const origin = { madeBy: "etcd demo" as const, kind: "real etcd" };

  it("takes no writes while it is over its quota", () => {
    const { run, send } = watch({ origin });
    const nodes = [{ uuid: "a" }];
    send({ type: "state", partial: true, nodes, origin: { ...origin, overQuota: true } });
    expect(run(2)).toMatchObject({ state: "no-writes", ongoing: ["quota"] });
    send({ type: "state", partial: true, nodes, origin });
    expect(run(2)).toMatchObject({ state: "healthy", problems: [{ kind: "quota" }] });
  });

  it("has no cut that it doesn't report", () => {
    const problemsOf = (kind: string) => {
      const others = { b: "follower", c: "follower", d: "follower", e: "follower" };
      const { run, call, send } = watch({ origin: originOf(kind), others });
      const stall = () => {
        for (const uuid of ["d", "e"]) call(uuid, "heartbeat");
        send({ type: "event", source: "d", target: "e", details: "pre-vote" });
        send({ type: "event", source: "e", target: "d", details: "pre-vote-reply" });
      };
      run(2);
      return JSON.stringify(run(20, stall, ["b", "c"]).problems);
    };

    expect(problemsOf("myraft")).toContain("cut off");
    expect(problemsOf(origin.kind)).toContain("the disk of d");
    expect(problemsOf(origin.kind)).not.toMatch(/cut off|firewall|can't reach/);
  });
});
