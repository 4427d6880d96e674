/** Extracts what one server knows about the other members from its responses. */
import { displayText } from "#viewer/core/base/index.ts";
import { type Replica, peerOf } from "./nats-responses.ts";
import { CONTACT_LOST_MS, type ServerReport } from "./reachability.ts";
import type { NatsServerStatus } from "./server-status.ts";
import type { NatsServer } from "./server.ts";
import type { RequestFailure } from "../client/failure.ts";

/** A server that has answered at least once. */
export interface AnsweredServer {
  readonly server: NatsServer;
  readonly status: NatsServerStatus;
  /** Why the server does not answer now; undefined if it does. */
  readonly silent: RequestFailure | undefined;
}

export function isServerAnswering({ silent }: AnsweredServer): boolean {
  return silent === undefined;
}

/** What each server that answers reports about the others now. */
export function reportsOf(
  known: readonly AnsweredServer[],
  members: ReadonlySet<string>,
): readonly ServerReport[] {
  return known
    .filter((each) => isServerAnswering(each) && each.status.isMember)
    .map(({ server, status }) => ({
      id: status.id,
      name: displayText(status.identity.name, 40),
      leader: status.leader,
      leaderForMs: server.leaderForMs(),
      term: status.own.term ?? 0,
      contacts: contactsOf(server, status),
      gone: new Map([
        ...withoutRoute(server, status, known, members).map((id) => [id, NO_ROUTE] as const),
        ...offlineIn(status).map((id) => [id, OFFLINE] as const),
      ]),
    }));
}

const NO_ROUTE = "has no connection to it";
const OFFLINE = "says that it is offline";

/**
 * How long ago the server heard from each member. Times between two followers are stale, and are
 * left out.
 */
function contactsOf(
  server: NatsServer,
  { id, leader, others }: NatsServerStatus,
): ReadonlyMap<string, number> {
  const contacts = new Map<string, number>();
  for (const other of others) {
    const ago = id === leader || other.id === leader ? contactAge(server, other) : undefined;
    if (ago !== undefined) contacts.set(other.id, ago);
  }
  return contacts;
}

/** A new leader may need this long to hear from everybody. */
const NEW_LEADER_MS = 1_500;

function contactAge(server: NatsServer, { contact }: Replica): number | undefined {
  const ledFor = server.leaderForMs();
  // No contact at all counts as lost, once the server has had time to hear from the member.
  if (contact === undefined) return ledFor > CONTACT_LOST_MS ? Infinity : undefined;
  const isFromBefore = server.hasSeenChange() && ledFor < NEW_LEADER_MS;
  return isFromBefore ? undefined : contact.ago + server.statusAge();
}

/**
 * The members that have shut down. NATS also calls members that it has never met offline, but those
 * have no name.
 */
function offlineIn({ others }: NatsServerStatus): readonly string[] {
  return others.filter(({ isOffline, name }) => isOffline && name !== "").map(({ id }) => id);
}

/** Members to which the server has no connection. Servers of a cluster are all connected. */
function withoutRoute(
  server: NatsServer,
  { id: own, identity }: NatsServerStatus,
  known: readonly AnsweredServer[],
  members: ReadonlySet<string>,
): readonly string[] {
  const routes = server.connected();
  if (routes === undefined || identity.hasGateways) return [];
  const idOf = memberOfRoute(known);
  const connected = new Set([...routes].map(([serverId, name]) => idOf(serverId, name)));
  // A route to an unknown server could lead to any member.
  if (connected.has(undefined)) return [];
  return [...members].filter((id) => id !== own && !connected.has(id));
}

/** Whether every answering server is known to have routes only to these members. */
export function haveOnlyRoutesTo(
  members: ReadonlySet<string>,
  known: readonly AnsweredServer[],
): boolean {
  const idOf = memberOfRoute(known);
  const answering = known.filter(isServerAnswering);
  const isClosed = ({ server, status }: AnsweredServer): boolean => {
    const routes = server.connected();
    if (routes === undefined || status.identity.hasGateways) return false;
    return [...routes].every(([serverId, name]) => members.has(idOf(serverId, name) ?? ""));
  };
  return answering.length > 0 && answering.every(isClosed);
}

/** Finds the member at the end of a route by its name, or by the `server_id` that it reported. */
export function memberOfRoute(
  known: readonly AnsweredServer[],
): (serverId: string, name: string) => string | undefined {
  const ids = new Map(known.map(({ status }) => [status.identity.serverId, status.id]));
  return (serverId, name) => ids.get(serverId) ?? (name === "" ? undefined : peerOf(name));
}
