/** Holds the surfaces against each other: cards, band, `history` and slow motion. */
import { type Election, wasWatched } from "#workbench/core/history/explain/index.ts";
import { kindOf } from "#workbench/core/history/detect/incidents/index.ts";
import type { ElectionReplay } from "#workbench/core/history/tell/election-replay/index.ts";
import { timelineIncidentsOf } from "#workbench/core/picture/timeline/index.ts";
import { verdictAt } from "../../../support/verdicts.ts";
import { type Stream, entriesOf } from "../../laws/stream.ts";
import { claimText, isSpell } from "./claims.ts";
import { type Card, type ViewedPage, isLossLate } from "./surfaces.ts";

/** Members report by themselves, so two records of one event may be this far apart. */
export const REPORTS_MS = 1_000;

export const electionName = ({ winner, to }: Election): string =>
  `election of ${winner} at ${(to! / 1_000).toFixed(1)}`;

function wonIn(cards: readonly Card[]): readonly Election[] {
  return cards.flatMap(({ elections }) => elections).filter(({ winner }) => winner !== undefined);
}

/** When the card says that the leader was lost, unless that is only a bound. */
function lossTime(election: Election): number | undefined {
  const { lost, incident } = election;
  if (lost === undefined || isLossLate(election) || lost.how === "went out of sight") {
    return undefined;
  }
  // Stepping down is no cause: a candidate may have brought it about.
  if (lost.how === "stepped down" && lost.transferredTo === undefined) return undefined;
  return lost.askedAt ?? lost.at ?? incident.begin;
}

/**
 * When a replay must begin: at the leader's loss, or with a campaign that led to its deposal, in a
 * term after the leader's and up to the one that deposed it.
 */
function causeTime(election: Election, replay: ElectionReplay | undefined): number | undefined {
  const loss = lossTime(election);
  const { uuid = "", deposedBy } = election.lost ?? {};
  const [first] = replay?.steps ?? [];
  if (loss === undefined || deposedBy === undefined || first === undefined) return loss;

  // A timer, or a vote in the round before, may lead up to the first candidacy.
  const stood = replay?.steps.find(({ changes }) => changes.some(isCandidacy)) ?? first;
  const termOf = (node = ""): number => stood.cluster.nodes.get(node)?.raft?.term ?? NaN;
  const term = termOf(stood.changes.find(isCandidacy)?.node);
  return term > termOf(uuid) && term <= deposedBy.term ? Math.min(loss, first.at) : loss;
}

function isCandidacy({ status }: { readonly status: string }): boolean {
  return status === "candidate";
}

export function* disorders(
  cards: readonly Card[],
  page: ViewedPage,
): Generator<string, void, void> {
  for (const election of wonIn(cards)) {
    const earliest = (lossTime(election) ?? -Infinity) - REPORTS_MS;
    const { incident } = election;
    if (incident.type === "leaderless" && incident.candidacies.some(({ at }) => at < earliest)) {
      yield `card: a candidate before the cause, ${electionName(election)}`;
    }

    const { folded = [] } = page.replayOf(election) ?? {};
    if (folded.some(({ at }, index) => at < (folded[index - 1]?.at ?? at) - REPORTS_MS)) {
      yield `replay: steps run backwards, ${electionName(election)}`;
    }

    const replay = page.replayOf(election);
    const cause = causeTime(election, replay) ?? -Infinity;
    if (replay?.steps.some(({ at }) => at < cause - REPORTS_MS)) {
      yield `replay: a step before the cause, ${electionName(election)}`;
    }
  }
}

export function* differences(
  cards: readonly Card[],
  page: ViewedPage,
  stream: Stream,
): Generator<string, void, void> {
  const won = wonIn(cards);
  for (const election of won) yield* replayDifferences(election, page.replayOf(election));
  yield* bandDifferences(cards);
  const { report } = verdictAt(entriesOf(stream, undefined)) ?? {};
  if (report === undefined) return;

  const listed = report.elections.filter(({ winner }) => winner !== undefined);
  // Of a leader that only came into sight, the card tells a change of leader, and no election.
  const watched = won.filter(wasWatched);
  for (const election of watched) {
    const { winner, from, to } = election;
    const earliest = (lossTime(election) ?? from) - REPORTS_MS;
    if (
      !listed.some(
        (each) => each.winner === report.nameOf(winner!) && each.at >= earliest && each.at <= to!,
      )
    ) {
      yield `history lacks the ${electionName(election)}`;
    }
  }

  if (listed.length > watched.length) {
    yield `history has ${listed.length} elections, and the cards ${watched.length}`;
  }

  for (const claim of cards.flatMap(({ claims }) => claims).filter(isSpell)) {
    if (claim.type !== "down" && claim.type !== "split") continue;
    const isListed = report.problems.some(
      ({ members, from, until = 0 }) =>
        members.join() === claim.members.join() &&
        Math.abs(from - claim.from) <= REPORTS_MS &&
        Math.abs(until - (claim.until ?? 0)) <= REPORTS_MS,
    );
    if (!isListed) yield `history lacks ${claimText(claim)}`;
  }
}

function* replayDifferences(
  election: Election,
  replay: ElectionReplay | undefined,
): Generator<string, void, void> {
  const { incident, leadership } = election;
  if (replay === undefined) {
    yield `no replay of the ${electionName(election)}`;
    return;
  }

  const begin = replay.folded[0]!.at;
  if (Math.abs(begin - (causeTime(election, replay) ?? begin)) > REPORTS_MS) {
    yield `replay begins at ${(begin / 1_000).toFixed(1)}, ${electionName(election)}`;
  }

  if (incident.type !== "leaderless" || leadership?.term === undefined) return;
  const stood = replay.steps.flatMap(({ changes, cluster }) =>
    changes.flatMap(({ node, status }) =>
      status === "candidate" ? cluster.nodes.get(node)?.raft?.term : [],
    ),
  );

  const asked = replay.steps.flatMap(({ messages }) =>
    messages.flatMap((message) =>
      message.details === "request-vote" && "term" in message ? Number(message.term) : [],
    ),
  );

  const rounds = new Set(
    [...stood, ...asked, leadership.term].filter((term) => term! <= leadership.term!),
  ).size;

  // The card's number is a lower bound.
  if (incident.rounds > rounds) {
    yield `replay has ${rounds} rounds, and the card ${incident.rounds}, ${electionName(election)}`;
  }
}

function* bandDifferences(cards: readonly Card[]): Generator<string, void, void> {
  const incidents = cards.flatMap((card) => card.incidents).toSorted((a, b) => a.begin - b.begin);
  const band = timelineIncidentsOf(incidents);
  for (const incident of incidents) {
    const { look } = kindOf(incident).band?.(incident) ?? {};
    if (look === undefined || incident.end === undefined || incident.end === incident.begin) {
      continue;
    }

    const { begins, ends, bounds } = band[look];
    const index = ends.indexOf(incident.end);
    const isBound = Boolean(incident.beganUnseen ?? incident.cutOff ?? incident.endedUnseen);
    if (begins[index] !== incident.begin || isBound === (bounds[index] === "exact")) {
      yield `band: ${look} from ${(incident.begin / 1_000).toFixed(1)}`;
    }
  }
}
