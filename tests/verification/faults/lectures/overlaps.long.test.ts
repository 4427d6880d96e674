/** For each kind of claim that overlapping faults make it easy to get wrong, a lecture that invites it. */
import { expect, it } from "vitest";
import { endOf } from "../../laws/stream.ts";
import { type Claim, claimText } from "./claims.ts";
import { judgeClaim } from "./judge-claims.ts";
import { drawLecture } from "./lecture.ts";
import { type Viewer, play } from "./play.ts";
import { watchedIn } from "./score.ts";
import { ViewedPage } from "./surfaces.ts";

const CASES: readonly (readonly [Claim["type"], string, number, Viewer["name"]])[] = [
  ["won", "a leader is elected again between two reports", 771_349_597, "first"],
  ["won", "a candidate only sounds the others out", 771_349_664, "late"],
  ["won", "an old leader's exporter is first reached as it wakes", 771_349_466, "late"],
  ["lost", "the successor has died out of sight", 771_349_570, "late"],
  ["lost", "the successor steps down first", 771_349_459, "first"],
  ["lost", "a frozen leader is crashed, and restarted", 587_532_069, "first"],
  ["lost", "two leaders step down at once", 771_349_475, "first"],
  ["lost", "the watched leader wakes after its successor's death", 771_349_825, "reloaded"],
  ["lost", "a replaced leader wakes during an election", 771_349_898, "first"],
  ["lost", "a leader that is cut off loses its last follower", 771_349_838, "first"],
  ["no leader", "only the watched member misses the leader", 771_349_477, "reloaded"],
  ["no leader", "a frozen leader wakes only to step down", 771_349_615, "first"],
  ["added", "a member joins beyond a split", 771_349_507, "first"],
  ["split", "a cut follows a freeze", 771_349_501, "first"],
  ["split", "crashes leave only the ends of a cut link", 771_349_657, "first"],
  ["split", "restarted members have yet to meet the others", 771_349_648, "first"],
  ["lacks majority", "a voter is removed as a split heals", 771_349_744, "first"],
  ["unanswered", "the leader is dead", 771_349_844, "first"],
  ["unanswered", "the leader was elected again meanwhile", 771_349_922, "first"],
];

it.each(CASES)("makes no wrong claim of '%s' if %s", (type, _, seed, name) => {
  const played = play(drawLecture(seed));
  const viewer = played.viewers.find((each) => each.name === name)!;
  const now = endOf(viewer.stream);
  const hearing = { ...played, now, watchedAt: watchedIn(viewer) };
  const claims = new ViewedPage(viewer.stream).cardsAt(now).flatMap((card) => card.claims);

  const wrong = claims.filter((claim) => claim.type === type && judgeClaim(claim, hearing));
  expect(claims).not.toEqual([]);
  expect(wrong.map(claimText)).toEqual([]);
});
