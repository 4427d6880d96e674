/** “No problems since” covers no time in which the leader was not known. */
import { describe, expect, it } from "vitest";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { calmSince } from "./calm-since.ts";
import { keepAlive } from "#tests/support/core/messages.ts";

/** A number is a pause in milliseconds. */
type Step = Message | number;

const state = (...states: string[]): Message => ({
  type: "state",
  nodes: states.map((text, index) => ({ uuid: "abc".charAt(index), state: text })),
});
const become = (uuid: string, text: string): Message => ({
  type: "nodechange",
  action: "update",
  node: { uuid, state: text },
});
const BEAT: Step[] = [1_000, { type: "event", source: "a", target: "b", details: "heartbeat" }];
const BEATS = Array.from({ length: 5 }, () => BEAT).flat();
const THREE = state("leader", "follower", "follower");
const CALM = [THREE, keepAlive("a"), ...BEATS];
const UNKNOWN = state("unknown", "unknown", "unknown");
const PAST = { ...THREE, origin: { kind: "pfsd", abridged: true } } as Message;
const PRESENT = { ...THREE, origin: { kind: "pfsd" } } as Message;

function calmAfter(steps: readonly Step[]): number | undefined {
  const { live, advance } = fakePage();
  let at = 0;
  for (const step of steps) {
    if (typeof step === "number") {
      at += step;
    } else {
      advance(at, encode(step));
    }
  }

  advance(at);
  return calmSince(live);
}

describe("no problems are claimed", () => {
  const HANDOVER: Step[] = [
    { type: "event", source: "a", target: "c", details: "timeout-now" },
    10,
  ];

  it.each<[string, Step[], number]>([
    ["before the first role", [UNKNOWN, 9_000, ...CALM], 9_000],
    ["in a silence", [...CALM, 600_000, ...BEATS], 606_000],
    [
      "between an outage and the next known leader",
      [
        ...CALM,
        state("inactive", "inactive", "candidate"),
        1_000,
        state("unreachable", "unreachable", "unreachable"),
        3_000,
        THREE,
      ],
      9_000,
    ],
    [
      "while the leader does not answer",
      [...CALM, become("a", "unreachable"), 2_000, THREE],
      7_000,
    ],
    ["of an abridged past", [PAST, 30_000, PRESENT, ...BEATS], 30_000],
    ["that an abridged past fills", [...CALM, 100, PAST, 2_000, PRESENT, ...BEATS], 7_100],
  ])("for no time %s", (_, steps, since) => {
    expect(calmAfter([...steps, 100])).toBe(since);
  });

  it.each<[string, Step[]]>([
    ["without a leader", [become("a", "follower"), 10, become("c", "leader")]],
    ["with two", [become("c", "leader"), 10, become("a", "follower")]],
  ])("across a handover with a moment %s, back to the silence before it", (_, steps) => {
    const silence = [...CALM, 600_000, ...BEATS];
    expect(calmAfter([...silence, ...HANDOVER, ...steps, 100])).toBe(606_000);
  });
});
