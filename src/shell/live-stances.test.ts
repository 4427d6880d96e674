/** What a running picture says of who voted, who has lost, who has won, and why. */
import { describe, expect, it } from "vitest";
import { watch } from "#tests/support/app/watched-cluster.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { heldPosition } from "#workbench/app/store/drawing.ts";
import { createLatestIndex } from "#workbench/app/panels/events/latest-index.ts";
import { describeVoters } from "#workbench/app/summary/win-summary.ts";

/** Five members with terms, whose leader a has just gone down. */
function afterCrash(first: object = {}) {
  const cluster = watch({ first: { term: 1, ...first } });
  const { become, say, film } = cluster;
  become("a", "inactive");
  film(1_500, () => "");

  const ask = (candidate: string, term: number, answers: Record<string, boolean>): void => {
    become(candidate, "candidate", { ...first, term });
    for (const voter of Object.keys(answers)) say(candidate, voter, "request-vote", { term });
    for (const [voter, granted] of Object.entries(answers)) {
      say(voter, candidate, "request-vote-reply", { term, granted });
    }
  };

  return { ...cluster, ask };
}

describe("a vote", () => {
  it("stays from when its grant leaves until some seconds after the win", () => {
    const { elect, film } = watch();
    elect();
    const seen = film(9_000, ({ stances, flying }) =>
      flying.includes("request") ? `asking ${stances}` : stances || "none",
    );
    expect(seen).toEqual([
      "none",
      "asking ",
      "c voted for b",
      "c voted for b, d voted for b",
      "c voted for b, d voted for b, e voted for b",
      "none",
    ]);
  });

  it("needs only the voter's report, in its own term", () => {
    const { become, film, look, drawn } = afterCrash({ votedFor: "b" });
    become("b", "leader", { term: 2, votedFor: "b" });
    for (const voter of "cd") become(voter, "follower", { term: 2, votedFor: "b" });
    film(3_000, () => "");
    expect(look().stances).toBe("c voted for b, d voted for b");
    expect(drawn.sentence()).toContain(`${toldWin("b")} with 3 of 5 votes`);
  });

  it("is no pre-vote", () => {
    const { become, say, film } = afterCrash();
    become("b", "pre-candidate", { term: 1 });
    say("b", "c", "request-vote", { term: 2, preVote: true });
    say("c", "b", "request-vote-reply", { term: 2, preVote: true, granted: true });
    expect(film(3_000, ({ stances }) => stances)).toEqual([]);
  });

  it("makes a candidate of an older term a follower as it leaves", () => {
    const { ask, become, film } = afterCrash();
    ask("c", 2, { b: false, d: false, e: false });
    film(3_000, () => "");
    ask("b", 3, { c: true, d: true });
    become("b", "leader", { term: 3 });
    become("c", "follower", { term: 3 });

    const seen = film(3_000, ({ roleOf, picture, flying }) => {
      const { term } = picture.cluster.nodes.get("c")!.raft!;
      return flying && `${flying}: ${roleOf("c")} ${term}`;
    });
    expect(seen).toEqual(["request-vote: candidate 2", "vote-granted: follower 3"]);
  });

  it("leaves a leader its role until it reports another", () => {
    const { become, say, film } = watch({ first: { term: 1 } });
    become("b", "candidate", { term: 2 });
    say("b", "a", "request-vote", { term: 2 });
    say("a", "b", "request-vote-reply", { term: 2, granted: true });
    expect(film(3_000, ({ roleOf, stances }) => roleOf("a") + stances)).toEqual(["leader"]);
  });

  it("for a loser stays beside those for the winner", () => {
    const { ask, become, film, look } = afterCrash();
    ask("b", 2, { c: true });
    ask("e", 2, { d: true });
    become("b", "leader", { term: 2 });
    become("e", "follower", { term: 2 });
    film(3_000, () => "");
    expect(look().stances).toBe("c voted for b, d voted for e");
  });

  it("gives the disc to a value that changes, and to that of a selected member", () => {
    const { ask, become, film, look, page } = afterCrash({ stored: "x = 1" });
    ask("b", 2, { c: true, d: true, e: true });
    become("b", "leader", { term: 2, stored: "x = 1" });
    for (const voter of "cde") become(voter, "follower", { term: 2, stored: "x = 1" });
    film(3_000, () => "");
    become("c", "follower", { term: 2, stored: "x = 2" });
    page.store.getState().select("d");

    const { values, votes, labels } = look().scene;
    const discs = [2, 3, 4].map((node) => values.get(node)?.text ?? votes.get(node)?.plate?.text);
    expect(discs).toEqual(["x = 2", "x = 1", "voted for b"]);
    expect(labels.find(({ node }) => node === 2)?.detail).toBe("voted for b");
  });

  it("replaces the role under the name if the disc is too small", () => {
    const { elect, film, look } = watch();
    elect();
    film(3_000, () => "");
    const { votes, labels } = look({ size: { width: 390, height: 260 } }).scene;
    expect(votes.get(2)?.plate?.text).toBe("");
    expect(labels.find(({ node }) => node === 2)?.detail).toBe("voted for b");
  });

  it("that was refused stays under the voter's name after the win", () => {
    const { ask, become, film } = afterCrash();
    ask("b", 2, { c: false, d: true, e: true });
    become("b", "leader", { term: 2 });
    const seen = film(9_000, ({ scene }) => scene.labels.find(({ node }) => node === 2)!.detail);
    expect(seen).toEqual(["follower", "refused", "follower"]);
  });

  it("is told to screen readers at the true moment", () => {
    const { elect, page, look } = watch();
    elect();
    expect(look().roleOf("b")).toBe("candidate");
    expect(describeVoters(page.store.getState())).toBe("c, d and e voted for b.");
  });
});

describe("a candidate", () => {
  it("doesn't keep the answers of its last term, if replies state none", () => {
    const { become, say, call, film, look, pass } = afterCrash();
    become("c", "candidate", { term: 2 });
    for (const voter of "bde") say("c", voter, "request-vote");
    pass(700);
    for (const voter of "bde") say(voter, "c", "vote-refused");
    pass(700);
    become("c", "candidate", { term: 3 });
    call("c", "b", "request-vote", "vote-granted");
    film(3_000, () => "");
    expect(look()).toMatchObject({ stances: "b voted for c", votes: "2" });
  });

  it.each([
    [{ b: false, d: false, e: false }, "c not elected", ""],
    // a is down, but may come back and vote.
    [{ b: false, d: false }, "", "1"],
  ])("with the answers %o recedes only if it can't win", (answers, stance, ring) => {
    const { ask, film, look, drawn } = afterCrash();
    ask("c", 2, answers);
    film(3_000, () => "");
    expect(look()).toMatchObject({ stances: stance, votes: ring });
    expect(`${drawn.header().alone} ${drawn.sentence()}`.includes("ask")).toBe(stance === "");
  });
});

describe("the deciding round", () => {
  it.each([5, 300, 1_000, 3_000])("is read for over 2 s, %i ms after one that failed", (ms) => {
    const { ask, become, film, drawn } = afterCrash();
    ask("c", 2, { b: false, d: false, e: false });
    film(ms, () => "");
    ask("b", 3, { c: true, d: true });
    become("b", "leader", { term: 3 });

    let readMs = 0;
    const told = film(3_000, () => {
      const sentence = drawn.sentence();
      readMs += sentence.includes("b is asking") ? 20 : 0;
      return sentence;
    });
    expect(told.slice(-2)).toEqual([
      "a went down. b is asking for votes, and needs 3.",
      `${toldWin("b")} with 3 of 5 votes, after a went down.`,
    ]);
    expect(readMs).toBeGreaterThan(2_000);
  });

  it("counts no votes if the winner's majority was not seen", () => {
    const { ask, become, film, drawn } = afterCrash();
    ask("b", 2, { c: true });
    become("b", "leader", { term: 2 });
    expect(film(3_000, () => drawn.sentence()).at(-1)).toBe(
      `${toldWin("b")} just now, after a went down.`,
    );
  });

  it.each([0, 1])("is followed by the win, and no older write, at %i ms a message", (gapMs) => {
    const { write, elect, film, drawn } = watch({ gapMs });
    write();
    film(4_000, () => drawn.sentence());
    elect();
    const told = film(3_500, ({ roleOf }) => (roleOf("b") === "leader" ? drawn.sentence() : ""));
    expect(told).toEqual([`${toldWin("b")} with 4 of 5 votes, after a went down.`]);
  });

  it("keeps the source's warning, and so does the win", () => {
    const { page, now, elect, film, drawn } = watch();
    const nodes = Array.from("abcde", (uuid) => ({ uuid, state: uuid === "a" ? "leader" : "" }));
    const origin = { kind: "my-raft", warning: "Some calls are left out" };
    page.advance(now(), JSON.stringify({ type: "state", data: { nodes, origin } }));
    elect();
    const told = film(3_000, () => drawn.sentence());
    expect(told).toHaveLength(2);
    for (const sentence of told) expect(sentence).toContain("Some calls are left out.");
  });

  it("keeps the win out of the latest changes", () => {
    const { elect, film, page } = watch();
    const catchUp = createLatestIndex(page.eventLog);
    elect();
    const seen = film(3_000, ({ roleOf }) => {
      const [newest = 0] = catchUp(heldPosition(page.store.getState())).changes;
      const note = page.eventLog.noteAt(newest);
      return `${roleOf("b")}: ${note?.type === "change" && note.change.after?.role}`;
    });
    expect(seen).toEqual(["candidate: candidate", "leader: leader"]);
  });
});

it("shows an alarm in the header while the picture still draws a write", () => {
  const { write, become, look, drawn, pass } = watch({ first: { term: 1 } });
  write();
  pass(100);
  become("b", "leader", { term: 1 });
  pass(1_200);
  expect(look().roleOf("b")).toBe("follower");
  expect(drawn.header().words).toMatch(/^Two leaders/);
});
