/**
 * The picture and every figure at an instant, after any walk of the playhead, are those of a fresh
 * fold up to that instant.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { anyMessage, captureFrames, seededRandom } from "#tests/support/core/index.ts";
import type { Playhead, Session } from "../store/index.ts";
import { MEMORY_PER_RECORD } from "#viewer/core/event-log/index.ts";
import { openPlayhead } from "./past-playhead.ts";
import { createPictureSummary, summarizeFigures } from "#tests/support/app/fake-viewer.ts";
import {
  type ReceivedText,
  type SessionFixture,
  createSessionFixture,
} from "#tests/support/app/session-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

/** What there is to see when no more than this has come. */
function fresh(script: readonly ReceivedText[], at: number, capacity?: number) {
  const other = createSessionFixture(capacity);
  for (const came of script) if (came.at <= at) other.receive(came);
  other.pass(at);
  other.publish();
  return {
    figures: summarizeFigures(other.store, other.eventLog, instant(at)),
    picture: createPictureSummary(other.eventLog)(other.store, instant(at)),
  };
}

/**
 * Without what is counted from where memory begins, which was elsewhere then, and without the
 * picture and the last use of an edge: these come from messages that may be forgotten.
 */
function ofAnInstant({ figures: all }: ReturnType<typeof fresh>) {
  const {
    incidents: _,
    figures: _figures,
    leaderships: _leaderships,
    plots: _plots,
    ...rest
  } = all;
  return { ...rest, edges: rest.edges.map(([ends, count]) => [ends, count]) };
}

type Move = (playhead: Playhead, clock: { time: number }, to: number) => void;

const MOVES: readonly Move[] = [
  (playhead, _, to) => playhead.seek(instant(to)),
  (playhead) => void playhead.step(1, "message"),
  (playhead) => void playhead.step(-1, "message"),
  (playhead) => void playhead.step(1, "change"),
  (playhead) => void playhead.step(-1, "change"),
  (playhead, clock, to) => {
    playhead.setSpeed(0.5);
    playhead.play();
    clock.time += to % 700;
  },
  (playhead, clock, to) => {
    playhead.setSpeed(-2);
    playhead.play();
    clock.time += to % 300;
  },
  (playhead, clock, to) => {
    playhead.setSpeed(1);
    playhead.setLoop({ from: instant(to / 2), to: instant(to) });
    playhead.play();
    clock.time += LOOPED_MS;
    playhead.publish(clock.time);
    playhead.setLoop(undefined);
  },
];

const LOOPED_MS = 150;
const BEAT = encode({ type: "event", source: "a", target: "b", details: "heartbeat" });

const message = fc
  .tuple(anyMessage, fc.constantFrom("go", "spec"))
  .map(([m, d]) => encode(m, d as "go"));
const step = fc.oneof(
  { weight: 12, arbitrary: message },
  { weight: 1, arbitrary: fc.array(message, { maxLength: 4 }).map((all) => `[${all.join()}]`) },
  { weight: 1, arbitrary: fc.constantFrom("lost", "open", "no JSON", "{}") },
);
const script = fc
  .array(fc.tuple(fc.nat(400), step), { minLength: 1, maxLength: 60 })
  .map((steps) => {
    let at = 0;
    return steps.map(([since, wire]): ReceivedText => {
      at += since;
      return { at, wire };
    });
  });
const walk = fc.array(
  fc.tuple(fc.nat(MOVES.length - 1), fc.double({ min: 0, max: 1, noNaN: true })),
  {
    minLength: 1,
    maxLength: 12,
  },
);

function walked(
  source: SessionFixture,
  script: readonly ReceivedText[],
  moves: readonly (readonly [number, number])[],
  capacity?: number,
  of: (seen: ReturnType<typeof fresh>) => unknown = (seen) => seen,
) {
  const clock = { time: 0 };
  const end = script.at(-1)?.at ?? 0;
  openPlayhead(source.store, { now: () => clock.time });
  let look: { of: Session; at: ReturnType<typeof createPictureSummary> } | undefined;
  for (const [move, part] of moves) {
    const playhead = openPlayhead(source.store, { now: () => clock.time });
    if (playhead === undefined) throw new Error("nothing is open");

    const to = Math.round(part * end);
    MOVES[move]?.(playhead, clock, to);

    // What is listed is listed a few times a second: that time has passed.
    clock.time += 1e-9;
    playhead.publish(clock.time);
    playhead.pause();
    const { session } = source.store.getState();

    // It may have caught up with the present, which is another session.
    if (session?.playhead === undefined) continue;
    const at = session.playheadTime();

    // As the stage does: one for a session, and another one for another.
    if (look?.of !== session) look = { of: session, at: createPictureSummary(session.eventLog) };
    const seen = {
      figures: summarizeFigures(source.store, session.eventLog, at),
      picture: look.at(source.store, at),
    };

    expect(of(seen)).toEqual(of(fresh(script, at, capacity)));
  }
}

describe("what is seen after any walk through time", () => {
  it("is what a fresh fold up to there shows, for any stream", { tags: "long" }, async () => {
    await fc.assert(
      fc.property(script, walk, (came, moves) => {
        const source = createSessionFixture();
        for (const one of came) source.receive(one);
        source.publish();
        walked(source, came, moves);
      }),
      { numRuns: shortOrLong(20, 100) },
    );
  });

  it("and for the capture of a real cluster", { tags: "long" }, async () => {
    const came = captureFrames().map(({ at, wire }) => ({ at, wire }));
    await fc.assert(
      fc.property(walk, (moves) => {
        const source = createSessionFixture();
        for (const one of came) source.receive(one);
        source.publish();
        walked(source, came, moves);
      }),
      { numRuns: shortOrLong(2, 12) },
    );
  });

  it("and across all that is kept whole now and then, of a long stream", { tags: "long" }, () => {
    const names = ["a", "b", "c", "d"];
    const random = seededRandom(7);

    const came: ReceivedText[] = Array.from({ length: 12_000 }, (_, n) => {
      const at = n * 3;
      const source = random.oneOf(names);
      const target = random.oneOf(names);
      const state = random.oneOf(["leader", "follower", "candidate"]);
      if (n % 1_500 === 1_499) return { at, wire: n % 2_000 > 1_000 ? "lost" : "open" };

      const wire =
        n % 9 === 0
          ? encode({ type: "nodechange", action: "update", node: { uuid: source, state } })
          : encode({ type: "event", source, target, details: "heartbeat" });

      return { at, wire };
    });

    const source = createSessionFixture(32_768);
    for (const one of came) source.receive(one);
    source.publish();
    expect(source.live.journal.segments.length).toBeGreaterThan(2);
    const parts = [0.99, 0.3, 0.31, 0.02, 0.5, 0.4999, 0.34135, 0.7];

    walked(
      source,
      came,
      parts.map((part) => [0, part]),
      32_768,
    );
  });

  it("and where most of a stream is forgotten, for any", async () => {
    // As in a cluster that works: now and then one of many messages is another one.
    const burst = fc.tuple(fc.integer({ min: 1, max: 900 }), fc.nat(3), step);
    const long = fc.array(burst, { minLength: 1, maxLength: 12 }).map((bursts) => {
      let at = 0;
      return bursts.flatMap(([count, since, wire]): readonly ReceivedText[] => [
        ...Array.from({ length: count }, () => {
          at += since;
          return { at, wire: BEAT };
        }),
        { at, wire },
      ]);
    });

    await fc.assert(
      fc.property(long, walk, (came, moves) => {
        const source = createSessionFixture(1_024);
        for (const one of came) source.receive(one);
        source.publish();
        walked(source, came, moves, 1_024, ofAnInstant);
      }),
      { numRuns: shortOrLong(4, 20) },
    );
  });

  it("but never what was before memory begins", () => {
    const source = createSessionFixture(1_024);
    for (let n = 0; n < 20_000; n += 1) {
      const wire = encode({ type: "event", source: "a", target: "b", details: "heartbeat" });
      source.receive({ at: n, wire });
    }

    source.publish();
    const playhead = openPlayhead(source.store, { now: () => 0 });
    playhead?.seek(instant(3));
    const { session, time } = source.store.getState();

    // Whole segments are forgotten, a quarter of the memory each.
    expect(time?.from).toBeGreaterThanOrEqual(20_000 - 1_024);
    expect(time?.from).toBeLessThanOrEqual(20_000 - 768);
    expect(session?.playheadTime()).toBe(time?.from);
    expect(source.live.journal.byteSize).toBeLessThan(1_024 * MEMORY_PER_RECORD);
  });
});
