/**
 * Some exporters know only what their own daemon knows: its role, and the messages that it sends and
 * gets. The roles that they report for its peers are second-hand. Such a stream is a *local view*,
 * and the class `LocalView` collects its evidence.
 *
 * This reader adds what follows from that evidence to the stream, so that the reducer can store it.
 * The roles stay as they were sent.
 * - `read` announces a `View`, the summary that is stored on the daemon's node: that the stream is
 *   its view, and how many voters it hears.
 * - `interpret` has `LeaderChanges` mark the reports in which a leadership begins or ends.
 */
import type {
  InterpretedChange,
  InterpretedMessage,
  KnownNodes,
  View,
} from "#viewer/core/cluster/index.ts";
import { type Message, STEADY_MS } from "#viewer/core/protocol/index.ts";
import { EVIDENCE_MS, type FailureDetector } from "../failure-detector/index.ts";
import { LeaderChanges, inferredUpdate } from "./leader-changes.ts";
import { LocalView } from "./local-view.ts";

/**
 * How often the view is worked out while only events arrive. Events must also have gone on for this
 * long before they make a view, since a central exporter's first ones may all be of its own node.
 */
const REVIEW_MS = 250;

export class ViewReader {
  /** It is collected for every stream, since any may turn out to be a local view. */
  #evidence = new LocalView();
  /** The view as it was last worked out; undefined while the stream doesn't count as one. */
  #announced: View | undefined;
  #reviewAt = -Infinity;
  readonly #leaderChanges = new LeaderChanges();

  /** The evidence, but only if the stream has shown that it is a local view. */
  get localView(): LocalView | undefined {
    return this.#announced && this.#evidence;
  }

  get failureDetector(): FailureDetector {
    return this.#evidence.failureDetector;
  }

  /** Call this for a new connection. */
  reset(): void {
    this.#evidence = new LocalView();
    this.#announced = undefined;
    this.#leaderChanges.reset();
  }

  /** Reads a message. Returns the change of the view that follows from it, if any. */
  read(message: Message, at: number, { nodes }: KnownNodes): InterpretedChange | undefined {
    const evidence = this.#evidence;
    // A peer that is heard again changes the count, and the next event may be seconds away.
    if (message.type === "event" && message.target === evidence.own) {
      const heardAt = evidence.peers.get(message.source)?.heardAt ?? at;
      const isBack = at - heardAt >= EVIDENCE_MS || evidence.isUnheardSinceLeft(message.source);
      if (isBack) this.#reviewAt = at;
    }

    evidence.read(message, at);
    if (!this.#needsReview(message, at)) return undefined;

    this.#reviewAt = at + REVIEW_MS;
    const view = this.#buildView(message, at);
    if (JSON.stringify(view) === JSON.stringify(this.#announced)) return undefined;
    this.#announced = view;

    // An update creates its node if that is missing. It must not bring back a daemon that was
    // removed, or add one only to say that it has no view.
    const { own } = evidence;
    if (!evidence.peers.has(own)) return undefined;
    if (view === undefined && !nodes.has(own)) return undefined;

    // `false` withdraws the view, whereas a change without one would leave it as it is.
    return { ...inferredUpdate({ uuid: own }), view: view ?? false };
  }

  /** Returns the messages to apply for one that comes from a local view, or from merged ones. */
  interpret(message: Message, at: number, cluster: KnownNodes): readonly InterpretedMessage[] {
    return this.#leaderChanges.mark(message, at, cluster, this.localView);
  }

  #needsReview(message: Message, at: number): boolean {
    // If the stream doesn't fit one daemon, all that can be left to do is to withdraw the view.
    if (!this.#evidence.isOwnView) return this.#announced !== undefined;
    const canWait = message.type === "event" && at < this.#reviewAt;
    return !canWait;
  }

  /** Returns the view after this message, or undefined if the stream doesn't count as one. */
  #buildView(message: Message, at: number): View | undefined {
    const evidence = this.#evidence;
    if (!evidence.isOwnView || !this.#showsRealDaemon(message)) return undefined;

    // A stream that shows only one direction may fall quiet when the cluster is idle.
    const { own, role, traffic } = evidence;
    const showsBothDirections = evidence.hasRegularArrivals && evidence.hasSent;
    const isSteady =
      this.#announced?.isSteady ||
      (showsBothDirections && traffic.lastAt - traffic.steadySince >= STEADY_MS);

    // If the exporter reports no incoming messages at all, the count would mean nothing.
    const hasCount = role === "leader" && evidence.hasArrivals;
    const heard = evidence.voters.filter(
      (uuid) => uuid === own || (evidence.hears(uuid, at) && !evidence.isUnheardSinceLeft(uuid)),
    ).length;

    return { isOwn: true, ...(hasCount && { heard }), ...(isSteady && { isSteady }) };
  }

  /**
   * Whether the stream has shown more than a list of roles. Such a list, as a mock sends it, fits one
   * daemon too, but is taken at its word.
   */
  #showsRealDaemon(message: Message): boolean {
    const { own, role, traffic, hasArrivals, firstAt, firstEventAt } = this.#evidence;
    if (this.#announced !== undefined || hasOwnFacts(message, own)) return true;

    // A candidate follows nobody, whomever it still names, so its list can't be taken at its word.
    if (role === "candidate") return true;

    // An exporter may report arrivals only in short bursts, so the quiet before one counts too.
    const since = hasArrivals ? firstAt : firstEventAt;
    return traffic.lastAt - since >= REVIEW_MS;
  }
}

/** Whether the message has Raft's facts of the own member. A daemon has none of its peers'. */
function hasOwnFacts(message: Message, own: string): boolean {
  if (message.type === "event") return false;
  const reports = message.type === "state" ? message.nodes : [message.node];
  return reports.some(({ uuid, raft }) => uuid === own && raft !== undefined);
}
