/** Lets the summary tell a client's request, or a press of the demo's buttons, while that is news. */
import type { Instant } from "../../core/base/index.ts";
import {
  type MemberRequest,
  requestSentence,
  requestsOf,
} from "../../core/stream/clients/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isCandidate,
  isIsolated,
} from "../../core/stream/cluster/index.ts";
import { originTraits } from "../../core/stream/protocol/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import type { SummarySentence } from "./summary.text.ts";

/** A request is told for this long, and until `LONGEST_MS` if no member changes its status. */
const SHORTEST_MS = 5_000;
const LONGEST_MS = 30_000;
/** A press is told for the shorter time if the usual sentence tells its effect. */
const PRESS_MS = { short: 1_500, long: 6_000 };

/** Returns the sentence to show in place of `usual`, which tells of the cluster. */
export function withRequestNews(
  usual: SummarySentence,
  { cluster, demo }: Pick<AppState, "cluster" | "demo">,
  now: Instant,
  { isUnconfirmed, isCalm }: Pick<ExplainedLine, "isUnconfirmed" | "isCalm">,
): SummarySentence {
  // Trouble that nobody has staged matters more than any request.
  const isTroubled = !isCalm || usual.claims !== undefined || usual.isAboutEntry === true;
  if (isUnconfirmed || (isTroubled && !originTraits(cluster.origin).isDemo)) return usual;
  const newest = newestNews(cluster);
  const newsAt = newest?.changedAt ?? -Infinity;
  const press = demo?.lastPress;
  const instead = { ...(usual.election && { election: "later" as const }) };
  if (press !== undefined && press.at > newsAt && press.at <= now) {
    const isTold = usual.isAboutEntry || changedSince(cluster, press.at).some(isToldAnyway);
    const isNews = now - press.at < PRESS_MS[isTold ? "short" : "long"];
    return isNews ? { ...instead, lead: press.sentence, rest: "" } : usual;
  }
  if (newest === undefined) return usual;
  if (now - newsAt >= (changedSince(cluster, newsAt).length > 0 ? SHORTEST_MS : LONGEST_MS))
    return usual;
  const [lead, rest] = requestSentence(newest.request, newest.name);
  const { index, term } = newest.request;
  if (index === undefined || term === undefined) return { ...instead, lead, rest };
  // An election settles an unanswered write, and is as new as that.
  const isSettled = newest.request.answer === "none" && newsAt !== newest.answeredAt;
  const election = isSettled && usual.election === "first" ? ` ${usual.lead}.` : "";
  return { lead, rest: rest + election, entry: { index, term }, isAboutEntry: true };
}

function newestNews(cluster: Cluster): MemberRequest | undefined {
  return requestsOf(cluster)
    .filter(({ request, changedAt }) => !request.background && changedAt !== undefined)
    .toSorted((a, b) => (a.changedAt ?? 0) - (b.changedAt ?? 0))
    .at(-1);
}

/** The usual sentence tells of a failure or an election, but not of a follower that is back. */
function isToldAnyway(node: ClusterNode): boolean {
  return node.isInactive || isIsolated(node) || node.role === "leader";
}

/** Candidates don't count, because those of a minority stand again and again. */
function changedSince({ nodes }: Cluster, since: number): readonly ClusterNode[] {
  return [...nodes.values()].filter(
    (node) => (node.changedAt ?? -Infinity) > since && (node.isInactive || !isCandidate(node)),
  );
}
