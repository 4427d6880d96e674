/**
 * Reads the responses of RabbitMQ's management API. Checked against recorded responses of 3.10. A
 * queue's `leader`, `members` and `online` are always current, unlike the statistics, which are
 * collected every five seconds.
 */
import * as v from "valibot";
import { type Result, displayText, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import type { RequestFailure } from "../client/failure.ts";
import {
  ANY_LIST,
  TEXT,
  ifValid,
  objectWith,
  strictList,
  validItems,
  validate,
} from "#viewer/core/base/schemas.ts";

/** The status of one quorum queue. Nodes have names such as `rabbit@host`. */
export interface QueueResponse {
  /** Sorted by name, without repetitions. */
  readonly members: readonly string[];
  /**
   * The leader in the queue's record, but only if it is online. From 3.13 on, the record names a
   * dead leader until another is elected.
   */
  readonly leader?: string;
  /**
   * The running members that the answering node can reach. From 3.13 on, a member is listed
   * whenever its node is running.
   */
  readonly online: ReadonlySet<string>;
}

export interface Overview {
  readonly version: string;
  readonly addresses: NodeAddresses;
}

/** Each node's addresses, by its name. Empty for a user who may not see the nodes. */
type NodeAddresses = ReadonlyMap<string, NodeAddress>;

export interface NodeAddress {
  /** The address for clients, such as `amqp://host:5672`. */
  readonly clients?: string;
  /** The address of the node's metrics, such as `http://host:15692`. */
  readonly metrics?: string;
}

/** The response can't be read, perhaps because another kind of server sent it. */
export const NOT_RABBITMQ: RequestFailure = { text: "it does not respond like RabbitMQ" };

/** A longer member list is refused. No real queue has this many members. */
const MEMBERS_LIMIT = 1_000;
/** The most listeners that are read: enough for all protocols of `MEMBERS_LIMIT` nodes. */
const LISTENERS_LIMIT = 20_000;
/** The longest node name that Erlang allows. */
const NAME_LIMIT = 255;

const NODE_NAME = v.pipe(v.string(), v.nonEmpty(), v.maxLength(NAME_LIMIT));

const ANY_QUEUE = objectWith({ type: v.string() });
const QUORUM_QUEUE = objectWith({
  members: v.pipe(strictList(NODE_NAME, MEMBERS_LIMIT), v.nonEmpty()),
  online: strictList(NODE_NAME, MEMBERS_LIMIT),
  leader: TEXT,
});

export function readQueue(text: string): Result<QueueResponse, RequestFailure> {
  const json = parseJson(text);
  const type = validate(ANY_QUEUE, json)?.type;
  if (type === undefined) return fail(NOT_RABBITMQ);

  if (type !== "quorum") {
    return fail({
      text: `it is a ${displayText(type, 20)} queue, and only quorum queues use Raft`,
    });
  }

  const queue = validate(QUORUM_QUEUE, json);
  if (queue === undefined) return fail(NOT_RABBITMQ);

  const { leader } = queue;
  const members = [...new Set(queue.members)].toSorted();
  const online = new Set(queue.online.filter((name) => members.includes(name)));
  return ok({ members, ...(online.has(leader) && { leader }), online });
}

const LISTENER = objectWith({
  node: NODE_NAME,
  protocol: TEXT,
  ip_address: TEXT,
  port: ifValid(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535))),
  socket_opts: ifValid(objectWith({ ip: TEXT })),
});
type Listener = v.InferOutput<typeof LISTENER>;
const OVERVIEW = objectWith({
  rabbitmq_version: v.pipe(v.string(), v.nonEmpty()),
  listeners: validItems(LISTENER, LISTENERS_LIMIT),
});

export function readOverview(text: string): Result<Overview, RequestFailure> {
  const overview = validate(OVERVIEW, parseJson(text));
  if (overview === undefined) return fail(NOT_RABBITMQ);
  const addresses = new Map<string, NodeAddress>();
  for (const listener of overview.listeners) {
    // The first listener of each kind wins, which is the one without TLS if there are both. A node
    // is listed even if none of its listeners is useful.
    addresses.set(listener.node, { ...addressOf(listener), ...addresses.get(listener.node) });
  }
  return ok({ version: displayText(overview.rabbitmq_version, 40), addresses });
}

const STATISTICS_OFF = objectWith({ disable_stats: v.literal(true) });

/** True if the node collects no statistics: then it lists no addresses and no partitions. */
export function readStatisticsOff(text: string): boolean {
  return validate(STATISTICS_OFF, parseJson(text)) !== undefined;
}

const PARTITIONED_NODE = objectWith({ partitions: v.pipe(ANY_LIST, v.nonEmpty()) });
const PARTITIONED_NODES = v.pipe(ANY_LIST, validItems(PARTITIONED_NODE, MEMBERS_LIMIT));

/** True if a node reports a partition. Records may then differ between nodes until a restart. */
export function readPartitions(text: string): Result<boolean, RequestFailure> {
  const nodes = validate(PARTITIONED_NODES, parseJson(text));
  return nodes === undefined ? fail(NOT_RABBITMQ) : ok(nodes.length > 0);
}

const SCHEMES: ReadonlyMap<string, readonly [use: keyof NodeAddress, scheme: string]> = new Map([
  ["amqp", ["clients", "amqp"]],
  ["amqp/ssl", ["clients", "amqps"]],
  ["http/prometheus", ["metrics", "http"]],
  ["https/prometheus", ["metrics", "https"]],
]);

/** A listener's URL. If the node listens on all addresses, the host in its name is used. */
function addressOf(listener: Listener): NodeAddress {
  const { node, protocol, port, ip_address: listed, socket_opts: options } = listener;
  const [use, scheme] = SCHEMES.get(protocol) ?? [];
  if (use === undefined || port === undefined) return {};
  const address = [options?.ip ?? "", listed].find((ip) => ip !== "" && !EVERYWHERE.has(ip));
  const host = address ?? node.slice(node.indexOf("@") + 1);
  const place = `${host.includes(":") ? `[${host}]` : host}:${port}`;
  const isValid = /^[\w.:[\]-]+$/.test(place) && URL.canParse(`http://${place}`);
  return isValid ? { [use]: `${scheme}://${place}` } : {};
}

const EVERYWHERE: ReadonlySet<string> = new Set(["::", "0.0.0.0"]);
