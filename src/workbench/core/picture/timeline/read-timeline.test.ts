import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { statusCodeOf } from "../../history/detect/tracks/node-tracks.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  hasMajority,
  isCutOff,
  leadersOf,
  reduce,
} from "#viewer/core/cluster/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { anyMessage, captureFrames } from "#tests/support/core/index.ts";
import {
  type TimelineFixture,
  type TimelineEvent,
  createTimelineFixture,
} from "#tests/support/core/timeline-fixture.ts";
import { Timeline } from "./read-timeline.ts";
import {
  ABSENT,
  LEADERS,
  type NodeTrack,
  STATUS_BY_PRIORITY,
  type Track,
  isMemberCode,
} from "../../history/detect/tracks/index.ts";
import { EventLogHistory } from "../../history/intake/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");

/**
 * Its segments as values. That nothing was there at first is as good as no word of it. A term that
 * came after the role is no record: where the role is unknown since another connection, `fresh`,
 * who reads anew, can't tell it, and who looked in time still does.
 */
function segmentsOf<Fact>(track: Track<Fact>, nothing: number, fresh?: Track<Fact>): unknown[] {
  const all = Array.from({ length: track.length }, (_, index) => {
    const isLate = track.codeOf(index + 1) === UNKNOWN;
    const factTrack = isLate && fresh !== undefined ? fresh : track;
    return [track.beginOf(index), track.codeOf(index), factTrack.factOf(index)];
  });
  return track.codeOf(0) === nothing ? all.slice(1) : all;
}

/** Everything that the lanes tell. */
function received({ lanes, leadership, from, isForgotten }: Timeline, fresh?: Timeline): unknown {
  const segments = ({ uuid, track }: NodeTrack): unknown[] =>
    segmentsOf(track, ABSENT, fresh?.laneOf(uuid)?.track);
  return {
    lanes: lanes.map((lane) => [lane.uuid, lane.name, segments(lane)]),
    leadership: segmentsOf(leadership, LEADERS.none),
    from,
    isForgotten,
  };
}

function freshOf(fixture: TimelineFixture): Timeline {
  const timeline = new Timeline(new EventLogHistory(fixture.eventLog));
  timeline.catchUp(fixture.known);
  return timeline;
}

/** Each lane at the instant beside the cluster as it was after all messages up to then. */
function expectSame(timeline: Timeline, cluster: Cluster, at: number): void {
  const uuids = new Set([...timeline.lanes.map(({ uuid }) => uuid), ...cluster.nodes.keys()]);
  for (const uuid of uuids) {
    const track = timeline.laneOf(uuid)?.track;
    const code = track?.codeOf(track.indexAt(at)) ?? -1;
    // The timeline shows neither a node that is absent nor a ghost.
    const shown = (of: number): number => (isMemberCode(of) ? of : ABSENT);
    expect([uuid, at, shown(code)]).toEqual([
      uuid,
      at,
      shown(statusCodeOf(cluster.nodes.get(uuid))),
    ]);
  }

  const { leadership } = timeline;
  const index = leadership.indexAt(at);
  const claimants = hasMajority(cluster.counts) === "no" ? [] : leadersOf(cluster);
  const leading = claimants.filter((node) => node.isDescribed && !isCutOff(node));
  const code = [LEADERS.none, LEADERS.one, LEADERS.several][Math.min(2, leading.length)];
  expect([at, index < 0 ? LEADERS.none : leadership.codeOf(index)]).toEqual([at, code]);
  if (leading.length === 1) expect(leadership.factOf(index)).toBe(leading[0]?.uuid);
}

const CAPTURED: readonly { readonly at: number; readonly message: Message }[] =
  captureFrames().flatMap(({ at, wire }) =>
    decode(wire).flatMap((item) => (item.ok ? [{ at, message: item.value }] : [])),
  );

function messagesOf(messages: readonly (readonly [number, Message])[]): {
  readonly at: number;
  readonly message: Message;
}[] {
  let at = 0;
  return messages.map(([pause, message]) => {
    at += pause;
    return { at, message };
  });
}

const anyMessages = fc
  .array(fc.tuple(fc.constantFrom(0, 1, 1, 5), anyMessage), { maxLength: 120 })
  .map(messagesOf);

describe("a lane at an instant is what a fresh fold of all messages up to it says", () => {
  const check = (happenings: readonly { at: number; message: Message }[]): void => {
    const fixture = createTimelineFixture();
    for (const happening of happenings) fixture.receive(happening);
    const timeline = freshOf(fixture);
    let cluster = EMPTY_CLUSTER;
    for (const [index, { at, message }] of happenings.entries()) {
      cluster = reduce(cluster, message, instant(at));
      // Messages of one instant are one change.
      if (happenings[index + 1]?.at !== at) expectSame(timeline, cluster, at);
    }
  };

  it("of the capture", () => {
    check(CAPTURED);
  });

  it("of any messages", async () => {
    await fc.assert(fc.property(anyMessages, check), { numRuns: shortOrLong(100, 500) });
  });
});

type Step =
  | { readonly type: "happen"; readonly happening: TimelineEvent }
  | { readonly type: "look" }
  | { readonly type: "cut"; readonly back: number };

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc
      .tuple(fc.constantFrom(0, 1, 7), anyMessage)
      .map(([at, message]) => ({ type: "happen" as const, happening: { at, message } })),
  },
  { weight: 4, arbitrary: fc.constant({ type: "look" as const }) },
  {
    weight: 1,
    arbitrary: fc.constantFrom("lost" as const, "open" as const).map((connection) => ({
      type: "happen" as const,
      happening: { at: 1, connection },
    })),
  },
  { weight: 1, arbitrary: fc.nat(40).map((back) => ({ type: "cut" as const, back })) },
);

/** The instants of the steps are pauses since the step before. */
function play(fixture: TimelineFixture, steps: readonly Step[], compose: () => void): void {
  let at = 0;
  for (const step of steps) {
    if (step.type === "look") {
      compose();
    } else if (step.type === "cut") {
      at = Math.max(0, at - step.back);
      fixture.cut(at);
    } else {
      at += step.happening.at;
      fixture.receive({ ...step.happening, at });
    }
  }
}

describe("reading on comes to what reading anew does", () => {
  it("in any chunks, with cuts", async () => {
    const steps = fc.array(anyStep, { maxLength: 200 });
    await fc.assert(
      fc.property(steps, (all) => {
        const fixture = createTimelineFixture();
        const timeline = new Timeline(new EventLogHistory(fixture.eventLog));
        play(fixture, all, () => timeline.catchUp(fixture.known));
        timeline.catchUp(fixture.known);
        const fresh = freshOf(fixture);
        expect(received(timeline, fresh)).toEqual(received(fresh));
      }),
      { numRuns: shortOrLong(100, 500) },
    );
  });

  it("also with a term that came late, of a role that another connection made unknown", () => {
    const fixture = createTimelineFixture();
    const timeline = new Timeline(new EventLogHistory(fixture.eventLog));
    const leader = { uuid: "c", state: "leader" as const };
    fixture.receive({ at: 0, message: { type: "state", nodes: [leader] } });

    fixture.receive({
      at: 1,
      message: { type: "state", nodes: [{ ...leader, raft: { term: 3 } }] },
    });

    timeline.catchUp(fixture.known);
    fixture.receive({ at: 2, connection: "open" });

    fixture.receive({
      at: 3,
      message: { type: "state", nodes: [{ uuid: "c", state: "unknown" }] },
    });

    timeline.catchUp(fixture.known);
    const fresh = freshOf(fixture);
    const terms = [timeline, fresh].map((one) => one.laneOf("c")?.track.factOf(0));
    expect(terms).toEqual([3, 3]);
    expect(received(timeline, fresh)).toEqual(received(fresh));
  });

  it("and forgets, too, what the timeline has kept but no picture can be made of", () => {
    const fixture = createTimelineFixture(1_024);
    for (let n = 0; n < 100; n += 1) fixture.receive(calls(100 + n * 10));
    const timeline = freshOf(fixture);
    const { from } = timeline;
    expect(timeline.isForgotten).toBe(false);
    timeline.catchUp(fixture.known, instant(650));
    expect([timeline.from, timeline.isForgotten]).toEqual([650, true]);
    for (const { track } of timeline.lanes) expect(track.beginOf(0)).toBeGreaterThanOrEqual(650);

    // What is older than all that is kept changes nothing.
    const other = freshOf(fixture);
    other.catchUp(fixture.known, instant(-1));
    expect([other.from, other.isForgotten]).toEqual([from, false]);
  });

  it("while the timeline forgets", { tags: "long" }, async () => {
    // A role that is unknown since a connection is no record: once what was before is forgotten,
    // reading anew can't tell since when.
    const step = anyStep.filter((step) => step.type !== "happen" || "message" in step.happening);
    const steps = fc.array(step, { minLength: 20, maxLength: 60 });

    await fc.assert(
      fc.property(steps, (all) => {
        const fixture = createTimelineFixture(1_024);
        const timeline = new Timeline(new EventLogHistory(fixture.eventLog));
        for (let round = 0; round < 40; round += 1) {
          const begin = 1_000 * round;
          play(fixture, [{ type: "happen", happening: calls(begin) }, ...all], () => {
            timeline.catchUp(fixture.known);
          });
        }

        timeline.catchUp(fixture.known);
        expect(received(timeline)).toEqual(received(freshOf(fixture)));
      }),
      { numRuns: shortOrLong(4, 20) },
    );
  });
});

function calls(at: number): TimelineEvent {
  return { at, message: { type: "event", source: "a", target: "b", details: "heartbeat" } };
}
