import { expect, it } from "vitest";
import { START, instant } from "#viewer/core/base/index.ts";
import { type StateMessage, decode, encode } from "#viewer/core/protocol/index.ts";
import { ExporterStream, reportsIn } from "./exporter-stream.ts";
import { joinPasts } from "./joined-past.ts";

/** An exporter whose past lists the states of a, b and c at these seconds. */
function exporter(lists: Record<number, string>): ExporterStream {
  const stream = new ExporterStream("", START);
  const frames = Object.entries(lists).map(([second, list]) => {
    const nodes = list.split(" ").map((state, index) => ({
      uuid: "abc".charAt(index),
      state,
      ...(state !== "unreachable" && { raft: { term: index === 0 ? 1 : 2 } }),
    }));

    const origin = { kind: "pfsd", exporters: [], abridged: true } as const;
    const message: StateMessage = { type: "state", nodes, origin };
    const at = instant(1_000 * Number(second));
    stream.read(message, at);

    return { at, wire: encode(message) };
  });

  stream.past = { start: 0, now: instant(60_000), arrivedAt: instant(60_000), frames };
  return stream;
}

it("keeps the far side's leader in sight while the sides notice a healing one by one", () => {
  const near = exporter({
    0: "current|leader unreachable unreachable",
    21: "current|follower leader follower",
  });

  const far = exporter({
    1: "unreachable current|leader follower",
    20: "leader current|leader follower",
    50: "unreachable current|leader follower",
  });

  const states = joinPasts(near, [far])!
    .filter(({ at }) => at >= 1_000)
    .flatMap(({ wire }) => decode(wire))
    .flatMap((each) => (each.ok ? reportsIn(each.value) : []))
    .flatMap(({ uuid, state }) => (uuid === "b" ? [state] : []));

  expect(new Set(states)).toEqual(new Set(["leader"]));
});
