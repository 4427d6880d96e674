/** Decides which member to blame for a failing link, since both ends complain about each other. */
import { during, groupBy } from "#viewer/core/base/index.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, NOTICE_MS, RETRY_MS, AT_ONCE_MS } from "../read/times.ts";
import { lastBy } from "../history/fact-index.ts";
import { lostPeers, isAnswer, isSilent, lastEnd, overlapping } from "../history/links.ts";
import type { HowDown, TimedSign, Period, FailedLink } from "../history/log-history.ts";
import type { Lookup } from "../history/lookup.ts";
import { sidesOf } from "#workbench/core/stream/partitions/index.ts";
import type { Sides } from "#viewer/core/protocol/index.ts";

/** A period in which a member was down, or was blamed for a failing link. */
export interface UnreachablePeriod extends Period {
  readonly member: string;
  readonly signs: readonly TimedSign[];
  readonly how?: HowDown | undefined;
  readonly link?: FailedLink;
}

/** What is known of one end of a failing link. */
interface LinkEnd {
  /** The member is not down, and its log continues. */
  readonly runs: boolean;
  readonly isWithLeader: boolean;
  /** The number of members to which it has a failing link. */
  readonly lost: number;
}

/**
 * Rule 4: unless the peer is down, only a link is known to fail. Blames the end that is cut off
 * from the leader, or else the end that has lost more members. If neither stands out, it blames the
 * link itself. The informant is the member that logged the failure.
 */
export function endToBlame(informant: LinkEnd, peer: LinkEnd): "informant" | "peer" | "link" {
  if (!peer.runs) return "peer";
  if (informant.isWithLeader !== peer.isWithLeader) return peer.isWithLeader ? "informant" : "peer";
  if (informant.isWithLeader || informant.lost === peer.lost) return "link";
  return informant.lost > peer.lost ? "informant" : "peer";
}

/** Blames `member` for a failing link, until the link recovers or the member has a leader again. */
function absenceOf(member: string, link: FailedLink, lookup: Lookup): UnreachablePeriod {
  const { from, signs } = link;
  const until = Math.min(link.until, lookup.next(`joins ${member}`, signs.at(-1)?.lastAt ?? from));
  return { member, from, until, signs, link };
}

/** Blames one member for each failing link. `links` must be sorted by time. */
export function blamedFor(
  links: readonly FailedLink[],
  lookup: Lookup,
): readonly UnreachablePeriod[] {
  const early = links.map((link) => ({ ...link, from: link.from - CLOCK_ERROR_MS }));
  const steps = lostPeers(early);
  const towards = groupBy(links, ({ peer }) => peer);
  const refusals = lookup.history.conditions.filter(
    ({ lines }) => lines[0].sign.detail === "changed cookie",
  );

  return links.map((link) => {
    const { by, peer, from } = link;
    const own = absenceOf(by, link, lookup);

    // A node whose cookie is wrong loses its peers through no fault of theirs.
    if (during(refusals, from, from + NOTICED_MS).some(({ member }) => member === by)) return own;
    const late = lookup.lastMoment(own.until);
    const lost = (name: string, at: number): number =>
      lastBy(steps.get(name) ?? [], at)?.count ?? 0;

    // Rule 12: links recover a moment apart, which can fake a tie. If so, count a little earlier.
    const countedAt = lost(by, late) === lost(peer, late) ? late - AT_ONCE_MS : late;
    // Rule 12: an informant that lost several peers may be at fault, even if this peer has no log.
    if (lookup.endOf(peer) === -Infinity && lost(by, countedAt) > 1) {
      const missing = (name: string) => during(towards.get(name) ?? [], from, late);
      const hasWonSince = lookup.leads(peer, late) && !lookup.leads(peer, from);
      // A node that lost the informant at that time would also have logged the loss of the peer.
      const isWitness = (other: FailedLink): boolean =>
        lookup.history.habits.connectsNodes === true && Math.abs(other.from - from) <= NOTICED_MS;
      const isMissed = missing(by).some(
        (each) => lookup.isWithLeader(each.by, late) || isWitness(each),
      );
      if ((hasWonSince || isMissed) && missing(peer).every((each) => each.by === by)) return own;
    }

    const peerLeads = lookup.leads(peer, late);
    // If the leader logs no failure itself, its own connections still carry messages both ways.
    const isHeard = (): boolean =>
      lookup.history.habits.namesLeader === true &&
      lookup.endOf(peer) > from + CLOCK_ERROR_MS &&
      !during(towards.get(by) ?? [], from, late).some(({ until }) => until > from);

    // A leader that was only just lost may have died, so check that it goes on leading.
    const soon = late + NOTICE_MS / 2;
    const stays = late - from > NOTICE_MS / 2 || (lookup.leads(peer, soon) && lookup.end > soon);

    const isWithLeader =
      lookup.leads(by, late) ||
      ((lookup.leadershipsAt(late).length > 1 || (peerLeads && isHeard())) &&
        lookup.isWithLeader(by, late));

    const runs = (stays || !peerLeads) && peerRuns(link, late, lookup);
    const end = endToBlame(
      { runs: true, isWithLeader, lost: lost(by, countedAt) },
      { runs, isWithLeader: peerLeads, lost: lost(peer, countedAt) },
    );

    return end === "informant" ? own : absenceOf(peer, link, lookup);
  });
}

function peerRuns(link: FailedLink, late: number, lookup: Lookup): boolean {
  const { by, peer, from, until } = link;
  const early = from + CLOCK_ERROR_MS;
  if ([early, late].some((at) => lookup.statusAt(peer, at)?.life === "down")) return false;

  // The logs may end too soon to show more than that the peer's calls have timed out too.
  const isReverse = (other: FailedLink): boolean =>
    other.by === peer && other.peer === by && other.until > from && isSilent(other);
  if (early > lookup.end && lookup.history.links.some(isReverse)) return true;

  // Where each end logs a loss once and then falls silent, that line is all that shows it running.
  const isMutual = (other: FailedLink): boolean =>
    other.by === peer && other.peer === by && Math.abs(other.from - from) <= NOTICED_MS;
  if (lookup.history.habits.stallsSilently && lookup.history.links.some(isMutual)) return true;

  const logs = Math.min(
    lookup.next(`writes ${peer}`, early),
    lookup.next(`complains ${peer}`, early),
  );

  // A running peer would log the failure too, unless it is a follower, which may stay quiet.
  const mayFollow = lookup.leadershipAt(late) !== undefined && !lookup.leads(peer, late);
  return logs < until - CLOCK_ERROR_MS || (mayFollow && lookup.endOf(peer) > late - NOTICE_MS);
}

/** Finds the partitions that cut off two or more members. `blamedFor` handles single members. */
export function partitionsIn(
  lookup: Lookup,
): readonly { sides: Sides; absences: UnreachablePeriod[] }[] {
  const isDown = (name: string, at: number): boolean => lookup.statusAt(name, at)?.life === "down";
  const links = lookup.history.links.filter(
    ({ peer, from, fault, signs }) =>
      fault !== "closed" &&
      !isAnswer(signs[0]) &&
      lookup.isMember(peer) &&
      !isDown(peer, from + CLOCK_ERROR_MS),
  );

  const onsets = overlapping(links, ({ from, until }) => Math.min(until, from + RETRY_MS));
  const taken = new Set<FailedLink>();

  return onsets.flatMap((burst) => {
    const together = mostAtOnce(burst.filter((link) => !taken.has(link)));
    const at = together.at(-1)?.from ?? 0;
    const sides = sidesAt(together, at, lookup);
    if (sides.slice(0, -1).flat().length < 2) return [];

    const places = new Map(sides.flatMap((side, place) => side.map((name) => [name, place])));
    const across = (link: FailedLink): UnreachablePeriod | readonly [] => {
      const order = (places.get(link.by) ?? NaN) - (places.get(link.peer) ?? NaN);
      return order && !taken.has(link)
        ? absenceOf(order < 0 ? link.by : link.peer, link, lookup)
        : [];
    };

    // A link to a member that dies during the partition never recovers, so end it at that death.
    const until = lastEnd(
      together.flatMap((link) => {
        const deaths = [link.by, link.peer].flatMap((name) => lookup.downtimesOf(name));
        const ends = deaths.flatMap((death) => (death.at > at ? death.at : []));
        return across({ ...link, until: Math.min(link.until, ...ends) });
      }),
    );

    const absences = during(links, at, until)
      .flatMap(across)
      .map((absence) => ({ ...absence, until: Math.min(absence.until, until) }));
    for (const { link } of absences) if (link !== undefined) taken.add(link);

    return { sides, absences };
  });
}

/** The largest set of links that are failing at the same moment. `links` must be sorted by time. */
function mostAtOnce(links: readonly FailedLink[]): readonly FailedLink[] {
  const ends = links.map(({ until }) => until).toSorted((a, b) => a - b);
  let over = 0;
  let most = 0;
  let peak = -Infinity;

  links.forEach(({ from }, index) => {
    while ((ends[over] ?? Infinity) <= from) over += 1;
    if (index + 1 - over > most) {
      most = index + 1 - over;
      peak = from;
    }
  });

  return links.filter(({ from, until }) => from <= peak && peak < until);
}

/**
 * Groups the members into the sides of a partition. The largest side is last, and the leader's wins
 * a tie. A side on which nobody logs a failure is left out, because it may be down.
 */
function sidesAt(links: readonly FailedLink[], at: number, lookup: Lookup): Sides {
  const members = [...new Set(links.flatMap(({ by, peer }) => [by, peer]))];
  const hasLog = (name: string): boolean => lookup.endOf(name) > -Infinity;
  const informants = new Set(links.map(({ by }) => by));
  const towards = groupBy(links, ({ peer }) => peer);
  const pairs = links.map(({ by, peer }) => ({ from: by, to: peer }));
  const sides = (sidesOf(members.filter(hasLog), pairs) ?? [])
    .filter((side) => side.some((name) => informants.has(name)))
    .map((side) => [...side]);

  // Put a member without a log on the only side that reports no failing link to it.
  for (const name of members.filter((each) => !hasLog(each))) {
    const missedBy = new Set(towards.get(name)?.map(({ by }) => by));
    const near = sides.filter((side) => !side.some((each) => missedBy.has(each)));
    if (near.length === 1) near[0]?.push(name);
  }

  const leader = lookup.leadershipAt(
    Math.min(at + RETRY_MS, lookup.lastMoment(lastEnd(links))),
  )?.leader;
  const leads = (side: readonly string[]): number => Number(side.includes(leader?.name ?? ""));

  return sides.toSorted((a, b) => a.length - b.length || leads(a) - leads(b));
}
