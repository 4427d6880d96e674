/** Finds who wrote each sign and whom it is about, and puts it on the clock of the history. */
import { entryOf, firstIndexWhere, groupBy, mapSome, only } from "../../../../core/base/index.ts";
import { KINDS, type MemberSettings } from "../../../../core/problems/index.ts";
import { writerOf } from "../read/fact-log.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import { addressBook, hostOf, isAddress, isLoopback } from "./members/addresses.ts";
import type { Members, TimedFact } from "./members/members.ts";
import { type Sign, FIRST_CLIENT_PORT } from "../read/signs/sign.ts";
import {
  type LoggedSign,
  type TimedSign,
  plainSign,
  writtenBy,
} from "../read/records/sign-record.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { lineKey } from "../read/log-fact.ts";

export interface PlacedSigns {
  /** The signs of all groups, in the order of time. */
  readonly signs: readonly TimedSign[];
  /** The signs whose writers are not known. */
  readonly unowned: readonly LoggedSign[];
  /** Paths and addresses, by the names of the members. */
  readonly settings: ReadonlyMap<string, MemberSettings>;
}

/** `since`: older signs are not needed. */
export function signsOf(
  { signs: logged, turned }: Pick<ReadLogs, "signs" | "turned">,
  members: Members,
  facts: readonly TimedFact[],
  since = -Infinity,
): PlacedSigns {
  const named = members.mixed.size === 0 ? [] : facts.filter(({ fact }) => fact.type === "named");
  const namedLines = new Set(named.map(lineKey));
  // Where members take turns, the lines around a sign don't say who wrote it.
  const isUnowned = (each: LoggedSign): boolean =>
    members.mixed.has(each.source) && !each.sign.writer && !namedLines.has(lineKey(each));
  const factNear = neighboursAmong(facts, (place) => placeIn(turned, place));
  const known = new Map(
    members.all.flatMap(({ name, names }) => names.map((each) => [each, name])),
  );
  const aheadMs =
    since === -Infinity ? 0 : facts.reduce((most, { at, time }) => Math.max(most, at - time.at), 0);
  const recent = only(
    logged,
    ({ sign, time, spanMs }) => time.at + spanMs + aheadMs >= since || sign.kind === "settings",
  );
  const written = mapSome(recent, (each) => {
    const { sign, time } = each;
    if (isUnowned(each)) return undefined;
    const near = factNear(each);
    if (near === undefined) return undefined;
    const at = time.at - (near.time.at - near.at);
    const by = known.get(sign.writer ?? "") ?? near.owner.name;
    return writtenBy(each, by, at);
  });
  const settings = new Map<string, MemberSettings>();
  for (const { sign, by } of written) {
    const name = sign.peer === undefined ? by : known.get(sign.peer);
    if (name === undefined) continue;
    // An error names the address that it has tried.
    const tried = sign.peer !== undefined &&
      sign.address !== undefined && { peerAddress: sign.address };
    if (sign.settings || (tried && settings.get(name)?.peerAddress === undefined))
      settings.set(name, { ...tried, ...settings.get(name), ...sign.settings });
  }
  const memberNamed = memberFinder(known, settings);
  // A server also calls itself. If it won with its own vote alone, no name is shown to be a peer's.
  const isSole =
    members.all.length === 1 && facts.findLast(({ fact }) => fact.isTally)?.fact.isSole;
  const memberAt = (said: string): string | undefined =>
    memberNamed(said) ?? (isSole && said && !isAddress(said) ? members.all[0]?.name : undefined);
  const signs = mapSome(written, (each): TimedSign | undefined => {
    const { kind, peer: said, address, needsMember } = each.sign;
    if (kind === "settings") return undefined;
    const peer = said === undefined ? undefined : (memberAt(said) ?? strangerAt(said, each.sign));
    const isOfLink =
      kind === "unreachable" || kind === "not-a-member" || (kind === "slow-network" && said !== "");
    const isStranger = said !== undefined && memberAt(said) === undefined;
    // That the writer closes its connections matters even if the peer is not known.
    if (isStranger && each.sign.detail === "closes") return each;
    // What was not dialled may be a client.
    if (isStranger && kind === "unreachable" && address === undefined) return undefined;
    if (isOfLink && said !== undefined && (peer ?? each.by) === each.by) return undefined;
    const isHint = isStranger && needsMember;
    each.peer = peer === each.by ? undefined : peer;
    if (!isHint) return each;
    return { ...plainSign(each), sign: { ...each.sign, basis: "hinted" } };
  });
  const unowned = (members.mixed.size === 0 ? [] : logged).filter(
    (each) => isUnowned(each) && each.sign.kind in KINDS && each.sign.basis !== "supporting",
  );
  return { signs: signs.toSorted((a, b) => a.at - b.at), settings, unowned };
}

/** The signs of the group `key`. A failure whose fact is not `kept` says nothing about a member. */
export function signsOfGroup(
  kept: readonly TimedFact[],
  { signs, facts, key }: PlacedSigns & { facts: readonly TimedFact[]; key: string | undefined },
): readonly TimedSign[] {
  const dropped = new Set(
    besideElections(facts)
      .filter(({ fact }) => fact.isAddress)
      .map(lineKey),
  );
  for (const timed of besideElections(kept))
    if (timed.fact.isAddress === true) dropped.delete(lineKey(timed));
  return only(
    signs,
    (each) => (each.sign.group ?? key) === key && !(dropped.size > 0 && dropped.has(lineKey(each))),
  );
}

/** Returns a function that gives the last fact of a sign's writer up to its line, or the first. */
function neighboursAmong(
  facts: readonly TimedFact[],
  placeOf: (place: LinePlace) => number,
): (sign: LoggedSign) => TimedFact | undefined {
  const writers = groupBy(facts, writerOf);
  for (const own of writers.values())
    if (own.some((each, index) => placeOf(each) < placeOf(own[index - 1] ?? each)))
      own.sort((a, b) => placeOf(a) - placeOf(b));
  let after = 0;
  return (sign) => {
    const own = writers.get(writerOf(sign)) ?? [];
    const line = placeOf(sign);
    // Mostly it follows the sign before.
    if (after > own.length || placeOf(own[after - 1] ?? sign) > line) after = 0;
    after = firstIndexWhere(after, own.length, (index) => placeOf(own[index] ?? sign) > line);
    return own[Math.max(0, after - 1)];
  };
}

function memberFinder(
  names: ReadonlyMap<string, string>,
  settings: ReadonlyMap<string, MemberSettings>,
): (said: string) => string | undefined {
  const known = new Map(names);
  for (const [name, { peerAddress }] of settings)
    if (peerAddress !== undefined && !known.has(peerAddress)) known.set(peerAddress, name);
  const byAddress = addressBook(known);
  // `nats-1.nats.svc` is the host of the member `nats-1`.
  const byDomain = (host: string): string | undefined => known.get(host.split(".")[0] ?? "");
  const found = new Map<string, string>();
  return (said) =>
    entryOf(found, said, () => byAddress(said) ?? byDomain(hostOf(said)) ?? "") || undefined;
}

/** What to call a peer that is no known member. The port of an incoming connection says nothing. */
function strangerAt(said: string, { kind, address }: Sign): string | undefined {
  const isIncoming =
    address === undefined &&
    // Behind address translation a client may have any port.
    (kind === "certificate"
      ? /:\d+$/.test(said)
      : Number(/:(\d+)$/.exec(said)?.[1]) >= FIRST_CLIENT_PORT);
  if (!isIncoming) return said || undefined;
  return isLoopback(hostOf(said)) ? undefined : hostOf(said);
}
