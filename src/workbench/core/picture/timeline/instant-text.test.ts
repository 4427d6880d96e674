import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assess, isTakingPart } from "#viewer/core/cluster/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { SEED } from "#tests/support/core/index.ts";
import { read } from "#tests/support/core/composed-fixture.ts";
import { instantText } from "./instant-text.ts";
import { createTimelineFixture } from "#tests/support/core/timeline-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const stateOf = (all: Readonly<Record<string, string>>): Message => ({
  type: "state",
  nodes: Object.entries(all).map(([uuid, state]) => ({ uuid, state })),
});
const update = (uuid: string, state: string): Message => ({
  type: "nodechange",
  action: "update",
  node: { uuid, state },
});

/** The messages come half a second apart; the line is read half a second after the last. */
function after(messages: readonly Message[], confirmedTime?: number, isUnread = false) {
  const fixture = createTimelineFixture();
  for (const [index, message] of messages.entries()) fixture.receive({ at: index * 500, message });
  const liveTime = messages.length * 500;
  const { timeline, marks } = read(fixture, liveTime);
  const text = instantText(timeline, marks, liveTime, { liveTime, confirmedTime, isUnread });
  return { line: text.replace(/^\S+ · /, ""), cluster: fixture.known.cluster };
}

/** The line at the instant of the last message, with which the stream ends. */
function atEnd(messages: readonly Message[]) {
  const fixture = createTimelineFixture();
  for (const [index, message] of messages.entries()) fixture.receive({ at: index * 500, message });
  const liveTime = (messages.length - 1) * 500;
  fixture.receive({ at: liveTime, connection: "ended" });
  const { timeline, marks } = read(fixture, liveTime);
  const text = instantText(timeline, marks, liveTime, { liveTime });
  return { line: text.replace(/^\S+ · /, ""), cluster: fixture.known.cluster };
}

describe("the line above the timeline", () => {
  it.each([
    [{ a: "leader", b: "follower", c: "follower|isolated" }, "a leads · c is cut off"],
    [
      { a: "leader|isolated", b: "follower", c: "follower" },
      "no working leader for 500 ms or longer · a is cut off",
    ],
    [
      { a: "leader|isolated", b: "unreachable", c: "unreachable" },
      "a claims to lead · a is cut off · 2 of 3 not known",
    ],
    [
      { a: "current|candidate", b: "inactive", c: "inactive" },
      "leader not known · no majority in reach · b and c are down · a is a candidate",
    ],
  ])("of %j is “%s”", (all, line) => {
    expect(after([stateOf(all)]).line).toBe(line);
  });

  it("doesn't say that nobody leads while there may be other members", () => {
    const messages = [update("a", "follower"), update("b", "follower")];
    expect(after(messages).line).toBe("leader not known · 2 nodes up");
  });

  it("says nothing of the time in which the source is silent", () => {
    expect(after([stateOf({ a: "leader" })], 0).line).toBe("no data: what happened is not known");
  });

  const LOSS = [stateOf({ a: "leader", b: "follower", c: "follower" }), update("a", "inactive")];
  const LOST = [stateOf({ a: "inactive", b: "follower", c: "follower" })];

  it.each([
    ["no leader for 500 ms", LOSS, false],
    ["no leader for 500 ms or less", LOSS, true],
    ["no leader for 500 ms or longer", LOST, false],
    ["no leader", LOST, true],
  ])(
    "bounds an outage that began unseen, or whose end may be unread: %s",
    (words, messages, isUnread) => {
      expect(after(messages, undefined, isUnread).line).toBe(`${words} · a is down`);
    },
  );

  const NO_MAJORITY = stateOf({ a: "follower", b: "inactive", c: "inactive" });

  it.each([
    [NO_MAJORITY, "no leader for 500 ms or longer · no majority · b and c are down"],
    [update("b", "unreachable"), "leader not known · c is down · 1 of 3 not known"],
  ])("says at a recording's last instant what its last message left: %#", (last, line) => {
    expect(atEnd([NO_MAJORITY, last]).line).toBe(line);
  });

  const uuid = fc.constantFrom("a", "b", "c", "d");
  const state = fc
    .tuple(
      fc.constantFrom("leader", "follower", "follower", "candidate", "unknown"),
      fc.constantFrom("", "", "", "|inactive", "|isolated", "|unreachable", "|current", "|learner"),
    )
    .map((words) => words.join(""));

  const message = fc.oneof(
    fc.dictionary(uuid, state, { minKeys: 1 }).map(stateOf),
    fc.tuple(uuid, state).map(([name, words]) => update(name, words)),
  );

  it.each([
    ["after any messages", after],
    ["at the last instant of any recording", atEnd],
  ])(`claims what the header claims, %s (seed ${SEED})`, { tags: "long" }, async (_, lineOf) => {
    const property = fc.property(fc.array(message, { minLength: 1 }), (messages) => {
      const { line, cluster } = lineOf(messages);
      const { leadership, majority } = assess(cluster);

      // A node without a role may be up, and the timeline says only that it is not known.
      const isAllUp = [...cluster.nodes.values()].every(
        (node) => isTakingPart(node) === "yes" && node.role !== "unknown",
      );

      expect({
        one: / leads/.test(line),
        several: / leaders: /.test(line),
        none: /no (working )?leader/.test(line),
        noMajority: /no majority/.test(line),
        isAllUp: / up\b/.test(line),
      }).toEqual({
        one: leadership === "one",
        several: leadership === "several",
        none: leadership === "none",
        noMajority: majority === "no",
        isAllUp,
      });
    });

    await fc.assert(property, { seed: SEED, numRuns: shortOrLong(300, 2_000) });
  });
});
