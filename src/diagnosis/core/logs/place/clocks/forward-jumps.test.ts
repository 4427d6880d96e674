import { expect, test } from "vitest";
import { type Step, createSources, secondOf } from "#tests/support/core/log-facts-fixture.ts";
import { splitAtForwardJumps } from "./forward-jumps.ts";
import { clockRunsOf } from "./clock-runs.ts";
import { exchangesOf } from "./exchanges.ts";

type Name = Step[1];

/** The log of a candidate in terms 2 and 3, whose clock jumps forward by 60 s in between. */
function campaign(candidate: Name, voters: readonly Name[]): readonly Step[] {
  const election = (second: number, term: number): readonly Step[] => [
    ...voters.map((other): Step => [second, candidate, { type: "requested", other, term }]),
    ...voters.map((other): Step => [
      second + 0.02,
      candidate,
      { type: "received-vote", other, term, granted: true },
    ]),
  ];

  return [
    ...election(10, 2),
    [20, candidate, { type: "mentions" }],
    [105, candidate, { type: "mentions" }],
    ...election(110, 3),
  ];
}

const vote = (voter: Name, other: Name): readonly Step[] => [
  [10.01, voter, { type: "voted", other, term: 2, granted: true }],
  [50.01, voter, { type: "voted", other, term: 3, granted: true }],
];

function findJumps(...logs: readonly (readonly Step[])[]): readonly string[] {
  const { members } = createSources(logs.flat());
  const runs = clockRunsOf(members.facts, { timeJumps: new Map() }, () => {});
  return [...new Set(splitAtForwardJumps(members, exchangesOf(members), runs))].flatMap(
    ({ member, jump }) => (jump ? `${member.name} at ${secondOf(jump.first.time.at)}` : []),
  );
}

test("a clock that conflicts with two others has jumped in its longest pause", () => {
  expect(findJumps(campaign("a", ["b", "c"]), vote("b", "a"), vote("c", "a"))).toEqual([
    "a at 105",
  ]);
});

test("the same jump is found if that clock's log is read last", () => {
  expect(findJumps(vote("b", "a"), vote("c", "a"), campaign("a", ["b", "c"]))).toEqual([
    "a at 105",
  ]);
});

test("with only two clocks, it is unclear which has jumped", () => {
  expect(findJumps(campaign("a", ["b"]), vote("b", "a"))).toEqual([]);
});
