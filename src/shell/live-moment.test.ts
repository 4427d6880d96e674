/** A running picture's clocks, votes and log are of the moment that it draws. */
import { expect, it } from "vitest";
import { watch } from "#tests/support/app/watched-cluster.ts";
import { instant } from "#viewer/core/base/index.ts";
import { logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import { clockTime, drawnState } from "#workbench/app/store/drawing.ts";

it("turns no clock back for an election that a busy page reads late", () => {
  const { page, drawn, become, call, look, film, now } = watch();
  const readClocks = () => [
    /for \d+ s/.exec(drawn.header().words)?.[0],
    drawn
      .frame()
      .scene.labels.map(({ detail }) => /for\s\d+\ss/.exec(detail)?.[0])
      .join(""),
    clockTime(page.store.getState(), instant(page.live.playheadTime())),
  ];
  become("a", "inactive");
  film(1_500, () => "");
  look();

  // The page draws a second in which it reads nothing.
  const drawnAt = now() + 1_000;
  page.advance(drawnAt);
  const before = readClocks();
  expect(before).toEqual(["for 2 s", expect.stringMatching(/2\ss/), drawnAt]);

  become("b", "candidate");
  call("b", "cde", "request-vote", "vote-granted");
  become("b", "leader");
  page.advance(drawnAt + 20);
  expect(drawn.frame().picture.held?.at).toBeLessThan(drawnAt - 900);
  expect(readClocks()).toEqual(before);
});

it("draws no grant from a voter that has gone on to a later term", () => {
  const { become, say, film } = watch({ first: { term: 1 } });
  become("a", "inactive");
  film(1_500, () => "");
  become("b", "candidate", { term: 2 });
  say("b", "c", "request-vote", { term: 2 });
  say("c", "b", "request-vote-reply", { term: 2, granted: true });
  become("c", "candidate", { term: 3 });

  const terms = film(4_000, ({ scene, picture }) => {
    const isGranting = scene.arrows.some(({ vote }) => vote === "granted");
    return isGranting ? `term ${picture.cluster.nodes.get("c")?.raft?.term}` : "";
  });
  expect(terms).toEqual(["term 2"]);
});

it("says that the leader awaits the answers, and only while it leads", () => {
  const log = (lastLogIndex: number) => ({ term: 1, lastLogIndex, lastLogTerm: 1, commitIndex: 1 });
  const { page, become, film } = watch({ first: log(1) });
  const captions = () =>
    film(200, () => {
      const { lead, rest } = logInView(drawnState(page.store.getState()))!.caption!;
      return `${lead} ${rest}`;
    });

  become("a", "leader", log(2));
  become("b", "follower", log(2));
  expect(captions()).toEqual(["Entry 2 is on two of five. It takes three to commit."]);
  become("c", "follower", log(2));
  expect(captions()).toEqual(["Entry 2 is on three of five. The leader awaits the answers."]);
  become("a", "inactive", log(2));
  expect(captions()).toEqual(["Entry 2 is on three of five. No commit has been seen."]);
});
