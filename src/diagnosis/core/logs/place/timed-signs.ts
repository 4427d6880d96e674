/** Finds who wrote each sign and whom it is about, and puts it on the clock of the history. */
import { entryOf, firstIndexWhere, groupBy, mapSome, only } from "#viewer/core/base/index.ts";
import { KINDS, type MemberSettings } from "#workbench/core/problems/index.ts";
import { writerOf } from "../read/fact-log.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import { addressBook, hostOf, isAddress, isLoopback } from "./members/addresses.ts";
import type { LogMembers, TimedFact } from "./members/members.ts";
import { type Sign, FIRST_CLIENT_PORT } from "../read/sign.ts";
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

/** Attributes and dates the signs in the logs. Signs from before `since` may be left out. */
export function signsOf(
  { signs: logged, turned }: Pick<ReadLogs, "signs" | "turned">,
  members: LogMembers,
  facts: readonly TimedFact[],
  since = -Infinity,
): PlacedSigns {
  const named = members.mixed.size === 0 ? [] : facts.filter(({ fact }) => fact.type === "named");
  const namedLines = new Set(named.map(lineKey));

  // If members' lines are interleaved, the lines around a sign don't show who wrote it.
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
    // Learn a peer's address from an error that says which address was dialled.
    const tried = sign.peer !== undefined &&
      sign.address !== undefined && { peerAddress: sign.address };
    if (sign.settings || (tried && settings.get(name)?.peerAddress === undefined)) {
      settings.set(name, { ...tried, ...settings.get(name), ...sign.settings });
    }
  }

  const memberNamed = memberFinder(known, settings);
  // Servers also call themselves. If this one is the only voter, take any unknown name as its own.
  const isSole =
    members.all.length === 1 && facts.findLast(({ fact }) => fact.isTally)?.fact.isSole;
  const memberAt = (said: string): string | undefined =>
    memberNamed(said) ?? (isSole && said && !isAddress(said) ? members.all[0]?.name : undefined);

  const signs = mapSome(written, (line): TimedSign | undefined => {
    const { reversed } = line.sign;
    const isReversed = reversed !== undefined && memberAt(line.sign.peer ?? "") === line.by;
    const each = isReversed ? { ...plainSign(line), sign: reversed } : line;

    const { kind, peer: said, address, needsMember } = each.sign;
    if (kind === "settings") return undefined;

    const peer = said === undefined ? undefined : (memberAt(said) ?? strangerAt(said, each.sign));
    const isOfLink =
      kind === "unreachable" || kind === "not-a-member" || (kind === "slow-network" && said !== "");
    const isStranger = said !== undefined && memberAt(said) === undefined;

    // Keep a sign that the writer is closing its connections, even if the peer is unknown.
    if (isStranger && each.sign.detail === "closes") return each;
    // Drop an unknown peer that the writer didn't dial, since it may be a client.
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

/** The signs of the group `key`, without the connection failures whose facts aren't in `kept`. */
export function signsOfGroup(
  kept: readonly TimedFact[],
  { signs, facts, key }: PlacedSigns & { facts: readonly TimedFact[]; key: string | undefined },
): readonly TimedSign[] {
  const dropped = new Set(
    besideElections(facts)
      .filter(({ fact }) => fact.isAddress)
      .map(lineKey),
  );
  for (const timed of besideElections(kept)) {
    if (timed.fact.isAddress === true) dropped.delete(lineKey(timed));
  }

  return only(
    signs,
    (each) => (each.sign.group ?? key) === key && !(dropped.size > 0 && dropped.has(lineKey(each))),
  );
}

/**
 * Returns a function that finds the writer's last fact up to a sign's line, or else its first fact.
 */
function neighboursAmong(
  facts: readonly TimedFact[],
  placeOf: (place: LinePlace) => number,
): (sign: LoggedSign) => TimedFact | undefined {
  const writers = groupBy(facts, writerOf);
  for (const own of writers.values()) {
    if (own.some((each, index) => placeOf(each) < placeOf(own[index - 1] ?? each))) {
      own.sort((a, b) => placeOf(a) - placeOf(b));
    }
  }

  let after = 0;
  return (sign) => {
    const own = writers.get(writerOf(sign)) ?? [];
    const line = placeOf(sign);
    // Signs mostly come in line order, so resume the search where the last one ended.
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
  for (const [name, { peerAddress }] of settings) {
    if (peerAddress !== undefined && !known.has(peerAddress)) known.set(peerAddress, name);
  }

  const byAddress = addressBook(known);
  // `nats-1.nats.svc` is the host of the member `nats-1`.
  const byDomain = (host: string): string | undefined => known.get(host.split(".")[0] ?? "");
  const found = new Map<string, string>();

  return (said) =>
    entryOf(found, said, () => byAddress(said) ?? byDomain(hostOf(said)) ?? "") || undefined;
}

/** The name for a peer that isn't a known member. An incoming connection's port is dropped. */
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
