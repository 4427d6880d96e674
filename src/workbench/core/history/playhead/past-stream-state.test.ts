/** An earlier stream state is rebuilt from a journal that may keep few of its frames. */
import * as fc from "fast-check";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { SharedMemory } from "../../stream/journal/journal.ts";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { Journal } from "../../stream/journal/index.ts";
import { StreamState } from "../../stream/stream-state/index.ts";
import { type DecodeResult, decode, encode } from "#viewer/core/protocol/index.ts";
import { anyMessage } from "#tests/support/core/index.ts";
import { PastStreamState } from "./past-stream-state.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

/** A frame, or a new status of the connection. */
interface Received {
  readonly at: number;
  readonly wire: string;
}

interface Live {
  readonly streamState: StreamState;
  readonly journal: Journal;
  readonly memory: { spareBytes: number } & SharedMemory;
}

function createLive(spareBytes: number): Live {
  const memory = { spareBytes, from: -Infinity as Instant, forgetBefore: () => undefined };
  const streamState = new StreamState();
  return { streamState, memory, journal: new Journal(streamState, memory) };
}

/** As the inbox does. */
function receive({ streamState, journal }: Live, { at: time, wire }: Received): void {
  const at = instant(time);
  if (wire === "open" || wire === "lost") {
    const status = { type: wire, at };
    streamState.setStatus(status);
    journal.addStatus(status);
    return;
  }

  streamState.onFrame(at, wire.length);
  let events = 0;
  const others: DecodeResult[] = [];
  const decoded = decode(wire);
  for (const one of decoded) {
    if (one.ok && one.value.type === "event" && streamState.saysNothingNew(one.value, at)) {
      streamState.messageCounts.addMessage("event");
      events += 1;
    } else {
      streamState.apply(one, at);
      others.push(one);
    }
  }

  const isUnderstood = decoded.some(({ ok }) => ok);
  if (isUnderstood) streamState.onMessage(at);
  journal.addFrame(at, wire.length, events, others, isUnderstood);
}

function summaryOf({
  cluster,
  status,
  lastFrameAt,
  lastMessageAt,
  connections,
  messageCounts,
  pace,
}: StreamState) {
  // The rate is an average, and depends on when it was asked for.
  const { rate: _, ...counts } = messageCounts.snapshot(
    lastFrameAt ?? instant(0),
    cluster.nodes.values(),
  );

  return {
    cluster,
    status,
    lastFrameAt: lastFrameAt,
    lastMessageAt: lastMessageAt,
    connections,
    counts,
    usual: pace.usualInterval,
  };
}

const STATES = ["leader", "follower", "candidate", "inactive|leader"];
const EVENT = encode({ type: "event", source: "a", target: "b", details: "heartbeat" });

function report(n: number, uuid = `${"abc"[n % 3]}`) {
  // Some report their commit index, and fractions of a number are numbers, too.
  const raft = { term: 3 + (n >> 9), commitIndex: n % 5 === 0 ? n / 8 : n };
  return { uuid, commonName: `node-${uuid}`, state: STATES[(n >> 7) % 4] ?? "", raft };
}

const facts = (n: number): string =>
  encode({ type: "nodechange", action: "update", node: report(n) });

/** The n-th frame of each kind that clusters send for hours. */
const STREAMS = {
  event: () => EVENT,
  facts,
  state: (n: number) =>
    encode({ type: "state", nodes: ["a", "b", "c"].map((uuid) => report(n >> 3, uuid)) }),
  batch: (n: number) => `[${[EVENT, EVENT, ...(n % 4 === 0 ? [facts(n)] : [])].join()}]`,
  refusal: (n: number) => `{ no JSON ${n}`,
  rename: (n: number) =>
    encode({
      type: "nodechange",
      action: "update",
      node: {
        uuid: "a",
        commonName: `${n}${"x".repeat(5_000)}`,
        state: `${"y".repeat(5_000)}|leader`,
      },
    }),
  ghost: (n: number) =>
    encode({ type: "event", source: "a", target: `ghost-${n % 9}`, details: `${n}`, id: `${n}` }),
  connection: (n: number) => (n % 2 === 0 ? "lost" : "open"),
} satisfies Record<string, (n: number) => string>;

type Act =
  | {
      readonly type: "receive";
      readonly stream: keyof typeof STREAMS;
      readonly count: number;
      readonly interval: number;
    }
  | { readonly type: "message"; readonly wire: string }
  | { readonly type: "limit"; readonly bytes: number }
  | { readonly type: "cut" | "look"; readonly part: number };

const part = fc.double({ min: 0, max: 1, noNaN: true });
const act: fc.Arbitrary<Act> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      type: fc.constant("receive" as const),
      stream: fc.constantFrom("event", "facts", "facts", "state", "batch", "refusal", "ghost"),
      count: fc.integer({ min: 1, max: 900 }),
      interval: fc.constantFrom(0, 1, 0.1, 7 / 3),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant("receive" as const),
      stream: fc.constantFrom("connection", "rename"),
      count: fc.constantFrom(1, 1, 2, 90),
      interval: fc.constantFrom(0, 2),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constant("message" as const),
      wire: anyMessage.map((message) => encode(message)),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      type: fc.constant("limit" as const),
      bytes: fc.constantFrom(0, 30_000, 200_000, 4_000_000),
    }),
  },
  { weight: 1, arbitrary: fc.record({ type: fc.constant("cut" as const), part }) },
  { weight: 6, arbitrary: fc.record({ type: fc.constant("look" as const), part }) },
);

describe("the observer's state at an earlier instant", () => {
  it(
    "is a fresh fold up to there, for any mix of frames, however little is kept",
    { tags: "long" },
    async () => {
      await fc.assert(
        fc.property(fc.array(act, { minLength: 1, maxLength: 24 }), (acts) => {
          const live = createLive(30_000);
          const past = new PastStreamState(live.journal);
          let received: Received[] = [];
          let now = 0;

          const receiveNow = (wire: string): void => {
            received.push({ at: now, wire });
            receive(live, { at: now, wire });
          };

          const foldTo = (at: number): StreamState => {
            const fresh = createLive(Infinity);
            for (const one of received) if (one.at <= at) receive(fresh, one);
            return fresh.streamState;
          };

          const instantAt = (share: number): number => past.from + (now - past.from) * share;
          for (const one of acts) {
            if (one.type === "receive") {
              for (let n = 0; n < one.count; n += 1) {
                now += one.interval;
                receiveNow(STREAMS[one.stream](received.length));
              }
            } else if (one.type === "message") {
              receiveNow(one.wire);
            } else if (one.type === "limit") {
              live.memory.spareBytes = one.bytes;
              live.journal.enforceLimit();
            } else if (one.type === "cut") {
              now = instantAt(one.part);
              received = received.filter(({ at }) => at <= now);
              live.streamState.copyFrom(past.at(instant(now)).copy());
              live.journal.cut(instant(now));
            } else {
              const at = instantAt(one.part);
              expect(summaryOf(past.at(instant(at)))).toEqual(summaryOf(foldTo(at)));
            }
          }

          expect(summaryOf(past.at(instant(now)))).toEqual(summaryOf(live.streamState));
        }),
        { numRuns: shortOrLong(12, 60) },
      );
    },
  );
});

describe("a journal", () => {
  it.each(Object.keys(STREAMS) as (keyof typeof STREAMS)[])(
    "stays within its limit, and uses most of it: %s",
    { tags: "long" },
    (stream) => {
      const live = createLive(400_000);
      let most = 0;
      for (let n = 0; live.journal.segments[0]?.at === 0; n += 1) {
        receive(live, { at: n + 1, wire: STREAMS[stream](n) });
        most = Math.max(most, live.journal.byteSize);
      }
      expect(most).toBeLessThan(400_000);
      expect(live.journal.byteSize).toBeGreaterThan(200_000);
    },
  );

  it("needs few bytes for facts that change all the time", { tags: "long" }, () => {
    const live = createLive(Infinity);
    receive(live, { at: 0, wire: STREAMS.state(0) });
    const before = live.journal.byteSize;
    for (let n = 1; n <= 20_000; n += 1) {
      const node = {
        uuid: `${"abc"[n % 3]}`,
        state: "follower",
        raft: { term: 3, commitIndex: n },
      };
      receive(live, { at: n * 100, wire: encode({ type: "nodechange", action: "update", node }) });
    }

    expect((live.journal.byteSize - before) / 20_000).toBeLessThan(25);
  });

  it("does not grow by cuts at one instant", () => {
    const live = createLive(Infinity);
    for (let at = 0; at < 100; at += 1) receive(live, { at, wire: STREAMS.facts(at) });
    const before = live.journal.segments.length;
    for (let n = 0; n < 50; n += 1) {
      live.journal.cut(instant(60));
      live.journal.cut(instant(60));
      // The state after a fork.
      receive(live, { at: 60, wire: STREAMS.state(n) });
    }

    expect(live.journal.segments.length).toBeLessThanOrEqual(before + 1);
  });
});

describe("the cluster in the course of an instant", () => {
  const reportOf = (uuid: string, state: string): string =>
    encode({ type: "nodechange", action: "update", node: { uuid, state } });
  const rolesIn = ({ nodes }: StreamState["cluster"]): string =>
    Array.from(nodes.values(), ({ role }) => role).join();

  function createFollowers(): Live {
    const live = createLive(Infinity);
    const nodes = ["a", "b"].map((uuid) => ({ uuid, state: "follower" }));
    receive(live, { at: 1, wire: encode({ type: "state", nodes }) });
    return live;
  }

  it("has as many changes as are asked for, also of a frame that comes after the first question", () => {
    const live = createFollowers();
    const past = new PastStreamState(live.journal);
    const rolesAfter = (changes: number) => rolesIn(past.clusterDuring(instant(2), changes));
    receive(live, { at: 2, wire: `[${reportOf("a", "candidate")},${reportOf("b", "candidate")}]` });
    expect([1, 0, 2].map(rolesAfter)).toEqual([
      "candidate,follower",
      "follower,follower",
      "candidate,candidate",
    ]);

    receive(live, { at: 2, wire: reportOf("a", "follower") });
    expect([2, 3].map(rolesAfter)).toEqual(["candidate,candidate", "follower,candidate"]);
    expect(summaryOf(past.at(instant(2)))).toEqual(summaryOf(live.streamState));
  });

  it("applies each message once, while the instants go forwards", () => {
    const live = createFollowers();
    const times = Array.from({ length: 50 }, (_, n) => instant(n + 2));
    const wire = `[${reportOf("a", "candidate")},${reportOf("a", "follower")}]`;
    for (const at of times) receive(live, { at, wire });

    const apply = vi.spyOn(StreamState.prototype, "apply");
    onTestFinished(() => apply.mockRestore());
    const past = new PastStreamState(live.journal);
    for (const at of times) {
      expect(rolesIn(past.clusterDuring(at, 0))).toBe("follower,follower");
      expect(rolesIn(past.clusterDuring(at, 1))).toBe("candidate,follower");
      expect(rolesIn(past.at(at).cluster)).toBe("follower,follower");
    }
    expect(apply).toHaveBeenCalledTimes(1 + 2 * times.length);
  });
});
