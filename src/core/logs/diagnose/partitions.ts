/** Finds the links that failed together, between members that ran on both sides. */
import { during, groupBy } from "../../base/index.ts";
import { sidesOf } from "../../diagnosis/index.ts";
import type { Sides } from "../../stream/protocol/index.ts";
import { CLOCK_ERROR_MS, RETRY_MS } from "../read/times.ts";
import { isAnswer, lastEnd, overlapping } from "../history/links.ts";
import type { Lookup } from "../history/lookup.ts";
import { type Absence, absenceOf } from "./failing-links.ts";
import type { Link } from "../history/log-history.ts";

export interface Partition {
  readonly sides: Sides;
  /** One for each link between the sides, in the order of time. */
  readonly absences: readonly Absence[];
}

/** Those with more than one member apart. A single one is found by blaming its links. */
export function partitionsIn(lookup: Lookup): readonly Partition[] {
  const isDown = (name: string, at: number): boolean => lookup.statusAt(name, at)?.life === "down";
  const links = lookup.history.links.filter(
    ({ peer, from, fault, signs }) =>
      fault !== "closed" &&
      !isAnswer(signs[0]) &&
      lookup.isMember(peer) &&
      !isDown(peer, from + CLOCK_ERROR_MS),
  );
  const onsets = links.map((link) => {
    return { from: link.from, until: Math.min(link.until, link.from + RETRY_MS), link };
  });
  const taken = new Set<Link>();
  return overlapping(onsets).flatMap((burst) => {
    const together = mostAtOnce(burst.flatMap(({ link }) => (taken.has(link) ? [] : link)));
    const at = together.at(-1)?.from ?? 0;
    const sides = sidesAt(together, at, lookup);
    if (sides.slice(0, -1).flat().length < 2) return [];
    const places = new Map(sides.flatMap((side, place) => side.map((name) => [name, place])));
    const across = (link: Link): Absence | readonly [] => {
      const order = (places.get(link.by) ?? NaN) - (places.get(link.peer) ?? NaN);
      return order && !taken.has(link)
        ? absenceOf(order < 0 ? link.by : link.peer, link, lookup)
        : [];
    };
    // The links of a member that dies meanwhile say nothing of the end.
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

/** Those that fail at the moment when most do. `links`: in the order of time. */
function mostAtOnce(links: readonly Link[]): readonly Link[] {
  const ends = links.map(({ until }) => until).toSorted((a, b) => a - b);
  let [over, most, peak] = [0, 0, -Infinity];
  links.forEach(({ from }, index) => {
    while ((ends[over] ?? Infinity) <= from) over += 1;
    if (index + 1 - over > most) [most, peak] = [index + 1 - over, from];
  });
  return links.filter(({ from, until }) => from <= peak && peak < until);
}

/** The largest is last, or the one with the leader. One that does not complain may be down. */
function sidesAt(links: readonly Link[], at: number, lookup: Lookup): Sides {
  const members = [...new Set(links.flatMap(({ by, peer }) => [by, peer]))];
  const hasLog = (name: string): boolean => lookup.endOf(name) > -Infinity;
  const [witnesses, towards] = [
    new Set(links.map(({ by }) => by)),
    groupBy(links, ({ peer }) => peer),
  ];
  const pairs = links.map(({ by, peer }) => ({ from: by, to: peer }));
  const sides = (sidesOf(members.filter(hasLog), pairs) ?? [])
    .filter((side) => side.some((name) => witnesses.has(name)))
    .map((side) => [...side]);
  // A member without a log is on the one side that does not miss it.
  for (const name of members.filter((each) => !hasLog(each))) {
    const missedBy = new Set(towards.get(name)?.map(({ by }) => by));
    const near = sides.filter((side) => !side.some((each) => missedBy.has(each)));
    if (near.length === 1) near[0]?.push(name);
  }
  const leader = lookup.reignAt(Math.min(at + RETRY_MS, lookup.lastMoment(lastEnd(links))))?.leader;
  const leads = (side: readonly string[]): number => Number(side.includes(leader?.name ?? ""));
  return sides.toSorted((a, b) => a.length - b.length || leads(a) - leads(b));
}
