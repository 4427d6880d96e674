/** The sentence about members that have just joined or left the cluster. */
import { type Instant, countOf, groupBy, listOf } from "#viewer/core/base/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { isFromLogs, majorityOf } from "#viewer/core/cluster/index.ts";
import type { AppState } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";
import { FRESH_MS, SHORTEST_READING_MS } from "./reading-time.ts";
import { findMemberChanges, findPresentLoss, findTurningPoints } from "./recent-past.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";

/** More members than this are counted instead of named. */
const NAMED_LIMIT = 2;

interface MembershipNews {
  /** Who joined and who left. Empty if another sentence tells it all. */
  readonly changes: string;
  /** The new majority. Empty without a complete list of members. */
  readonly majority: string;
  /** The time of the last change. */
  readonly at: Instant;
  /** Something else has happened since, and the changes stay only until they have been read. */
  readonly isOvertaken: boolean;
}

/**
 * Adds the members that have just joined or left, in the order in which things happened. They
 * replace the news if that was after `newsAt`, which is infinite while something is wrong.
 */
export function withMembership(
  state: AppState,
  { at: now, trouble }: Situation,
  news: SummarySentence | undefined,
  newsAt: number,
): SummarySentence | undefined {
  const lost =
    trouble === "leaderless" ? findPresentLoss(state, now) : news?.claims?.election?.lost;
  const hasLeft = lost?.how === "left" && lost.transferredTo === undefined;
  const told = describeMembership(state, now, hasLeft ? lost.uuid : undefined);
  if (told === undefined) return news;

  const { changes, majority, at, isOvertaken } = told;
  // The sentence about a vote names the majority itself.
  if (news?.votes) return { ...news, lead: sentences(changes, news.lead) };

  if (news === undefined || (changes && at > newsAt && !news.isAboutEntry)) {
    return { lead: changes, rest: majority, ...(news?.election && { election: "later" }) };
  }

  return isOvertaken
    ? { ...news, lead: `${changes} ${news.lead}`.trim(), rest: sentences(news.rest, majority) }
    : { ...news, rest: sentences(news.rest, changes, majority) };
}

/**
 * Describes the newest change, with those just before it that nobody had the time to read.
 * `toldLeaver` is a leader whose departure another sentence tells.
 */
function describeMembership(
  { session, cluster }: AppState,
  now: Instant,
  toldLeaver: string | undefined,
): MembershipNews | undefined {
  if (session === undefined || isFromLogs(cluster)) return undefined;
  const at = findMemberChanges(session, now - FRESH_MS, now).at(-1)?.begin;
  if (at === undefined) return undefined;

  const { wins, losses, members } = findTurningPoints(session);
  const isOvertaken = [...wins, ...losses, ...members].some((turn) => turn > at && turn <= now);
  const recent = findMemberChanges(session, at - SHORTEST_READING_MS, now);

  // Only a member's last change says whether it is there.
  const lastOf = new Map(recent.map((change) => [change.uuid ?? change.node, change]));
  const unread = recent.filter((change) => lastOf.get(change.uuid ?? change.node) === change);
  const untold = unread.filter(({ event, uuid = "" }) => event === "added" || uuid !== toldLeaver);

  // The new majority stays for as long as the leader's departure is told.
  const isRead = isOvertaken && now - at >= SHORTEST_READING_MS;
  if (isRead && untold.length === unread.length) return undefined;

  const nameOf = memberNames(session, cluster);
  // Each kind of change stands where it last happened, so that the sentence ends with the newest.
  const kinds = [...groupBy(untold.toReversed(), ({ event }) => event)].toReversed();

  const parts = kinds.map(([event, group]) => {
    const names = group.toReversed().map(({ node, uuid }) => (uuid ? nameOf(uuid) : node));
    const who = names.length > NAMED_LIMIT ? countOf(names.length, "member") : listOf(names);
    return event === "added" ? text.joined(who) : text.left(who);
  });

  const { counts } = cluster;
  const isCounted = counts.listed > 0 && counts.voters > 0;

  return {
    changes: isRead ? "" : parts.join(" "),
    majority: isCounted ? text.newMajority(majorityOf(counts), counts.voters) : "",
    at,
    isOvertaken,
  };
}
