import { expect, it } from "vitest";
import { createTimelineFixture } from "#tests/support/core/timeline-fixture.ts";
import { read } from "#tests/support/core/composed-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { episodeSentence, episodeTitle } from "../../../tell/cards/index.ts";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { toldWin } from "#tests/support/core/wins.ts";

type RoleReport = readonly [at: number, uuid: string, state: string, term: number];

/** At first a leads term 1. */
function cardsAfter(...reports: readonly RoleReport[]): readonly string[] {
  const fixture = createTimelineFixture();
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft: { term: 1 },
  }));

  fixture.receive({ at: 0, message: { type: "state", nodes } });
  for (const [at, uuid, state, term] of reports) {
    const node = { uuid, state, raft: { term } };
    fixture.receive({ at, message: { type: "nodechange", action: "update", node } });
  }

  const context = { now: instant(20_000), nameOf: String };
  return read(fixture, context.now).timeline.history.episodes.map(
    (group) => `${episodeTitle(group, context)}: ${episodeSentence(group, context)}`,
  );
}

it("tells of a leader that returns, unless it steps down in the same moment", () => {
  const cards = (stepsDownAt: number) =>
    cardsAfter(
      [1_000, "a", "inactive", 1],
      [2_000, "b", "leader", 2],
      [9_000, "a", "leader", 1],
      [stepsDownAt, "a", "follower", 2],
    );

  const crash = `No leader for 1.0 s: a went down while it was leader. ${toldWin("b")}.`;
  expect(cards(9_000.2)).toEqual([crash]);
  expect(cards(9_040)).toEqual([
    `${crash} a came back and still claimed to lead, though b led by then.`,
  ]);
});

it("calls it a change of leader if the winner is only reported first", () => {
  expect(cardsAfter([1_000, "b", "leader", 2], [1_000.2, "a", "follower", 2])).toEqual([
    "Leader changed: b took over from a.",
  ]);
});

it("tells of two leaders in one term, however briefly they led", () => {
  expect(cardsAfter([1_000, "b", "leader", 1], [1_000.2, "a", "follower", 1])).toEqual([
    expect.stringMatching(/^Two leaders: a and b claimed to lead the same term/),
  ]);
});

it("names no term for a step-down beside members of a still newer one", () => {
  const fixture = createTimelineFixture();
  const state = (at: number, ...members: readonly (readonly [string, number])[]): void => {
    const nodes = members.map(([role, term], i) => ({
      uuid: `n${i}`,
      state: role,
      raft: { term },
    }));
    fixture.receive({ at, message: { type: "state", nodes } });
  };

  state(0, ["leader", 5], ["follower", 5], ["follower", 5]);
  state(1_000, ["follower", 6], ["follower", 9], ["follower", 9]);
  state(2_000, ["follower", 9], ["leader", 9], ["follower", 9]);
  const [incident] = read(fixture, 3_000).timeline.history.incidents;
  expect(incident).toMatchObject({ lost: { how: "stepped down" } });
  expect(incident).not.toHaveProperty("lost.higherTerm");
});

it("calls a member that joined by the name that it got later", () => {
  const fixture = createTimelineFixture();
  const nodes = [{ uuid: "a", state: "current|leader" }];
  fixture.receive({ at: 0, message: { type: "state", nodes } });
  const node = { uuid: "b", commonName: "10.0.0.2:4000", state: "follower" };
  fixture.receive({ at: 1_000, message: { type: "nodechange", action: "add", node } });
  const context = { now: instant(2_000), nameOf: (uuid: string) => `host-${uuid}` };
  const { episodes } = read(fixture, context.now).timeline.history;
  expect(episodes.map((group) => episodeTitle(group, context))).toContain("host-b added");
});

it.each([
  [9_000, "b"],
  [1_000, undefined],
])(
  "if a second leader at 10 s asked for votes at %i ms, the one elected is %s",
  (askedAt, winner) => {
    const cluster = createClusterFixture();
    cluster.state(0, { a: "leader", b: "follower", c: "follower" });
    cluster.requestVote(askedAt, "b", "c");
    cluster.become(10_000, "b", "leader");
    const rivalries = cluster.incidentsUntil(15_000).filter((each) => each.type === "two-leaders");
    expect(rivalries.map(({ elected }) => elected?.uuid)).toEqual([winner]);
  },
);

it.each([
  [1_500, false],
  [4_000, true],
])("if the old leader is missed %i ms after the win, there were two: %s", (laterMs, wereTwo) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "follower", c: "follower" });
  cluster.become(10_000, "b", "leader");
  cluster.become(10_000 + laterMs, "a", "unreachable");
  expect(cluster.incidentsUntil(20_000).some(({ type }) => type === "two-leaders")).toBe(wereTwo);
});

it.each([
  ["b", "b"],
  ["c", undefined],
])("if a asks %s to take over and b then leads, the lead was handed to %s", (target, successor) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "follower", c: "follower" });
  cluster.receive(9_000, { type: "event", source: "a", target, details: "timeout-now" });
  cluster.become(10_000, "b", "leader");
  const rivalries = cluster.incidentsUntil(15_000).filter((each) => each.type === "two-leaders");
  expect(rivalries.map(({ transferredTo }) => transferredTo)).toEqual([successor]);
});
