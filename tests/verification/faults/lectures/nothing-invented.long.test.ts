/** Lectures in which overlapping faults make it easy to tell of something that never happened. */
import { expect, it } from "vitest";
import { shownIn } from "../../../support/app/exporter-runs.ts";
import { toldWin } from "../../../support/core/wins.ts";
import { endOf } from "../../laws/stream.ts";
import { scoreClients } from "./client-lecture.ts";
import { lateCauses } from "./judge-cards.ts";
import { judgeClaim } from "./judge-claims.ts";
import { drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { watchedIn } from "./score.ts";
import { ViewedPage } from "./surfaces.ts";

function watch(seed: number) {
  const played = play({ ...drawLecture(seed), lateAt: Infinity, reloadAt: Infinity });
  const viewer = played.viewers[0]!;
  const now = endOf(viewer.stream);
  const viewed = new ViewedPage(viewer.stream);
  const cards = viewed.cardsAt(now);
  return { cards, page: viewed.page, hearing: { ...played, now, watchedAt: watchedIn(viewer) } };
}

it("lets the old list of a lone survivor undo no change of members", () => {
  const { cards, hearing } = watch(92_038);
  const changes = cards
    .flatMap(({ claims }) => claims)
    .filter(({ type }) => type === "added" || type === "removed");
  expect(changes.map((claim) => judgeClaim(claim, hearing))).toEqual([undefined, undefined]);
});

it("tells of no election when a frozen leader wakes as its successor crashes", () => {
  const { cards } = shownIn(watch(91_019).page);
  expect(cards.at(-1)!.text).toBe(
    `No leader for 2.9 s: n3 went down while it was leader. ${toldWin("n1", { hasAsked: true })}. n5 stood too.`,
  );
});

it("blames no split for what a freeze had caused before it", () => {
  const { cards, hearing } = watch(91_004);
  expect([...lateCauses(cards, hearing)]).toEqual([]);
});

it("finds the entry of a retry that was forwarded twice", () => {
  expect(scoreClients(drawLecture(583_032)).mistakes).toEqual([]);
});
