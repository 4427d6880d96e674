/** The name of the exporters, their order and a missing origin change nothing that is concluded. */
import { describe, expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import {
  type MergedRun,
  type TimedMessage,
  mergeRun,
  mergeStreams,
  readMessages,
} from "#tests/support/pfsd-runs.ts";
import { type Verdict, verdictAt } from "#tests/support/verdicts.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import type { Message, Origin } from "#viewer/core/protocol/index.ts";

type Stream = readonly TimedMessage[];

function recorded(name: string): Stream {
  const folder = new URL("../../../../../tests/fixtures/exporter-runs/", import.meta.url);
  return readMessages(new URL(`${name}.ndjson.gz`, folder));
}

function withOrigin(stream: Stream, origin: Origin | undefined): Stream {
  return stream.map(({ time, message }) => {
    if (message.type !== "state") return { time, message };
    const { origin: _, ...rest } = message;
    return { time, message: { ...rest, ...(origin && { origin }) } };
  });
}

function verdictIn({ frames }: MergedRun, time: number): Verdict {
  const entries = frames.map(({ at, wire }) => ({ type: "frame", at, text: wire }) as const);
  return requireValue(verdictAt(entries, time), "the merged stream has messages");
}

function inBothOrders(streams: readonly Stream[], origin: Origin | undefined): MergedRun[] {
  const hosts = streams.map((each, i) => ({ host: i + 1, lines: withOrigin(each, origin) }));
  return [hosts, hosts.toReversed()].map((order) => mergeStreams(order, { hasPast: false }));
}

/** Ten seconds of an exporter whose members stay as they are. `pairs`: who answers whose calls. */
function written(members: string, pairs: readonly string[] = [], hasReplies = true): Stream {
  const nodes = reportsOf(members);
  const round: Message[] = [{ type: "nodechange", action: "update", node: { uuid: "a" } }];
  for (const pair of pairs) {
    const [source = "", target = ""] = pair.split(">");
    round.push({ type: "event", source, target, details: "heartbeat" });
    if (hasReplies) {
      round.push({ type: "event", source: target, target: source, details: "heartbeat-reply" });
    }
  }

  const start = Date.UTC(2026, 0, 1);
  const times = Array.from({ length: 20 }, (_, i) => start + 500 * (i + 1));
  const rounds = times.flatMap((time) => round.map((message) => ({ time, message })));
  return [{ time: start, message: { type: "state", nodes } }, ...rounds];
}

describe.each<Origin | undefined>([
  { kind: "etcd-io/raft", exporters: [] },
  { kind: "etcd", exporters: [] },
  { kind: "myraft" },
  undefined,
])("with the origin %j", (origin) => {
  it("a partition of etcd's library has two leaders, of which only n4 can commit", () => {
    const streams = ["n1", "n3"].map((name) => recorded(`etcd-library-partition-${name}`));
    for (const run of inBothOrders(streams, origin)) {
      const { report, leaders, problems } = verdictIn(run, 12_000);
      const claimants = [...report.cluster.nodes.values()].filter(({ role }) => role === "leader");
      expect(claimants.map(({ commonName }) => commonName)).toEqual(["n1", "n4"]);
      expect(leaders).toEqual(["n4"]);
      expect(problems).toMatchObject([{ members: ["n1", "n2"] }]);
      expect(problems[0]?.sentence).toContain("Only n4 can commit");
      const healed = verdictIn(run, 35_000);
      expect(healed).toMatchObject({ code: 0, leaders: ["n4"] });
      expect(healed.report.cluster.origin?.reach).toBeUndefined();
    }
  });

  it("a member that was removed while it was cut off is not counted", () => {
    const streams = [3, 2].map((host) => recorded(`pfsd-removed-host-${host}`));
    for (const run of inBothOrders(streams, origin)) {
      expect(verdictIn(run, 10_000).sentence).toMatch(/^Healthy: host-1 .* 5 of 5 voters/);
    }
  });

  const CUT_OFF = "a:current|candidate b:unreachable c:unreachable";
  const LEADER = "a:unreachable b:current|leader c:follower";
  const HEARS_ALL = "a:follower b:leader c:current|follower";
  const unmarked = (members: string): string => members.replace("current|", "");

  it.each([
    ["is cut off", written(CUT_OFF), written(LEADER, ["b>c"])],
    ["marks no node", written(unmarked(CUT_OFF)), written(unmarked(LEADER), ["b>c"])],
    ["hears all", written(HEARS_ALL), written(LEADER, ["b>c"])],
    ["hears all, without events", written(HEARS_ALL), written(LEADER)],
    ["hears all, without replies", written(HEARS_ALL), written(LEADER, ["b>a", "b>c"], false)],
  ])("an exporter that %s hides no member that the leader can't reach", (_, added, leader) => {
    for (const run of inBothOrders([added, leader], origin)) {
      expect(verdictIn(run, 7_000)).toMatchObject({ code: 4, problems: [{ members: ["a"] }] });
    }
  });

  it("a member that answers the leader is well, even if the leader's exporter misses it", () => {
    for (const run of inBothOrders([written(HEARS_ALL), written(LEADER, ["b>a", "b>c"])], origin)) {
      expect(verdictIn(run, 7_000)).toMatchObject({ code: 0, problems: [] });
    }
  });
});

it.each([1, 2, 3, 5])(
  "the leader's own exporter tells that it lacks a majority, from host %i",
  (first) => {
    const hosts = [first, ...[1, 2, 3, 4, 5].filter((host) => host !== first)];
    const verdict = verdictIn(mergeRun("diverged", { hosts }), 20_000);
    expect(verdict).toMatchObject({ state: "no-writes", leaders: ["host-1"] });
    // host-4 froze on the far side, which is no part of the partition.
    expect(verdict.problems.map(({ brief }) => brief)).toContain("host-4 is unreachable");
  },
);
