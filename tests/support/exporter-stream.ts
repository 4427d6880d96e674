/** For tests of the merger's rules: an exporter's stream, written in a few words. */
import { instant } from "#viewer/core/base/index.ts";
import { ExporterStream } from "#workbench/core/stream/merge/exporter-stream.ts";
import type { NodeReport, Origin } from "#viewer/core/protocol/index.ts";

/** Reads `a:current|leader:3:12 b:unreachable`: uuid, state, and optionally term and last index. */
export function reportsOf(members: string): NodeReport[] {
  return members.split(" ").map((member) => {
    const [uuid = "", state = "", term, index] = member.split(":");
    const log = index === undefined ? {} : { lastLogIndex: Number(index), lastLogTerm: 1 };
    return term === undefined
      ? { uuid, state }
      : { uuid, state, raft: { term: Number(term), ...log } };
  });
}

/** A stream that has sent one complete `state` with these members. */
export function streamOf(members: string, origin?: Origin): ExporterStream {
  const nodes = reportsOf(members);
  const own = nodes.find(({ state }) => state?.includes("current"))?.uuid ?? "unmarked";
  const stream = new ExporterStream(`ws://${own}/`, instant(0));
  stream.isAccepted = true;
  stream.read({ type: "state", nodes, ...(origin && { origin }) }, instant(0));
  return stream;
}
