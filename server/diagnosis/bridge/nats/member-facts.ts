/** Combines what a member reports about itself with what the others report about it. */
import { displayText } from "#viewer/core/base/index.ts";
import type { LinkFault } from "#viewer/core/protocol/index.ts";
import { faultOf } from "../client/failure.ts";
import { definedFields } from "#viewer/core/base/schemas.ts";
import type { MemberCondition, MemberFacts, TrafficCounters } from "../cluster-facts.ts";
import { type Reachability, type ServerReport, CONTACT_LOST_MS } from "./reachability.ts";
import type { NatsServerStatus } from "./server-status.ts";
import type { NatsServer } from "./server.ts";
import { type AnsweredServer, isServerAnswering, memberOfRoute } from "./server-report.ts";

export interface NatsMember {
  readonly id: string;
  /** Empty if no server has reported the name. */
  readonly name: string;
  readonly known: readonly AnsweredServer[];
  readonly reachability: Reachability;
  /** How connections fail to the URLs that never answered, if one of them must be this member's. */
  readonly fault: LinkFault | undefined;
}

const NAME_LENGTH = 100;

export function natsMemberFacts(member: NatsMember): MemberFacts {
  const { id, known } = member;
  const name = displayText(member.name, NAME_LENGTH);
  const leader = known.find(
    (each) => isServerAnswering(each) && each.status.id === member.reachability.leader?.id,
  );
  const lag = leader?.status.others.find((other) => other.id === id)?.lag;
  const common = { id, name, addr: "", learner: false, ...definedFields({ lag }) };

  // If two URLs belong to the same server, prefer the one that answers.
  const own = known.filter(({ status }) => status.id === id);
  const first = own.find(isServerAnswering) ?? own[0];
  if (first === undefined) {
    return Object.assign(common, definedFields({ fault: member.fault }), factsFromOthers(member));
  }

  const addr = addressOf(first.server.url, first.status);
  const { routePort } = first.status.identity;
  const route = routePort !== undefined && {
    peerAddress: `${new URL(first.server.url).hostname}:${routePort}`,
  };

  return Object.assign(
    common,
    { addr, settings: { clientUrl: first.server.url, ...route } },
    definedFields({ fault: faultOf(first.silent), leaderless: leaderlessText(first, member) }),
    (isServerAnswering(first) ? ownFacts : silentFacts)(first, member),
  );
}

function leaderlessText(own: AnsweredServer, { reachability }: NatsMember): string | undefined {
  const { id, leader, isMember } = own.status;
  if (!isServerAnswering(own) || !isMember) return undefined;
  if (leader === id && reachability.leader === undefined) return NO_MAJORITY;
  return leader === "" ? 'leader: ""' : undefined;
}

function ownFacts(
  { server, status }: AnsweredServer,
  { id, known, reachability }: NatsMember,
): Partial<MemberFacts> {
  const { role, ...own } = status.own;
  const { leader, isolated, isDivided } = reachability;
  const reporter = isolated.get(id);

  const condition =
    reporter === undefined
      ? isDivided && { condition: "unclear" as const }
      : { condition: "isolated" as const };
  if (role === "leader") {
    if (leader === undefined) return { ...own, ...condition, remark: NO_MAJORITY };
    if (leader.id !== id) {
      return { ...own, ...condition, remark: `it claims to lead, but ${leader.name} does` };
    }

    const traffic = trafficOf(server, known);
    return {
      ...own,
      role,
      contact: server.contact(),
      ...definedFields({ traffic, writes: status.writes }),
    };
  }

  const remark = isDivided
    ? { remark: DIVIDED }
    : reporter && { remark: whyIsolated(id, reporter) ?? own.remark ?? CUT_OFF };
  return { ...own, ...(role && { role }), ...condition, ...remark };
}

const DIVIDED = "no server has had a leader for 10 s: they may be cut off from each other";
const CUT_OFF = "it is cut off from a majority";

function whyIsolated(id: string, { name, contacts }: ServerReport): string | undefined {
  const hasLostIt = (contacts.get(id) ?? 0) > CONTACT_LOST_MS;
  return hasLostIt ? `${name} ${LOST_CONTACT}` : undefined;
}

/**
 * A NATS leader without a majority keeps its role for 20 s, so we detect that from its contacts.
 */
const NO_MAJORITY = `it claims to lead, but has not heard from a majority for 5 s`;
const LOST_CONTACT = `has not heard from it for ${CONTACT_LOST_MS / 1_000} s`;

/** The facts of a silent server. Its own are stale, so the others say whether it runs and leads. */
function silentFacts(
  { server, status, silent }: AnsweredServer,
  { id, reachability }: NatsMember,
): Partial<MemberFacts> {
  const isRefused = silent?.kind === "refused";
  const known = reachability.conditionOf({ id, silentForMs: server.silentForMs(), isRefused });
  const condition = known && { condition: known.condition };
  const isNamedLeader = known?.condition !== "down" && reachability.whoNames(id) !== undefined;
  const others = known?.condition === "running" ? `, but ${known.by.name} hears from it` : "";

  return {
    ...status.own,
    ...condition,
    silent: `${silent?.text ?? ""}${others}`,
    ...(isNamedLeader && namedLeader(known?.condition)),
  };
}

/**
 * Marks a silent member as leader. Without a condition it is shown as unreachable, so it needs no
 * `isUnasked`.
 */
function namedLeader(condition: MemberCondition | undefined): Partial<MemberFacts> {
  return { isNamedLeader: true, ...(condition !== undefined && { isUnasked: true }) };
}

const NOT_ASKED = "not asked: no working URL was given for it";

/** For a member without a URL: others report that it runs, leads or is gone. */
function factsFromOthers({ id, reachability, fault }: NatsMember): Partial<MemberFacts> {
  const isRefused = fault === "refused";
  const known = reachability.conditionOf({ id, silentForMs: Infinity, isRefused });
  if (known?.condition === "down") {
    const { by, condition } = known;
    return { condition, silent: `${by.name} ${by.gone.get(id) ?? LOST_CONTACT}` };
  }

  const namer = reachability.whoNames(id);
  const condition = known && { condition: known.condition };
  if (namer !== undefined) {
    const silent = `not asked; ${namer.name} says that it leads`;
    return { ...condition, silent, ...namedLeader(known?.condition) };
  }

  return { ...condition, silent: NOT_ASKED };
}

/**
 * The server's client address. If it listens on all addresses, the monitoring URL's host is used.
 */
function addressOf(url: string, { identity: { host, port } }: NatsServerStatus): string {
  if (port === undefined || port === 0) return url;
  const isEverywhere = host === "" || host === "0.0.0.0" || host === "::";
  const name = isEverywhere ? new URL(url).hostname : displayText(host);
  return `nats://${name.includes(":") && !name.startsWith("[") ? `[${name}]` : name}:${port}`;
}

function trafficOf(
  server: NatsServer,
  known: readonly AnsweredServer[],
): TrafficCounters | undefined {
  const count = server.routes();
  if (count === undefined) return undefined;

  const idOf = memberOfRoute(known);
  const sentBytes = new Map<string, number>();
  const receivedBytes = new Map<string, number>();
  for (const [serverId, carried] of count.carried) {
    const id = idOf(serverId, carried.remoteName);
    if (id === undefined) continue;
    sentBytes.set(id, (sentBytes.get(id) ?? 0) + carried.sentBytes);
    receivedBytes.set(id, (receivedBytes.get(id) ?? 0) + carried.receivedBytes);
  }

  return { at: count.at, sentBytes, receivedBytes, includesOtherTraffic: true };
}
