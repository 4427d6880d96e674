/** The judge of the drawn moment notices a picture that breaks its rules. */
import { expect, it } from "vitest";
import type { StagedFrame } from "../../../src/viewer/app/graph/staged-session.ts";
import type { Cluster } from "../../../src/viewer/core/cluster/index.ts";
import { judge } from "./judge.ts";
import { quickStream } from "./quick.ts";

const STREAM = quickStream(1, false);

/** The rules that are broken if each frame shows this cluster instead of its own. */
function brokenWith(spoil: (frame: StagedFrame, truth: Cluster) => Cluster): readonly string[] {
  const { mistakes } = judge(STREAM, (page) => {
    const frame = page.frame();
    const cluster = spoil(frame, page.staged.session.journal.observer.cluster);
    return { ...frame, picture: { ...frame.picture, cluster } };
  });
  return [...mistakes.keys()];
}

it("passes the page", { tags: "long" }, () => {
  const { read, mistakes } = judge(STREAM);
  expect([...mistakes]).toEqual([]);
  expect(read.crowns).toBeGreaterThan(0);
});

it("notices a crown that doesn't wait", { tags: "long" }, () => {
  expect(brokenWith((_, truth) => truth)).toContain("crown before its votes");
});

it("notices a picture that stays behind", { tags: "long" }, () => {
  const drawn: { at: number; cluster: Cluster }[] = [];
  const broken = brokenWith(({ picture: { at, cluster } }) => {
    drawn.push({ at, cluster });
    return (drawn.findLast((each) => each.at <= at - 1_000) ?? drawn[0]!).cluster;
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
