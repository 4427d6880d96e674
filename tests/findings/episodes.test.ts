/** What the cards, slow motion and `history` tell of recorded lectures, beside what was really done. */
import { expect, it } from "vitest";
import { replaysIn, watchRun } from "../support/app/exporter-runs.ts";
import { readRun } from "../support/server/exporter-runs.ts";
import { verdictAt, verdictsOf } from "../support/verdicts.ts";
import { toldWin } from "../support/core/wins.ts";

function told(name: string, folder = "../lectures/") {
  const { cards, live } = watchRun(folder + name);
  const { answer, report } = verdictAt(readRun(folder + name).text)!;
  return {
    cards: cards.map(({ text }) => text),
    replays: replaysIn(live).map(({ replay }) => replay!),
    problems: answer.problems.map(({ sentence }) => sentence),
    history: answer.history.paragraphs.flatMap(({ sentences }) => sentences),
    report,
  };
}

it("blames only the follower that was cut off and then deposed the leader, with one length", () => {
  const { cards, problems, replays } = told("pfsd-deposed-after-cut");
  expect(cards).toEqual([
    expect.stringMatching(
      /^No leader for 10\.5 s: host-5 was cut off .* host-3, the leader, was deposed: .* at least 3 rounds\.$/,
    ),
  ]);
  expect(problems).toEqual([expect.stringMatching(/^host-5 was cut off/)]);

  // The replay begins earlier, with the campaign that deposed the leader.
  const { folded, span } = replays[0]!;
  expect((folded.at(-1)!.at - span.from) / 1_000).toBeCloseTo(10.5, 0);
});

it("passes no problem of a cut-off leader on to its successor", () => {
  expect(told("pfsd-successor").problems).toEqual([
    expect.stringMatching(/^host-3 has been cut off/),
    expect.stringMatching(/^host-3 lacked a majority/),
  ]);
});

it("no longer claims a cut once its far side has died", () => {
  const { problems } = told("pfsd-dies-cut-off");
  expect(problems[0]).toMatch(/^host-5.* It may be frozen, down or cut off\.$/);
  expect(problems[1]).toMatch(/^host-5 was cut off .* to 17:07:16 or later\.$/);
});

it("says that the leader lacked a majority when three followers froze, on one card", () => {
  const { cards, problems } = told("pfsd-three-frozen");
  expect(cards).toEqual([expect.stringContaining("host-1, host-3 and host-5 were unreachable")]);
  expect(problems.filter((each) => each.includes("majority"))).toEqual([
    expect.stringMatching(/^host-4 lacked a majority/),
  ]);
});

it("blames no follower at any second for the silence of a deposed leader", () => {
  const verdicts = verdictsOf(readRun("../lectures/pfsd-deposed-after-cut").text);
  const blamed = verdicts.flatMap(({ problems }) => problems.flatMap(({ members }) => members));
  expect(new Set(blamed)).toEqual(new Set(["host-5"]));
});

it("dates a split that was moved at 17:25:05 to that move", () => {
  expect(
    told("pfsd-moved-split").problems.find((each) => each.includes("have been cut off")),
  ).toMatch(/since 17:25:0[5-7] or earlier/);
});

it("remembers three sides after they have healed, and explains the failed rounds by them", () => {
  const { cards, replays } = told("pfsd-split-in-three", "");
  expect(cards).toEqual([
    expect.stringMatching(/^No working leader for 16\.\d s: The cluster was split into 3 sides/),
  ]);
  expect(replays[0]!.folded.map(({ explanation }) => explanation).join()).toContain(
    "The split left no candidate a majority.",
  );
});

it("counts no round for a member that had stayed candidate beside the leader", () => {
  const { cards, replays } = told("pfsd-leftover-candidate", "");
  expect(cards).toEqual([
    `No leader for 6.6 s: host-4 went down while it was leader. ${toldWin("host-1", { rounds: 2 })}.`,
  ]);
  expect(replays[0]!.folded[0]!.label).toBe("host-4 goes down");
});

it("gives a split and a crash during it one card each", () => {
  const { cards, problems, replays } = told("etcd-crash-in-split");
  expect(cards).toEqual([
    expect.stringContaining(
      "etcd-1 and etcd-2 were cut off from etcd-3, etcd-4 and etcd-5 for 46.",
    ),
    expect.stringContaining("no side of the split had a majority"),
  ]);
  expect(problems.filter((each) => each.includes("cut off"))).toHaveLength(1);
  expect(replays[1]!.steps[0]!.label).toBe("etcd-4 goes down");
});

it("dates the election after a healing no earlier than the deposing reply", () => {
  const { cards, report } = told("etcd-deposed-after-split");
  expect(cards).toHaveLength(2);
  expect(report.elections[1]!.at).toBeGreaterThanOrEqual(report.leaders[1]!.until!);
});

it.each([
  ["etcd-removal", /etcd-1 (was )?removed/],
  ["etcd-snapshot", /etcd-5 sent etcd-1 a snapshot up to entry 10,546, which it installed\./],
])("tells of %s on a card and in the history", (name, words) => {
  const { cards, history } = told(name);
  expect(cards).toEqual([expect.stringMatching(words)]);
  expect(history).toEqual([expect.stringMatching(words)]);
});

it("tells of a frozen leader that wakes, and of a member that joins", () => {
  const { cards, history } = told("pfsd-thaws-host-1", "");
  const woke = "host-2, the old leader, came back, and followed in the higher term 7.";
  expect(cards).toContainEqual(expect.stringContaining(woke));
  expect(history).toEqual(expect.arrayContaining([woke, "host-6 was added."]));
});
