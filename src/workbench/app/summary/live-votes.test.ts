/** What the graph and the sentence tell of an election while it goes on. */
import { expect, it } from "vitest";
import { replaysIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { votesInView } from "../store/votes-in-view.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";
import { summarize } from "./summarize.ts";
import { originOf } from "#tests/support/core/origins.ts";

function read({ store, live }: ReturnType<typeof fakePage>) {
  const state = store.getState();
  const now = live.liveTime();
  const connection = connectionOf(state, now);

  const { lead, rest, election } = summarize(
    state,
    now,
    buildStatusLine(state, now, connection),
    connection,
  );

  const { tallies } = votesInView(state);
  return { tallies, texts: tallies.map(({ text }) => text), sentence: `${lead} ${rest}`, election };
}

/** Five members, of which a leads term 1. */
function watch(kind: string) {
  const page = fakePage();
  let now = 0;

  const send = (type: string, data: object, afterMs = 1): void => {
    now += afterMs;
    page.inbox.onFrame({ at: instant(now), wire: JSON.stringify({ type, data }) });
    page.advance(now);
  };

  const report = (uuid: string, state: string, term: number, log = {}): void =>
    send("nodechange", { action: "update", node: { uuid, state, raft: { term, ...log } } });

  const nodes = ["a", "b", "c", "d", "e"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft: { term: 1 },
  }));

  send("state", { nodes, origin: originOf(kind) });
  return {
    page,
    report,
    remove: (uuid: string) => send("nodechange", { action: "delete", node: { uuid } }),
    pass: (ms: number) => send("nodechange", { action: "update", node: { uuid: "b" } }, ms),
    stand: (term: number) => {
      report("b", "candidate", term);
      for (const target of "acde") {
        send("event", { source: "b", target, details: "request-vote", payload: { term } });
      }
    },
    answer: (source: string, payload: object, more = {}) =>
      send("event", { source, target: "b", details: "request-vote-reply", payload, ...more }),
  };
}

const YES = { term: 2, granted: true };

it("counts a vote once it has arrived, and anew in each term", () => {
  const { page, stand, answer, pass } = watch("simulation");
  stand(2);
  answer("c", YES, { latencyMs: 100 });
  answer("d", YES, { outcome: "dropped" });
  expect(read(page).texts).toEqual(["1 of 5 votes"]);
  pass(100);
  const { tallies, texts } = read(page);
  expect(texts).toEqual(["2 of 5 votes"]);
  answer("c", YES);
  expect(read(page).tallies).toBe(tallies);
  stand(3);
  answer("e", YES);
  expect(read(page).texts).toEqual(["1 of 5 votes"]);
});

it("gives no number of voters for a candidate that still asks a removed member", () => {
  const { page, stand, answer, report } = watch("simulation");
  report("a", "follower|learner|no member", 1);
  stand(2);
  answer("c", YES);
  expect(read(page).texts).toEqual(["2 votes seen"]);
});

it.each(["simulation", "my-raft"])(
  "gives no total if a candidate of %s skips a newcomer",
  (kind) => {
    const { page, stand, answer, report } = watch(kind);
    report("a", "inactive", 1);
    report("f", "follower", 1);
    stand(2);
    answer("c", YES);
    expect(read(page).texts).toEqual(["2 votes seen"]);
    expect(read(page).sentence).toMatch(/b is asking for votes\.$/);
  },
);

it.each([
  [7, "2 votes seen"],
  [8, "2 of 4 votes"],
])("after a removal at entry 8, a candidate with %i entries has %s", (lastLogIndex, text) => {
  const { page, answer, report, remove } = watch("my-raft");
  report("a", "leader", 1, { lastLogIndex: 8, lastLogTerm: 1 });
  remove("e");
  report("b", "candidate", 2, { lastLogIndex, lastLogTerm: 1 });
  answer("c", YES);
  expect(read(page).texts).toEqual([text]);
});

it("gives no number of voters for a candidate that doesn't know of its own removal", () => {
  const { page, stand, answer, report } = watch("simulation");
  stand(2);
  report("b", "candidate|learner|no member", 2);
  answer("c", YES);
  expect(read(page).texts).toEqual(["2 votes seen"]);
});

it("gives no number of voters once a member that was asked has left the list", () => {
  const { page, stand, answer, remove } = watch("my-raft");
  stand(2);
  answer("c", YES);
  remove("e");
  expect(read(page).texts).toEqual(["2 votes seen"]);
  answer("e", { term: 2, granted: false });
  expect(read(page).texts).toEqual(["2 votes seen"]);
});

it.each(["joins", "leaves"])("doesn't recount a win without requests when a member %s", (what) => {
  const { page, answer, report, remove } = watch("my-raft");
  report("b", "candidate", 2);
  for (const voter of "ac") answer(voter, YES);
  report("b", "leader", 2);
  expect(read(page).texts).toEqual(["3 of 5 votes"]);

  if (what === "joins") {
    report("f", "follower", 2);
  } else {
    remove("c");
  }

  expect(read(page).texts).toEqual(["3 votes seen"]);
});

it("gives unknown votes no tally", () => {
  const { page, stand, answer, report } = watch("my-raft");
  stand(2);
  expect(read(page).texts).toEqual([]);
  answer("c", YES);
  expect(read(page).texts).toEqual(["2 of 5 votes"]);
  answer("d", { term: 2 });
  expect(read(page).texts).toEqual([]);
  report("b", "unknown|unreachable", 2);
  report("b", "candidate", 3);
  expect(read(page).texts).toEqual([]);
});

it.each([
  ["real etcd", "Unlike in Figure 2, etcd ignores candidates while it has a leader."],
  ["simulation", "No answer came in time from 4 voters."],
])("says what is known of the silence of %s", (kind, reason) => {
  const { page, stand, pass } = watch(kind);
  stand(2);
  pass(1_000);
  expect(read(page).sentence).not.toContain(reason);
  stand(3);
  expect(read(page).sentence).toContain(reason);
});

it("blames failed rounds on the lack of a majority, and gives the restart a step", () => {
  const { page, stand, answer, report, pass } = watch("pfsd");
  report("a", "inactive", 1);

  for (const term of [2, 3, 4]) {
    stand(term);
    answer("c", { term: 1, granted: false });
    pass(2_000);
  }

  report("a", "follower", 1);
  stand(5);
  for (const voter of "ac") answer(voter, { term: 5, granted: true });
  report("b", "leader", 5);
  const [, , failed, back] = replaysIn(page.live).at(-1)?.replay?.folded ?? [];
  expect(failed?.explanation).toBe("Too few were seen to answer.");
  expect(back?.headline).toBe("a is back.");
});

it(
  "shows a real winner the tally of slow motion, and keeps the button during the split",
  { tags: "long" },
  () => {
    const won = watchRun("../lectures/etcd-crash-in-split", "17:16:15");
    expect(read(won).texts).toEqual(["3 of 5 votes"]);
    expect(read(won).tallies).toEqual(replaysIn(won.live).at(-1)?.replay?.steps.at(-1)?.tallies);
    const later = read(watchRun("../lectures/etcd-crash-in-split", "17:16:35"));
    expect(later).toMatchObject({ texts: ["2 of 5 votes"], election: "later" });
  },
);

it("gives the reason for real refusals", { tags: "long" }, () => {
  expect(read(watchRun("../lectures/etcd-late-commit", "17:10:08.1")).sentence).toContain(
    "No winner yet. etcd-2 was refused, as its log is behind.",
  );
});
