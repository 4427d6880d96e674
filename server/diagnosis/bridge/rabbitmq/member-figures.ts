/**
 * Parses a queue member's figures (its term and indexes) from the plugin rabbitmq_prometheus.
 * Before RabbitMQ 4.2 they are up to 5 s old.
 */
import { definedFields } from "#viewer/core/base/schemas.ts";

/** One queue member's own figures. */
export interface MemberFigures {
  readonly term: number;
  readonly commitIndex?: number;
  readonly lastApplied?: number;
  /** The index of the last entry on the member's disk. */
  readonly lastLogIndex?: number;
}

export interface RabbitMetrics {
  /** The name of the node that answers; absent if it reports none or two. */
  readonly node?: string;
  /** Absent if the node has no figures yet, or no member of that queue. */
  readonly own?: MemberFigures;
}

/** Each figure's metric name: first from RabbitMQ 4.2 on, then in earlier versions. */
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

/** The queue's labels in both orders, since the order changed with 4.2. */
function labelsOf(vhost: string, queue: string): readonly string[] {
  const of = `vhost="${vhost}"`;
  const name = `queue="${queue}"`;
  return [`{${of},${name}} `, `{${name},${of}} `];
}

/** Escapes a label's value as Prometheus requires. RabbitMQ 3.10 writes values unescaped. */
function escaped(name: string): string {
  return name.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
}

/** Reads a metric, unless it appears twice: a queue name with a line break could forge a line. */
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
