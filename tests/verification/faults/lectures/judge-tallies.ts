/** Holds the live picture's tallies against the votes that were really cast. */
import { votesInView } from "../../../../src/app/store/votes-in-view.ts";
import type { VoteTally } from "../../../../src/core/history/replay/index.ts";
import { endOf } from "../../laws/stream.ts";
import type { PlayedLecture, Viewer } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";
import type { TruePast } from "./true-past.ts";

const READ_MS = 500;

interface Reading {
  readonly tally: VoteTally;
  readonly isPreVote: boolean;
  readonly now: number;
}

/** Reads the tallies all through the lecture. Returns how many different ones it saw, and their faults. */
export function judgeTallies({ stream, from }: Viewer, { truth, delayMs }: PlayedLecture) {
  const seen = new Set<string>();
  const faults = new Set<string>();
  const viewed = new ViewedPage(stream);
  const end = truth.votes === undefined ? from : endOf(stream);
  for (let now = from + READ_MS; now < end; now += READ_MS) {
    viewed.show(now);
    for (const { tally, campaign } of votesInView(viewed.page.store.getState()).counts) {
      seen.add(JSON.stringify(tally));
      for (const fault of faultsOfTally(
        { tally, isPreVote: campaign.isPreVote, now },
        truth,
        delayMs,
      ))
        faults.add(`${tally.candidate} in term ${tally.term}, ${tally.text}: ${fault}`);
    }
  }
  return { count: seen.size, faults };
}

/** Each mark must have been cast. A tally that claims to be whole must not lack a vote, or a voter. */
export function* faultsOfTally(
  { tally, isPreVote, now }: Reading,
  { votes = [], moments, events }: TruePast,
  delayMs: number,
): Generator<string> {
  const { candidate, term, ballots, granted, fraction } = tally;
  const cast = votes.filter(
    (each) =>
      each.candidate === candidate &&
      each.term === (term ?? each.term) &&
      each.isPreVote === isPreVote &&
      Math.floor(each.at) <= now,
  );
  for (const { voter, vote } of ballots) {
    if (vote === undefined || voter === candidate) continue;
    if (!cast.some((each) => each.voter === voter && each.isGranted === (vote === "granted")))
      yield `${voter} never ${vote}`;
  }
  if (fraction === undefined) return;
  const hasStood = events.some(
    (each) => each.type === "stood" && each.member === candidate && each.term === term,
  );
  if (!isPreVote && !hasStood) yield "it never stood";
  const counted = cast.filter(({ isCounted, at }) => isCounted && at < now - delayMs);
  if (granted < 1 + new Set(counted.map(({ voter }) => voter)).size) yield "a vote is missing";
  const recent = moments.filter(({ at }) => Math.abs(at - now) <= delayMs);
  if (recent.every(({ voters }) => voters.length !== ballots.length))
    yield "the number of voters is wrong";
}
