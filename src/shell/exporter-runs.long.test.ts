/** Holds the page against recordings of exporters, also in the middle of each trouble. */
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { ANY_NUMBER, pattern, toldWin, winSource } from "#tests/support/core/wins.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import { nodeStatusText } from "#viewer/core/picture/labels/index.ts";
import { allProblems, ongoingProblems } from "#workbench/app/store/problems.ts";

it.each([
  ["idle", "08:40:40", /^Connected . node-1 leads .* roles as of 40 s ago$/],
  ["unknown-state-word", undefined, /1 of 3 reachable, 2 not known/],
  ["pfsd-frozen-leader", "12:00:45", /Leader not known . host-2 stopped answering/],
  ["pfsd-frozen-leader", "12:00:47.5", /Election under way .* host-1 is asking for votes/],
  ["pfsd-frozen-leader", "12:00:50", /No leader for 7 s . host-2 stopped answering/],
  ["pfsd-listen-frozen-leader", "12:00:50", /No leader for 7 s/],
  ["pfsd-listen-frozen-leader", undefined, /host-1 leads . since . 2 of 3 reachable/],
  ["pfsd-follower-view", "11:58:30", /No leader for 7 s . host-1 fell silent/],
  ["pfsd-reconnect", undefined, /host-2 leads . 3 of 3 voters up/],
  ["pfsd-seven-leaders-host-2", "12:03:30", /host-2 claims to lead . No majority in reach/],
  ["pfsd-seven-leaders-host-2", "12:04:20", /host-3 leads . 3 of 3 voters up/],
  ["pfsd-five-host-2", "13:45:16", /No leader for \d s . host-4 stopped answering/],
  ["pfsd-five-host-2", "13:46:05", /host-1 claims to lead . No majority in reach/],
  ["pfsd-five-host-2", "13:46:11", /host-4 leads . 4 of 5 reachable/],
  ["pfsd-five-host-4", "13:45:30", /host-1 leads . 5 of 5/],
  ["pfsd-five-host-4", "13:46:05", /host-4 leads . since . 3 of 5 reachable/],
])("the header of %s at %s says %s, also when looking back", (name, until, says) => {
  const { header, live, store } = watchRun(name, until);
  expect(header).toMatch(says);
  const { cluster, pace } = new PastStreamState(live.journal).at(live.liveTime());
  expect([cluster, pace.usualInterval]).toEqual([
    store.getState().cluster,
    store.getState().usualInterval,
  ]);
});

it.each([
  ["pfsd-killed-leader", "7.7 s: host-1 went down while it was leader.", "host-2"],
  ["pfsd-frozen-leader", "8.7 s: host-2, the leader, stopped answering.", "host-1"],
  ["pfsd-listen-frozen-leader", "8.5 s: host-2, the leader, stopped answering.", "host-1"],
])("%s is one election, with its candidates and votes", (name, text, winner) => {
  expect(watchRun(name).cards).toEqual([
    {
      text: `No leader for ${text} ${toldWin(winner, { rounds: 2 })}.`,
      steps: expect.arrayContaining(["host-3 starts one, too"]) as unknown,
      votes: "3 vote requests, 1 granted, 2 refused",
    },
  ]);
});

it("dates a quick election from the frozen leader's last message; a pre-vote is no round", () => {
  expect(watchRun("hashicorp-frozen-leader").cards.map(({ text }) => text)).toEqual([
    `No leader for 1.5 s: a, the leader, stopped answering. ${toldWin("c", { hasAsked: true })}.`,
  ]);
});

it("counts votes in the exporter's own words, and never says that there were none", () => {
  expect(watchRun("vote-granted").cards[0]?.votes).toBe("3 vote requests, 3 granted");
  expect(watchRun("vote-granted", "08:40:03.704").cards[0]?.steps.at(-1)).toBe(
    "3 vote requests sent",
  );
});

it("counts votes that are reported after the win, and tells why a cut-off leader lost", () => {
  const [won, lost] = watchRun("pfsd-seven-leaders-host-2", "12:04:20").cards.slice(-2);
  expect(lost?.text).toContain("host-1 and host-3 were unreachable");
  expect(won?.votes).toContain("2 granted");
  expect(lost?.text).toContain(
    "host-2, the leader, lost contact with the majority. Then host-3 led.",
  );
});

it.each([
  ["08:42:40", 1],
  ["08:43:24", 0],
])("counts all fourteen elections at %s, when %i problem lasts", (until, ongoing) => {
  const state = watchRun("fourteen-elections", until).store.getState();
  expect(allProblems(state)).toMatchObject([{ kind: "churn", count: 14 }]);
  expect(ongoingProblems(state)).toHaveLength(ongoing);
});

it("does not date an election to the moment when a cut heals", () => {
  expect(
    watchRun("pfsd-thaws-host-1", "14:21:10")
      .cards.map(({ text }) => text)
      .join("\n"),
  ).toMatch(
    new RegExp(
      String.raw`^Two leaders for (at least \d+ ms|\d+ ms or longer): .*${winSource("host-3", { shownBy: "change" })} while it was unre`,
      "m",
    ),
  );
});

it.each([
  ["14:21:00", "host-3", "unreachable"],
  ["14:21:55", "host-1", "removed"],
])("at %s, %s keeps its name and is called %s", (until, name, word) => {
  const { cluster } = watchRun("pfsd-thaws-host-1", until).store.getState();
  const node = [...cluster.nodes.values()].find(({ commonName }) => commonName === name);
  expect(node && nodeStatusText(node, cluster, false)).toBe(word);
});

it("gives a second cause a second card, however soon it follows", () => {
  expect(
    watchRun("pfsd-seven-leaders-host-3", "12:03:10")
      .cards.map(({ text }) => text)
      .join("\n"),
  ).toMatch(
    pattern`${winSource("host-2", { rounds: ANY_NUMBER })}.*\n.* host-2, the leader, stopped answering. ${winSource("host-3", { rounds: ANY_NUMBER })}`,
  );
});
