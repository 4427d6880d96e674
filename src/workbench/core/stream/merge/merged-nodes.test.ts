import { expect, it } from "vitest";
import { reportsOf, streamOf } from "#tests/support/exporter-stream.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";
import { MergedNodes } from "./merged-nodes.ts";

/** Member c is shown as the stream reports it, after it had the `earlier` states. */
function showing(stream: ExporterStream, earlier?: string): MergedNodes {
  const nodes = new MergedNodes();
  for (const report of earlier === undefined ? [] : reportsOf(earlier)) {
    nodes.set(report, stream, 0);
  }
  nodes.set(requireValue(stream.nodes.get("c"), "c is listed"), stream, 0);
  return nodes;
}

it.each([
  ["a newer term", "b:current|follower c:candidate:6", true],
  ["an older term", "b:current|follower c:leader:4", false],
  ["an older term, from its own exporter", "c:current|leader:4", false],
  ["a shorter log, from its own exporter", "c:current|follower:5:9", false],
  ["a longer log, from its own exporter", "c:current|follower:5:11", true],
  ["hearsay", "b:current|follower:5 c:leader", false],
])("whether %s replaces what a member has reported", (_, members, isReplaced) => {
  const source = streamOf("a:current|follower:5 c:follower:5:10");
  const speaker = streamOf(members);
  const chosen = showing(source).choose("c", [source, speaker], 2 * SKEW_MS, speaker);
  expect(chosen).toBe(isReplaced ? speaker : source);
});

it("replaces hearsay at once, even by a report that was shown before", () => {
  const hearsay = streamOf("a:current|follower:6 c:leader");
  const own = streamOf("c:current|follower:6");
  expect(showing(hearsay, "c:follower:6").choose("c", [hearsay, own], 10)).toBe(own);
});

it("prefers a report that a peer passes on to hearsay, in either order", () => {
  const hearsay = streamOf("a:current|follower:6 c:leader");
  const peer = streamOf("b:current|follower:6 c:follower:6");
  expect(new MergedNodes().choose("c", [hearsay, peer], 0)).toBe(peer);
  expect(new MergedNodes().choose("c", [peer, hearsay], 0)).toBe(peer);
});

it("believes hearsay while nobody has the member's own report", () => {
  const deaf = streamOf("b:current|follower:6 c:unreachable");
  const hearsay = streamOf("a:current|follower:6 c:leader");
  expect(showing(deaf).choose("c", [deaf, hearsay], 10, hearsay)).toBe(hearsay);
});

it("never takes a leader back to its own candidacy, however late that is read", () => {
  const peer = streamOf("a:current|follower:5 c:leader:5");
  const own = streamOf("c:current|candidate:5");
  expect(showing(peer).choose("c", [peer, own], 10 * SKEW_MS, own)).toBe(peer);
  expect(showing(peer).choose("c", [own], 10 * SKEW_MS)).toBeUndefined();
});

it.each([
  ["follower", 5, false],
  ["candidate|pre-candidate", 5, false],
  ["follower", 4, true],
  ["candidate", 5, true],
])("whether a %s with an entry of term %i can still win term 5", (state, lastLogTerm, canWin) => {
  const nodes = new MergedNodes();
  nodes.set(
    { uuid: "c", state, raft: { term: 5, lastLogTerm } },
    streamOf("a:current|follower:5"),
    0,
  );
  expect(nodes.isNews({ uuid: "c", state: "leader", raft: { term: 5 } })).toBe(canWin);
});
