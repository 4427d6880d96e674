import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  arrowsOf,
  createPictureFixture,
  packetsOf,
  textsOf,
} from "#tests/support/core/picture-fixture.ts";
import { touches } from "../arrows/index.ts";
import { kindStyle, packetPath } from "../theme/index.ts";
import { type PictureInput, createSceneComposer } from "./compose-scene.ts";
import type { Flight } from "./flights.ts";
import { DIRECTIONS } from "./scene.ts";

function cluster(names = "abc") {
  const fixture = createPictureFixture(names.split(""));
  const composer = createSceneComposer(fixture.eventLog);
  const compose = (at: number, more?: Partial<PictureInput>) => composer(fixture.at(at, more));

  return {
    ...fixture,
    compose,
    arrowsAt: (...moment: Parameters<typeof compose>) => arrowsOf(compose(...moment).scene),
    textsAt: (...moment: Parameters<typeof compose>) => textsOf(compose(...moment).scene),
    call: (at: number, details = "heartbeat", delayMs = 1): void => {
      fixture.send(at, "a", "b", { details });
      fixture.send(at + delayMs, "b", "a", { details: `${details}-reply` });
    },
    /** Wakes up only when the scene asks for it, as the stage does after the last message. */
    flights: (): Flight[] => {
      const seen = new Map<number, Flight>();
      for (let at = 0; at < Infinity;) {
        const composed = compose(at);
        for (const flight of composed.flights()) seen.set(flight.seq, flight);
        at = Math.min(composed.nextChangeAt, at < fixture.eventLog.lastAt ? at + 30 : Infinity);
      }
      return [...seen.values()].toSorted((a, b) => a.seq - b.seq);
    },
  };
}

describe("an arrow", () => {
  it.each([
    [1, 2.5],
    [3, 3.5],
    [15, 5.5],
    [200, 7],
  ])("with %i messages a second is %d px wide, and its replies thin", (rate, width) => {
    const { call, arrowsAt } = cluster();
    for (let n = 0; n < 12 * rate; n++) call((n * 1_000) / rate);
    expect(arrowsAt(12_000)).toEqual([`a → b heartbeat ${width}`, "b ⇢ a heartbeat-reply 1.5"]);
  });

  it("shows the values that were the latest at that instant, but none during a flood", () => {
    const { send, textsAt } = cluster();
    for (let n = 0; n < 500; n++) {
      send(n * 10, "a", "b", { details: "heartbeat", sentDetails: `heartbeat ${n}` });
    }
    expect([5_000, 5_500, 85].flatMap((at) => textsAt(at))).toEqual([
      "heartbeat",
      "heartbeat 499",
      "heartbeat 8",
    ]);
  });

  it("turns grey after 10 s and goes after 60 s, with no frame in between", () => {
    const { send, compose, arrowsAt } = cluster();
    send(0, "a", "b");
    expect([700, 10_000, 60_000].map((at) => [arrowsAt(at), compose(at).nextChangeAt])).toEqual([
      [["a → b heartbeat 1.5"], 10_000],
      [["a → b unused"], 60_000],
      [[], Infinity],
    ]);
  });

  it("gets its colour back when time goes backwards, though no message lies in between", () => {
    const { send, arrowsAt } = cluster();
    send(0, "a", "b");
    expect(arrowsAt(20_000)).toEqual(["a → b unused"]);
    expect(arrowsAt(5_000)).toEqual(["a → b heartbeat 1.5"]);
  });

  it("turns grey at once when one of its nodes goes down, unless it is used again", () => {
    const { call, send, become, arrowsAt } = cluster();
    call(0);
    become(500, "a", "inactive");
    expect(arrowsAt(500)).toEqual(["a → b unused", "b ⇢ a unused"]);
    send(2_000, "b", "a", { details: "append-entries" });
    expect(arrowsAt(2_000)).toEqual(["b → a append-entries 2"]);
  });

  it("of a dead leader goes within a moment, with the refused replies, and stays away", () => {
    const { call, send, become, arrowsAt, textsAt } = cluster();
    call(0);
    send(900, "a", "b", { details: "append-entries" });
    for (const at of [700, 800, 900]) send(at + 200, "a", "c", { outcome: "dropped" });
    become(1_200, "a", "inactive");

    for (const at of [1_300, 1_400, 1_500]) {
      send(at, "b", "a", { details: "heartbeat-reply", outcome: "refused" });
    }

    expect(arrowsAt(1_600)).toEqual(expect.arrayContaining(["b ⇢ a lost", "a → c lost"]));
    expect([arrowsAt(2_500), textsAt(2_500)]).toEqual([[], []]);
    become(5_000, "a", "follower");
    expect(arrowsAt(5_000)).toEqual([]);
  });

  it("has the commonest kind that is not hidden", () => {
    const { send, arrowsAt } = cluster();
    for (let n = 0; n < 10; n++) send(n, "a", "b", n % 3 ? { details: "append-entries" } : {});
    expect(arrowsAt(10)).toEqual(["a → b append-entries 2.5"]);
    const without = (...kinds: string[]) => arrowsAt(10, { hiddenKinds: new Set(kinds) });
    expect(without("append-entries")).toEqual(["a → b heartbeat 2"]);
    expect(without("append-entries", "heartbeat")).toEqual([]);
  });

  it.each(["dropped", "refused"] as const)("ends in a cross while messages are %s", (outcome) => {
    const { send, compose, arrowsAt } = cluster();
    for (let n = 0; n < 5; n++) send(n * 1_000, "a", "b", n % 4 ? { outcome } : {});
    expect(arrowsAt(3_400)).toEqual(["a → b lost"]);
    expect(compose(3_400).scene).toMatchObject({ plates: [{ text: "" }], crosses: [] });
    expect(arrowsAt(4_000)).toEqual(["a → b heartbeat 2"]);
  });

  it.each([1, 600])("keeps its cross if each failure is reported %i ms after the send", (late) => {
    const { send, compose, arrowsAt } = cluster();
    for (let n = 0; n < 7; n++) {
      send(n * 1_000, "a", "b", { id: `${n}` });
      if (n < 5) send(n * 1_000 + late, "a", "b", { id: `${n}`, outcome: "refused" });
    }

    send(7_000, "a", "b");
    for (const at of [2_000, 2_700, 3_000, 4_700]) expect(arrowsAt(at)).toEqual(["a → b lost"]);

    // The last failure has landed, and the message that was sent since gets no packet.
    expect(compose(3_999 + late).scene.packets.count).toBe(0);
    expect(arrowsAt(7_000)[0]).toContain("a → b heartbeat");
  });

  it.each([50, 100, 500, 1_000, 2_000])("is not repainted for heartbeats every %i ms", (period) => {
    const { call, compose } = cluster();
    for (let n = 0; n * period < 25_000; n++) call(n * period + (n % 7));
    for (let n = 0; n * period < 25_000; n++) {
      const { backdropChanged } = compose(n * period + 10);
      if (n * period > 10_000) expect(backdropChanged).toBe(false);
    }
  });

  it("is labelled in a picture that stands still, and at a node under the pointer", () => {
    const { call, textsAt } = cluster();
    call(0);
    expect(textsAt(5)).toEqual([]);
    expect(textsAt(5, { standsStill: true })).toEqual(["heartbeat", "heartbeat-reply"]);
    expect(textsAt(5, { hovered: "b" })).toEqual(["heartbeat", "heartbeat-reply"]);
    expect(textsAt(5, { hovered: "c" })).toEqual([]);
  });

  it("is drawn only for rare events and the selected node beyond 15 nodes", () => {
    const { send, arrowsAt } = cluster("abcdefghijklmnop");
    for (const target of "bcd") send(0, "a", target);
    send(0, "e", "a", { details: "write" });
    expect(arrowsAt(5)).toEqual(["e → a write 2.5"]);
    expect(arrowsAt(5, { selected: "c" })).toEqual(["a → c heartbeat 1.5", "e → a write 2.5"]);
  });
});

describe("an exporter's own words", () => {
  /** a leads until 6 s, and then answers the candidate c. */
  function election() {
    const fixture = cluster("abcde");
    const { send, become } = fixture;
    become(0, "a", "leader");

    for (let at = 0; at < 6_000; at += 1_000) {
      for (const peer of "bcde") send(at, "a", peer, { details: "AppendEntries" });
      for (const peer of "bcde") send(at + 1, peer, "a", { details: "ack" });
    }

    const calm = fixture.textsAt(5_500);
    become(6_000, "a", "follower");
    send(6_010, "b", "a", { details: "ack" });
    become(6_500, "c", "candidate");
    for (const peer of "abde") send(6_500, "c", peer, { details: "election" });
    for (const peer of "abde") send(6_510, peer, "c", { details: "vote" });

    return { ...fixture, calm };
  }

  it("have one label each, on or right beside an arrow of that word", () => {
    const { calm, compose } = election();
    expect(calm.toSorted()).toEqual(["AppendEntries", "ack"]);
    const { scene } = compose(8_000);
    expect(textsOf(scene).filter((text) => text === "election")).toHaveLength(1);
    expect(textsOf(scene).filter((text) => text === "vote").length).toBeGreaterThan(1);

    for (const { text, box } of scene.plates) {
      expect(scene.arrows.some(({ kind, curve }) => kind === text && touches(curve, box, 6))).toBe(
        true,
      );
    }
  });

  it("keep their looks at any instant, and whatever comes later", () => {
    const { compose, send } = election();
    const stylesAt = (at: number) =>
      ["AppendEntries", "ack", "election", "vote"].map((word) =>
        kindStyle(compose(at).scene.lookOf(word)),
      );

    const styles = stylesAt(8_000);
    expect(styles[0]).toEqual(kindStyle("append-entries"));
    expect(new Set(styles.flatMap(({ shape, color }) => [shape, color.light])).size).toBe(8);
    for (const details of "123456") send(9_000, "a", "b", { details });
    expect([stylesAt(9_000), stylesAt(0)]).toEqual([styles, styles]);
  });

  it("replace a deposed leader's arrows within 3 s, also on the edges that it still uses", () => {
    const { arrowsAt } = election();
    for (const at of [9_000, 12_000]) expect(arrowsAt(at).join()).not.toMatch(/Append|ack/);
    expect(arrowsAt(16_100)).toHaveLength(8);
  });
});

describe("a rare event", () => {
  it("colours its arrow and shows its text for 3 s", () => {
    const { send, arrowsAt, textsAt } = cluster();
    for (let n = 0; n < 3; n++) send(n, "a", "b");
    send(1_000, "a", "b", { details: "write" });
    expect([arrowsAt(3_999), textsAt(3_999)]).toEqual([["a → b write 2.5"], ["write"]]);
    expect([arrowsAt(4_000), textsAt(4_000)]).toEqual([["a → b heartbeat 2"], []]);
  });

  it("has a text that came at most three times in 10 s", () => {
    const { send, textsAt } = cluster();
    const times = [0, 100, 200, 300, 10_150];
    for (const at of times) send(at, "a", "b", { details: "write" });
    expect(times.map((at) => textsAt(at).length)).toEqual([1, 1, 1, 0, 1]);
  });

  it("is one of at most three with a text, of at most 28 characters", () => {
    const { send, textsAt } = cluster("abcde");
    // These take the looks, and so the labels, of the exporter's own words.
    for (const details of "123456") send(0, "a", "a", { details });
    for (const [source = "", target = ""] of ["ab", "bc", "ed", "be"]) {
      send(5_000, source, target, { details: target.repeat(99) });
    }
    expect(textsAt(5_005)).toEqual(["c", "d", "e"].map((letter) => `${letter.repeat(27)}…`));
  });

  it.each(["write", "vote-granted"])("flies in a flood: %s", (details) => {
    const { send, compose } = cluster();
    for (let n = 0; n < 3_000; n++) send(n / 30, "a", "b", n === 1_001 ? { details } : {});
    expect(packetsOf(compose(200).scene).filter((line) => line.startsWith(details))).toHaveLength(
      1,
    );
  });
});

it.each(["write-request", "any text"])(
  "the packet of %s points down on its way down",
  (details) => {
    const { send, layout, compose } = cluster("ab");
    layout.pin("a", { x: 0, y: -200 });
    layout.pin("b", { x: 0, y: 200 });
    send(0, "a", "b", { details });
    const angle = ((compose(300).scene.packets.direction[0] ?? 0) / DIRECTIONS) * 2 * Math.PI;
    expect(packetPath(kindStyle(compose(300).scene.lookOf(details)).shape, 10, angle)).toMatch(
      /^M0 1\dL/,
    );
  },
);

describe("causal order", () => {
  it("lets no packet leave before the preceding one in the other direction has landed", async () => {
    const sent = fc.tuple(fc.nat(400), fc.boolean(), fc.constantFrom("ping", "ack", "ping-reply"));
    await fc.assert(
      fc.property(fc.array(sent, { maxLength: 12 }), (events) => {
        const { send, flights } = cluster("ab");
        let at = 0;
        for (const [pause, isBack, details] of events) {
          at += pause;
          send(at, isBack ? "b" : "a", isBack ? "a" : "b", { details });
        }

        const flown = flights();
        for (const [i, { startsAt, durationMs, direction }] of flown.entries()) {
          expect(durationMs >= 200 && durationMs <= 600).toBe(true);
          for (const earlier of flown.slice(0, i).filter((each) => each.direction !== direction)) {
            expect(startsAt).toBeGreaterThanOrEqual(earlier.startsAt + earlier.durationMs - 1e-6);
          }
        }
      }),
      { numRuns: 30 },
    );
  });

  it("leaves out whole exchanges that are over 1.5 s late, but no vote and no rare event", () => {
    const { call, flights, eventLog } = cluster();
    for (let at = 0; at < 3_000; at += 50) call(at);
    for (let n = 0; n < 5; n++) call(3_000 + 2 * n, "request-vote");
    call(3_020, "write");
    const flown = flights();
    const of = (kind: string) => flown.filter((flight) => flight.kind === kind);
    for (const { seq, startsAt } of of("heartbeat")) {
      expect(startsAt - (eventLog.eventAt(seq)?.at ?? 0)).toBeLessThanOrEqual(1_500);
    }

    expect(of("heartbeat-reply").map(({ seq }) => seq - 1)).toEqual(
      of("heartbeat").map(({ seq }) => seq),
    );
    const kinds = ["request-vote", "request-vote-reply", "write", "write-reply"];
    expect(kinds.map((kind) => of(kind).length)).toEqual([5, 5, 1, 1]);
  });

  it("hurries routine calls once a reply has had to wait, but not a rare one", () => {
    const { call, flights } = cluster();
    for (const [n, details] of ["heartbeat", "heartbeat", "write"].entries()) {
      call(n * 1_000, details, 0);
    }
    expect(flights().map(({ durationMs }) => durationMs)).toEqual([600, 200, 250, 200, 600, 400]);
  });

  it("holds for a reply that is lost, and for a call that is timed", () => {
    const { send, flights } = cluster();
    send(0, "a", "b");
    send(1, "b", "a", { details: "heartbeat-reply", outcome: "dropped" });
    send(900, "a", "c", { latencyMs: 2 });
    send(902, "c", "a", { details: "heartbeat-reply", latencyMs: 2 });
    expect(flights().map(({ startsAt }) => startsAt)).toEqual([0, 600, 900, 934]);
  });
});

it.each([0, 400])(
  "drops a heartbeat that is reported %i ms after its leader stepped down",
  (ms) => {
    const { become, send, arrowsAt } = cluster();
    become(0, "a", "leader");
    send(4_000, "a", "b");
    become(5_000, "a", "follower");
    send(5_000 + ms, "a", "b");
    expect(arrowsAt(6_500)).toEqual([]);
  },
);

it.each([500, 800])("labels the votes of an election in one size, %i pixels wide", (width) => {
  const { layout, send, compose } = cluster("abcdefg");
  const size = { width, height: 500 };
  layout.resize(size);
  for (const voter of "dcb") send(0, "a", voter, { details: "request-vote" });
  for (const voter of "dcb") send(1, voter, "a", { details: "vote-granted" });
  const { plates } = compose(1_500, { size }).scene;
  const heights = plates.filter(({ text }) => text.includes("granted")).map(({ height }) => height);
  expect(heights.length).toBeGreaterThan(1);
  expect(new Set(heights).size).toBe(1);
});
