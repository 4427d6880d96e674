/** Tells of a follower that has caught up, or of an old leader that has heard its successor. */
import { instant } from "#viewer/core/base/index.ts";
import { BURST_PAUSE_MS } from "#workbench/core/history/detect/replicated-log/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { requestsOf } from "#viewer/core/clients/index.ts";
import { type MemberReturn, entriesText } from "#workbench/core/stream/replicated-log/index.ts";
import { NEWS_MS } from "../slow-motion/log-news.ts";
import type { AppState } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { FRESH_MS, SHORTEST_READING_MS } from "./reading-time.ts";
import { findReturnedMembers, findTurningPoints, hasMemberNews } from "./recent-past.ts";

/** The sentence about the last return in a quiet cluster, until something else happens. */
export function describeReturn(state: AppState, { at: now, missing }: Situation) {
  const { session, cluster } = state;
  if (!session?.journal.logTape.hasIndexes) return undefined;
  const returns = replicatedLogOf(session).returnsUntil(now);
  const newest = returns.at(-1);
  if (newest === undefined) return undefined;

  // An old leader says more than the followers that catch up with it.
  const found =
    returns.findLast(({ type, at }) => type === "old leader" && newest.at - at < BURST_PAUSE_MS) ??
    newest;
  const { member, at } = found;
  if (now - at >= (missing.length > 0 ? FRESH_MS : NEWS_MS)) return undefined;

  // What came just before it must have been read.
  const after = instant(Math.min(at, now - SHORTEST_READING_MS));
  const isOvertaken =
    cluster.nodes.get(member)?.role === "candidate" ||
    missing.some(({ node }) => node.uuid === member) ||
    findTurningPoints(session).wins.some((win) => win > after && win <= now) ||
    hasMemberNews(session, after, now) ||
    findReturnedMembers(state, after, now).some((uuid) => uuid !== member) ||
    requestsOf(cluster).some(({ request, askedAt = 0 }) => !request.background && askedAt > at);
  if (isOvertaken) return undefined;

  const words = wordReturn(found, (uuid) => shortLabel(cluster, uuid));
  return { news: { ...words, returnedAt: at }, newsAt: at, isOvertaken };
}

function wordReturn(found: MemberReturn, nameOf: (uuid: string) => string) {
  const who = `${nameOf(found.member)}${found.backAt === undefined ? "" : " is back, and"}`;
  if (found.type === "old leader") {
    const { term, refused } = found;
    return {
      lead: `${who} follows ${nameOf(found.heard.call.leader)}.`,
      rest: `It had still claimed to lead${(refused?.call.term ?? term) === term ? ` term ${term}` : ""}.`,
    };
  }

  const { call, end } = found.accepted;
  return {
    lead: `${who} lacked ${entriesText(end + 1, call.last)}.`,
    rest: `It got ${end + 1 < call.last ? "them" : "it"} from ${nameOf(call.leader)}.`,
  };
}
