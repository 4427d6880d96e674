/** Recognises the wins of a member that has not joined the others yet. */
import { type LogMember, othersIn } from "../place/members/members.ts";
import { peerIn } from "../place/members/unnamed-writers.ts";
import { RETRY_MS } from "../read/times.ts";
import { timeAfter } from "./fact-index.ts";
import type { LogLeadership, TimedFact } from "./log-history.ts";
import type { LeadershipSources } from "./open-leadership.ts";

/**
 * Whether a member's win is in a cluster of its own, which it later gives up to join the others.
 * A RabbitMQ node elects itself at its first start, and again at each reset while it joins. If it
 * knew other members long before joining, it may really have led them.
 */
export function isYetToJoin(leadership: LogLeadership, sources: LeadershipSources): boolean {
  const { leader: member, from: at } = leadership;
  const { index, members } = sources;
  const saidAt = timeAfter(index.all(member, "joined"), at);
  const joinsAt = Math.min(saidAt, followsAfterReset(leadership, sources));
  if (joinsAt === Infinity) return staysOutside(member, sources);
  const namesOther = ({ fact }: TimedFact): boolean =>
    peerIn(fact) !== undefined || othersIn(fact).some((name) => members.named(name) !== member);
  const metAt = index.all(member).find(namesOther)?.at ?? joinsAt;
  return joinsAt - Math.max(at, metAt) <= RETRY_MS;
}

/**
 * When the winner of a metadata group next follows a leader, if that is in no later term. A term
 * has only one leader, so the winner has left its own group for another. Otherwise Infinity.
 */
function followsAfterReset(
  { leader, from, term = -Infinity }: LogLeadership,
  sources: LeadershipSources,
): number {
  const { index, habits } = sources;
  if (habits.groups?.startsAlone !== true) return Infinity;
  const next = index.find(leader, from, Infinity, ({ fact }) => fact.leader !== undefined);
  if (next === undefined || !habits.groups.metadata.includes(next.group ?? "")) return Infinity;
  return (next.term ?? Infinity) <= term ? next.at : Infinity;
}

/**
 * Whether the logs end before the member joins: it has no part in the others' metadata group, and
 * they follow another leader in a term that it has won.
 */
function staysOutside(
  member: LogMember,
  { facts, index, habits, members }: LeadershipSources,
): boolean {
  if (habits.groups?.startsAlone !== true) return false;
  const { metadata } = habits.groups;
  const isOfStore = ({ group = "" }: TimedFact): boolean => metadata.includes(group);
  const isNews = (timed: TimedFact): boolean => isOfStore(timed) && timed.fact.leader !== undefined;
  const own = index.all(member);
  const win = own.find(({ fact }) => fact.role === "leader");
  if (win === undefined || !isOfStore(win) || own.some(isNews)) return false;

  const namesIt = (timed: TimedFact): boolean =>
    isNews(timed) && members.named(timed.fact.leader ?? "") === member;
  return !facts.some(namesIt) && facts.some((timed) => isNews(timed) && timed.term === win.term);
}
