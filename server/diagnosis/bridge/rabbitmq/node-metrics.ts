/** Reads one member's own figures from its node's metrics endpoint, without a password. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import type { RequestFailure } from "../client/failure.ts";
import { type HttpClient, type TlsKeys, createHttpClient } from "../client/http-client.ts";
import { createByteBudget, createSingleRequest } from "../client/pacing.ts";
import type { QueueName } from "./management-api.ts";
import { type MemberFigures, type RabbitMetrics, readRabbitMetrics } from "./member-figures.ts";

export interface ReadFigures extends MemberFigures {
  /** When the request was sent and answered, on the process clock. */
  readonly askedAt: number;
  readonly answeredAt: number;
}

/** When the first and the last of a series of requests were sent, on the process clock. */
interface RequestRun {
  readonly since: number;
  readonly lastAt: number;
}

export interface NodeMetricsClient {
  /** Requests the figures if it is time and the address is known. */
  readonly poll: (url: string | undefined) => Promise<void> | undefined;
  /** The last known figures. */
  readonly figures: () => ReadFigures | undefined;
  /** The latest series of requests that the node answered without figures for the queue, if any. */
  readonly withoutQueue: () => RequestRun | undefined;
  /** Why and since when the node doesn't answer. Undefined if it answers, or never has. */
  readonly failure: () => { readonly why: RequestFailure; readonly since: number } | undefined;
  /** When the node last answered, on the process clock; undefined while it is silent. */
  readonly answeredAt: () => number | undefined;
  readonly close: () => void;
}

export interface NodeMetricsOptions {
  /** The name of the node that is expected at the metrics address. */
  readonly node: string;
  readonly name: QueueName;
  readonly tls: TlsKeys;
  readonly clock: ProcessClock;
}

/** The polling interval. The figures change only every 5 s, but a failure should be seen sooner. */
const EVERY_MS = 1_000;
/** The polling interval for an address at which this member has not answered yet. */
const UNPROVEN_EVERY_MS = 5_000;
/** The traffic budget for one node, whose response grows by 600 bytes with each queue. */
const BYTES_PER_SECOND = 40_000;

export function createNodeMetricsClient(options: NodeMetricsOptions): NodeMetricsClient {
  const { node, name, tls, clock } = options;
  const request = createSingleRequest(clock);
  const budget = createByteBudget(BYTES_PER_SECOND);
  let open: { readonly url: string; readonly client: HttpClient } | undefined;
  let bytesBefore = 0;
  let notBefore = 0;

  /** The member has identified itself at this address. */
  let isProven = false;
  let figures: ReadFigures | undefined;
  let withoutQueue: RequestRun | undefined;
  let silentSince: number | undefined;
  let askedAt = 0;
  let answeredAt = 0;

  const close = (): void => {
    bytesBefore += open?.client.bytes() ?? 0;
    open?.client.close();
    open = undefined;
    isProven = false;
  };

  const clientFor = (url: string): HttpClient => {
    if (open?.url === url) return open.client;
    close();
    open = { url, client: createHttpClient(url, tls) };
    return open.client;
  };

  const readFigures = async (client: HttpClient): Promise<Result<void, RequestFailure>> => {
    askedAt = clock.now();
    notBefore = askedAt + (isProven ? EVERY_MS : UNPROVEN_EVERY_MS);
    const read = await metricsOf(client, name);
    if (read.ok && read.value?.node === node) {
      isProven = true;
      silentSince = undefined;
      notBefore = Math.min(notBefore, askedAt + EVERY_MS);
      answeredAt = clock.now();
      const { own } = read.value;
      if (own === undefined) {
        withoutQueue = { since: withoutQueue?.since ?? askedAt, lastAt: askedAt };
      } else {
        withoutQueue = undefined;
        figures = { ...own, askedAt, answeredAt };
      }

      return ok(undefined);
    }

    withoutQueue = undefined;
    // If a different node answers at this address, that is no failure of this member.
    if (read.ok) isProven = false;
    silentSince ??= askedAt;

    return fail(read.ok ? { text: "another node answers at its address" } : read.error);
  };

  const failure = (): ReturnType<NodeMetricsClient["failure"]> => {
    const why = request.failure();
    return why === undefined || !isProven ? undefined : { why, since: silentSince ?? askedAt };
  };

  return {
    poll(url) {
      const now = clock.now();
      if (url === undefined || now < notBefore) return undefined;
      const client = clientFor(url);
      if (!budget.isLeft(now, bytesBefore + client.bytes())) return undefined;
      return request.tryStart(() => readFigures(client));
    },
    figures: () => figures,
    withoutQueue: () => withoutQueue,
    failure,
    answeredAt: () => (isProven && request.failure() === undefined ? answeredAt : undefined),
    close,
  };
}

/** Undefined if the node does not serve the figures. */
async function metricsOf(
  client: HttpClient,
  { vhost, queue }: QueueName,
): Promise<Result<RabbitMetrics | undefined, RequestFailure>> {
  const answer = await client.request({
    path: "/metrics/detailed?family=ra_metrics",
    isLong: true,
  });
  if (!answer.ok) return answer;
  const { status, text } = answer.value;
  return ok(status === 200 ? readRabbitMetrics(text, vhost, queue) : undefined);
}
