/** One node's management API, which answers for the whole cluster. */
import * as v from "valibot";
import { type Result, displayText, fail, ok, parseJson } from "../../../../src/core/base/index.ts";
import type { User } from "../client/credentials.ts";
import { MAX_TEXT_LENGTH, NEEDS_USER, type RequestFailure } from "../client/failure.ts";
import { type HttpClient, type TlsKeys, createHttpClient } from "../client/http-client.ts";
import {
  ANY_LIST,
  TEXT,
  ifValid,
  objectWith,
  strictList,
  validItems,
  validate,
} from "../client/json.ts";

export interface QueueName {
  readonly vhost: string;
  readonly queue: string;
}

interface ManagementApiOptions {
  readonly name: QueueName;
  readonly tls: TlsKeys;
  readonly user?: User;
}

export interface ManagementApi {
  /** Scheme, host, port, and the path before `/api` (`management.path_prefix`). */
  readonly url: string;
  /** Versions and addresses. This request costs the server more than `queue`. */
  readonly overview: () => Promise<Result<Overview, RequestFailure>>;
  /** Whether its statistics are off, so that it lists no addresses. Only asked if it lists none. */
  readonly hasStatisticsOff: () => Promise<boolean>;
  /** Whether the cluster was partitioned. */
  readonly partitions: () => Promise<Result<boolean, RequestFailure>>;
  /** The queue's current status, or why there is none. */
  readonly queue: () => Promise<Result<QueueResponse, QueueFailure>>;
  readonly close: () => void;
}

export interface QueueFailure extends RequestFailure {
  /** Milliseconds to wait before the next request. */
  readonly restMs: number;
}

/** After a refused password or an unknown queue, requests pause this long. */
const REST_MS = 2_000;

/** Only URLs that the user wrote get the password. */
export function createManagementApi(
  url: string,
  { name, tls, user }: ManagementApiOptions,
): ManagementApi {
  const client = createHttpClient(url, tls);
  const headers = user === undefined ? {} : { Authorization: basic(user) };
  const { pathname } = new URL(url);
  const base = pathname === "/" ? "" : pathname;
  const ask = (path: string): ReturnType<HttpClient["request"]> =>
    client.request({ path: `${base}${path}`, headers });
  const { vhost, queue } = name;
  // Statistics would be collected from all nodes, and are not needed.
  const place = [vhost, queue].map(encodeURIComponent).join("/");
  const path = `/api/queues/${place}?disable_stats=true`;
  return {
    url,
    async overview() {
      const answer = await ask(OVERVIEW_PATH);
      if (!answer.ok) return answer;
      const { status, text } = answer.value;
      if (status === 200) return readOverview(text);
      return fail(status === 404 ? NOT_RABBITMQ : refusal(status, text, user !== undefined));
    },
    async hasStatisticsOff() {
      const answer = await ask(STATISTICS);
      return answer.ok && answer.value.status === 200 && readStatisticsOff(answer.value.text);
    },
    async partitions() {
      const answer = await ask(NODES);
      if (!answer.ok) return answer;
      const { status, text } = answer.value;
      return status === 200
        ? readPartitions(text)
        : fail(refusal(status, text, user !== undefined));
    },
    async queue() {
      const answer = await ask(path);
      if (!answer.ok) return fail({ ...answer.error, restMs: 0 });
      const { status, text } = answer.value;
      const read = status === 200 ? readQueue(text) : fail(whyNoQueue(status, text));
      return read.ok ? ok(read.value) : fail({ ...read.error, restMs: REST_MS });
    },
    close: client.close,
  };

  function whyNoQueue(status: number, text: string): RequestFailure {
    return status === 404 ? NO_QUEUE : refusal(status, text, user !== undefined);
  }
}

const NO_QUEUE: RequestFailure = { text: "there is no such queue", kind: "no-queue" };

const OVERVIEW_PATH =
  "/api/overview?columns=rabbitmq_version,listeners.node,listeners.protocol,listeners.ip_address," +
  "listeners.port,listeners.socket_opts.ip";

const STATISTICS = "/api/overview?columns=disable_stats";

const NODES = "/api/nodes?columns=name,partitions";

function basic({ name, password }: User): string {
  return `Basic ${Buffer.from(`${name}:${password}`, "utf8").toString("base64")}`;
}

const API_ERROR = objectWith({ reason: TEXT });

/** `hasUser`: the request had a user and a password. */
function refusal(status: number, body: string, hasUser: boolean): RequestFailure {
  const reason = displayText(validate(API_ERROR, parseJson(body))?.reason ?? "", MAX_TEXT_LENGTH);
  if (status === 401 && !hasUser) return NEEDS_USER;
  if (status === 401 || status === 403) {
    // Reasons include "Not management user". For a wrong password, 4.2 sends only a code.
    const why = reason === "Not_Authorized" ? "Login failed" : reason || "no reason given";
    return { text: `it rejected the user: ${why}`, kind: "login" };
  }
  return { text: `it returned HTTP status ${status}${reason === "" ? "" : `: ${reason}`}` };
}

// Reads the responses of RabbitMQ's management API. Checked against recorded responses of 3.10. A
// queue's `leader`, `members` and `online` are always current, unlike the statistics, which are
// collected every five seconds.

/** The status of one quorum queue. Nodes have names such as `rabbit@host`. */
export interface QueueResponse {
  /** Sorted by name, without repetitions. */
  readonly members: readonly string[];
  /**
   * The node that leads by the queue's record and is online; absent without one. From 3.13 on the
   * record names a dead leader until another is elected.
   */
  readonly leader?: string;
  /**
   * Members that run, as far as the answering node can reach them. From 3.13 on, it lists every
   * member whose node runs.
   */
  readonly online: ReadonlySet<string>;
}

export interface Overview {
  readonly version: string;
  readonly addresses: NodeAddresses;
}

/** Each node's addresses, by its name. Empty for a user who may not see the nodes. */
export type NodeAddresses = ReadonlyMap<string, NodeAddress>;

export interface NodeAddress {
  /** For clients: `amqp://host:5672`. */
  readonly clients?: string;
  /** For the node's own metrics: `http://host:15692`. */
  readonly metrics?: string;
}

/** The response can't be read, perhaps because another kind of server sent it. */
export const NOT_RABBITMQ: RequestFailure = { text: "it does not respond like RabbitMQ" };

/** More members than a queue can have; a longer list is refused. */
const MEMBERS_LIMIT = 1_000;
/** The listeners of a cluster of that size, for all protocols. */
const LISTENERS_LIMIT = 20_000;
/** The longest name in Erlang. */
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
function readStatisticsOff(text: string): boolean {
  return validate(STATISTICS_OFF, parseJson(text)) !== undefined;
}

const PARTITIONED_NODE = objectWith({ partitions: v.pipe(ANY_LIST, v.nonEmpty()) });
const PARTITIONED_NODES = v.pipe(ANY_LIST, validItems(PARTITIONED_NODE, MEMBERS_LIMIT));

/** True if a node reports a partition. Records may then differ between nodes until a restart. */
function readPartitions(text: string): Result<boolean, RequestFailure> {
  const nodes = validate(PARTITIONED_NODES, parseJson(text));
  return nodes === undefined ? fail(NOT_RABBITMQ) : ok(nodes.length > 0);
}

const SCHEMES: ReadonlyMap<string, readonly [use: keyof NodeAddress, scheme: string]> = new Map([
  ["amqp", ["clients", "amqp"]],
  ["amqp/ssl", ["clients", "amqps"]],
  ["http/prometheus", ["metrics", "http"]],
  ["https/prometheus", ["metrics", "https"]],
]);

/** A node that listens on all addresses is reached at the host in its name. */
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
