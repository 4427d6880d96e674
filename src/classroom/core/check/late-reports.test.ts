import { describe, expect, it } from "vitest";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import { type At, checkText, checked, state, update } from "#tests/support/core/check-fixture.ts";
import { lateRun } from "#tests/support/core/late-runs.ts";

const sends = (from: string, to: string, details: string, payload: object): string =>
  JSON.stringify({
    type: "event",
    data: { source: `id-${from}`, target: `id-${to}`, details, payload, outcome: "delivered" },
  });
const log = (lastLogIndex: number): object => ({ term: 2, lastLogIndex, lastLogTerm: 2 });
const kindsIn = (...frames: readonly At[]): readonly string[] =>
  checked(...frames).findings.map(({ level, kind }) => `${level} ${kind}`);

/** The findings are the same under any name of an exporter, and without one. */
function ofExporter([at, first]: At, ...frames: readonly At[]): readonly string[] {
  const unnamed = kindsIn([at, first], ...frames);
  for (const kind of ["hashicorp/raft", "myraft"]) {
    const named = first.replace('"nodes"', `"origin":{"kind":"${kind}"},"nodes"`);
    expect(kindsIn([at, named], ...frames)).toEqual(unnamed);
  }
  return unnamed;
}

it.each(["leader-reported-late", "merged-order", "pauses-in-the-past", "etcd-library"])(
  "finds nothing wrong in the sound cluster of %s",
  (name) => {
    expect(checkText(lateRun(name))).toMatchObject({ ok: true, value: { wrong: 0 } });
  },
);

it("checks the votes of an exporter that has its own name", () => {
  const rule = expect.objectContaining({ name: "one vote in a term", isChecked: true }) as unknown;
  expect(checkText(lateRun("etcd-library"))).toMatchObject({
    value: { rules: expect.arrayContaining([rule]) as unknown },
  });
});

describe("a follower that reports more entries than its leader does afterwards", () => {
  const start: At = [0, state(["a", "leader", log(4)], ["b", "follower", log(4)])];
  const ahead: At = [100, update("b", "follower", log(6))];
  const behind: At = [200, update("a", "leader", log(5))];
  const heartbeat = sends("a", "b", "heartbeat", { term: 2 });
  const entries = [{ term: 2 }, { term: 2 }];

  const append = sends("a", "b", "append-entries", {
    term: 2,
    prevLogIndex: 4,
    prevLogTerm: 2,
    entries,
  });

  it("is wrong in a program's printed lines, unless the leader has sent them", () => {
    expect(kindsIn([0, ORIGIN_FRAME], start, ahead, behind)).toEqual(["wrong unmade-entry"]);
    expect(kindsIn([0, ORIGIN_FRAME], start, [50, append], ahead, behind)).toEqual([]);
  });

  it("proves nothing in an exporter's stream", () => {
    expect(ofExporter(start, ahead, behind, [900, heartbeat])).toEqual([]);
    expect(ofExporter(start, ahead, behind, [900, append], [6_000, heartbeat])).toEqual([]);
  });

  it("is noted if the leader goes on, and never shows them", () => {
    expect(ofExporter(start, ahead, behind, [6_000, heartbeat])).toEqual(["noted unmade-entry"]);
  });
});

describe("a follower that leads next", () => {
  const start: At = [0, state(["a", "follower", { term: 2 }], ["b", "candidate", { term: 2 }])];
  const leads = (term: number): At => [200, update("a", "leader", { term })];

  it("is wrong if its own reports leave no term in which it could have stood", () => {
    expect(ofExporter(start, leads(2))).toEqual(["wrong role-out-of-turn"]);
  });

  it("may have stood between two polls", () => {
    const asks: At = [100, sends("a", "b", "request-vote", { term: 2 })];
    expect(ofExporter(start, asks, leads(2))).toEqual(["noted role-out-of-turn"]);
    expect(ofExporter(start, leads(3))).toEqual(["noted role-out-of-turn"]);
    expect(ofExporter(start, [200, update("a", "leader")])).toEqual(["noted role-out-of-turn"]);
  });
});

it("does not accuse a node that names its leader before the leader's role is reported", () => {
  const follows = (votedFor: string): object => ({ term: 5, votedFor });
  expect(
    ofExporter(
      [0, state(["a", "candidate", { term: 5 }], ["b", "follower", follows("id-c")])],
      [100, update("b", "follower", follows("id-a"))],
      [400, update("a", "leader", { term: 5 })],
    ),
  ).toEqual(["noted raft-rule"]);
});

it("does not accuse an old leader without a term whose report is late", () => {
  expect(
    ofExporter(
      [0, state(["a", "leader"], ["b", "candidate"])],
      [100, update("b", "leader")],
      [600, update("a", "follower")],
    ),
  ).toEqual(["noted two-leaders"]);
});
