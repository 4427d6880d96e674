import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, markStale, reduce } from "#viewer/core/cluster/index.ts";
import { type Message, type NodeReport, encode } from "#viewer/core/protocol/index.ts";
import { anyMessage } from "#tests/support/core/index.ts";
import { pattern, toldWin, winSource } from "#tests/support/core/wins.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import { createAppStore } from "./index.ts";
import { Inbox } from "./inbox.ts";
import { REFUSALS_LIMIT } from "#workbench/core/stream/stream-state/message-counts.ts";

function opened(capacity?: number) {
  const eventLog = createEventLog(capacity);
  const store = createAppStore();
  let arrivals = 0;

  const inbox = new Inbox({
    eventLog,
    store,
    onArrival: () => {
      arrivals += 1;
    },
    isLive: true,
  });

  let updates = 0;
  store.subscribe(() => {
    updates += 1;
  });

  const status = (type: "open" | "connecting" | "ended", at: number): void => {
    const attempt = { type: "connecting", at: instant(at), attempt: 1 } as const;
    inbox.onStatus(type === "connecting" ? attempt : { type, at: instant(at) });
  };

  return {
    eventLog,
    inbox,
    status,
    lost: (at: number): void => {
      const lost: SourceStatus = { type: "offline", at: instant(at), reason: "lost", attempt: 1 };
      inbox.onStatus(lost);
    },
    say: (at: number, message: Message): void =>
      inbox.onFrame({ at: instant(at), wire: encode(message, "go") }),
    wire: (at: number, wire: string): void => inbox.onFrame({ at: instant(at), wire }),
    publish: (now: number): number => inbox.publish(instant(now)),
    state: () => store.getState(),
    /** How many changes the store published since the last call. */
    updates: (): number => {
      const before = updates;
      updates = 0;
      return before;
    },
    arrivals: () => arrivals,
    notes: (): string[] => {
      const notes = [];
      for (let seq = eventLog.first; seq < eventLog.next; seq++) {
        const note = eventLog.noteAt(seq);
        if (note !== undefined) notes.push(note.sentence);
      }
      return notes;
    },
  };
}

function state(...nodes: readonly (NodeReport | string)[]): Message {
  const report = (uuid: string): NodeReport => ({ uuid, commonName: uuid, state: "follower" });
  return {
    type: "state",
    nodes: nodes.map((node) => (typeof node === "string" ? report(node) : node)),
  };
}

function update(uuid: string, state: string): Message {
  return { type: "nodechange", action: "update", node: { uuid, state } };
}

const BEAT: Message = { type: "event", source: "a", target: "b", details: "heartbeat" };

describe("publishing", () => {
  it("says that something arrived, and changes nothing until it is asked to", () => {
    const { say, updates, state: appState, arrivals, publish } = opened();
    say(10, state("a", "b"));
    say(11, BEAT);
    expect([arrivals(), updates(), appState().cluster.nodes.size]).toEqual([2, 0, 0]);
    publish(20);
    expect([updates(), appState().cluster.nodes.size, appState().version]).toEqual([1, 2, 3]);
  });

  it("updates the cluster in every frame, and the tables a few times a second", () => {
    const { say, updates, state: appState, publish } = opened();
    say(0, state("a"));
    publish(1);
    const { version, tableCluster } = appState();
    updates();

    for (let at = 16; at < 190; at += 16) {
      say(at, update("a", at % 32 === 0 ? "follower" : "candidate"));
      publish(at);
      expect(appState().cluster.nodes.get("a")?.role).toBe(
        at % 32 === 0 ? "follower" : "candidate",
      );
      expect([updates(), appState().version]).toEqual([1, version]);
      expect(appState().tableCluster).toBe(tableCluster);
    }

    publish(201);
    expect(appState().version).toBeGreaterThan(version);
    expect(appState().tableCluster).toBe(appState().cluster);
    expect(updates()).toBe(1);
  });

  it("changes nothing when nothing arrived since", () => {
    const { say, updates, publish } = opened();
    say(0, state("a", "b"));
    publish(1);
    say(10, BEAT);
    publish(20);
    updates();

    // The version is still owed, and not due: asking again is not news.
    for (let now = 30; now < 1_000; now += 16) expect(publish(now)).toBeLessThanOrEqual(1_000);
    expect(updates()).toBe(0);
    publish(1_002);
    expect(updates()).toBe(1);
  });

  it("asks for updates until all is published and the rate is 0, then rests", () => {
    const { say, state: appState, publish } = opened();
    for (let at = 0; at < 1_000; at += 10) say(at, BEAT);
    let now = 1_000;
    let rounds = 0;
    for (let again = publish(now); again !== Infinity; again = publish(now)) {
      expect(again).toBeGreaterThan(0);
      now += again;
      rounds += 1;
      if (rounds > 1_000) throw new Error("it never rests");
    }

    expect([appState().counts.rate, appState().version]).toEqual([0, 102]);
    // Once a second, for as long as it takes.
    expect(rounds).toBeLessThanOrEqual(Math.ceil((now - 1_000) / 1_000) + 1);
    expect(publish(now + 60_000)).toBe(Infinity);
  });
});

describe("what arrives", () => {
  it("is counted by type, and the refused by reason, newest first and bounded", () => {
    const { say, wire, state: appState, publish, inbox } = opened();
    say(0, state("a", "b"));
    wire(1, `[${encode(BEAT, "spec")},${encode(BEAT, "go")},{"type":"odd"}]`);
    for (let n = 0; n < 70; n++) wire(2 + n, `not JSON ${n}`);
    inbox.onRefusal(instant(90), { reason: "not-text", sentence: "Bytes.", excerpt: "00" }, 7);
    publish(300);
    const { counts, lastFrameAt, lastMessageAt } = appState();
    expect(counts).toMatchObject({ frames: 73, refused: 72, contradictions: 0 });
    expect(counts.messages).toEqual({ state: 1, nodechange: 0, event: 2 });
    expect(counts.refusedBy.get("not-json")).toBe(70);
    expect(counts.refusals).toHaveLength(REFUSALS_LIMIT);
    expect(counts.refusals.map(({ number }) => number)).toEqual(
      Array.from({ length: REFUSALS_LIMIT }, (_, n) => 72 - n),
    );
    expect(counts.refusals[0]).toMatchObject({ at: 90, reason: "not-text" });
    expect([lastFrameAt, lastMessageAt]).toEqual([90, 1]);
  });

  it("is refused after too many names, and the cluster goes on", { tags: "long" }, () => {
    const { say, state: appState, publish, eventLog } = opened();
    say(0, state("a", "b"));
    for (let n = 0; n < 65_540; n++) say(1, { ...BEAT, target: `node ${n}` });
    say(2, update("a", "leader"));
    publish(300);
    expect(eventLog.uuids.size).toBe(65_536);
    expect(appState().counts.refusedBy.get("too-many-names")).toBe(5);
    expect(appState().cluster.nodes.get("a")?.role).toBe("leader");
  });

  it("is measured in bytes as they came over the wire", () => {
    const { wire, state: appState, publish, inbox } = opened();
    wire(0, "abc");
    wire(1, "é€😀");
    inbox.onRefusal(instant(2), { reason: "not-text", sentence: "Bytes.", excerpt: "" }, 16);
    publish(300);
    expect(appState().counts).toMatchObject({ frames: 3, bytes: 3 + 9 + 16 });
  });

  it("names a node that begins to claim two roles, once", () => {
    const { say, state: appState, publish } = opened();
    say(0, state("a", "b"));
    for (let n = 1; n < 4; n++) say(n, update("a", "leader|follower"));
    publish(300);
    const [refusal] = appState().counts.refusals;
    expect([appState().counts.contradictions, appState().counts.refused]).toEqual([1, 1]);
    expect(refusal).toMatchObject({ at: 1, reason: "two-roles", excerpt: "a" });
    expect(refusal?.sentence).toContain("state of a claims more than one role");
  });

  it("becomes sentences, and a new leader is announced", () => {
    const { say, state: appState, publish, notes } = opened();
    say(0, state("a", "b"));
    say(1_000, update("a", "leader"));
    publish(1_000);
    expect(appState().announcement).toBe(toldWin("a", { shownBy: "change" }));
    say(1_100, update("a", "inactive"));
    say(1_200, update("b", "leader"));
    expect(publish(1_200)).toBeLessThanOrEqual(1_800);
    expect(appState().announcement).toBe(toldWin("a", { shownBy: "change" }));
    publish(3_000);
    expect(appState().announcement).toMatch(pattern`^${winSource("b", { shownBy: "change" })}`);
    expect(notes()).toContain("a went down, it was leader");
  });

  it("announces a member that is away or back, but not in place of a new leader", () => {
    const { say, state: appState, publish } = opened();
    say(0, state("a", "b", "c"));
    say(1_000, update("a", "leader"));
    publish(1_000);
    say(3_000, update("a", "unreachable"));
    publish(3_000);
    expect(appState().announcement).toMatch(/^a does not answer/);
    say(3_300, update("a", "leader"));
    say(3_400, update("c", "inactive"));
    publish(5_000);
    expect(appState().announcement).toBe("a answers again, as leader. c went down");
    say(8_000, update("c", "follower"));
    publish(8_000);
    expect(appState().announcement).toBe("c is back as follower");
  });

  it("is logged but not announced if it belongs to an abridged past", () => {
    const { say, state: appState, publish, notes } = opened();
    const silence = appState().announcement;
    const nodes = ["a", "b"].map((uuid) => ({ uuid, commonName: uuid, state: "follower" }));
    say(0, { type: "state", nodes, origin: { kind: "merged", abridged: true } });
    say(1_000, update("a", "leader"));
    say(2_000, state("a", "b"));
    publish(2_000);
    expect(notes()).toContain(toldWin("a", { shownBy: "change" }));
    expect(appState().announcement).toBe(silence);
    say(3_000, update("b", "leader"));
    publish(3_000);
    expect(appState().announcement).toMatch(pattern`^${winSource("b", { shownBy: "change" })}`);
  });

  it("as a flood keeps to its bounds and loses no change of state", { tags: "long" }, () => {
    const { wire, say, state: appState, publish, eventLog, inbox } = opened(4_096);
    say(0, state("a", "b"));
    const beat = encode(BEAT, "go");
    for (let n = 1; n <= 100_000; n++) {
      wire(n / 20, n % 10 === 0 ? "{" : beat);
      if (n % 1_000 === 0) say(n / 20, update("a", n % 2_000 === 0 ? "leader" : "candidate"));
      if (n % 333 === 0) publish(n / 20);
    }

    publish(6_000);
    expect(eventLog.next - eventLog.first).toBeGreaterThan(3_000);
    expect(inbox.journal.byteSize).toBeLessThan(eventLog.spareBytes);
    expect(appState().cluster.nodes.get("a")).toMatchObject({ role: "leader", changedAt: 5_000 });
    expect(appState().counts).toMatchObject({ frames: 100_101, refused: 10_000 });
    expect(appState().counts.messages).toEqual({ state: 1, nodechange: 100, event: 90_000 });
    expect(appState().counts.refusals).toHaveLength(REFUSALS_LIMIT);
  });
});

describe("a connection", () => {
  it("that comes back keeps the picture, stale, and takes the new state as a difference", () => {
    const { say, status, lost, state: appState, publish } = opened();
    status("connecting", 0);
    status("open", 10);
    say(20, state("a", "b", { uuid: "c", state: "leader" }));
    lost(1_000);
    publish(1_000);
    expect(appState().cluster.nodes.get("c")).toMatchObject({ role: "leader", isStale: false });
    status("connecting", 1_500);
    status("open", 2_000);
    publish(2_000);
    const nodes = [...appState().cluster.nodes.values()];

    expect(nodes.map(({ uuid, isStale }) => [uuid, isStale])).toEqual([
      ["a", true],
      ["b", true],
      ["c", true],
    ]);

    expect(appState()).toMatchObject({
      lastMessageAt: undefined,
      openedAt: 2_000,
      lastFrameAt: 20,
    });

    say(2_100, state("c", "a", "d"));
    publish(2_300);
    const after = [...appState().cluster.nodes.values()];

    expect(after.map(({ uuid, isStale, order }) => [uuid, isStale, order])).toEqual([
      ["a", false, 0],
      ["c", false, 2],
      ["d", false, 3],
    ]);

    expect(appState().counts.connections).toBe(2);
  });

  it("becomes sentences: opened, lost, found again, ended", () => {
    const { status, lost, notes } = opened();
    status("connecting", 0);
    status("open", 10);
    lost(20);
    status("connecting", 30);
    lost(40);
    status("open", 50);
    status("ended", 60);
    expect(notes()).toEqual(["Connected", "Connection lost", "Connected", "The stream ended"]);
  });
});

/** Only the page concludes that a leader which it never heard may have been lost before it came. */
function withoutFirstSight(cluster: Cluster) {
  const nodes = [...cluster.nodes].map(
    ([uuid, node]) => [uuid, { ...node, isFirstSight: undefined }] as const,
  );
  return { ...cluster, nodes: new Map(nodes) };
}

it(
  "has the same cluster as a plain fold, for any bursts and connections",
  { tags: "long" },
  async () => {
    const step = fc.oneof(
      { weight: 8, arbitrary: anyMessage },
      { weight: 1, arbitrary: fc.constant("reconnected" as const) },
      { weight: 3, arbitrary: fc.constant("published" as const) },
      { weight: 1, arbitrary: fc.constant("nonsense" as const) },
    );

    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const { say, wire, status, lost, state: appState, publish } = opened();
        status("open", 0);
        let plain = EMPTY_CLUSTER;
        for (const [at, what] of steps.entries()) {
          if (what === "published") {
            publish(at);
          } else if (what === "nonsense") {
            wire(at, '[{"type":"state","data":{"nodes":3}},1]');
          } else if (what === "reconnected") {
            lost(at);
            status("open", at);
            plain = markStale(plain);
          } else {
            say(at, what);
            plain = reduce(plain, what, instant(at));
          }
        }

        publish(1_000);
        expect(withoutFirstSight(appState().cluster)).toEqual(withoutFirstSight(plain));
      }),
      { numRuns: 300 },
    );
  },
);
