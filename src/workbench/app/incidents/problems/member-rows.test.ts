import { expect, it } from "vitest";
import { START, instant } from "#viewer/core/base/index.ts";
import { MessageHistory } from "#workbench/core/history/intake/index.ts";
import { problem } from "#tests/support/core/problem-fixture.ts";
import { memberRows } from "./member-rows.ts";

it.each([
  ["current|follower", "listed as inactive"],
  ["follower", "down"],
])("beside a %s, an inactive member is %s", (state, words) => {
  const history = new MessageHistory(undefined, { shouldJudge: () => false });
  const nodes = [
    { uuid: "a", state, raft: { term: 1 } },
    { uuid: "b", state: "inactive" },
  ];
  history.add({ type: "state", nodes }, START);
  const { rows } = memberRows(history.streamState.cluster, [], { signs: [], polledAt: undefined });
  expect(rows.map((row) => row.state)).toEqual(["follower", words]);
});

it.each([
  ["candidate", "our exporter", 9_000],
  ["unreachable", "our exporter", 1_000],
  ["inactive", "our exporter", 1_000],
  ["candidate", "a plain exporter", 1_000],
])("a silent member that is %s, by %s, was last alive at %d", (state, source, at) => {
  const history = new MessageHistory(undefined, { shouldJudge: () => false });
  const origin = source === "our exporter" ? { origin: { kind: "pfsd", exporters: [] } } : {};
  history.add({ type: "state", nodes: [{ uuid: "a", state }], ...origin }, START);

  const life = { signs: [{ member: "a", at: 1_000 }], polledAt: instant(9_000) };
  const { rows } = memberRows(history.streamState.cluster, [], life);
  expect(rows[0]?.lastSign?.at).toBe(at);
});

it.each([
  ["our exporter", 9_000],
  ["a plain exporter", undefined],
])("a leader that is cut off, by %s, was last alive at %s", (source, at) => {
  const history = new MessageHistory(undefined, { shouldJudge: () => false });
  const origin = source === "our exporter" ? { origin: { kind: "pfsd", exporters: [] } } : {};
  history.add({ type: "state", nodes: [{ uuid: "a", state: "leader" }], ...origin }, START);

  const cut = { ...problem("unreachable", "a", 1_000), isObserved: true };
  const life = { signs: [], polledAt: instant(9_000) };
  expect(memberRows(history.streamState.cluster, [cut], life).rows[0]?.lastSign?.at).toBe(at);
});
