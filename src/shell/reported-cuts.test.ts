/** The page believes the cuts that a demo lists, with their dates, and infers no others. */
import { expect, test } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { verdictAt } from "#tests/support/verdicts.ts";
import { drawnCutLinks, partitionInView } from "#workbench/app/store/partition-in-view.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { assess } from "#viewer/core/cluster/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type ReportedCut, encode, readOrigin } from "#viewer/core/protocol/index.ts";
import { commitText } from "#workbench/core/stream/partitions/index.ts";
import { originOf } from "#tests/support/core/origins.ts";

const EPOCH = 1_800_000_000_000;

/** Cuts all links between two groups of members, each of which is one letter. */
function between(some: string, others: string, at: number): readonly ReportedCut[] {
  const since = EPOCH + at;
  return some.split("").flatMap((from) =>
    others.split("").flatMap((to) => [
      { from, to, since },
      { from: to, to: from, since },
    ]),
  );
}

function watch(kind = "real etcd") {
  const page = fakePage();
  const send = (at: number, message: Message): void => {
    page.inbox.onFrame({ at: instant(at), wire: encode(message) });
    page.advance(at);
  };

  const report = (
    at: number,
    cuts: readonly ReportedCut[],
    states: Record<string, string> = {},
  ): void => {
    const nodes = "abcde"
      .split("")
      .map((uuid) => ({ uuid, state: states[uuid] ?? (uuid === "a" ? "leader" : "follower") }));
    send(at, { type: "state", nodes, origin: { ...originOf(kind), cuts }, ts: EPOCH + at });
  };

  const split = () => partitionInView(page.store.getState());
  const findings = () => page.inbox.findings.detectors.reportedCuts.findings;
  page.inbox.onStatus({ type: "open", at: instant(0) });
  return { page, send, report, split, findings };
}

test("one cut link is no split, even if a member is called cut off", () => {
  const { page, report, split, findings } = watch();
  for (let at = 0; at < 10_000; at += 500) {
    report(at, between("a", "b", 0), { b: "candidate|isolated" });
    expect(split()).toBeUndefined();
  }
  expect(drawnCutLinks(page.store.getState())).toEqual([["a", "b"]]);
  report(10_000, []);
  expect(findings()).toMatchObject([{ links: [{ from: "a", to: "b" }], from: 0, until: 10_000 }]);
});

test("a split keeps its date when a member restarts, and over a new connection", () => {
  const { page, report, split, findings } = watch();
  const cuts = between("e", "abcd", 1_000);
  report(0, []);
  report(1_000, cuts);
  report(2_000, cuts, { e: "inactive" });
  report(3_000, cuts);
  page.advance(3_500, "lost");
  page.inbox.onStatus({ type: "open", at: instant(8_000) });
  report(8_000, cuts);
  expect(split()).toMatchObject({ since: 1_000, beganUnseen: false });
  report(9_000, []);
  expect(findings()).toMatchObject([{ members: ["e"], from: 1_000, until: 9_000 }]);
});

test("a viewer who begins with a snapshot learns the date from the next report", () => {
  const { send, split } = watch();
  const nodes = ["a", "b"].map((uuid) => ({ uuid, state: "follower" }));
  send(0, { type: "state", nodes, origin: { cuts: between("a", "b", -20_000) } });
  expect(split()).toMatchObject({ since: 0, beganUnseen: true });
  send(100, { type: "nodechange", action: "update", node: { uuid: "a" }, ts: EPOCH + 100 });
  expect(split()).toMatchObject({ since: -20_000, beganUnseen: false });
});

test("a leader whose link within the majority's side is cut can't commit", () => {
  const { page, report, split, findings } = watch();
  const said = (): string => commitText(split()!, page.store.getState().cluster);
  const cuts = between("ab", "cde", 0);
  report(0, cuts, { c: "leader" });
  expect(said()).toBe("Only c can commit.");
  report(1_000, [...cuts, ...between("c", "d", 1_000)], { c: "leader" });
  expect(said()).toBe("a can't commit.");
  expect(shownIn(page).header).not.toMatch(/only c/i);
  expect(findings().filter(({ sides }) => sides)).toHaveLength(1);
});

test("a cut link of real etcd's leader is one problem, which costs a vote and blames no disk", () => {
  const { text } = readRun("../lectures/etcd-leaders-link-cut");
  const during = verdictAt(text, 15_000)!;
  expect(during.answer.status.sentence).toContain("etcd-1 is cut off from etcd-2. With 2 of 3");
  expect(during.report.problems).toHaveLength(1);
  expect(JSON.stringify(during.report.problems)).not.toContain("disk");
  expect(verdictAt(text)!.report.problems.map(({ sentence }) => sentence)).toEqual([
    expect.stringContaining("etcd-1 was unreachable from etcd-2"),
  ]);
});

test("malformed cuts are left out, and a list that is too long is ignored", () => {
  const cut = { from: "a", to: "b" };
  const cuts = [null, { from: "a" }, { from: "a", to: "a" }, { ...cut, since: "now" }];
  expect(readOrigin({ cuts })).toEqual({ cuts: [cut] });
  expect(readOrigin({ cuts: Array.from({ length: 5_000 }, () => cut) })).toBeUndefined();
});

test("the simulated demo's split is shown exactly while it lasts", { tags: "long" }, () => {
  const { app, environment, world } = watchDemo(5, 1);
  const dates = new Set<number>();
  for (let ms = 0; ms < 65_000; ms += 500) {
    environment.pass(500);
    const state = app.store.getState();
    const split = partitionInView({
      ...state,
      cluster: state.session!.journal.streamState.cluster,
    });
    expect(split !== undefined).toBe(world().network.groups.length > 0);
    if (split) dates.add(split.since);
  }

  expect(dates.size).toBe(1);
});

test.each([
  ["follower", "yes"],
  ["inactive", "no"],
])("if the only member that a leader reaches is %s, a majority exists: %s", (c, majority) => {
  const { page, report } = watch("simulation");
  const cuts = [...between("abc", "de", 1_000), ...between("a", "b", 1_000)];
  const states = { a: "leader|isolated", c, d: "follower|isolated", e: "follower|isolated" };
  report(0, []);
  for (const at of [1_000, 2_000, 3_000]) report(at, cuts, states);
  expect(assess(page.store.getState().cluster).majority).toBe(majority);
  const types = sessionHistory(page.live).incidents.map(({ type }) => type);
  expect(types.includes("quorum-lost")).toBe(majority === "no");
});

test("links that are cut one by one are one split", () => {
  const { report, findings } = watch();
  const first = between("e", "a", 1_000);
  report(0, []);
  report(1_000, first);
  report(1_100, [...first, ...between("e", "bcd", 1_100)]);
  report(9_000, []);
  expect(findings()).toMatchObject([{ members: ["e"], until: 9_000 }]);
});
