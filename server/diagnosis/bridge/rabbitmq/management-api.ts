/** One node's management API, which answers for the whole cluster. */
import { type Result, displayText, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import type { User } from "../client/credentials.ts";
import { MAX_TEXT_LENGTH, NEEDS_USER, type RequestFailure } from "../client/failure.ts";
import { type HttpClient, type TlsKeys, createHttpClient } from "../client/http-client.ts";
import { TEXT, objectWith, validate } from "#viewer/core/base/schemas.ts";
import {
  NOT_RABBITMQ,
  type Overview,
  type QueueResponse,
  readOverview,
  readPartitions,
  readQueue,
  readStatisticsOff,
} from "./management-responses.ts";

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
  /** Whether the node's statistics are off, which would explain why it lists no addresses. */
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

/** Every request carries the password, so `url` must be one that the user gave. */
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

/** Describes an error status. `hasUser` says whether the request carried a user and a password. */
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
