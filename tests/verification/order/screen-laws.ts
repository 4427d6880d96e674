/** The laws of one frame: its header, its sentence and its graph agree, and its votes are true. */
import type { StagedFrame } from "#viewer/app/graph/staged-session.ts";
import { type ClusterNode, isCandidate, isLeading } from "#viewer/core/cluster/index.ts";
import type { EdgeLook } from "#viewer/core/picture/arrows/index.ts";
import type { LogInView } from "#workbench/app/replicated-log/log-in-view.ts";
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

/** The first grant, as an arrow or a packet, of a term below the one in which its voter is drawn. */
export function findStaleGrant(
  { scene, picture }: StagedFrame,
  truth: TrueVotes,
): string | undefined {
  const drawn = new Set([
    ...scene.packets.seq.subarray(0, scene.packets.count),
    ...(scene.arrows as readonly Partial<EdgeLook>[]).flatMap(({ events = [] }) =>
      events.map(({ seq }) => seq),
    ),
  ]);

  const stale = truth.votes.find(
    ({ voter, term = Infinity, seq = -1 }) =>
      drawn.has(seq) && term < (picture.cluster.nodes.get(voter)?.raft?.term ?? 0),
  );
  return stale && `${stale.voter} grants ${stale.candidate} its vote of term ${stale.term}`;
}

/**
 * Whether the log's caption fails to say that the leader awaits the answers, although a majority is
 * drawn with its open entry. Or whether it says so without such a leader.
 */
export function missaysWait(log: LogInView | undefined, { cluster }: Picture): boolean {
  if (log?.type !== "cells" || log.caption === undefined) return false;
  const { lead, rest } = log.caption;
  const index = Number(/^Entry (\d+) is on /.exec(lead)?.[1]);
  const copies = log.rows.flatMap(({ uuid, cells }) => {
    const cell = cells.find(({ first, state }) => first === index && state === "open");
    return cell?.entry ? { node: cluster.nodes.get(uuid), term: cell.entry.term } : [];
  });

  const isLed = copies.some(
    ({ node, term }) => node && isLeading(node) && (node.raft?.term ?? term) === term,
  );
  const isDue = isLed && 2 * copies.length > cluster.counts.voters;
  const isSaid = rest.includes("The leader awaits the answers.");
  return isSaid ? !isDue : isDue && !/It takes|leads without|term \d/.test(rest);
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
