import { expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import type { MemberPath } from "./contacts.ts";
import { mayBeChance, observedGroups } from "./observed-groups.ts";

const nodes = reportsOf("a:leader b:candidate c:candidate");
const MEMBERS = [...reduce(EMPTY_CLUSTER, { type: "state", nodes }, START).nodes.values()];

/** After their last contact, two members lose their messages to each other at 6 s and at 10 s. */
function cut(a: number, b: number, contactAt: number): readonly MemberPath[] {
  const times = { contactAt, sentAt: [10_000, 6_000], lostAt: [10_000, 6_000] };
  return [
    { from: a, to: b, ...times },
    { from: b, to: a, ...times },
  ];
}

it("takes no group for a side once it has long stopped sending", () => {
  expect(observedGroups(MEMBERS, cut(0, 1, 1_000), instant(20_000))).toEqual([[0], [1]]);
  expect(observedGroups(MEMBERS, cut(0, 1, 1_000), instant(30_000))).toEqual([]);
});

it("puts no members on one side whose contact ended with the same cut", () => {
  const groups = (contactAt: number) => {
    const contact = { from: 1, to: 2, contactAt, sentAt: [], lostAt: [] };
    // c has sent only once, so it is not seen to be apart from b.
    const once = { from: 2, to: 0, contactAt: 1_000, sentAt: [6_000], lostAt: [6_000] };
    const paths = [...cut(0, 1, 1_000), once, contact];
    return observedGroups(MEMBERS, paths, instant(10_000));
  };
  expect(groups(9_000)).toEqual([[0], [1, 2]]);
  expect(groups(1_500)).toEqual([]);
});

it.each([
  ["each call has had its reply", -Infinity, 9_010, false],
  ["only the newest call awaits its reply", -Infinity, 8_010, false],
  ["its calls need no replies", 9_000, -Infinity, false],
  ["two calls have had no reply", -Infinity, 7_010, true],
  ["only an older message of its own was a contact", 8_000, -Infinity, true],
])("judges a side by a follower's steady calls: %s", (_, contactAt, repliedAt, isChance) => {
  const state = { type: "state", nodes: reportsOf("a:leader b:follower c:follower") } as const;
  const members = [...reduce(EMPTY_CLUSTER, state, START).nodes.values()];
  const paths = [
    { from: 1, to: 2, contactAt, sentAt: [9_000, 8_000, 7_000, 6_000], lostAt: [] },
    { from: 2, to: 1, contactAt: repliedAt, sentAt: [], lostAt: [] },
  ];
  expect(mayBeChance([1, 2], members, paths, instant(9_500))).toBe(isChance);
});
