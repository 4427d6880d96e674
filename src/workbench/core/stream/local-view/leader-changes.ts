/**
 * Marks the reports in which a leadership begins or ends, in a local view or in a stream that is
 * merged from several. An end is `hearsay` if only another member reports it.
 *
 * For example, a's heartbeats reach b every 500 ms, and then b's stream stops naming a as leader.
 * The `hearsay` of that report depends on the time since the last heartbeat:
 * - `"heard"` below 750 ms: a's messages were still arriving.
 * - `"silent"` from 2 s on: they had stopped. So the page says that a fell silent, and not that it
 *   stepped down, which b can't know.
 *   If the report has a `lastCallAt`, one overdue heartbeat is enough.
 * - `"unknown"` in between, or if a's messages were never regular. It also replaces `"heard"` if the
 *   report calls a inactive.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import {
  type InterpretedChange,
  type InterpretedMessage,
  type KnownNodes,
  isLeading,
} from "#viewer/core/cluster/index.ts";
import { type Message, type NodeReport, parseNodeState } from "#viewer/core/protocol/index.ts";
import { EVIDENCE_MS, IntervalEstimator } from "../failure-detector/index.ts";
import { LEADER_SILENCE_MS, type LocalView } from "./local-view.ts";

/** A leader still counts as heard while its next message is overdue by less than this. */
const OVERDUE_MS = 250;
const NONE: readonly Message[] = [];

export class LeaderChanges {
  /** In a merged stream: the messages of each member that leads. */
  readonly #leaders = new Map<string, IntervalEstimator>();

  reset(): void {
    this.#leaders.clear();
  }

  /** Returns the messages to apply for this one. A merged stream has no `localView`. */
  mark(
    message: InterpretedMessage,
    at: number,
    cluster: KnownNodes,
    localView: LocalView | undefined,
  ): readonly InterpretedMessage[] {
    if (message.type === "event") {
      if (cluster.origin?.witnesses && cluster.nodes.get(message.source)?.role === "leader") {
        entryOf(this.#leaders, message.source, () => new IntervalEstimator()).add(at);
      }
      return [message];
    }

    if (message.type === "nodechange") {
      const { action, node, lastCallAt } = message;
      if (action === "delete") this.#leaders.delete(node.uuid);
      const marks =
        this.#describeEnd(node, at, cluster, localView, lastCallAt) ??
        describeLateWin(node, at, localView);
      return [marks ? { ...message, ...marks } : message];
    }

    // A `state` can't carry marks, so each end goes before it as a change of its own.
    const ends = message.nodes.flatMap((report) => {
      const marks = this.#describeEnd(report, at, cluster, localView);
      return marks ? { ...inferredUpdate(report), ...marks } : NONE;
    });

    return [...ends, message];
  }

  /** If this report takes the lead from a member: whose word that is, and how long it was quiet. */
  #describeEnd(
    { uuid, state }: NodeReport,
    at: number,
    { nodes, origin }: KnownNodes,
    localView: LocalView | undefined,
    lastCallAt?: number,
  ): Pick<InterpretedChange, "quietMs" | "hearsay"> | undefined {
    const node = nodes.get(uuid);
    if (state === undefined || node === undefined || !isLeading(node)) return undefined;

    const { role, isInactive } = parseNodeState(state);
    if (role === "leader" && !isInactive) return undefined;

    const interval = localView ? localView.peers.get(uuid)?.arrivals : this.#leaders.get(uuid);
    this.#leaders.delete(uuid);
    const isRegular = interval?.usualInterval !== undefined;
    const quietMs = isRegular ? at - interval.lastAt : 0;

    // The leader's own word is no hearsay. In a merged stream, `witnesses.own` lists the members that
    // report themselves, and a report without a role is what `ViewMerger` inferred from evidence.
    const isFirstHand = localView
      ? uuid === localView.own
      : role === undefined || origin?.witnesses?.own.includes(uuid);
    if (isFirstHand) return { quietMs };

    if (interval?.hasStopped(at, LEADER_SILENCE_MS)) return { quietMs, hearsay: "silent" };

    const isOnTime = isRegular && quietMs < (interval.usualInterval ?? 0) + OVERDUE_MS;
    if (lastCallAt !== undefined) {
      return { quietMs: at - lastCallAt, hearsay: lastCallAt < at ? "silent" : "unknown" };
    }

    return { hearsay: isOnTime && !isInactive ? "heard" : "unknown" };
  }
}

/** A leader that has only just come into the daemon's reach may have been elected long ago. */
function describeLateWin(
  { uuid }: NodeReport,
  at: number,
  localView: LocalView | undefined,
): Pick<InterpretedChange, "isLate"> | undefined {
  const peer = localView?.peers.get(uuid);
  return peer?.isNamedLeader && at - peer.returnedAt < EVIDENCE_MS ? { isLate: true } : undefined;
}

export function inferredUpdate(node: NodeReport): InterpretedChange {
  return { type: "nodechange", action: "update", node, isInferred: true };
}
