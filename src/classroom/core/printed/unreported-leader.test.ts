/** Who leads when a program prints its messages, but not its roles. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { frameInLine } from "./printed-line.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { EMPTY_CLUSTER, assess, reduce } from "#viewer/core/cluster/index.ts";

/** What is known after a program has printed these lines. */
function known(...lines: readonly object[]) {
  let cluster = EMPTY_CLUSTER;
  for (const line of lines) {
    for (const read of decode(frameInLine(JSON.stringify(line)) ?? "")) {
      if (read.ok) cluster = reduce(cluster, read.value, instant(10));
    }
  }
  return { leadership: assess(cluster).leadership, role: cluster.nodes.get("S1")?.role };
}

const MEMBERS = { members: ["S1", "S2", "S3"] };
const APPENDS = { from: "S1", to: "S2", kind: "append-entries", term: 1 };

it("nobody leads a cluster that begins, until a node sends what only leaders send", () => {
  expect(known(MEMBERS)).toEqual({ leadership: "none", role: "follower" });
  expect(known(MEMBERS, APPENDS)).toEqual({ leadership: "unknown", role: "unknown" });
});

it("a follower that has reported itself stays one: the message is that of an old leader", () => {
  const reported = { node: "S1", role: "follower", term: 2 };
  expect(known(MEMBERS, reported, APPENDS).role).toBe("follower");
});
