/** Lets the summary tell a client's request, or a press of the demo's buttons, while that is news. */
import type { Instant } from "../../core/base/index.ts";
import {
  type MemberRequest,
  requestSentence,
  requestsOf,
} from "../../core/stream/clients/index.ts";
import { type Cluster, isCandidate, isIsolated } from "../../core/stream/cluster/index.ts";
import { originTraits } from "../../core/stream/protocol/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import type { TurningPoints } from "./recent-past.ts";
import type { SummarySentence } from "./summary.text.ts";

/** Even a change of leader leaves this long to read about a request. */
const SHORTEST_MS = 5_000;
/** A press is told for the shorter time if the usual sentence tells its effect. */
const PRESS_MS = { short: 1_500, long: 6_000 };

/**
 * Returns the sentence to show in place of `usual`, which tells of the cluster. A request stays until
 * the next press or leader. It is worded anew each time, so it follows what becomes of the request.
 */
export function withRequestNews(
  usual: SummarySentence,
  { cluster, demo }: Pick<AppState, "cluster" | "demo">,
  now: Instant,
  { isUnconfirmed, isCalm }: Pick<ExplainedLine, "isUnconfirmed" | "isCalm">,
  turns: () => TurningPoints,
): SummarySentence {
  // Trouble that nobody has staged matters more than any request.
  const isTroubled = !isCalm || usual.claims !== undefined || usual.isAboutEntry === true;
  if (isUnconfirmed || (isTroubled && !originTraits(cluster.origin).isDemo)) return usual;

  const newest = newestNews(cluster);
  const newsAt = newest?.changedAt ?? -Infinity;
  const press = demo?.lastPress;
  const instead = { ...(usual.election && { election: "later" as const }) };
  if (press !== undefined && press.at > newsAt && press.at <= now) {
    const { wins, losses } = turns();
    const effects = [...wins, ...losses, ...failuresOf(cluster)].filter(
      (at) => at > press.at && at <= now,
    );

    // If the effect came before the demo's answer, it is on the screen already.
    if (effects.some((at) => at <= press.answeredAt)) return usual;
    const isTold = usual.isAboutEntry || effects.length > 0;
    const isNews = now - press.answeredAt < PRESS_MS[isTold ? "short" : "long"];
    if (isNews) return { ...instead, lead: press.sentence, rest: "" };

    // The stream shows only that a member is silent, and not the cut link that is the cause.
    const isStillCut = press.hasCutLink === true && (demo?.cutLinks?.length ?? 0) > 0;
    if (!isStillCut || isTold || usual.votes !== undefined) return usual;

    return { ...usual, rest: `${usual.rest} ${press.sentence}`.trim() };
  }

  if (newest === undefined) return usual;
  // A recording, or a viewer who didn't press, knows of a press only by what it did to a member.
  const { wins, members } = turns();
  const isOvertaken = [...wins, ...members].some((at) => at > newsAt && at <= now);
  if (isOvertaken && now - newsAt >= SHORTEST_MS) return usual;

  const [lead, rest] = requestSentence(newest.request, newest.name);
  const { index, term } = newest.request;
  if (index === undefined || term === undefined) return { ...instead, lead, rest };

  // An election settles an unanswered write, and is as new as that.
  const isSettled = newest.request.answer === "none" && newsAt !== newest.answeredAt;
  const isAsNew = newsAt - (usual.claims?.election?.at ?? -Infinity) < SHORTEST_MS;
  const election = isSettled && isAsNew && usual.election === "first" ? ` ${usual.lead}.` : "";
  return { lead, rest: rest + election, entry: { index, term }, isAboutEntry: true };
}

function newestNews(cluster: Cluster): MemberRequest | undefined {
  return requestsOf(cluster)
    .filter(({ request, changedAt }) => !request.background && changedAt !== undefined)
    .toSorted((a, b) => (a.changedAt ?? 0) - (b.changedAt ?? 0))
    .at(-1);
}

/**
 * When members failed, which the usual sentence tells. Candidates don't count, because those of a
 * minority stand again and again.
 */
function failuresOf({ nodes }: Cluster): readonly number[] {
  return [...nodes.values()]
    .filter((node) => node.isInactive || (isIsolated(node) && !isCandidate(node)))
    .flatMap(({ changedAt }) => changedAt ?? []);
}
