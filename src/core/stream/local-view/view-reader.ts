/**
 * Adds to the stream what follows from a `LocalView`, so that the reducer can store it. The roles
 * stay as they were sent.
 * - `read` makes a `nodechange` with a `View`: whose view this is, and how many voters it hears.
 * - `interpret` marks the end of a leadership as `hearsay` if only another member reports it.
 *
 * For example, b's stream stops naming a as leader, 2 s after the last of a's frequent heartbeats.
 * That report gets `hearsay: "silent"` and `quietMs: 2000`. So the page says that a fell silent,
 * and not that it stepped down, which b can't know.
 */
import { entryOf } from "../../base/index.ts";
import {
  type InterpretedChange,
  type InterpretedMessage,
  type KnownNodes,
  type View,
  isLeading,
} from "../cluster/index.ts";
import { type Message, type NodeReport, parseNodeState, STEADY_MS } from "../protocol/index.ts";
import { EVIDENCE_MS, IntervalEstimator, type FailureDetector } from "../failure-detector/index.ts";
import { LEADER_SILENCE_MS, LocalView } from "./local-view.ts";

/**
 * How often the view is worked out while only events arrive. Events must also have gone on for this
 * long before they make a view, since a central exporter's first ones may all be of its own node.
 */
const REVIEW_MS = 250;
const NONE: readonly Message[] = [];

export class ViewReader {
  #localView = new LocalView();
  #view: View | undefined;
  #reviewAt = -Infinity;
  /** In a merged stream: the messages of each member that leads. */
  readonly #leaders = new Map<string, IntervalEstimator>();

  /** The local view, if the stream has shown that it is one daemon's view. */
  get localView(): LocalView | undefined {
    return this.#view && this.#localView;
  }

  get failureDetector(): FailureDetector {
    return this.#localView.failureDetector;
  }

  /** Call this for a new connection. */
  reset(): void {
    this.#localView = new LocalView();
    this.#view = undefined;
    this.#leaders.clear();
  }

  /** Reads a message. Returns the change of the view that follows from it, if any. */
  read(message: Message, at: number, { nodes }: KnownNodes): InterpretedChange | undefined {
    const localView = this.#localView;
    // A peer that is heard again changes the count, and the next event may be seconds away.
    if (message.type === "event" && message.target === localView.own) {
      const heardAt = localView.peers.get(message.source)?.heardAt ?? at;
      if (at - heardAt >= EVIDENCE_MS) this.#reviewAt = at;
    }

    localView.read(message, at);
    const before = this.#view;
    if (
      localView.isOwnView ? message.type === "event" && at < this.#reviewAt : before === undefined
    ) {
      return undefined;
    }

    this.#reviewAt = at + REVIEW_MS;
    const view = this.#viewAt(at, before !== undefined || hasOwnFacts(message, localView.own));
    if (JSON.stringify(view) === JSON.stringify(before)) return undefined;

    this.#view = view;
    if (!localView.peers.has(localView.own) || (view === undefined && !nodes.has(localView.own))) {
      return undefined;
    }

    return { ...inferred({ uuid: localView.own }), view: view ?? false };
  }

  /** Returns the messages to apply for one that comes from a local view, or from merged ones. */
  interpret(message: Message, at: number, cluster: KnownNodes): readonly InterpretedMessage[] {
    if (message.type === "event") {
      if (cluster.origin?.witnesses && cluster.nodes.get(message.source)?.role === "leader") {
        entryOf(this.#leaders, message.source, () => new IntervalEstimator()).add(at);
      }
      return [message];
    }

    if (message.type === "nodechange") {
      if (message.action === "delete") this.#leaders.delete(message.node.uuid);
      const end =
        this.#endOfLeader(message.node, at, cluster) ?? this.#lateLeader(message.node, at);
      return [end ? { ...message, ...end } : message];
    }

    const ends = message.nodes.flatMap((report) => {
      const end = this.#endOfLeader(report, at, cluster);
      return end ? { ...inferred(report), ...end } : NONE;
    });

    return [...ends, message];
  }

  /** If this report takes the lead from a member: whose word that is, and since when it was quiet. */
  #endOfLeader(
    { uuid, state }: NodeReport,
    at: number,
    { nodes, origin }: KnownNodes,
  ): Pick<InterpretedChange, "quietMs" | "hearsay"> | undefined {
    const node = nodes.get(uuid);
    if (state === undefined || node === undefined || !isLeading(node)) return undefined;

    const { role, isInactive } = parseNodeState(state);
    if (role === "leader" && !isInactive) return undefined;

    const { localView } = this;
    const interval = localView ? localView.peers.get(uuid)?.arrivals : this.#leaders.get(uuid);
    this.#leaders.delete(uuid);
    const isRegular = interval?.usualPause !== undefined;
    const quietMs = isRegular ? at - interval.lastAt : 0;

    // In a merged stream, a report without a role was inferred by `ViewMerger`.
    const isFirstHand = localView
      ? uuid === localView.own
      : role === undefined || origin?.witnesses?.own.includes(uuid);
    if (isFirstHand) return { quietMs };
    if (interval?.hasStopped(at, LEADER_SILENCE_MS)) return { quietMs, hearsay: "silent" };

    const isHeard = quietMs < (interval?.usualPause ?? 0) + REVIEW_MS && isRegular && !isInactive;
    return { hearsay: isHeard ? "heard" : "unknown" };
  }

  /** A leader that has only just come into the daemon's reach may have been elected long ago. */
  #lateLeader({ uuid }: NodeReport, at: number): Pick<InterpretedChange, "isLate"> | undefined {
    const peer = this.localView?.peers.get(uuid);
    return peer?.isNamedLeader && at - peer.returnedAt < EVIDENCE_MS ? { isLate: true } : undefined;
  }

  /** A list of roles alone, as a mock sends it, is taken at its word, and makes no view. */
  #viewAt(at: number, isKnown: boolean): View | undefined {
    const localView = this.#localView;
    const { isOwnView, own, role, traffic, firstEventAt, showsArrivals } = localView;

    // An exporter may report arrivals only in short bursts, so the quiet before one counts too.
    const since = localView.hasArrivals ? localView.firstAt : firstEventAt;
    const hasTraffic = traffic.lastAt - since >= REVIEW_MS;
    if (!isOwnView || !(isKnown || hasTraffic || role === "candidate")) return undefined;

    // A stream that shows only one direction may fall quiet when the cluster is idle.
    const isSteady =
      this.#view?.isSteady ||
      (showsArrivals && localView.hasSent && traffic.lastAt - traffic.steadySince >= STEADY_MS);
    const heard = localView.voters.filter(
      (uuid) => uuid === own || localView.hears(uuid, at),
    ).length;

    return {
      isOwn: true,
      ...(role === "leader" && localView.hasArrivals && { heard }),
      ...(isSteady && { isSteady }),
    };
  }
}

/** Whether the message has Raft's facts of the own member. A daemon has none of its peers'. */
function hasOwnFacts(message: Message, own: string): boolean {
  if (message.type === "event") return false;
  const reports = message.type === "state" ? message.nodes : [message.node];
  return reports.some(({ uuid, raft }) => uuid === own && raft !== undefined);
}

function inferred(node: NodeReport): InterpretedChange {
  return { type: "nodechange", action: "update", node, isInferred: true };
}
