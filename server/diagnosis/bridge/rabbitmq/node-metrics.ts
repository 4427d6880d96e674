/** Reads one member's own figures from its node's metrics endpoint, without a password. */
import { type Result, fail, ok } from "../../../../src/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import type { RequestFailure } from "../client/failure.ts";
import { type HttpClient, type TlsKeys, createHttpClient } from "../client/http-client.ts";
import { definedFields } from "../client/json.ts";
import { createByteBudget, createSingleRequest } from "../client/pacing.ts";
import type { QueueName } from "./management-api.ts";

export interface ReadFigures extends MemberFigures {
  /** When the request was sent and answered, by the clock. */
  readonly askedAt: number;
  readonly answeredAt: number;
}

/** When the first and the last of a run of requests were sent, by the clock. */
export interface RequestRun {
  readonly since: number;
  readonly lastAt: number;
}

export interface NodeMetricsClient {
  /** Requests the figures if it is time and the address is known. */
  readonly poll: (url: string | undefined) => Promise<void> | undefined;
  /** The last known figures. */
  readonly figures: () => ReadFigures | undefined;
  /** The newest requests, if the node answered them without figures for the queue. */
  readonly withoutQueue: () => RequestRun | undefined;
  /** Why it does not answer, and since when; undefined while it does, and if it never did. */
  readonly failure: () => { readonly why: RequestFailure; readonly since: number } | undefined;
  /** When it last answered, by the clock; undefined while it is silent. */
  readonly answeredAt: () => number | undefined;
  readonly close: () => void;
}

export interface NodeMetricsOptions {
  /** The node that must answer there. */
  readonly node: string;
  readonly name: QueueName;
  readonly tls: TlsKeys;
  readonly clock: ProcessClock;
}

/** The figures change every five seconds, but a failure should be seen sooner. */
const EVERY_MS = 1_000;
/** For an address at which this member has not answered. */
const STRANGE_EVERY_MS = 5_000;
/** The response grows by 600 bytes with each queue of the node. */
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
    notBefore = askedAt + (isProven ? EVERY_MS : STRANGE_EVERY_MS);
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
    // Another node answers there, which says nothing about this one.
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

// Reads a member's figures from the plugin rabbitmq_prometheus; before 4.2 they are 5 s old.

/** One queue member's own figures. */
export interface MemberFigures {
  readonly term: number;
  readonly commitIndex?: number;
  readonly lastApplied?: number;
  /** The last log entry on its disk. */
  readonly lastLogIndex?: number;
}

interface RabbitMetrics {
  /** The name of the node that answers; absent if it reports none or two. */
  readonly node?: string;
  /** Absent if the node has no figures yet, or no member of that queue. */
  readonly own?: MemberFigures;
}

/** Their names from 4.2 on, and before. */
const FIGURES = {
  term: ["raft_term", "raft_term_total"],
  commitIndex: ["raft_commit_index", "raft_log_commit_index"],
  lastApplied: ["raft_last_applied", "raft_log_last_applied_index"],
  lastLogIndex: ["raft_last_written_index", "raft_log_last_written_index"],
} as const;
const NODE = /^rabbitmq_identity_info\{rabbitmq_node="([^"\n]{1,255})"/gm;
const NUMBER = /^[0-9.e+]{1,30}$/;

export function readRabbitMetrics(text: string, vhost: string, queue: string): RabbitMetrics {
  const [node, secondNode] = [...text.matchAll(NODE)].map(([, name]) => name);
  const labels = [...labelsOf(vhost, queue), ...labelsOf(escaped(vhost), escaped(queue))];
  const figure = ([name, oldName]: readonly [string, string]): number | undefined =>
    onlyOne(text, name, labels) ?? onlyOne(text, oldName, labels);
  const term = figure(FIGURES.term);
  const indexes = definedFields({
    commitIndex: figure(FIGURES.commitIndex),
    lastApplied: figure(FIGURES.lastApplied),
    lastLogIndex: figure(FIGURES.lastLogIndex),
  });
  return {
    ...(node !== undefined && secondNode === undefined && { node }),
    ...(term !== undefined && { own: { term, ...indexes } }),
  };
}

/** Their order changed with 4.2. */
function labelsOf(vhost: string, queue: string): readonly string[] {
  const of = `vhost="${vhost}"`;
  const name = `queue="${queue}"`;
  return [`{${of},${name}} `, `{${name},${of}} `];
}

/** The format wants names escaped; 3.10 writes them as they are. */
function escaped(name: string): string {
  return name.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
}

/** Ignores a figure that appears twice: a queue's name with a line break may forge a line. */
function onlyOne(text: string, name: string, labels: readonly string[]): number | undefined {
  const starts = new Set(
    labels.flatMap((each) => PREFIXES.map((prefix) => `\n${prefix}${name}${each}`)),
  );
  const found: string[] = [];
  for (const start of starts) {
    for (let at = text.indexOf(start); at >= 0 && found.length < 2;) {
      const from = at + start.length;
      const end = text.indexOf("\n", from);
      found.push(text.slice(from, end < 0 ? undefined : end));
      at = text.indexOf(start, from);
    }
  }
  const [value, second] = found;
  if (value === undefined || second !== undefined || !NUMBER.test(value)) return undefined;
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : undefined;
}

const PREFIXES = ["rabbitmq_detailed_", "rabbitmq_"] as const;
