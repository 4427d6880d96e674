import { expect, it } from "vitest";
import { compareViews } from "./cluster-view.ts";
import type { QueueView } from "./queue-client.ts";

const MEMBERS = ["a", "b", "c"];

function view(
  leader: string | undefined,
  online: string,
  more: Partial<QueueView> = {},
): QueueView {
  const lost = MEMBERS.filter((node) => !online.includes(node));
  return {
    members: MEMBERS,
    ...(leader !== undefined && { leader }),
    online: new Set(online),
    lostSince: new Map(lost.map((node) => [node, 5_000])),
    leaderSince: 0,
    askedAt: 10_000,
    answeredAt: 10_000,
    ...more,
  };
}

const allRun = (): boolean => true;
const noneRuns = (): boolean => false;

it("believes the side with a majority, and tells who is cut off from it", () => {
  // a led before the cut, and still does in its own view.
  const compared = compareViews([view("a", "a"), view("b", "bc")], allRun);
  expect(compared.view.leader).toBe("b");
  expect(compared).toMatchObject({ hasMajority: true, isDisputed: false });
  expect([...compared.isolated]).toEqual(["a"]);
});

it("knows no leader from a node that reaches no majority", () => {
  expect(compareViews([view("a", "a")], noneRuns)).toMatchObject({ hasMajority: false });
  expect(compareViews([view("a", "a")], noneRuns).isolated.size).toBe(0);
  expect([...compareViews([view("a", "a")], allRun).isolated]).toEqual(["a"]);
});

it("lets two views that disagree for long be disputed, and a new leader's record spread", () => {
  expect(compareViews([view("a", "ac"), view("b", "bc")], noneRuns).isDisputed).toBe(true);
  const elected = view("b", "bc", { leaderSince: 9_900 });
  expect(compareViews([elected, view("a", "bc")], noneRuns).isDisputed).toBe(false);
});

it("takes three of four members for a majority, but not two", () => {
  const members = [...MEMBERS, "d"];
  expect(compareViews([view("a", "abc", { members })], allRun).hasMajority).toBe(true);
  expect(compareViews([view("a", "ab", { members })], allRun).hasMajority).toBe(false);
});
