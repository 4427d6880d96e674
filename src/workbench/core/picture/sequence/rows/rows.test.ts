import { describe, expect, it } from "vitest";
import { createSequenceFixture } from "#tests/support/core/sequence-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { composeRows } from "./compose-rows.ts";
import { RowWindow, type RowsFocus } from "./row-window.ts";

const LIVE = { isFollowing: true, isLive: true, isPlaying: false };
const PAUSED = { ...LIVE, isLive: false };
const measure = (text: string, { size }: { size: number }): number => text.length * size * 0.6;

function cluster(width = 1_280) {
  const fixture = createSequenceFixture();
  fixture.connection(0, "open");
  fixture.state(0, { a: "leader", b: "follower", c: "follower" });
  const window = new RowWindow();
  const { matcher } = fixture.input(0, 1);
  type More = Parameters<typeof fixture.input>[2];

  const input = (more: More = {}) => {
    const kept = more.hiddenKinds ? {} : { matcher };
    return fixture.input(0, 1, {
      orientation: "down",
      size: { width, height: 520 },
      ...kept,
      ...more,
    });
  };

  const scene = (more?: More, focus: RowsFocus = LIVE) => {
    const shown = input(more);
    return composeRows(shown, { ...window.update(shown, focus), exporter: undefined, measure });
  };

  const words = (more?: More, focus?: RowsFocus) =>
    scene(more, focus).rows.map((row) => row.words.map(({ text }) => text).join(" | "));
  const say = (at: number, [source = "", target = ""]: string, details: string): void =>
    fixture.send(at, source, target, { details });

  const beat = (from: number, to: number, every: number, answering = "bc"): void => {
    for (let at = from; at < to; at += every) {
      for (const node of "bc") {
        say(at, `a${node}`, "heartbeat");
        if (answering.includes(node)) say(at, `${node}a`, "heartbeat-reply");
      }
    }
  };

  return { ...fixture, window, input, scene, words, say, beat };
}

describe("a request and its reply", () => {
  const kinds = [
    ["write", "write-reply", "write-reply"],
    ["heartbeat", "heartbeat-reply", "heartbeat-reply"],
    ["request-vote", "vote-granted", "granted"],
    ["RequestVote", "vote-denied", "refused"],
  ] as const;

  it.each(kinds)("are two rows with their true times, %s first", (request, reply, label) => {
    for (const delay of [1, 0, -1]) {
      const { say, scene, words } = cluster();
      if (delay < 0) say(100 + delay, "ba", reply);
      say(100, "ab", request);
      if (delay >= 0) say(100 + delay, "ba", reply);
      expect(words()).toEqual([request, label]);
      expect(scene().rows.map(({ time }) => Number(time.slice(-3)))).toEqual([100, 100 + delay]);
    }
  });

  it("stay in order when the next request follows at once", () => {
    const { say, words } = cluster();
    const sent = ["write", "write", "write-reply", "write-reply", "write", "write-reply"];
    for (const [at, kind] of sent.entries()) say(at, kind === "write" ? "ab" : "ba", kind);
    expect(words()).toEqual(sent);
  });
});

describe("a band", () => {
  it("stands for a pause over 500 ms, also while it lasts", () => {
    const { say, words, pass } = cluster();
    for (const at of [0, 500, 2_800]) say(at, "ab", "write");
    pass(7_000);
    const ended = "nothing reported for 2.3 s";
    const ongoing = "nothing reported for 4.0 s";
    expect(words()).toEqual(["write", "write", ended, "write", ongoing]);
  });

  it("claims no silence where messages are hidden, or nodes were reported", () => {
    const { say, beat, words, receive } = cluster();
    beat(0, 2_000, 100, "");
    say(2_000, "ab", "write");
    const node = { uuid: "b", raft: { term: 7 } };
    receive(3_000, { type: "nodechange", action: "update", node });
    say(4_000, "ab", "write");

    expect(words({ hiddenKinds: new Set(["heartbeat"]) })).toEqual([
      "2.0 s with messages not shown",
      "write",
      "no messages reported for 2.0 s",
      "write",
    ]);
  });

  it("tells a lost connection, however short, and dates no change that it hid", () => {
    const { connection, state, words } = cluster();
    connection(1_000, "lost");
    connection(1_200, "open");
    state(1_200, { a: "inactive", b: "follower", c: "follower" });
    expect(words()).toEqual([
      "nothing reported for 1.0 s",
      "no connection for 200 ms",
      "now inactive",
    ]);
  });
});

describe("routine traffic", () => {
  it.each([50, 1_000])("leaves a write in view, with a heartbeat every %i ms", (every) => {
    const { say, beat, words } = cluster();
    beat(0, 5_000, every);
    say(5_000, "ba", "write");
    beat(5_000, 35_000, every);
    const count = 60_000 / every;
    const calm = words().slice(words().indexOf("write") + 1);
    expect(calm).toEqual([expect.stringMatching(`^${count} heartbeats in .*, ${count} replies$`)]);
  });

  it("has one row and no band before other news, while slow heartbeats are on time", () => {
    const { say, beat, words } = cluster();
    beat(0, 6_000, 1_000);
    say(5_700, "ab", "write");
    beat(6_300, 9_000, 1_000);
    say(8_900, "ab", "write");
    expect(words().slice(-3)).toEqual(["write", "6 heartbeats in 2.0 s, 6 replies", "write"]);
  });

  it("doesn't take a short burst for a calm stretch", () => {
    const { say, beat, words } = cluster();
    say(0, "ab", "append-entries");
    say(0, "ba", "append-entries-reply");
    beat(0, 20_000, 100);
    const calm = "400 heartbeats in 19.9 s, 400 replies";
    expect(words()).toEqual(["append-entries", "append-entries-reply", calm]);
  });

  it("keeps its rows while each heartbeat to a crashed member is sent, and then fails", () => {
    const { say, words, ...fixture } = cluster();
    for (let at = 0; at < 60_000; at += 1_000) {
      say(at, "ab", "heartbeat");
      fixture.send(at, "a", "c", { id: `${at}` });
      fixture.send(at + 450 + (at % 3_000) / 10, "a", "c", { id: `${at}`, outcome: "refused" });
    }

    // The first round has rows of its own, since the interval isn't known yet.
    expect(words().slice(3)).toEqual([
      "59 heartbeats in 58.0 s",
      "59 heartbeats in 58.1 s, not delivered",
    ]);
  });

  it("begins new rows when a follower stops answering, and when it answers again", () => {
    const { beat, scene } = cluster();
    beat(0, 60_000, 500);
    beat(60_000, 120_000, 500, "b");
    beat(120_000, 180_000, 500);
    const rows = scene().rows.filter(({ arrows }) => arrows.length > 0);

    // Only while a follower is silent do the replies have a row, which shows who still answers.
    expect(rows.map(({ isReply, arrows }) => [isReply, arrows.length])).toEqual([
      [false, 2],
      [false, 2],
      [true, 1],
      [false, 2],
    ]);
  });

  it("hides neither a stall nor a follower that stopped answering", () => {
    const { beat, words, scene } = cluster();
    beat(0, 1_001, 100);
    beat(3_000, 4_000, 100);
    beat(4_000, 14_000, 100, "b");
    expect(words()[1]).toBe("nothing reported for 2.0 s");
    expect(scene().rows.map(({ arrows }) => arrows.length)).toEqual([2, 0, 2, 2, 2, 1]);
  });

  it("includes a flood of any kind, in which a rare message keeps its row", () => {
    const { say, words } = cluster();
    for (let at = 0; at < 2_001; at++) say(at, "ab", at === 1_000 ? "timeout-now" : "write");
    expect(words().slice(-3)).toEqual([
      "970 writes in 969 ms",
      "timeout-now",
      "1000 writes in 999 ms",
    ]);
  });
});

it.each([390, 1_280])("shows each role of one instant on its lane, %i pixels wide", (width) => {
  const { become, say, scene, words } = cluster(width);
  become(100, "b", "candidate");
  say(100, "cb", "vote-granted");
  become(100, "b", "leader");
  const { lanes, rows } = scene();
  expect(words()).toEqual(["candidate", "granted", "wins"]);

  expect(lanes[1]?.segments).toMatchObject([
    { status: "follower" },
    { status: "candidate", begin: rows[0]?.y },
    { status: "leader", begin: rows[2]?.y },
  ]);
});

describe("the rows in view", () => {
  it("stay where the viewer scrolled, and keys walk them in their order", () => {
    const { say, scene, window, input, eventLog } = cluster();
    say(0, "ba", "write-reply");
    for (let at = 0; at < 5_000; at += 100) say(at, "ab", "write");
    scene();
    expect(window.scroll(-10_000)).toBe(false);
    say(5_000, "ab", "write");
    expect(scene({}, { ...LIVE, isFollowing: false }).rows[0]?.time).toBe("00:00.000");
    const first = window.next(input(), 1, undefined);
    const second = window.next(input({ selectedEvent: first }), 1, undefined);
    const walked = [first, second].map((seq) => eventLog.eventAt(seq ?? -1)?.details);
    expect(walked).toEqual(["write", "write-reply"]);
  });

  it("follow the playhead through more rows than are kept", () => {
    const { say, scene } = cluster();
    for (let second = 0; second <= 12_000; second++) say(second * 1_000, "ab", "write");
    const lastAt = (at: number) =>
      scene({ playheadTime: instant(at) }, PAUSED).rows.findLast(({ isPale }) => !isPale)?.time;
    expect([10_800_000, 60_000, 11_400_000].map(lastAt)).toEqual([
      "3:00:00.000",
      "01:00.000",
      "3:10:00.000",
    ]);
  });

  it("forget what a cut removed", () => {
    const { say, words, eventLog } = cluster();
    say(100, "ab", "write");
    expect(words()).toEqual(["write"]);
    eventLog.cut(instant(50));
    say(100, "ab", "timeout-now");
    expect(words()).toEqual(["timeout-now"]);
  });
});

it.each(["heartbeat", "request-vote"])(
  "a %s that was sent and then failed has one row",
  (details) => {
    const { scene, words, ...fixture } = cluster();
    for (const id of "bc") fixture.send(10, "a", id, { details, id });
    expect(scene().rows.flatMap(({ arrows }) => arrows)).toHaveLength(2);
    fixture.send(20, "a", "b", { details, id: "b", outcome: "refused" });
    expect(words()).toEqual([details, `${details}, not delivered`]);
    expect(scene().rows[0]?.text).toContain("from a to c");
    expect(scene().rows.map(({ arrows }) => arrows[0]?.isLost)).toEqual([false, true]);
    fixture.send(30, "a", "c", { details, id: "another", outcome: "refused" });
    expect(words()[0]).toBe(details);
  },
);

it("an exporter's own heartbeats share a row, and its other words don't", () => {
  const { say, words } = cluster();
  for (let n = 0; n < 10; n++) say(n * 400, "ab", "tick");
  for (const edge of ["ba", "bc"]) say(3_700, edge, "election");
  expect(words().slice(-3)).toEqual(["7 × tick in 2.4 s", "election", "election"]);
});

it.each([390, 1_280])("marks a client's request on its member's lane, %i pixels wide", (width) => {
  const { eventLog, scene, words, composer, input } = cluster(width);
  const text = "client: write x = 7";
  const at = instant(0.5);
  eventLog.appendNote(at, { type: "request", at, node: "b", text, tone: "plain", sentence: text });
  const { rows, lanes } = scene();
  expect(words()).toEqual([text]);
  expect(rows).toMatchObject([{ clientX: lanes[1]?.position, text: `b, ${text}` }]);
  expect(composer.compose(input()).remarks.words).toMatchObject([{ text }]);
});
