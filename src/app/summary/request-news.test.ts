import { expect, test } from "vitest";
import { instant } from "../../core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../../core/stream/cluster/index.ts";
import { withRequestNews } from "./request-news.ts";

const TOLD = "The write x = 7 got no answer.";

/** The write times out at 1 s. */
function leadAt(
  now: number,
  { kind = "simulation", more = {}, b = "follower", pressAt = 0, isUnconfirmed = false } = {},
) {
  const requests = [
    { id: 1, kind: "write", key: "x", value: "7", answer: "none", ...more },
  ] as const;
  const nodes = [
    { uuid: "a", state: "leader" },
    { uuid: "b", state: "follower" },
  ];
  let cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes, origin: { kind } }, instant(0));
  cluster = reduce(
    cluster,
    { type: "nodechange", action: "update", node: { uuid: "a", requests } },
    instant(1_000),
  );
  cluster = reduce(
    cluster,
    { type: "nodechange", action: "update", node: { uuid: "b", state: b } },
    instant(2_000),
  );
  const demo = {
    possible: [],
    send() {},
    lastPress: { at: instant(pressAt), sentence: "pressed" },
  };
  return withRequestNews({ lead: "usual", rest: "" }, { cluster, demo }, instant(now), {
    isCalm: false,
    isUnconfirmed,
  }).lead;
}

test.each([
  ["stays while a lecturer talks", 30_000, {}, TOLD],
  ["ends", 31_000, {}, "usual"],
  ["can be read although a member fails", 3_000, { b: "inactive" }, TOLD],
  ["then gives way to the failure", 6_000, { b: "inactive" }, "usual"],
  ["gives way to a press", 3_000, { pressAt: 1_500 }, "pressed"],
  ["gives way to the effect of a press", 3_000, { pressAt: 1_500, b: "inactive" }, "usual"],
  ["is left out for a script", 7_000, { more: { background: true } }, "usual"],
  ["never hides real trouble", 3_000, { kind: "my-raft" }, "usual"],
  ["never hides a lost connection", 3_000, { isUnconfirmed: true }, "usual"],
])("a request's sentence %s", (_, now, options, lead) => {
  expect(leadAt(now, options)).toBe(lead);
});
