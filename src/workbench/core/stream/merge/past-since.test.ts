/** What is left of a past for a viewer who has started afresh. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, decode, encodeSafely } from "#viewer/core/protocol/index.ts";
import { type Past, isAbridged } from "#viewer/core/relay/index.ts";
import { pastSince } from "./past-since.ts";

const TS = 1_800_000_000_000;
const node = (uuid: string, state: string) => ({ uuid, commonName: uuid, addr: uuid, state });
const change = (uuid: string, state: string): Message => ({
  type: "nodechange",
  action: "update",
  node: node(uuid, state),
});
const origin = { kind: "pfsd", abridged: true } as const;
const messages: readonly Message[] = [
  { type: "state", origin, nodes: [node("a", "leader"), node("b", "follower")] },
  change("a", "inactive"),
  change("b", "leader"),
];
/** It is told by a relay whose clock is an hour ahead of the exporter's. */
const past: Past = {
  start: TS + 3_600_000,
  now: instant(9_000),
  frames: messages.map((message, index) => ({
    at: instant(index * 1_000),
    wire: encodeSafely({ ...message, ts: TS + index * 1_000 }),
  })),
};

it("keeps a later past whole, and nothing of an earlier one", () => {
  expect(pastSince(past, TS - 1)).toBe(past);
  expect(pastSince(past, TS + 2_000)).toEqual({ ...past, frames: [] });
});

it("begins with the state at that time, in which a member that is down stays down", () => {
  const left = pastSince(past, TS + 1_500);
  expect(left.frames.map(({ at }) => at)).toEqual([1_500, 2_000]);
  expect(decode(left.frames[0]?.wire ?? "")).toMatchObject([
    { value: { ts: TS + 1_500, nodes: [{ state: "inactive" }, { state: "follower" }] } },
  ]);
  expect(isAbridged(left)).toBe(true);
});
