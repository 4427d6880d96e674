/** The judge of the drawn moment notices a picture that breaks its rules. */
import { expect, it } from "vitest";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { Stances } from "#viewer/core/picture/overlays/index.ts";
import { type Screen, judge } from "./judge.ts";
import { quickStream } from "./quick.ts";

/** The first stream whose members have terms and whose votes state their answer. */
const STREAM = Array.from({ length: 20 }, (_, seed) => quickStream(seed, false)).find((stream) =>
  ['"term"', "vote-granted", "vote-refused"].every((word) => JSON.stringify(stream).includes(word)),
)!;

type Picture = Screen["frame"]["picture"];

/** The rules that are broken if each screen has these parts instead of its own. */
function brokenBy(spoil: (screen: Screen, truth: Cluster) => Partial<Screen>): readonly string[] {
  const { mistakes } = judge(STREAM, (screen, page) => ({
    ...screen,
    ...spoil(screen, page.staged.session.journal.streamState.cluster),
  }));
  return [...mistakes.keys()];
}

function brokenWith(spoil: (frame: Screen["frame"], truth: Cluster) => Cluster) {
  return brokenBy(({ frame }, truth) => ({
    frame: { ...frame, picture: { ...frame.picture, cluster: spoil(frame, truth) } },
  }));
}

function brokenWithStances(spoil: (picture: Picture, stances: Stances) => Partial<Stances>) {
  return brokenBy(({ frame }) => {
    const { votes } = frame.picture;
    const stances = { ...votes!.stances!, ...spoil(frame.picture, votes!.stances!) };
    return { frame: { ...frame, picture: { ...frame.picture, votes: { ...votes!, stances } } } };
  });
}

it("passes the page", { tags: "long" }, () => {
  const { read, mistakes } = judge(STREAM);
  expect([...mistakes]).toEqual([]);
  expect(read.crowns).toBeGreaterThan(0);
  expect(read.voted).toBeGreaterThan(0);
});

it("notices a crown that doesn't wait", { tags: "long" }, () => {
  expect(brokenWith((_, truth) => truth)).toContain("crown before its votes");
});

it("notices a picture that stays behind", { tags: "long" }, () => {
  const drawn: { at: number; cluster: Cluster }[] = [];
  const broken = brokenWith(({ picture: { at, cluster } }) => {
    drawn.push({ at, cluster });
    return (drawn.findLast((each) => each.at <= at - 1_500) ?? drawn[0]!).cluster;
  });
  expect(broken).toContain("too late");
});

it("notices a state that the cluster has never had", { tags: "long" }, () => {
  const broken = brokenWith(({ picture: { cluster } }) => ({
    ...cluster,
    nodes: new Map([...cluster.nodes].slice(1)),
  }));
  expect(broken).toContain("never true");
});

it("notices a header that names the winner first", { tags: "long" }, () => {
  const broken = brokenBy((_, { nodes }) => {
    const leader = [...nodes.values()].find(({ role }) => role === "leader");
    return { header: leader ? `${leader.uuid} leads` : "" };
  });
  expect(broken).toEqual(["header unlike the graph"]);
});

it("notices a sentence that lags behind the crown", { tags: "long" }, () => {
  expect(brokenBy(() => ({ sentence: "No winner yet." }))).toEqual(["sentence unlike the graph"]);
});

it("notices a vote for the wrong member", { tags: "long" }, () => {
  const broken = brokenWithStances((_, { votes }) => ({
    votes: votes.map(({ voter, candidate }) => ({ voter: candidate, candidate: voter })),
  }));
  expect(broken).toEqual(["false vote"]);
});

it("notices a winner that was drawn as not elected", { tags: "long" }, () => {
  const broken = brokenWithStances(({ cluster }) => ({ out: [...cluster.nodes.keys()] }));
  expect(broken).toContain("elected after all");
});

it("notices a wrong count", { tags: "long" }, () => {
  const broken = brokenBy(({ sentence }) => ({
    sentence: sentence.replace(/with \d+ of/, "with 99 of"),
  }));
  expect(broken).toEqual(["wrong count"]);
});

it("notices a clock that runs backwards", { tags: "long" }, () => {
  const broken = brokenBy(({ frame }) => ({
    header: `No majority for ${1_000 - Math.floor(frame.picture.at / 1_000)} s`,
  }));
  expect(broken).toEqual(["clock runs backwards"]);
});

it("notices a grant from a voter that is drawn in a later term", { tags: "long" }, () => {
  const broken = brokenWith(({ picture: { cluster } }) => ({
    ...cluster,
    nodes: new Map(
      [...cluster.nodes].map(([uuid, node]) => [uuid, { ...node, raft: { term: 99 } }]),
    ),
  }));
  expect(broken).toContain("grant of an earlier term");
});

it("notices a leader that awaits answers for no entry", { tags: "long" }, () => {
  const caption = { lead: "", rest: "The leader awaits the answers." };
  const log = { type: "cells", rows: [], caption } as unknown as Screen["log"];
  expect(brokenBy(() => ({ log }))).toEqual(["wait for answers"]);
});
