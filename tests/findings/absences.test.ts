/** The cards for members that are away. */
import { expect, it } from "vitest";
import { shownIn } from "../support/app/exporter-runs.ts";
import { fakePage } from "../support/app/fake-session.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { toldWin } from "../support/core/wins.ts";

type Change = readonly [second: number, uuid: string, state: string, term?: number];

/** a leads seven members. The source sends ten times a second, for 40 s. */
function cardsAfter(...changes: readonly Change[]): readonly string[] {
  const page = fakePage();
  const nodes = ["a", "b", "c", "d", "e", "f", "g"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft: { term: 1 },
  }));

  page.advance(0, encode({ type: "state", nodes }));
  for (let tenth = 1; tenth <= 400; tenth += 1) {
    const [, uuid = "b", state, term = 1] =
      changes.find(([second]) => Math.round(10 * second) === tenth) ?? [];
    const node = state === undefined ? { uuid } : { uuid, state, raft: { term } };
    page.advance(100 * tenth, encode({ type: "nodechange", action: "update", node }));
  }

  return shownIn(page).cards.map(({ text }) => text);
}

it("gives a member that was back in between a second card", () => {
  expect(
    cardsAfter(
      [5, "e", "inactive"],
      [8, "e", "follower"],
      [10, "e", "unreachable"],
      [35, "e", "follower"],
    ),
  ).toEqual([
    "e down for 3.0 s: e was down.",
    "e unreachable for 25.0 s or longer: e was unreachable: frozen, down, or cut off from the exporter.",
  ]);
});

it("tells of a member that crashes soon after it has joined", () => {
  expect(cardsAfter([5, "h", "follower"], [7, "h", "inactive"])).toEqual([
    "h added: h joined the cluster.",
    "h down for 33 s: h is down.",
  ]);
});

it("says who of those that went down together is not back", () => {
  expect(cardsAfter([5, "d", "inactive"], [5.2, "e", "inactive"], [9, "d", "follower"])).toEqual([
    "d and e down: d and e were down. e is not back.",
  ]);
});

it("tells of a frozen leader that wakes and steps down", () => {
  expect(
    cardsAfter([5, "a", "inactive|frozen"], [9, "c", "leader", 2], [20, "a", "follower", 2]),
  ).toEqual([
    `No leader for 4.0 s or longer: a was frozen while it was leader. ${toldWin("c")}. a woke up, and stepped down for the higher term 2.`,
  ]);
});
