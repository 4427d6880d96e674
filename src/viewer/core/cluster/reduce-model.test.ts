/**
 * Any sequence of messages, cut and reconnected anywhere, gives what a naive reader of
 * docs/reference/export-api.md believes, who uses no code under test: folded in bursts, and one by one.
 */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type Instant, instant } from "../base/index.ts";
import { type Message, decode, encode } from "../protocol/index.ts";
import { anyMessage, captureFrames } from "#tests/support/core/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import { closeDraft, openDraft } from "./draft.ts";
import { markStale } from "./stale.ts";
import { apply, reduce } from "./reduce.ts";
import { NaiveReader, type Step } from "#tests/support/core/naive-reader-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

function stateOf(cluster: Cluster): object {
  const nodes = [...cluster.nodes.values()].map((node) => ({
    uuid: node.uuid,
    name: node.commonName,
    addr: node.addr,
    role: node.role,
    inactive: node.isInactive,
    current: node.isExporter,
    words: [...node.flags.filter((flag) => flag !== "running"), ...node.otherWords],
    torn: node.hasSeveralRoles,
    ghost: !node.isDescribed,
    fromBefore: node.isStale,
    listed: node.isListed,
    changedAt: node.changedAt,
    raft: node.raft,
  }));

  return {
    nodes,
    origin: cluster.origin,
    hasReport: cluster.isDescribed,
    since: cluster.leaderlessSince,
  };
}

function oneByOne(steps: readonly Step[]): Cluster {
  return steps.reduce<Cluster>(
    (cluster, step, at) =>
      step === "reconnected" ? markStale(cluster) : reduce(cluster, step, instant(at)),
    EMPTY_CLUSTER,
  );
}

/** As the page does it: what arrived since the last frame goes through one draft. */
function inBursts(steps: readonly Step[], sizes: readonly number[]): Cluster {
  let cluster = EMPTY_CLUSTER;
  let burst: [Message, Instant][] = [];
  let room = 0;
  let bursts = 0;

  const flush = (): void => {
    const draft = openDraft(cluster);
    for (const [message, at] of burst) apply(draft, message, at);
    cluster = closeDraft(draft);
    burst = [];
    room = sizes[bursts % sizes.length] ?? 1;
    bursts += 1;
  };
  for (const [at, step] of steps.entries()) {
    if (step === "reconnected" || burst.length >= room) flush();
    if (step === "reconnected") {
      cluster = markStale(cluster);
    } else {
      burst.push([step, instant(at)]);
    }
  }

  flush();
  return cluster;
}

const steps = fc.array(
  fc.oneof(
    { weight: 12, arbitrary: anyMessage },
    { weight: 1, arbitrary: fc.constant("reconnected" as const) },
  ),
  { maxLength: 60 },
);
const sizes = fc.array(fc.integer({ min: 1, max: 20 }), { minLength: 1, maxLength: 5 });

it(
  "bursts of any size, cut and reconnected anywhere, give the state of a naive reader",
  { tags: "long" },
  async () => {
    await fc.assert(
      fc.property(steps, sizes, (sequence, burstSizes) => {
        const reader = new NaiveReader();
        for (const [at, step] of sequence.entries()) reader.read(step, at);
        const plain = oneByOne(sequence);
        const { nodes, origin, hasReport, since } = reader;
        expect(stateOf(plain)).toEqual({ nodes, origin, hasReport, since });
        expect(inBursts(sequence, burstSizes)).toEqual(plain);
        expect([...inBursts(sequence, burstSizes).nodes.keys()]).toEqual([...plain.nodes.keys()]);
      }),
      { numRuns: shortOrLong(300, 1_500) },
    );
  },
);

it("frames in either dialect, batched or not, give the state of their messages", async () => {
  await fc.assert(
    fc.property(fc.array(anyMessage, { maxLength: 30 }), fc.nat(3), (messages, kind) => {
      const texts = messages.map((message) => encode(message, kind % 2 === 0 ? "spec" : "go"));
      const frames = kind < 2 ? texts : [`[${texts.join(",")}]`];
      const read = frames
        .flatMap((wire) => decode(wire))
        .flatMap((item) => (item.ok ? [item.value] : []));
      expect(oneByOne(read)).toEqual(oneByOne(messages));
    }),
  );
});

it("the orders of a cluster are never given twice", async () => {
  await fc.assert(
    fc.property(steps, (sequence) => {
      const { nodes, nextOrder } = oneByOne(sequence);
      const orders = new Set([...nodes.values()].map((node) => node.order));
      expect(orders.size).toBe(nodes.size);
      expect(Math.max(-1, ...orders)).toBeLessThan(nextOrder);
    }),
  );
});

it("the capture, cut anywhere, ends with the same five nodes", () => {
  const messages = captureFrames().flatMap(({ wire }) =>
    decode(wire).flatMap((item) => (item.ok ? [item.value] : [])),
  );
  const whole = oneByOne(messages);

  expect(
    [...whole.nodes.values()]
      .map((node) => [node.commonName, node.role])
      .toSorted(([a = ""], [b = ""]) => a.localeCompare(b)),
  ).toEqual([
    ["node-1", "follower"],
    ["node-2", "follower"],
    ["node-3", "leader"],
    ["node-4", "follower"],
    ["node-5", "follower"],
  ]);

  for (const size of [1, 7, 100, 5_000]) expect(inBursts(messages, [size])).toEqual(whole);
});
