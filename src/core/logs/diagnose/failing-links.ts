/** Both ends of a failing link complain of each other. This decides whom it has happened to. */
import { during, groupBy } from "../../base/index.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../read/times.ts";
import { firstFrom, justAfter } from "../history/fact-index.ts";
import { lostPeers } from "../history/links.ts";
import type { HowDown, Link, Period, TimedSign } from "../history/log-history.ts";
import type { Lookup } from "../history/lookup.ts";

/** A time in which a member was down, or at the wrong end of a failing link. */
export interface Absence extends Period {
  readonly member: string;
  readonly signs: readonly TimedSign[];
  readonly how?: HowDown | undefined;
  readonly link?: Link;
}

/** What is known of one end of a failing link. */
export interface LinkEnd {
  /** It is not down, and its log goes on. */
  readonly runs: boolean;
  readonly isWithLeader: boolean;
  /** With how many members it has a failing link. */
  readonly lost: number;
}

/**
 * Rule 4: unless the peer is down (`Lives`), only a link is known to fail. Blame the end that is
 * without the leader, or else the one that has lost more members. If neither stands out, name the
 * link as its witness does.
 */
export function endToBlame(witness: LinkEnd, peer: LinkEnd): "witness" | "peer" | "link" {
  if (!peer.runs) return "peer";
  if (witness.isWithLeader !== peer.isWithLeader) return peer.isWithLeader ? "witness" : "peer";
  if (witness.isWithLeader || witness.lost === peer.lost) return "link";
  return witness.lost > peer.lost ? "witness" : "peer";
}

/** If it has happened to `member`, it is over when that member has a leader again. */
export function absenceOf(member: string, link: Link, lookup: Lookup): Absence {
  const { from, signs } = link;
  const until = Math.min(link.until, lookup.next(`joins ${member}`, signs.at(-1)?.lastAt ?? from));
  return { member, from, until, signs, link };
}

/** `links`: in the order of time. */
export function blamedFor(links: readonly Link[], lookup: Lookup): readonly Absence[] {
  const early = links.map((link) => ({ ...link, from: link.from - CLOCK_ERROR_MS }));
  const [steps, towards] = [lostPeers(early), groupBy(links, ({ peer }) => peer)];
  return links.map((link) => {
    const { by, peer, from } = link;
    const own = absenceOf(by, link, lookup);
    const late = lookup.lastMoment(own.until);
    const lost = (name: string): number => {
      const all = steps.get(name) ?? [];
      return all[firstFrom(all, justAfter(late)) - 1]?.count ?? 0;
    };
    const peerLeads = lookup.leads(peer, late);
    // The leader's own connections carry the messages both ways, unless it complains too.
    const isHeard = (): boolean =>
      lookup.history.habits.namesLeader === true &&
      lookup.endOf(peer) > from + CLOCK_ERROR_MS &&
      !during(towards.get(by) ?? [], from, late).some(({ until }) => until > from);
    // A leader that has just been lost may be about to fall.
    const soon = late + NOTICE_MS / 2;
    const stays = late - from > NOTICE_MS / 2 || (lookup.leads(peer, soon) && lookup.end > soon);
    const isWithLeader =
      lookup.leads(by, late) ||
      ((lookup.reignsAt(late).length > 1 || (peerLeads && isHeard())) &&
        lookup.isWithLeader(by, late));
    const runs = (stays || !peerLeads) && peerRuns(link, late, lookup);
    const end = endToBlame(
      { runs: true, isWithLeader, lost: lost(by) },
      { runs, isWithLeader: peerLeads, lost: lost(peer) },
    );
    return end === "witness" ? own : absenceOf(peer, link, lookup);
  });
}

function peerRuns({ peer, from, until }: Link, late: number, lookup: Lookup): boolean {
  const early = from + CLOCK_ERROR_MS;
  if ([early, late].some((at) => lookup.statusAt(peer, at)?.life === "down")) return false;
  const logs = Math.min(
    lookup.next(`writes ${peer}`, early),
    lookup.next(`complains ${peer}`, early),
  );
  // A follower may be quiet. Any other member would complain too, unless it is frozen.
  const mayFollow = lookup.reignAt(late) !== undefined && !lookup.leads(peer, late);
  return logs < until - CLOCK_ERROR_MS || (mayFollow && lookup.endOf(peer) > late - NOTICE_MS);
}
