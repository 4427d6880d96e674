/**
 * Gives the drawn moment the votes that have left their voters. A grant in a later term shows that its
 * sender follows in that term, which exporters report a moment later. The picture would stretch that
 * moment to seconds.
 */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { DrawnMoment } from "#viewer/core/picture/order/index.ts";
import {
  type MessageRecord,
  afterGrant,
  readMessage,
} from "#workbench/core/history/tell/election-replay/index.ts";

/** The answers of the moment that state a vote. `whole` is the event log up to the true moment. */
export const castVotesOf = memoizeWeak(
  ({ answers }: DrawnMoment, whole: EventLog): readonly MessageRecord[] =>
    answers.flatMap((seq) => readMessage(whole, seq, "reply")).filter(({ vote }) => vote),
);

export function withCastVotes(cluster: Cluster, cast: readonly MessageRecord[]): Cluster {
  let { nodes } = cluster;
  for (const { source, target, term, vote, isPreVote } of cast) {
    const voter = nodes.get(source);
    // A leader's end is an alarm's business, and waits for its own report.
    if (!voter || voter.role === "leader" || vote !== "granted" || isPreVote || !term) continue;

    const after = afterGrant(voter, term, target);
    if (after !== voter) nodes = new Map(nodes).set(source, after);
  }

  return nodes === cluster.nodes ? cluster : { ...cluster, nodes };
}
