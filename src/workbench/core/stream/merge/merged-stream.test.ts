import { expect, it } from "vitest";
import { streamOf } from "#tests/support/exporter-stream.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { ExporterStream } from "./exporter-stream.ts";
import { MergedStream } from "./merged-stream.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";

it("calls no list complete before it shows the members of the exporter that takes over", () => {
  let watched = new ExporterStream("ws://frozen/", START);
  const sent: unknown[] = [];

  const merged = new MergedStream(
    {
      watched: () => watched,
      sources: () => [watched],
      streams: () => [watched],
      isAwaited: () => false,
      onFrame: (_, messages) => sent.push(...messages),
    },
    START,
  );

  merged.reset(START);
  watched = streamOf("a:current|leader:1 b:unreachable");
  merged.abridge();
  merged.restate(START);
  expect(sent[0]).toHaveProperty("value.partial", true);
  expect(sent[1]).toHaveProperty("value.nodes.length", 2);
  expect(sent[1]).not.toHaveProperty("value.partial");
});

/** The `ts` of the votes that are shown from a second exporter's past, which arrives at 30 s. */
function caughtUp(votedAt: readonly number[], aheadMs: number): readonly (number | undefined)[] {
  const now = instant(30_000);
  const watched = streamOf("a:current|leader:1 b:follower:1");
  const second = streamOf("a:leader:1 b:current|follower:1");
  const sent: Message[] = [];

  const merged = new MergedStream(
    {
      watched: () => watched,
      sources: () => [watched, second],
      streams: () => [watched, second],
      isAwaited: () => false,
      onFrame: (_, messages) =>
        sent.push(...messages.flatMap((each) => (each.ok ? each.value : []))),
    },
    START,
  );

  merged.reset(START);
  merged.restate(now);
  const vote = { type: "event", source: "b", target: "a", details: "request-vote" } as const;

  const frames = votedAt.map((at) => ({
    at: instant(at),
    wire: encode({ ...vote, id: String(at), ts: at + aheadMs }),
  }));

  watched.offset = 0;
  second.offset = -aheadMs;
  second.past = { start: 0, now, arrivedAt: now, frames };
  merged.catchUp(second);

  return sent.filter(({ type }) => type === "event").map(({ ts }) => ts);
}

it("shows only the last seconds of a second exporter's past", () => {
  expect(caughtUp([5_000, 25_000], 0)).toEqual([25_000]);
});

it("corrects a second exporter's clock only if travel times can't explain the difference", () => {
  expect(caughtUp([25_000], 100)).toEqual([25_100]);
  expect(caughtUp([25_000], 3_000)).toEqual([25_000]);
});
