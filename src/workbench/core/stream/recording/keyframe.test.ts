import * as fc from "fast-check";
import { expect, it } from "vitest";
import { START } from "#viewer/core/base/index.ts";
import { type ClusterNode, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { anyMessage } from "#tests/support/core/index.ts";
import { keyframeOf } from "./recording-line.ts";

/** What a `state` can tell of a node. */
function describedFields({
  uuid,
  commonName,
  addr,
  role,
  isInactive,
  isExporter,
  flags,
  otherWords,
  raft,
}: ClusterNode) {
  return {
    uuid,
    commonName,
    addr,
    role,
    inactive: isInactive,
    current: isExporter,
    flags,
    others: otherWords,
    raft,
  };
}

it("a keyframe gives back the described nodes, whatever came before", async () => {
  await fc.assert(
    fc.property(fc.array(anyMessage, { maxLength: 12 }), (messages) => {
      let cluster = EMPTY_CLUSTER;
      for (const message of messages) cluster = reduce(cluster, message, START);
      let again = EMPTY_CLUSTER;
      const described = [...cluster.nodes.values()].filter((node) => node.isDescribed);
      const keyframe = keyframeOf(cluster);
      expect(keyframe === undefined).toBe(described.length === 0);
      if (keyframe === undefined) return;

      for (const decoded of decode(keyframe)) {
        if (!decoded.ok) throw new Error(decoded.error.sentence);
        again = reduce(again, decoded.value, START);
      }

      expect([...again.nodes.values()].map(describedFields)).toEqual(
        described.map(describedFields),
      );
      expect(again.origin).toEqual(cluster.origin);
    }),
  );
});
