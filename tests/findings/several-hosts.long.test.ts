/** What the merged stream of several daemons' own views keeps. */
import { describe, expect, it } from "vitest";
import { type Cluster, isTakingPart } from "#viewer/core/cluster/index.ts";
import { reportsIn } from "#workbench/core/stream/merge/exporter-stream.ts";
import type { NodeReport } from "#viewer/core/protocol/index.ts";
import { Answers } from "../verification/laws/answers.ts";
import { merged } from "../verification/laws/merge.ts";
import { lookAt } from "../verification/laws/pictures.ts";
import { runsIn } from "../verification/laws/runs.ts";
import type { Line, Stream } from "../verification/laws/stream.ts";

function clustersAt(stream: Stream, ...times: readonly number[]): readonly Cluster[] {
  return lookAt(stream, times, ({ store }) => store.getState().cluster);
}

describe("c-1, c-2 and c-3 stop after 22 s, and the others keep forgetting that", () => {
  const { streams } = runsIn("tests/fixtures/own-views/three-killed").at(-1)!;
  const frozen = streams.map((stream) =>
    stream.map((line) => (line.gap === "lost" ? { ...line, at: 90_000 } : line)),
  );

  it.each([
    ["all hosts", streams, 0],
    ["a survivor first", streams.toReversed(), 0],
    ["only the survivors", streams.slice(3), 0],
    ["a late viewer", streams.toReversed(), 30_000],
    ["open sockets, as if they were frozen", frozen, 0],
  ])("they stay out, with %s", (_, hosts, from) => {
    const { seconds } = new Answers(merged(hosts, { from, until: 73_000 }), undefined);
    const later = seconds.filter(({ at }) => at > 30_000);
    expect(later.length).toBeGreaterThan(40);
    for (const { report, problems } of later) {
      const up = [...report.cluster.nodes.values()].filter((node) => isTakingPart(node) === "yes");
      expect(up.map(({ commonName }) => commonName)).toEqual(["c-4", "c-5"]);
      const unbroken = problems.filter((each) => each.kind === "unreachable" && each.from < 31_000);
      expect(unbroken.flatMap(({ members }) => members)).toEqual(["c-1", "c-2", "c-3"]);
    }
  });
});

const SPAN = { from: 0, until: 4_000 };

/** A list in which a leads. Terms of peers make it more than one daemon's view. */
function list(at: number, own: string, fields: Partial<NodeReport> = {}): Line {
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: `${uuid === own ? "current|" : ""}${uuid === "a" ? "leader" : "follower"}`,
    ...fields,
  }));
  return { at, messages: [{ type: "state", nodes }] };
}

function update(at: number, node: NodeReport): Line {
  return { at, messages: [{ type: "nodechange", action: "update", node }] };
}

describe.each([
  ["own views", {}],
  ["exporters that know their peers' terms", { raft: { term: 1 } }],
])("merging %s", (_, fields: Partial<NodeReport>) => {
  const host = (own: string, ...lines: Stream): Stream => [
    list(0, own, fields),
    ...lines,
    list(5_000, own, fields),
  ];

  it("keeps requests until their own exporter's list lacks them", () => {
    const requests = [{ id: 1, kind: "read", key: "x" }] as const;
    const a = host("a", list(2_000, "a", fields));
    const b = host("b", update(1_000, { uuid: "b", requests }), list(3_000, "b", fields));
    for (const hosts of [
      [a, b],
      [b, a],
    ]) {
      const clusters = clustersAt(merged(hosts, SPAN), 1_500, 2_500, 3_500);
      expect(clusters.map(({ nodes }) => nodes.get("b")?.requests?.length)).toEqual([
        1,
        1,
        undefined,
      ]);
    }
  });

  it("keeps the address and the matchIndex that only the leader gives", () => {
    const node = { uuid: "b", addr: "b:1", raft: { ...fields.raft, matchIndex: 7 } };
    const [cluster] = clustersAt(merged([host("b"), host("a", update(1_000, node))], SPAN), 3_000);
    expect(cluster?.nodes.get("b")).toMatchObject(node);
  });

  it("passes an election timer on once", () => {
    const node = { uuid: "b", electionTimer: { timeoutMs: 900, leftMs: 900 } };
    const hosts = [host("a", list(2_000, "a", fields)), host("b", update(1_000, node))];
    const reports = merged(hosts, SPAN).flatMap(({ messages }) => messages.flatMap(reportsIn));
    expect(reports.filter(({ electionTimer }) => electionTimer)).toEqual([node]);
  });
});

it.each([
  ["before", 1_999],
  ["after", 2_001],
])("doesn't believe a new leader that forgets an `inactive` just %s it wins", (_, at) => {
  const down = update(1_000, { uuid: "a", state: "inactive" });
  const win = [
    update(2_000, { uuid: "b", state: "current|leader" }),
    update(at, { uuid: "a", state: "follower" }),
  ];
  const b = [list(0, "b"), down, ...win.toSorted((x, y) => x.at - y.at), list(5_000, "b")];
  const [cluster] = clustersAt(merged([b, [list(0, "a"), list(500, "a")]], SPAN), 3_000);
  expect(cluster?.nodes.get("a")?.isInactive).toBe(true);
});
