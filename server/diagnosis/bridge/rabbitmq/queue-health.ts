/** Checks the queue's health from its members' own figures, which the management API lacks. */
import { displayText, listOf } from "#viewer/core/base/index.ts";
import { REPLICATION_TIMEOUT_MS } from "#workbench/core/stream/failure-detector/index.ts";
import type { Symptom } from "../cluster-facts.ts";
import type { NodeMetricsClient, ReadFigures } from "./node-metrics.ts";
import type { QueueView } from "./queue-client.ts";

type Metrics = Pick<NodeMetricsClient, "figures" | "withoutQueue" | "answeredAt">;
type MetricsByNode = ReadonlyMap<string, Metrics>;

/** Before RabbitMQ 4.2, a member updates its figures this often. */
const FIGURES_EVERY_MS = 5_000;
const NAMES_SHOWN = 3;

/**
 * Whether `online` shows only that nodes are running. Up to 3.12 it checks the queue's processes.
 */
export function listsOnlyNodes(version: string): boolean {
  return !/^3\.(?:\d|1[0-2])\./.test(version);
}

/**
 * Marks members as offline if their nodes keep serving metrics, but none for the queue. That is how
 * a stopped member looks. It applies only once some node has served figures for the queue.
 */
export function withoutStoppedMembers(view: QueueView, metrics: MetricsByNode): QueueView {
  if ([...metrics.values()].every((each) => each.figures() === undefined)) return view;
  const online = new Set(view.online);
  const lostSince = new Map(view.lostSince);
  for (const node of view.online) {
    const run = metrics.get(node)?.withoutQueue();
    if (run === undefined || run.lastAt - run.since < FIGURES_EVERY_MS) continue;
    online.delete(node);
    lostSince.set(node, run.since);
  }

  const { leader, ...rest } = view;
  const leads = leader !== undefined && online.has(leader);
  return { ...rest, online, lostSince, ...(leads && { leader }) };
}

/** The figures in the node's newest answer. */
export function currentFigures(metrics: Metrics | undefined): ReadFigures | undefined {
  if (metrics?.answeredAt() === undefined || metrics.withoutQueue() !== undefined) return undefined;
  return metrics.figures();
}

/** A clause that names the online nodes on which the queue isn't known to run, if there are any. */
export function doubtAboutMembers(
  { online, members }: QueueView,
  metrics: MetricsByNode,
): string | undefined {
  const unseen = [...online].filter((node) => currentFigures(metrics.get(node)) === undefined);
  if (unseen.length === 0) return undefined;

  if (unseen.length === members.length) {
    return "only the nodes were checked: no Prometheus metrics show that the queue runs on them";
  }

  const names =
    unseen.length > NAMES_SHOWN
      ? `${unseen.length} nodes`
      : listOf(unseen.toSorted().map((node) => displayText(node)));

  return `no Prometheus metrics show that the queue runs on ${names}`;
}

/** Entries that wait in the leader's log while its commit index stays the same. */
interface Backlog {
  readonly commitIndex: number;
  /** When the backlog was first seen, on the process clock. */
  readonly since: number;
}

/**
 * Returns a function that gives a symptom while the leader's figures show it committing nothing.
 */
export function createCommitWatch(): (
  leader?: string,
  figures?: ReadFigures,
) => readonly Symptom[] {
  let watched: string | undefined;
  let backlog: Backlog | undefined;
  let hasCommitted = false;

  return (leader, figures) => {
    const { commitIndex, lastLogIndex, askedAt = 0 } = figures ?? {};
    const isKnown = leader !== undefined && commitIndex !== undefined && lastLogIndex !== undefined;
    if (!isKnown || leader !== watched) {
      backlog = undefined;
      hasCommitted = false;
    }

    watched = leader;
    if (!isKnown) return [];

    const waiting = lastLogIndex - commitIndex;
    if (waiting <= 0 || (backlog !== undefined && backlog.commitIndex !== commitIndex)) {
      backlog = undefined;
      hasCommitted = true;
    }

    if (waiting <= 0) return [];
    backlog ??= { commitIndex, since: askedAt };

    // Allow for one update interval: a busy queue always has waiting entries, and looks stuck
    // between two updates of its figures.
    const stuckMs = askedAt - backlog.since - FIGURES_EVERY_MS;
    if (hasCommitted && stuckMs <= 0) return [];

    const text = `lastLogIndex: ${lastLogIndex}, commitIndex: ${commitIndex}`;
    return [
      {
        kind: "no-commit",
        members: [],
        others: [leader],
        amount: waiting,
        confidence: "proven",
        evidence: [{ text, note: leader }],
        // Time alone doesn't make this a problem: newer figures must confirm it.
        holdMs: stuckMs >= REPLICATION_TIMEOUT_MS ? 0 : Infinity,
      },
    ];
  };
}
