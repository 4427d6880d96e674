/** What the steps of real elections on pfsd draw, and the questions that they pose. */
import { expect, test, vi } from "vitest";
import { replaysIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { findQuestions } from "#workbench/core/history/tell/questions/index.ts";
import { logInView } from "../replicated-log/log-in-view.ts";
import type { Session } from "../store/index.ts";
import { sessionElections, updateReplay, watchElection } from "./slow-motion.ts";
import { nameSteps, numberedIn } from "./step-links.ts";

const CRASH = "../lectures/pfsd-votes-before-roles";
const DEPOSAL = "../lectures/pfsd-restart-deposes";

function foldedIn(session: Session) {
  const replay = requireValue(replaysIn(session).at(-1)?.replay, "a replay");
  return { ...replay, steps: replay.folded, singles: replay.steps };
}

/** The role and term of host-1 to host-5. */
function membersIn(step: ReplayStep | undefined): readonly string[] {
  return [...(step?.cluster.nodes.values() ?? [])].map(({ isInactive, role, raft }) =>
    isInactive ? "down" : `${role} ${raft?.term}`,
  );
}

/** Opens the election as the clicker does: with the report of its win. */
function openAtWin() {
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  const page = fakePage(undefined, 65_536);
  const { entries } = readRun(CRASH);
  const win = entries.findIndex(({ text }) => /"state":"leader","raft":\{"term":3/.test(text));
  for (const { at, text } of entries.slice(0, win + 1)) page.advance(at, text);
  watchElection(page.store, sessionElections(page.live).at(-1));
  const steps = () => page.store.getState().slowMotion?.replay.steps ?? [];
  return { ...page, steps, rest: entries.slice(win + 1) };
}

test("a voter follows in the term of its vote, before it has reported that", () => {
  const votes = openAtWin().steps().at(-2);
  expect(votes?.headline).toBe("host-2 and host-5 vote for host-3.");
  expect(membersIn(votes)).toEqual([
    "down",
    "follower 3",
    "candidate 3",
    "candidate 2",
    "follower 3",
  ]);
  expect(votes?.tallies.map(({ fraction }) => fraction)).toEqual(["1/5", "3/5"]);
});

test("a link names a vote by the voter's reported term, as it always has", () => {
  const [request, votes] = openAtWin().steps().slice(-3);
  const vote = requireValue(votes?.parts?.[0], "a vote");
  const { linkTerms: _, ...asReported } = { ...vote, cluster: request!.cluster };
  expect([vote, asReported].map((step) => membersIn(step)[1])).toEqual([
    "follower 3",
    "candidate 2",
  ]);
  expect(nameSteps([vote], Number)).toEqual(nameSteps([asReported], Number));
});

test("an open replay takes what is reported after the win, and its ring counts a late vote", () => {
  const { store, advance, steps, rest } = openAtWin();
  expect(steps().at(-1)?.tallies).toMatchObject([{ fraction: "3/5" }]);
  store.getState().showStep(3);

  for (const { at, text } of rest) advance(at, text);
  updateReplay(store);
  expect(store.getState().slowMotion?.step).toBe(3);
  expect(steps().at(-1)).toMatchObject({
    explanation: "host-4 voted for it too.",
    tallies: [{ fraction: "4/5" }],
  });
  expect(membersIn(steps().at(-1))).not.toContain("candidate 2");
});

test("asks whether candidates may vote again, though their reports name no vote", () => {
  expect(findQuestions(foldedIn(watchRun(CRASH).live))).toMatchObject([
    { kind: "new vote", term: 2, laterTerm: 3, voters: { length: 2 } },
  ]);
});

test("asks whether a leader may go on over the reply that deposes it", () => {
  const replay = foldedIn(watchRun(DEPOSAL).live);
  const [question] = findQuestions(replay);
  const over = requireValue(replay.steps[question?.over ?? -1], "a step");
  expect(question?.kind).toBe("higher term");
  expect(over).toMatchObject({
    headline: "host-4 answers host-5, the leader, with term 6.",
    messages: [{ isReply: true, text: "term 6" }],
  });
  expect(membersIn(over)[4]).toBe("leader 5");
  expect(replay.singles).toContain(over);
  expect(numberedIn(replay.singles)).not.toContain(over);
});

test("a member that is back before the deposal is drawn so, and keeps the entry that it got", () => {
  const { store, live, advance } = fakePage(undefined, 65_536);
  // The page reached host-3 only between host-4's request and its reply to the leader.
  for (const { at, text } of readRun(DEPOSAL).entries) {
    advance(at, at > 1_900 ? text : text.replace(/(host-3[^}]*"state":")follower/, "$1inactive"));
  }

  const replay = foldedIn(live);
  const ofHost3 = replay.steps.slice(1, 5).map((step, n) => {
    store.getState().startSlowMotion({ replay, step: n + 1, isPlaying: false });
    const log = logInView(store.getState());
    const cells = log?.type === "cells" ? log.rows[2]?.cells : [];
    return [step.label, membersIn(step)[2], cells?.some(({ entry }) => entry?.index === 16)];
  });
  expect(ofHost3).toEqual([
    ["host-3 is back", "follower 5", false],
    ["host-4 answers with term 6", "follower 5", true],
    ["host-5 is deposed", "follower 5", true],
    ["Terms 6–9: no winner seen", "candidate 8", true],
  ]);
});
