import { expect, it } from "vitest";
import { streamOf } from "#tests/support/exporter-stream.ts";
import { MemberList, isOutsider, newestListAmong } from "./membership.ts";

it.each([
  [
    "a leader over a candidate with a higher term",
    "a:current|follower:1:13 b:leader:1:13",
    "a:unreachable b:unreachable c:current|candidate:9:11",
  ],
  [
    "the leader of the newer term",
    "a:current|leader:3 b:follower:3 d:unreachable",
    "a:unreachable b:unreachable c:current|leader:2 d:follower:2 e:follower:2",
  ],
  [
    "the longer log while nobody leads",
    "a:current|candidate:2:13 b:unreachable",
    "a:unreachable b:unreachable c:current|candidate:9:11",
  ],
  [
    "the majority's leader where there are no terms",
    "a:current|follower b:leader d:unreachable",
    "a:unreachable b:unreachable c:current|leader d:follower",
  ],
  [
    "the side with three of four voters over one with half of them",
    "a:current|follower b:follower c:follower d:unreachable",
    "a:unreachable b:unreachable d:current|follower e:follower",
  ],
  [
    "the side with most voters over one with more learners",
    "a:current|follower b:follower c:unreachable x:unreachable|learner y:unreachable|learner",
    "a:unreachable b:unreachable c:current|follower x:follower|learner y:follower|learner",
  ],
  [
    "the leader's own exporter over a follower's",
    "a:current|leader:2 b:follower:2",
    "a:leader:2 b:current|follower:2 c:follower:2",
  ],
])("takes the members from %s, in either order", (_, newerList, olderList) => {
  const newer = streamOf(newerList);
  const older = streamOf(olderList);
  expect(newestListAmong([newer, older])).toBe(newer);
  expect(newestListAmong([older, newer])).toBe(newer);
});

it.each([
  ["a:current|leader b:follower", ["ws://b/"], false],
  ["c:current|candidate a:unreachable b:unreachable", [], true],
  ["a:leader b:follower", ["ws://a/", "ws://b/"], true],
  ["a:leader b:follower", ["ws://b/"], false],
  ["a:leader b:follower", ["ws://unmarked", "ws://b/"], false],
])("whether the exporter of %s, with peers %j, is outside a and b", (members, exporters, is) => {
  const list = streamOf("a:current|leader b:follower");
  expect(isOutsider(streamOf(members, { exporters }), list)).toBe(is);
});

it.each([
  ["an older log", "c:current|candidate:9:11 a:inactive x:unreachable", "abc"],
  ["no terms", "c:current|candidate a:inactive x:unreachable", "abc"],
  ["a longer log", "c:current|candidate:9:14 a:inactive x:unreachable", "cax"],
  ["an older log, but a majority", "c:current|follower:1:1 x:follower:1:1 a:inactive", "cxa"],
])("a survivor with %s and the list %s leaves the members %s", (_, survivor, members) => {
  const list = new MemberList();
  list.update([streamOf("a:current|follower:2:13 b:follower:2:13 c:unreachable")]);
  expect([...list.update([streamOf(survivor)])!].join("")).toBe(members);
});
