/** The laws of one frame: its header, its sentence and its graph agree, and its votes are true. */
import type { StagedFrame } from "#viewer/app/graph/staged-session.ts";
import { type ClusterNode, isCandidate } from "#viewer/core/cluster/index.ts";
import { shortLabel } from "#workbench/app/ui/controls/index.ts";
import { toldWin } from "../../support/core/wins.ts";
import type { TrueVotes } from "./true-votes.ts";

type Picture = StagedFrame["picture"];

/** Whether the words give a member a part in an election that the graph doesn't. */
export function contradicts(words: string, { cluster, votes }: Picture): boolean {
  return [...cluster.nodes.values()].some((node) => {
    const name = shortLabel(cluster, node.uuid);
    const says = (...claims: readonly string[]): boolean =>
      claims.some((claim) => ` ${words} `.includes(` ${claim}`));
    const isOut = votes?.stances?.out.includes(node.uuid) === true;
    const isAsking = isCandidate(node) && !isOut;

    return (
      (says(toldWin(name), `${name} leads`) && node.role !== "leader") ||
      (says(`${name} is asking`) && !isAsking) ||
      (says(`${name} is not elected`) && !isOut)
    );
  });
}

/** Whether the words say that nobody has won, beside a winner's full ring. */
export function deniesWin(words: string, { cluster, votes }: Picture): boolean {
  const isCrowned = ({ candidate }: { candidate: string }): boolean =>
    cluster.nodes.get(candidate)?.role === "leader" && cluster.counts.leaders > 0;
  return /^No (leader|winner)/.test(words) && votes?.tallies.some(isCrowned) === true;
}

/** The first “voted for” that is false, out of date, or shown before its grant has left. */
export function findFalseVote(picture: Picture, truth: TrueVotes): string | undefined {
  const { cluster, votes, plans, at: now } = picture;
  const hasLeft = ({ seq }: { seq?: number }): boolean =>
    seq === undefined || (plans?.planOf(seq)?.shownAt ?? 0) <= now;

  const wrong = votes?.stances?.votes.find(({ voter, candidate }) => {
    const term = cluster.nodes.get(voter)?.raft?.term ?? 0;
    const own = truth.votes.filter((vote) => vote.voter === voter && hasLeft(vote));

    // With terms, a vote holds for its term. Without them, it holds until the voter's next.
    return !own.some(
      (vote) =>
        vote.candidate === candidate &&
        (vote.term === undefined ? vote === own.at(-1) : vote.term >= term),
    );
  });

  return wrong && `${wrong.voter} voted for ${wrong.candidate}`;
}

/** Whether the sentence counts more votes for the winner than it has got, or less than a majority. */
export function miscounts(sentence: string, { cluster }: Picture, truth: TrueVotes): boolean {
  const [, votes, voters] = /with (\d+) of (\d+) votes/.exec(sentence) ?? [];
  const isNamed = ({ uuid }: ClusterNode): boolean =>
    sentence.includes(toldWin(shortLabel(cluster, uuid)));
  const winner = [...cluster.nodes.values()].find(isNamed);
  if (votes === undefined || winner === undefined) return false;

  const own = truth.votes.filter(
    ({ candidate, term }) =>
      candidate === winner.uuid && (term ?? winner.raft?.term) === winner.raft?.term,
  );
  const { size } = new Set([winner.uuid, ...own.map(({ voter }) => voter)]);
  return Number(votes) > size || 2 * Number(votes) <= Number(voters);
}
