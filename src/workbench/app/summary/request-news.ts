/**
 * Lets the summary tell a client's request, or a *press* of one of the demo's buttons, while that is
 * news.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { type MemberRequest, requestSentence, requestsOf } from "#viewer/core/clients/index.ts";
import { type Cluster, isCandidate, isIsolated } from "#viewer/core/cluster/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import type { TurningPoints } from "./recent-past.ts";
import type { SummarySentence } from "./summary.text.ts";

/** Even a change of leader leaves this long to read about a request. */
const SHORTEST_MS = 5_000;
/** A press is told for the shorter time if the usual sentence tells its effect. */
const PRESS_MS = { short: 1_500, long: 6_000 };

type Press = NonNullable<NonNullable<AppState["demo"]>["lastPress"]>;

/**
 * Returns the sentence to show in place of `usual`, which tells of the cluster. A request stays until
 * the next press or leader. It is worded anew each time, so it follows what becomes of the request.
 */
export function withRequestNews(
  usual: SummarySentence,
  state: Pick<AppState, "cluster" | "demo">,
  now: Instant,
  { isUnconfirmed, isCalm }: Pick<ExplainedLine, "isUnconfirmed" | "isCalm">,
  readTurningPoints: () => TurningPoints,
): SummarySentence {
  const { cluster, demo } = state;

  // Trouble that nobody has staged matters more than any request.
  const isTroubled = !isCalm || usual.claims !== undefined || usual.isAboutEntry === true;
  if (isUnconfirmed || (isTroubled && !originTraits(cluster.origin).isDemo)) return usual;

  const newest = findNewestRequest(cluster);
  const requestAt = newest?.changedAt ?? -Infinity;
  const press = demo?.lastPress;
  if (press !== undefined && press.at > requestAt && press.at <= now) {
    return withPress(usual, press, state, now, readTurningPoints());
  }

  if (newest === undefined || isOvertaken(requestAt, now, readTurningPoints())) return usual;
  return describeRequest(usual, newest, requestAt);
}

/**
 * Shows the demo's answer to a press for a few seconds. After that, the answer stays behind the
 * usual sentence only if it names a link that is still cut.
 */
function withPress(
  usual: SummarySentence,
  press: Press,
  { cluster, demo }: Pick<AppState, "cluster" | "demo">,
  now: Instant,
  { wins, losses }: TurningPoints,
): SummarySentence {
  const effects = [...wins, ...losses, ...listFailureTimes(cluster)].filter(
    (at) => at > press.at && at <= now,
  );
  // If the effect came before the demo's answer, it is on the screen already.
  if (effects.some((at) => at <= press.answeredAt)) return usual;

  const isEffectTold = usual.isAboutEntry || effects.length > 0;
  const isNews = now - press.answeredAt < PRESS_MS[isEffectTold ? "short" : "long"];
  if (isNews) return replaceWords(usual, press.sentence, "");

  // The stream shows only that a member is silent, and not the cut link that is the cause.
  const isStillCut = press.hasCutLink === true && (demo?.cutLinks?.length ?? 0) > 0;
  if (!isStillCut || isEffectTold || usual.votes !== undefined) return usual;
  return { ...usual, rest: `${usual.rest} ${press.sentence}`.trim() };
}

/**
 * Whether a request has been read, and a new leader or news of a member has come since. Members
 * count because a recording, or a viewer who didn't press, knows of a press only by its effect.
 */
function isOvertaken(requestAt: number, now: Instant, { wins, members }: TurningPoints): boolean {
  const hasNewerNews = [...wins, ...members].some((at) => at > requestAt && at <= now);
  return hasNewerNews && now - requestAt >= SHORTEST_MS;
}

/** The sentence about a request, whose answer or outcome last changed at `requestAt`. */
function describeRequest(
  usual: SummarySentence,
  { request, name, answeredAt }: MemberRequest,
  requestAt: number,
): SummarySentence {
  const [lead, rest] = requestSentence(request, name);
  const { index, term } = request;
  if (index === undefined || term === undefined) return replaceWords(usual, lead, rest);

  // An election settles the fate of an unanswered write, so a recent one is named with it.
  const isSettledLater = request.answer === "none" && requestAt !== answeredAt;
  const electedAt = usual.claims?.election?.at ?? -Infinity;
  const isElectionRecent = usual.election === "first" && requestAt - electedAt < SHORTEST_MS;
  const election = isSettledLater && isElectionRecent ? ` ${usual.lead}.` : "";
  return { lead, rest: rest + election, entry: { index, term }, isAboutEntry: true };
}

/** Says something else in place of `usual`, whose election keeps its button. */
function replaceWords(usual: SummarySentence, lead: string, rest: string): SummarySentence {
  return { ...(usual.election && { election: "later" }), lead, rest };
}

/** The request whose answer or outcome changed last. Those of a script don't count. */
function findNewestRequest(cluster: Cluster): MemberRequest | undefined {
  return requestsOf(cluster)
    .filter(({ request, changedAt }) => !request.background && changedAt !== undefined)
    .toSorted((a, b) => (a.changedAt ?? 0) - (b.changedAt ?? 0))
    .at(-1);
}

/**
 * When members failed, which the usual sentence tells. Candidates don't count, because those of a
 * minority stand again and again.
 */
function listFailureTimes({ nodes }: Cluster): readonly number[] {
  return [...nodes.values()]
    .filter((node) => node.isInactive || (isIsolated(node) && !isCandidate(node)))
    .flatMap(({ changedAt }) => changedAt ?? []);
}
