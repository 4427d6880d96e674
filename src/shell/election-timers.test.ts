/** The election timers of real members, from the stream to the ring, the words and the step. */
import { describe, expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { BUT_ASH, calmStream } from "#tests/support/plain-stream.ts";
import { findStep, nameSteps } from "#workbench/app/slow-motion/step-links.ts";
import { instant } from "#viewer/core/base/index.ts";
import { findOverdueHeartbeats } from "#viewer/core/picture/scene/overdue-heartbeats.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";

const RANGE = { electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 3_000 };
const KINDS = ["example/raft", "pfsd", "hashicorp/raft"];

/** a leads b in term 2. */
function cluster(
  origin: Origin,
  range: object = origin.kind === "pfsd" ? {} : RANGE,
  b = "follower",
) {
  const { inbox, advance } = fakePage();
  const send = (at: number, message: Message): void => advance(at, encode(message));
  const nodeOf = (uuid: string, state: string, term = 2) => ({
    uuid,
    state,
    raft: { term, ...range },
  });
  send(0, { type: "state", nodes: [nodeOf("a", "leader"), nodeOf("b", b)], origin });

  return {
    inbox,
    send,
    becomes: (at: number, state: string, term: number) => {
      send(at, { type: "nodechange", action: "update", node: nodeOf("b", state, term) });
    },
    calls: (
      at: number,
      details: string,
      term: number,
      answer?: Record<string, number | boolean>,
    ) => {
      send(at, { type: "event", source: "a", target: "b", details, payload: { term } });
      const reply = { source: "b", target: "a", details: `${details}-reply` };
      if (answer) send(at + 5, { type: "event", ...reply, payload: { term: 2, ...answer } });
    },
    endsAt: (at: number) => {
      const known = inbox.knownCluster();
      return inbox.timers.timerAt(known.nodes.get("b")!, known, at)?.endsAt;
    },
  };
}

describe("a ring with a range", () => {
  it.each([
    ["an accepted heartbeat", "heartbeat", 2, { success: true }, [true, true, true]],
    ["refused entries", "append-entries", 2, { success: false }, [true, true, false]],
    ["a call of an old term", "heartbeat", 1, { success: false }, [false, false, false]],
    ["a success in a later term", "heartbeat", 1, { success: true }, [false, false, false]],
    ["a call without a reply", "heartbeat", 2, undefined, [false, false, false]],
    ["a granted vote", "request-vote", 2, { granted: true }, [true, false, true]],
    ["a refused vote", "request-vote", 2, { granted: false }, [false, false, false]],
    ["a snapshot", "install-snapshot", 2, { success: true }, [true, false, true]],
  ])("is refilled as each system has it by %s", (_, details, term, answer, expected) => {
    const refills = KINDS.map((kind) => {
      const { calls, endsAt } = cluster({ kind });
      calls(100, details, term, answer);
      return endsAt(200) !== undefined;
    });
    expect(refills).toEqual(expected);
  });

  it.each([
    [{ kind: "pfsd" }, {}, "follower", 6_100],
    [{ kind: "hashicorp/raft" }, RANGE, "follower", 3_100],
    [{ kind: "hashicorp/raft" }, {}, "follower", undefined],
    [{}, { ...RANGE, electionTimeoutMinMs: 4_000 }, "follower", undefined],
    [{}, { electionTimeoutMaxMs: 4_000 }, "follower", undefined],
    [{ kind: "pfsd" }, {}, "follower|learner", undefined],
    [{ kind: "pfsd", madeBy: "logs" }, {}, "follower", undefined],
    [{ kind: "pfsd", abridged: true }, {}, "follower", undefined],
  ] as const)("of %j with %j, for a %s, ends at %s", (origin, range, state, end) => {
    const { calls, endsAt } = cluster(origin, range, state);
    calls(100, "heartbeat", 2, { success: true });
    expect(endsAt(200)).toBe(end);
  });

  it("stays with a pfsd candidate that follows the winner, until it stands again", () => {
    const { calls, becomes, endsAt } = cluster({ kind: "pfsd" }, {}, "candidate");
    calls(100, "heartbeat", 2, { success: true });
    expect(endsAt(200)).toBe(6_100);
    becomes(4_000, "candidate", 3);
    expect(endsAt(4_100)).toBeUndefined();
  });

  it("goes when the leader, which reports the calls, is known only from its followers", () => {
    const { calls, send, endsAt } = cluster({ kind: "hashicorp/raft", exporters: [] });
    calls(100, "heartbeat", 2, { success: true });
    send(500, { type: "nodechange", action: "update", node: { uuid: "a", state: "leader" } });
    expect([endsAt(400), endsAt(600)]).toEqual([3_100, undefined]);
  });

  it("doesn't outlast a reconnect", () => {
    const { inbox, calls, becomes, endsAt } = cluster({ kind: "pfsd" });
    calls(100, "heartbeat", 2, { success: true });
    inbox.onStatus({ type: "open", at: instant(1_000) });
    becomes(1_001, "follower", 2);
    expect(endsAt(1_100)).toBeUndefined();
  });
});

describe("without a range", () => {
  const wordsAt = (stream: ReturnType<typeof calmStream>, at: number, isLastKnown = false) => {
    const { inbox } = stream.page();
    const picture = { timers: inbox.timers, cluster: inbox.knownCluster(), greyed: false };
    return Object.fromEntries(
      findOverdueHeartbeats({ ...picture, isLastKnown, at: instant(at) }).texts,
    );
  };

  it("followers say for how long no heartbeat has been seen, once one is overdue", () => {
    const stream = calmStream().says(30_000, "ash", "inactive");
    expect(wordsAt(stream, 30_800)).toEqual({});
    expect(Object.keys(wordsAt(stream, 31_000))).toEqual(BUT_ASH);
    expect(wordsAt(stream, 32_000)["elm"]).toBe("no heartbeat\nseen for 2\u00a0s");
  });

  it("a quiet stream keeps the words only if it has reported the outage that silences it", () => {
    const waiting = calmStream().says(30_000, "ash", "inactive");
    expect(Object.keys(wordsAt(waiting, 33_000, true))).toEqual(BUT_ASH);
    expect(wordsAt(calmStream(), 33_000, true)).toEqual({});
  });

  it("only members whose calls are reported say so", () => {
    const stream = calmStream({ current: "elm" }).says(30_000, "ash", "inactive");
    expect(Object.keys(wordsAt(stream, 32_000))).toEqual(["elm"]);
    const former = calmStream({ current: "ash" }).says(30_000, "ash", "follower");
    expect(wordsAt(former, 32_000)).toEqual({});
  });

  it("the timer that runs out is a step, which links name and numbers skip", () => {
    const stream = calmStream().says(30_000, "ash", "inactive").wins(32_330, "elm");
    const { steps, folded } = replaysIn(stream.page().live)[0]!.replay!;
    expect(folded.map(({ label }) => label)).toEqual([
      "ash goes down",
      "elm times out",
      "elm is a candidate",
      "elm leads",
    ]);
    expect(steps[1]?.explanation).toBe("No heartbeat to it was seen for 2.4 s.");

    const follow = (name: string): number => {
      const [time, subject = ""] = name.split("-");
      return findStep(steps, { time: Number(time), subject }, Math.round);
    };
    expect(nameSteps(steps, Math.round).map(follow)).toEqual([0, 1, 2, 3]);
    expect(nameSteps(steps.toSpliced(1, 1), Math.round).map(follow)).toEqual([0, 2, 3]);
    expect([0, 1, 2].map((number) => findStep(steps, number, Math.round))).toEqual([0, 2, 3]);
  });

  it("a candidacy between two heartbeats is not called a timeout", () => {
    const stream = calmStream().says(30_000, "ash", "follower").wins(30_050, "elm");
    const { steps } = replaysIn(stream.page().live)[0]!.replay!;
    expect(steps.filter(({ timedOut }) => timedOut)).toEqual([]);
  });
});
