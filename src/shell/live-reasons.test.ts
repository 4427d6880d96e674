/** What a running page says of why a leader went, and of those who lost the election. */
import { describe, expect, it } from "vitest";
import { replaysIn, shownIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { drawnPage } from "#tests/support/app/drawn-page.ts";
import { watch } from "#tests/support/app/watched-cluster.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { findFreshStepDown, winsInView } from "#workbench/app/store/wins-in-view.ts";
import { findStancesOfStep } from "#workbench/core/history/tell/election-replay/index.ts";

/** Five members that a leads, in term 1 if they have terms. */
function cluster(hasTerms = true, more: object = {}) {
  const all = watch({ more, ...(hasTerms && { first: { term: 1 } }) });
  const { page, become, say, film, drawn } = all;
  const inTerm = (term: number, rest?: object) => (hasTerms ? { term, ...rest } : undefined);

  const stand = (candidate: string, term: number, voters: string): void => {
    become(candidate, "candidate", inTerm(term));
    for (const voter of voters) say(candidate, voter, "request-vote", inTerm(term));
  };
  const answer = (voters: string, candidate: string, term: number, granted = true): void => {
    const word = granted ? "vote-granted" : "vote-denied";
    for (const voter of voters) say(voter, candidate, word, inTerm(term, { granted }));
  };

  return {
    ...all,
    stand,
    answer,
    inTerm,
    win: (winner: string, term: number, voters: string): void => {
      stand(winner, term, voters);
      answer(voters, winner, term);
      become(winner, "leader", inTerm(term));
    },
    read: (ms: number): string[] => film(ms, () => drawn.sentence()),
    showTable: (showsBallots: boolean): void => page.store.getState().setShowsBallots(showsBallots),
    stepDown: () => findFreshStepDown(page.store.getState(), page.live.playheadTime()),
  };
}

/** e has reached term 2 on its own, and its reply deposes a. */
function afterDeposal() {
  const all = cluster();
  all.say("a", "e", "heartbeat", { term: 1 });
  all.say("e", "a", "heartbeat-reply", { term: 2 });
  all.become("a", "follower", { term: 2 });
  return all;
}

const ANSWERED = "e answered with the newer term 2.";

describe("a step-down", () => {
  it("names the reply that caused it, for 4 s", () => {
    const { read, stepDown } = afterDeposal();
    expect(read(3_900)).toEqual([`a stepped down: ${ANSWERED}`]);
    expect(stepDown()?.by).toEqual({ uuid: "e", how: "answers" });
    read(200);
    expect(stepDown()).toBeUndefined();
  });

  it("is no news if it happened while the connection was broken", () => {
    const { store } = watchRun("pfsd-reconnect", "12:05:17.676");
    expect(drawnPage(store).sentence()).toBe("After the reconnection, host-2 leads.");
  });

  it.each([
    ["b", "b asked for votes in the newer term 2."],
    // The order of two reports is not that in which the requests arrived.
    ["bc", "it met the newer term 2."],
    ["", "it met the newer term 2."],
  ])("names a candidate only if it alone was seen to ask: %j", (candidates, reason) => {
    const { stand, become, read } = cluster();
    for (const candidate of candidates) stand(candidate, 2, "a");
    become("a", "follower", { term: 2 });
    expect(read(3_000).at(-1)).toBe(`a stepped down: ${reason}`);
  });

  it("names no candidate if another member's reply may have come first", () => {
    const { stand, say, become, read } = cluster();
    stand("b", 2, "a");
    say("e", "a", "heartbeat-reply", {});
    become("a", "follower", { term: 2 });
    expect(read(3_000).at(-1)).toBe("a stepped down: it met the newer term 2.");
  });

  it("names no candidate whose own reply may have done it, after its request was ignored", () => {
    const { stand, say, become, read, pass } = cluster();
    stand("b", 2, "a");
    pass(100);
    say("b", "a", "heartbeat-reply", {});
    become("a", "follower", { term: 2 });
    expect(read(3_000).at(-1)).toBe("a stepped down: it met the newer term 2.");
  });

  it.each([
    [10, "it met the newer term 2."],
    [100, "b asked for votes in the newer term 2."],
  ])("takes a reply for the cause only if it came about as late: %i ms before", (ms, reason) => {
    const { stand, say, become, read, pass } = cluster();
    say("e", "a", "heartbeat-reply", {});
    pass(ms);
    stand("b", 2, "a");
    become("a", "follower", { term: 2 });
    expect(read(3_000).at(-1)).toBe(`a stepped down: ${reason}`);
  });

  it("names the first of the replies that came before the report of the win", () => {
    const { stand, answer, say, become, read } = cluster();
    become("a", "inactive", { term: 1 });
    stand("b", 2, "cde");
    answer("cd", "b", 2);
    for (const member of "ed") say(member, "b", "heartbeat-reply", { term: 3 });
    become("b", "leader", { term: 2 });
    become("b", "follower", { term: 3 });
    expect(read(3_900).at(-1)).toContain("b stepped down: e answered with the newer term 3.");
  });

  it("names the request that arrived first, where latencies tell", () => {
    const more = { latencyMs: 300 };
    const { stand, become, read, pass } = cluster(true, more);
    stand("b", 2, "a");
    more.latencyMs = 290;
    stand("c", 2, "a");
    pass(300);
    become("a", "follower", { term: 2 });
    expect(read(500).at(-1)).toBe("a stepped down: c asked for votes in the newer term 2.");
  });

  it.each([
    ["a pre-vote", { term: 2, preVote: true }, {}],
    ["a request in another term", { term: 1 }, {}],
    ["a request that was lost", { term: 2 }, { outcome: "dropped" }],
  ])("is not blamed on %s", (_, payload, fate) => {
    const more = {};
    const { say, become, read } = cluster(true, more);
    Object.assign(more, fate);
    say("b", "a", "request-vote", payload);
    become("a", "follower", { term: 2 });
    expect(read(3_000).at(-1)).toBe("a stepped down: it met the newer term 2.");
  });

  it.each([true, false])("gets no reason without a newer term; terms: %s", (hasTerms) => {
    const { become, win, read, inTerm } = cluster(hasTerms);
    become("a", "follower", inTerm(1));
    expect(read(2_000).at(-1)).toMatch(/^No leader.*\. a stepped down\.$/);
    win("b", 2, "cd");
    expect(read(3_500).at(-1)).toBe(`${toldWin("b")} with 3 of 5 votes, after a stepped down.`);
  });

  it("is told as a handover if it was one", () => {
    const { say, stand, answer, become, read } = cluster();
    say("a", "b", "timeout-now", { term: 1 });
    stand("b", 2, "acd");
    become("a", "follower", { term: 2 });
    answer("cd", "b", 2);
    become("b", "leader", { term: 2 });
    const told = read(3_500);
    expect(told.join()).not.toContain("newer term");
    expect(told.at(-1)).toContain("after a handed over the lead");
  });

  it("keeps the words of a deciding round that follows at once", () => {
    const { read, win } = afterDeposal();
    read(500);
    win("b", 3, "cd");
    expect(read(3_500).slice(-2)).toEqual([
      `a stepped down: ${ANSWERED} b is asking for votes, and needs 3.`,
      `${toldWin("b")} with 3 of 5 votes. a had stepped down: ${ANSWERED}`,
    ]);
  });

  it("does not displace a win that has yet to be read", () => {
    const { win, say, become, read } = cluster();
    win("b", 2, "cd");
    read(3_000);
    say("b", "a", "heartbeat", { term: 2 });
    become("a", "follower", { term: 2 });
    const told = read(1_000).at(-1);
    expect(told).toContain(`${toldWin("b")} with 3 of 5 votes`);
    expect(told).toContain("stepped down: b leads the newer term 2.");
  });

  it.each([
    [true, ", after a stepped down."],
    [false, `. a had stepped down: ${ANSWERED}`],
  ])("leaves its reason to the table (%s), whose switch changes no word", (isShown, words) => {
    const { read, win, showTable, beat } = afterDeposal();
    showTable(isShown);
    read(1_000);
    win("b", 3, "cd");
    const sentence = `${toldWin("b")} with 3 of 5 votes${words}`;
    expect(read(3_500).at(-1)).toBe(sentence);
    showTable(!isShown);
    beat("b");
    expect(read(1_000)).toEqual([sentence]);
  });
});

it("reads the same list of wins in every frame, until there is another", () => {
  const { page, read, win, beat, become } = cluster();
  const wins = winsInView(page.store.getState());
  beat("a");
  read(500);
  expect(winsInView(page.store.getState())).toBe(wins);

  become("a", "inactive");
  win("b", 2, "cd");
  read(100);
  expect(winsInView(page.store.getState()).map(({ uuid }) => uuid)).toEqual(["a", "b"]);
});

it.each([true, false])("counts failed rounds only where no table does: %s", (isShown) => {
  const { become, stand, read, showTable } = cluster();
  showTable(isShown);
  become("a", "inactive");
  for (const term of [2, 3]) {
    stand("b", term, "");
    read(1_500);
    become("b", "follower", { term });
  }

  expect(read(1_000).at(-1)?.includes("No winner after 1 round")).toBe(!isShown);
  showTable(!isShown);
  expect(read(500).at(-1)?.includes("No winner after 1 round")).toBe(!isShown);
});

describe.each([true, false])("with terms: %s", (hasTerms) => {
  it.each([true, false])("a plain election takes at most 14 words; table: %s", (isShown) => {
    const { become, win, read, showTable, beat } = cluster(hasTerms);
    become("a", "inactive");
    const told = read(1_500);
    showTable(isShown);
    win("b", 2, "cde");
    for (let beats = 0; beats < 20; beats += 1) {
      beat("b", "cde");
      told.push(...read(500));
    }

    expect(told).toContain(`${toldWin("b")} with 4 of 5 votes, after a went down.`);
    expect(told.filter((sentence) => sentence.split(" ").length > 14)).toEqual([]);
  });

  it("a losing rival and its voter stay in the sentence, the discs, the replay and the card", () => {
    const { page, become, stand, answer, read, look, inTerm } = cluster(hasTerms);
    become("a", "follower", inTerm(1));
    read(500);
    stand("c", 2, "abde");
    stand("d", 2, "abce");
    answer("e", "d", 2);
    answer("ab", "c", 2);
    answer("ab", "d", 2, false);
    answer("e", "c", 2, false);
    become("c", "leader", inTerm(2));
    become("d", "follower", inTerm(2));

    const LOST = "d lost, with the vote of e.";
    expect(read(4_000).slice(-2)).toEqual([
      "a stepped down. c and d are asking for votes, and need 3.",
      `${toldWin("c")} with 3 of 5 votes, after a stepped down. ${LOST}`,
    ]);
    expect(look().stances).toBe("a voted for c, b voted for c, e voted for d");

    const last = replaysIn(page.live).at(-1)!.replay!.folded.at(-1)!;
    expect(last.explanation).toBe(LOST);
    expect(findStancesOfStep(last).votes).toContainEqual({ voter: "e", candidate: "d" });
    expect(shownIn(page).cards.at(-1)?.text).toContain("d stood too.");
  });
});

it("counts no bare “vote”", () => {
  const { become, stand, say, read, look } = cluster(false);
  become("a", "inactive");
  read(1_500);
  stand("b", 2, "cde");
  for (const voter of "cde") say(voter, "b", "vote");
  become("b", "leader");
  expect(read(3_500).at(-1)).toBe(`${toldWin("b")} just now, after a went down.`);
  expect(look()).toMatchObject({ votes: "", stances: "" });
});
