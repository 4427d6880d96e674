/**
 * What excuses a change of leader? The others count as churn: a leader loses its place although
 * everybody is up and in reach, as with slow disks or a short election timeout.
 */
import type { StreamFinding } from "../../../problems/index.ts";
import type { News, Succession, Win } from "../../detect/findings/successions.ts";
import { TRANSFER_MS } from "../../detect/incidents/incident-detector.ts";

/**
 * In a source that polls, a change of leader this quick counts as a handover. Such sources don't
 * show the handover's own message.
 */
export const HANDOVER_MS = 500;
/** For this long after a member goes away or comes back, the leader's fall is put down to that. */
const DISTURBANCE_EXCUSES_MS = 10_000;
/** A source notices within this time that a member has gone. A stall is over sooner, too. */
const NOTICED_MS = 5_000;

/** The leader asked another member to take over. */
export function handedOver({ at, former }: Win): boolean {
  return at <= (former.askedAt ?? -Infinity) + TRANSFER_MS;
}

/** A poll shows the successor just after the leader has stepped down. */
export function replacedAtOnce({ at, former }: Win): boolean {
  return at <= (former.polledOutAt ?? -Infinity) + HANDOVER_MS;
}

/** The leader has left, is down or is out of reach. */
export function formerAway({ isFormerAway }: Win): boolean {
  return isFormerAway;
}

/**
 * A member went away or came back. It need not be the leader: without the others a leader steps
 * down, and one that returns with a higher term deposes it.
 */
export function afterDisturbance({ disturbedAt, lostAt }: Win): boolean {
  return disturbedAt >= lostAt - DISTURBANCE_EXCUSES_MS;
}

/** A rival was in a later term long before. In reach, it would have deposed the leader at once. */
export function rivalWasCutOff({ former: { rival }, lostAt, term = 0 }: Win): boolean {
  return rival !== undefined && lostAt - rival.since >= NOTICED_MS && rival.term <= term;
}

/** The sign of a handover arrives after the win. */
export function handoverHeardLate(change: Succession, news: News): boolean {
  if (news.type !== "asked" && news.type !== "polled out") return false;
  const withinMs = news.type === "asked" ? NOTICED_MS : HANDOVER_MS;
  return news.uuid === change.former && news.at - change.begin <= withinMs;
}

/** Soon after the win, the source notices that a member or a link has gone or come back. */
export function disturbanceNoticedLate(change: Succession, news: News): boolean {
  return news.type === "disturbance" && news.at - change.begin <= NOTICED_MS;
}

/** Nothing was heard of the former leader since it led, so it may have been away all that time. */
export function formerFoundAway(change: Succession, news: News): boolean {
  if (news.type !== "disturbance" || news.member?.uuid !== change.former) return false;
  return news.member.role === "leader" || news.member.inferred.absence !== undefined;
}

/**
 * A leader that is back as soon as it is replaced has only stalled, which is how churn looks. This
 * one stays silent.
 */
export function formerStaysSilent(change: Succession, news: News): boolean {
  return (
    news.type === "scan" &&
    news.at - change.begin >= NOTICED_MS &&
    news.nodes.get(change.former)?.inferred.absence !== undefined
  );
}

/** At about that time the former leader was out of reach or behind, or too few answered it. */
export function formerInTrouble(change: Succession, news: News): boolean {
  return news.type === "scan" && news.findings.some((finding) => isAboutFormer(finding, change));
}

function isAboutFormer(finding: StreamFinding, { former, begin, lostAt }: Succession): boolean {
  const { kind, members, others = [], from, until = Infinity } = finding;
  const concerned = kind === "no-majority" ? others : members;
  return concerned.includes(former) && from <= begin + NOTICED_MS && until >= lostAt - NOTICED_MS;
}
