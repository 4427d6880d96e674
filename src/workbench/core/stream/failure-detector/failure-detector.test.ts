/** One example for each rule about who answers a leader. */
import { describe, expect, it } from "vitest";
import { FailureDetector } from "./failure-detector.ts";

/** `a` leads the others. Events are written as “ab name outcome”, and “+300” lets time pass. */
function watch(others = "bc") {
  const failureDetector = new FailureDetector();
  let now = 0;
  const report = (uuid: string, state: string) =>
    failureDetector.read({ type: "nodechange", action: "update", node: { uuid, state } }, now);
  report("a", "leader");
  for (const uuid of others) report(uuid, "follower");
  const status = (uuid = "c") => failureDetector.statusOf(uuid, "a");

  /** Repeats the events, and returns what is then said of `c`. */
  const run = (rounds: number, events: string, pauseMs = 1_000) => {
    for (let round = 0; round < rounds; round++) {
      now += pauseMs;
      let at = now;
      for (const text of events.split(", ")) {
        const [path = "", details = "", failure] = text.split(" ");
        const ends = { source: path.charAt(0), target: path.charAt(1) };
        const outcome = failure === undefined ? "delivered" : "refused";
        if (path.startsWith("+")) {
          at += Number(path);
        } else {
          failureDetector.read({ type: "event", ...ends, details, outcome }, at);
        }
      }
    }

    return status().kind;
  };

  return { failureDetector, report, run, status };
}

const CALLS = "ab beat, ac beat";
const ONLY_B = `${CALLS}, ba ack`;
const BOTH = `${ONLY_B}, ca ack`;
const WRITES = "ab entry, ac entry, ba ack, ca ack";

function after(rounds: number, events: string, pauseMs?: number) {
  const cluster = watch();
  cluster.run(rounds, events, pauseMs);
  return cluster;
}

describe("an answer", () => {
  it("follows each call five times, whatever its name", () => {
    const { run } = watch();
    expect(run(4, "ac proposal, ca stored")).toBe("unknown");
    expect(run(1, "ac proposal, ca stored")).toBe("responding");
  });

  it.each([
    ["comes late", `${CALLS}, +600, ba put`],
    ["comes before the call", `ba put, ${CALLS}`],
    ["comes more often than calls", `${CALLS}, ba put, ba put`],
    ["meets too few calls", `${CALLS}, ba put, +500, ${CALLS}`],
    ["is the specification's request", `${CALLS}, ba write-request`],
    ["was not delivered", `${CALLS}, ba ack refused`],
  ])("is not what %s", (_, events) => {
    expect(watch().run(20, events)).toBe("unknown");
  });

  it("is not a rival leader's call, although that follows each call", () => {
    const { run, report } = watch();
    report("b", "leader");
    expect(run(20, `${CALLS}, ba beat`)).toBe("unknown");
  });

  it("is expected only to a kind of call that has had one", () => {
    expect(after(20, WRITES).run(20, CALLS)).toBe("unknown");
  });

  it("answers only one of two calls", () => {
    expect(after(20, `${CALLS}, ${WRITES}`).run(20, CALLS)).toBe("unknown");
  });

  it("may belong to a kind of call that gets one only at times", () => {
    const writes = `${CALLS}, ${WRITES}, ab entry, ac entry`;
    expect(after(20, writes).run(20, CALLS)).toBe("unknown");
  });

  it("is not what two of the members send together, apart from the calls", () => {
    const { run } = watch("bcd");
    run(20, `${CALLS}, +600, ba put, ca put`);
    expect(run(20, `${CALLS}, +600, ba put`)).toBe("unknown");
  });

  it("may have a counter in its name", () => {
    const { run } = watch();
    for (let id = 0; id < 30; id++) run(1, `ab call${id}, ac call${id}, ba ok${id}, ca ok${id}`);
    expect(run(6, "ab call30, ac call30")).toBe("unresponsive");
  });
});

describe("a documented reply", () => {
  const LATE = `${CALLS}, +900, ca beat-reply`;

  it.each(["beat-reply", "HeartbeatResponse"])("such as %s is an answer at once", (name) => {
    expect(watch().run(1, `${CALLS}, +900, ca ${name}`)).toBe("responding");
  });

  it("is missed whatever its delay, and although requests go on", () => {
    expect(after(8, `${LATE}, ca put`).run(6, `${CALLS}, ca put`)).toBe("unresponsive");
  });

  it("is missed as soon where calls come in bursts", () => {
    const burst = "ac beat, ac beat, ac beat";
    const { run } = after(8, `${burst}, +300, ca beat-reply, ca beat-reply, ca beat-reply`);
    expect(run(6, burst)).toBe("unresponsive");
  });

  it("is recognised after any number of other names", () => {
    const { run } = watch();
    for (let id = 0; id < 50; id++) run(1, `ca put${id}`, 1);
    run(8, LATE);
    expect(run(6, `${CALLS}, ca put`)).toBe("unresponsive");
  });

  it("is not expected because another member sends it without being called", () => {
    const { run } = watch("bcd");
    run(1, "ad beat, da beat-reply");
    expect(run(8, "ac beat, ba beat-reply")).toBe("unknown");
  });

  it("may be late only for its own call", () => {
    expect(watch().run(20, `${CALLS}, +900, ba entry-reply`)).toBe("unknown");
  });

  it("is not expected to another kind of call", () => {
    expect(after(20, `${CALLS}, ac entry, ca entry-reply`).run(20, CALLS)).toBe("unknown");
  });

  it.each([
    ["heartbeat", "weaklySuspected"],
    ["append-entries", "unknown"],
  ])("to some calls named %s leaves the member %s when it ends", (call, status) => {
    const { run } = after(20, `ac ${call}, +500, ac ${call}, ca ${call}-reply`);
    expect(run(40, `ac ${call}`)).toBe(status);
  });
});

describe("where calls slow down as all replies stop", () => {
  const exchange = (call: string): string => `ac ${call}, ca ${call}-reply`;

  it.each([
    ["heartbeat", "unresponsive"],
    ["append-entries", "unknown"],
  ])("a member that is sent %s is %s", (call, status) => {
    expect(after(100, exchange(call), 50).run(6, `ac ${call}`)).toBe(status);
  });

  it("a member is unresponsive if it has answered calls at that pace before", () => {
    const { run } = after(4, exchange("append-entries"));
    run(100, exchange("append-entries"), 50);
    expect(run(6, "ac append-entries")).toBe("unresponsive");
  });
});

describe("a sample of the replies under another name", () => {
  /** Every other call is answered, after this delay. */
  const sample = (delayMs: number, replies: string): string =>
    `${CALLS}, +100, ${CALLS}, +${delayMs}, ${replies}`;

  it.each([
    [5, "unresponsive"],
    [80, "weaklySuspected"],
  ])("with a delay of %i ms leaves a silent member %s", (delayMs, status) => {
    const { run } = after(40, sample(delayMs, "ba ack, ca ack"), 200);
    expect(run(40, sample(delayMs, "ba ack"), 200)).toBe(status);
  });

  it.each([
    [100, "weaklySuspected"],
    [200, "unknown"],
  ])("that ends while calls come every %i ms leaves all %s", (pauseMs, status) => {
    expect(after(40, sample(5, "ba ack, ca ack"), 200).run(80, CALLS, pauseMs)).toBe(status);
  });
});

describe("another name", () => {
  it("proves nothing once only requests go on", () => {
    expect(after(40, BOTH).run(3, `${CALLS}, +1000, ${CALLS}, ca put`, 2_000)).toBe("unknown");
  });

  it("may follow only some calls, if members send it together and at once", () => {
    const { run } = after(10, `${BOTH}, +20, ${CALLS}`);
    expect(run(6, `${ONLY_B}, +20, ${CALLS}`)).toBe("unresponsive");
  });

  it("from one member takes longer to count among calls of two kinds", () => {
    const { run } = watch();
    const events = `${CALLS}, ba put, +600, ab entry, ac entry, ba put`;
    expect(run(7, events)).toBe("unknown");
    expect(run(1, events)).toBe("suspected");
  });

  it("may take turns with a second one", () => {
    const { run } = after(6, `${BOTH}, +500, ${CALLS}, ba nack, ca nack`);
    expect(run(6, ONLY_B)).toBe("unresponsive");
  });

  it.each([
    ["voter-ack", "responding"],
    ["VoterAck", "responding"],
    ["MsgVoteResp", "unknown"],
    ["voterequest", "unknown"],
    ["PRE_VOTE", "unknown"],
  ])("such as %s leaves its sender %s", (name, status) => {
    expect(watch().run(8, `ac beat, ca ${name}`)).toBe(status);
  });

  it("is counted apart from the member's requests", () => {
    expect(after(8, `${BOTH}, ba put, ba put, ca put, ca put`).run(6, CALLS)).toBe("unresponsive");
  });

  it.each([200, 1_000, 5_000])("may take half a period of %i ms", (ms) => {
    expect(watch().run(20, `${CALLS}, +${0.4 * ms}, ca ack`, ms)).toBe("responding");
    expect(watch().run(20, `${CALLS}, +${0.6 * ms}, ca ack`, ms)).toBe("unknown");
  });

  it("may take longer if every follower sends one for each call", () => {
    expect(after(20, `${CALLS}, +900, ba ack, ca ack`).run(6, CALLS)).toBe("unresponsive");
  });
});

describe("a member is unresponsive", () => {
  it("5 s after the first call that it missed, and until it answers", () => {
    const { run, status } = after(8, BOTH);
    expect(run(2, ONLY_B)).toBe("responding");
    expect(run(3, ONLY_B)).toBe("unknown");
    run(1, ONLY_B);
    expect(status()).toEqual({ kind: "unresponsive", since: 9_000 });
    expect(run(1, BOTH)).toBe("responding");
    expect(run(6, ONLY_B)).toBe("unresponsive");
  });

  it("after three rounds, however many calls each has", () => {
    const { run } = after(8, BOTH, 6_000);
    expect(run(2, `${ONLY_B}, ${ONLY_B}`, 6_000)).toBe("responding");
    expect(run(1, ONLY_B, 6_000)).toBe("unresponsive");
  });

  it("when the others' answers go on in a stream without calls", () => {
    const { run } = watch();
    expect(run(8, "ba ack, ca ack")).toBe("responding");
    expect(run(6, "ba ack")).toBe("unresponsive");
  });

  it("when another goes on, where members answer in shifts", () => {
    const { run } = watch("bcde");
    run(8, "ba ack, ca ack, +500, da ack, ea ack");
    expect(run(5, "ba ack")).toBe("unknown");
    expect(run(7, "ba ack")).toBe("unresponsive");
  });

  it("with all others, only if the calls keep half their pace", () => {
    expect(after(10, BOTH).run(6, CALLS)).toBe("unresponsive");
    expect(after(10, BOTH).run(6, CALLS, 2_500)).toBe("unknown");
  });

  it("at any pace, if another still answers", () => {
    const { run } = after(10, "ab beat, ba ack, +500, ac beat, ca ack");
    expect(run(4, ONLY_B, 2_500)).toBe("unresponsive");
  });

  it("although it asks for votes", () => {
    expect(after(8, BOTH).run(6, `${ONLY_B}, ca MsgPreVote`)).toBe("unresponsive");
  });

  it.each(["ac beat", "ca ack"])("when its calls fail, until %s gets through", (event) => {
    const { run } = watch();
    expect(run(6, "ac beat refused")).toBe("unresponsive");
    expect(run(1, event)).toBe("unknown");
  });

  it("later, where answers are often left out", () => {
    const { run } = watch();
    for (let turn = 0; turn < 4; turn++) {
      run(1, "ab beat, +500, ac beat");
      run(4, "ab beat, ba ack, +500, ac beat, ca ack");
    }
    expect(run(6, CALLS)).toBe("unknown");
    expect(run(2, CALLS)).toBe("unresponsive");
  });

  it("also if its answers were not reported long ago", () => {
    const { run } = after(200, CALLS);
    run(300, BOTH);
    expect(run(10, CALLS)).toBe("unresponsive");
  });

  it("also if the leader was `unknown` for a moment", () => {
    const { run, report } = after(8, BOTH);
    report("a", "unknown");
    report("a", "leader");
    expect(run(6, CALLS)).toBe("unresponsive");
  });
});

describe("a member is only suspected", () => {
  it("if it never answered, after 2.5 s", () => {
    const { run } = watch();
    expect(run(5, ONLY_B, 500)).toBe("unknown");
    expect(run(1, ONLY_B, 500)).toBe("suspected");
  });

  it("if it missed three slow calls, and another has answered each by name", () => {
    const { run } = watch();
    expect(run(2, `${CALLS}, ba beat-reply`, 3_000)).toBe("unknown");
    expect(run(1, `${CALLS}, ba beat-reply`, 3_000)).toBe("weaklySuspected");
    expect(run(2, `${CALLS}, ba beat-reply`, 3_000)).toBe("suspected");
  });

  it("not so early if the replies are a sample, or may be requests", () => {
    const { run } = after(2, `${CALLS}, ba beat-reply`, 3_000);
    run(1, CALLS, 3_000);
    expect(run(1, `${CALLS}, ba beat-reply`, 3_000)).toBe("unknown");
    expect(watch().run(4, ONLY_B, 3_000)).toBe("unknown");
  });

  it("while the others still answer", () => {
    const { run } = watch("bcd");
    expect(run(8, "ba ack, da ack")).toBe("suspected");
    expect(run(6, CALLS)).toBe("unknown");
  });

  it("if it answered fewer than eight times", () => {
    expect(after(7, BOTH).run(20, ONLY_B)).toBe("suspected");
    expect(after(7, BOTH).run(20, CALLS)).toBe("unknown");
  });

  it("if it alone followed each call, as requests may, unless it is the only follower", () => {
    const { run, report, status } = after(20, `${CALLS}, ca put`);
    expect(run(20, CALLS)).toBe("suspected");
    report("b", "inactive");
    expect(status().kind).toBe("unresponsive");
  });
});

describe("a silence is forgotten", () => {
  it.each([
    ["c", "inactive", "follower"],
    ["a", "follower", "leader"],
  ])("when %s was %s", (uuid, between, state) => {
    const { run, report, status } = after(8, BOTH);
    run(6, ONLY_B);
    report(uuid, between);
    report(uuid, state);
    expect(status().kind).toBe("unknown");
  });

  it("when a list lacks the member", () => {
    const { failureDetector, status } = after(8, ONLY_B);
    failureDetector.read({ type: "state", nodes: [{ uuid: "a" }, { uuid: "b" }] }, 8_000);
    expect(status().kind).toBe("unknown");
  });

  it("when the cluster grows beyond 1,000 members", () => {
    const { report, status } = after(8, ONLY_B);
    for (let member = 4; member <= 1_000; member++) report(`n${member}`, "follower");
    expect(status().kind).toBe("suspected");
    report("n1001", "follower");
    expect(status().kind).toBe("unknown");
  });
});

describe("in a stream without calls", () => {
  const PAIR = "ba ack, ca ack";

  it("a member answers only beside another that is up and follows each call", () => {
    expect(after(1, "ba put").run(20, "ca put")).toBe("unknown");
    const { report, status } = after(8, PAIR);
    report("b", "inactive");
    expect(status().kind).toBe("unknown");
  });

  it("four rounds are too few to miss a member", () => {
    const { run } = watch("bcd");
    expect(run(4, "ba ack, da ack")).toBe("unknown");
    expect(run(1, "ba ack, da ack")).toBe("suspected");
  });

  it("a silence takes longer where answers are often left out", () => {
    const { run } = watch("bcde");
    run(10, "ba ack, da ack");
    run(1, "ea ack");

    for (let turn = 0; turn < 3; turn++) {
      run(3, PAIR);
      run(1, `${PAIR}, da ack, ea ack`);
    }

    run(1, "ca ack");
    expect(run(6, "ba ack")).toBe("unknown");
    expect(run(20, "ba ack")).toBe("unresponsive");
  });

  it("a silence begins after the member's last message of any kind", () => {
    const { run } = after(20, PAIR);
    run(1, "ba ack, ca put");
    expect(run(5, "ba ack")).toBe("unknown");
    expect(run(1, "ba ack")).toBe("unresponsive");
  });

  it("an alarm outlasts the others' answers", () => {
    const { run } = after(20, PAIR);
    run(1, "ca ack");
    run(7, "ba ack");
    expect(run(6, "ba put")).toBe("unresponsive");
  });
});

describe("a member's habits", () => {
  it("don't include the time in which it was unheard", () => {
    expect(after(20, ONLY_B).run(6, BOTH)).toBe("responding");
  });

  it("don't fade while its messages are few", () => {
    expect(after(8, BOTH, 30_000).run(3, CALLS, 30_000)).toBe("unresponsive");
  });

  it("don't fade within two minutes", () => {
    const { run } = after(1, BOTH);
    run(100, CALLS, 300);
    expect(run(290, "ac beat, ca ack", 300)).toBe("unknown");
  });

  it("keep their pace as they fade", () => {
    expect(after(130, BOTH).run(6, CALLS, 2_500)).toBe("unknown");
  });

  it("give an alarm by its rounds, where its calls give only a doubt", () => {
    const { run } = after(20, "ba ack, ca ack");
    run(1, "ca ack");
    expect(run(100, ONLY_B)).toBe("unresponsive");
  });
});

describe("a tracker", () => {
  it("outlasts repeated reports, and empty or partial lists", () => {
    const { failureDetector, report, status } = after(8, ONLY_B);
    report("c", "follower");
    report("d", "inactive");
    failureDetector.read({ type: "state", nodes: [] }, 8_000);
    failureDetector.read({ type: "state", nodes: [{ uuid: "a" }], partial: true }, 8_000);
    expect(status().kind).toBe("suspected");
  });

  it.each(["a", "c"])("says nothing once %s is deleted", (uuid) => {
    const { failureDetector, status } = after(8, ONLY_B);
    failureDetector.read({ type: "nodechange", action: "delete", node: { uuid } }, 8_000);
    expect(status().kind).toBe("unknown");
  });

  it("begins with a leadership, and with the members that are up", () => {
    const { run, report, status } = watch();
    report("b", "inactive");
    report("a", "follower");
    expect(run(8, BOTH)).toBe("unknown");
    report("a", "leader");
    expect(run(8, BOTH)).toBe("responding");
    expect(status("b").kind).toBe("unknown");
  });

  it("of a cluster that was too large begins again with the next list", () => {
    const { failureDetector, run, report } = watch();
    for (let member = 4; member <= 1_001; member++) report(`n${member}`, "follower");
    const nodes = [{ uuid: "a", state: "leader" }, { uuid: "b" }, { uuid: "c" }];
    failureDetector.read({ type: "state", nodes }, 0);
    expect(run(8, BOTH)).toBe("responding");
  });

  it.each([
    [6, "unknown"],
    [7, "responding"],
  ])("of 1,007 members, of which %i are deleted, finds a follower %s", (count, kind) => {
    const { failureDetector, run, report } = watch();
    for (let member = 4; member <= 1_007; member++) report(`n${member}`, "follower");

    for (let member = 4; member < 4 + count; member++) {
      failureDetector.read(
        { type: "nodechange", action: "delete", node: { uuid: `n${member}` } },
        0,
      );
    }

    expect(run(8, BOTH)).toBe(kind);
  });
});

it("failed calls take the whole 5 s if earlier ones arrived, even without answers", () => {
  const { run } = after(5, CALLS);
  expect(run(5, "ac beat refused")).toBe("unknown");
  expect(run(1, "ac beat refused")).toBe("unresponsive");
});

describe("where calls show only as they arrive, a member's second silence", () => {
  const WITHOUT_C = "ab beat, ba ack";
  const secondSilence = (stateInFirst: string) => {
    const { run, report } = after(2, BOTH);
    run(4, WITHOUT_C);
    report("c", stateInFirst);
    report("c", "follower");
    run(7, BOTH);
    return run(8, WITHOUT_C);
  };

  it("is not covered by its old answers", () => {
    expect(secondSilence("follower")).toBe("unknown");
  });

  it("is found if the first was reported, and so was no habit", () => {
    expect(secondSilence("unreachable")).toBe("unresponsive");
  });
});

describe("a node that is added without a state", () => {
  function watchAddition() {
    const watched = watch("b");
    watched.failureDetector.read({ type: "nodechange", action: "add", node: { uuid: "c" } }, 0);
    return watched;
  }

  it("owes no answer while nobody calls it", () => {
    expect(watchAddition().run(20, "ab heartbeat, ba heartbeat-reply")).toBe("unknown");
  });

  it("is tracked from the first call", () => {
    expect(watchAddition().run(20, BOTH)).toBe("responding");
    expect(watchAddition().run(20, ONLY_B)).toBe("suspected");
  });
});
