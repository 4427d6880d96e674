/**
 * The *stream state* holds everything that is known at one instant: the cluster, the connection, the
 * message counts and the stream's pace. An earlier state is rebuilt by taking a copy from that time
 * and applying the later messages to it.
 *
 * `Intake` calls it in this order for each live frame, after its owner has called `onFrame`:
 * 1. `complete` fills in what a message leaves out.
 * 2. `interpret` asks the failure detectors what the message implies, and returns a list of messages.
 * 3. `apply` passes each of these to the reducer. An event that `saysNothingNew` is only counted.
 * 4. `onMessage` notes the time, once, after all of the frame's messages have passed steps 1 to 3.
 *
 * For example, the leader a has frozen, and b reports that it is a candidate in a newer term. The
 * detectors see that a's heartbeats have stopped, so `interpret` returns two messages: an inferred
 * "a is silent", and then b's report. The journal stores these, so a replay skips steps 1 and 2.
 *
 * Some exporters send a *local view*: only what their own daemon knows first-hand. Such a stream, or
 * one that is merged from several of them, is interpreted by `ViewReader`.
 */
import { type Duration, type Instant, displayText, since } from "#viewer/core/base/index.ts";
import {
  isCandidate,
  isFromLogs,
  isOutOfOrder,
  type ClusterChange,
  type Cluster,
  type ClusterNode,
  type ClusterDraft,
  type InterpretedMessage,
  type KnownNodes,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  saysNothingNew,
  nameOf,
  openDraft,
  markStale,
  withBlanks,
} from "#viewer/core/cluster/index.ts";
import {
  type DecodeResult,
  type EventMessage,
  type Message,
  type DecodeError,
  isLeaderKind,
  parseNodeState,
  withMemberNames,
  SHORTEST_GAP_MS,
} from "#viewer/core/protocol/index.ts";
import {
  AnsweredCalls,
  ContactTable,
  HeartbeatPace,
  findAnsweringPeer,
  isGap,
  type FailureDetector,
  type Reading,
  Replies,
  type Sight,
  UsualCalls,
  Verdicts,
} from "../failure-detector/index.ts";
import { ViewReader, type LocalView } from "../local-view/index.ts";
import { BareVotes } from "./bare-votes.ts";
import { MessageCounts } from "./message-counts.ts";

/** The status of the connection. `type` is `open`, or another word that the source defines. */
export interface ConnectionStatus {
  readonly type: string;
  readonly at: Instant;
  /**
   * Set if this is no new connection, but a relay's news about its exporter: when the exporter last
   * sent something, its usual interval, and whether it sends events.
   */
  readonly relayed?: {
    readonly lastMessageAt?: Instant;
    readonly usualInterval?: Duration;
    readonly hasEvents?: true;
  };
}

/** After a silence, a source reports what it missed within this time. */
export const CATCH_UP_MS = 1_000;
const UUID_EXCERPT_LENGTH = 120;

export class StreamState<Status extends ConnectionStatus = ConnectionStatus> {
  status: Status | undefined;
  lastFrameAt: Instant | undefined;
  openedAt: Instant | undefined;
  /** When the last valid message arrived on the current connection. */
  lastMessageAt: Instant | undefined;
  /** When messages resumed after the last silence that counted as a gap. */
  resumedAt: Instant | undefined;
  /**
   * Whether the source has reported an outage, in which it has nothing to send until a member acts.
   * However long that takes, what it then reports has just happened.
   */
  isWaiting = false;
  /** When such a wait last ended, if it was as long as a gap. */
  waitedUntil: Instant | undefined;
  connections = 0;
  /**
   * Whether a relay has said that its exporter sends events. A viewer that joined late may not have
   * seen any.
   */
  hasRelayedEvents = false;
  messageCounts = new MessageCounts();
  /** How often the source usually sends, from which a gap is recognised. */
  pace = new HeartbeatPace();

  // The state of `interpret`. Copies of the stream state don't get it, because the journal stores the
  // changes that were inferred.
  readonly #contacts = new ContactTable();
  readonly #verdicts = new Verdicts(
    this.#contacts,
    (member, leader) => this.failureDetector.statusOf(member, leader).kind === "responding",
  );
  readonly #replies = new Replies();
  readonly #answeredCalls = new AnsweredCalls();
  readonly #bareVotes = new BareVotes();
  readonly #usualCalls = new UsualCalls();
  readonly #viewReader = new ViewReader();

  #cluster: Cluster = EMPTY_CLUSTER;
  /** Changes since `cluster` was last read. */
  #draft: ClusterDraft | undefined;

  /** Counts a frame, whether or not it can be decoded. */
  onFrame(at: Instant, bytes: number): void {
    this.lastFrameAt = at;
    this.messageCounts.addFrame(bytes);
  }

  /**
   * If the time from the last message until `at` is a gap in which anything may have happened,
   * returns when the gap began. `next` is the message that arrives at `at`.
   */
  findGapStart(at: Instant, next?: Message): Instant | undefined {
    const { lastMessageAt: last, pace, messageCounts } = this;

    // The source may announce a gap itself, however short. But if the last message came at this
    // same instant, the gap would have no length.
    const announcesGap = next?.type === "state" && next.origin?.afterGap;
    if (announcesGap && last !== at) return last;

    if (last === undefined || at - last < SHORTEST_GAP_MS) return undefined;
    // An exporter without events sends only when something changes, so its silence is no gap.
    if (!(messageCounts.hasEvents || this.hasRelayedEvents)) return undefined;

    return isGap(since(last, at), pace.usualInterval, this.known) ? last : undefined;
  }

  /** Whether a long pause before this message was only a wait. A list or a call shows missed news. */
  endsWait(next: Message): boolean {
    if (!this.isWaiting || next.type === "state") return false;
    if (next.type === "nodechange" || !isLeaderKind(next.details)) return true;
    return this.known.nodes.get(next.source)?.role === "leader";
  }

  /** Notes that messages may be missing before this instant, so that no silence is dated across it. */
  noteGap(until: Instant): void {
    this.#contacts.noteGap(until);
  }

  /**
   * Notes that a frame with a valid message has arrived. It may end a gap even if it holds only
   * events that say nothing new, for which `apply` doesn't set `resumedAt`.
   */
  onMessage(at: Instant): void {
    const endsPause = this.findGapStart(at) !== undefined;
    if (endsPause) this.#resume(at, this.isWaiting);
    if (endsPause && !this.isWaiting) {
      // Restart the outage timers: it is unknown whether the outage lasted through the silence.
      this.#draft ??= openDraft(this.#cluster);
      const draft = this.#draft;
      if (draft.leaderlessSince !== undefined) draft.leaderlessSince = at;
      if (draft.noMajoritySince !== undefined) draft.noMajoritySince = at;
    }

    this.lastMessageAt = at;
    const { counts, origin } = this.known;
    this.isWaiting = isOutOfOrder(counts) && this.pace.comesFromLeader(origin);

    // There is no pace to learn from logs, or from an *abridged* past: replayed history that has
    // only votes and changes of role, and no heartbeats.
    if (origin?.abridged) {
      this.pace.reset();
    } else if (!isFromLogs(this.known)) {
      this.pace.record(at);
    }
  }

  /** Whether the event changes nothing but counters, so that it need not be applied. */
  saysNothingNew(event: EventMessage, at: Instant): boolean {
    if (this.pace.learnsFrom(event.details, at)) return false;
    return saysNothingNew(this.#draft ?? this.#cluster, event, at);
  }

  /**
   * Completes a message with what only the cluster shows: the blank states that the source leaves
   * out, which the reducer would fill in too, which words of an event are its members' names, and
   * whether a bare `vote` is a reply.
   */
  complete(message: Message): Message {
    const { omitsBlanks, nodes } = this.known;
    if (message.type !== "event") return withBlanks({ omitsBlanks }, message);
    // Nearly all kinds are a single word.
    if (!message.details.includes(" ")) return this.#bareVotes.classify(message);

    const names = [message.source, message.target].map((uuid) => nodes.get(uuid)?.commonName ?? "");
    return this.#bareVotes.classify(withMemberNames(message, names));
  }

  /**
   * Returns the messages to apply for one that has just arrived: first the changes inferred from
   * it, and then the message itself, perhaps amended. If the reader has stalled, the message came
   * at some time from `earliest` on.
   */
  interpret(sent: Message, at: Instant, earliest = at): readonly InterpretedMessage[] {
    const { known } = this;

    // This comes first: it feeds `failureDetector`, and decides whether the stream is a local view.
    const viewChange = this.#viewReader.read(sent, at, known);

    // `UsualCalls` goes first, because it learns the calls' wording, which a plain name hides.
    const isEvent = sent.type === "event";
    const named = isEvent ? this.#answeredCalls.amend(this.#usualCalls.amend(sent, known)) : sent;
    const hasCallsName = named.type === "event" && isLeaderKind(named.details);
    const isCall = hasCallsName || (isEvent && this.failureDetector.isCall(sent));

    const withReplies = this.#replies.interpret(named, at, known, earliest);
    this.#contacts.read(named, isCall, this.#replies.now, known);

    // In local views replies are still noted, but no role is inferred from them.
    const sight = this.#sight;
    const reading = { at, earliest, cluster: known, sight, isCall };
    const judged = this.#withVerdicts(sight === "cluster" ? withReplies : [named], reading);

    const follower = isEvent ? findAnsweringPeer(sent, known, this.failureDetector) : undefined;
    const all = follower ? [follower, ...judged] : judged;
    if (viewChange === undefined) return all;

    // A view ends before the message that disproves it. Say the stream was taken for b's view, and
    // now calls b inactive, which b can't report itself. In the other order, the page would say
    // that b is inactive as seen from b. Any other change of the view follows its message.
    const hasViewEnded = this.localView === undefined;
    return hasViewEnded ? [viewChange, ...all] : [...all, viewChange];
  }

  /** Puts before each message the verdicts that it brings about. */
  #withVerdicts(messages: readonly Message[], reading: Reading): readonly InterpretedMessage[] {
    const { at, cluster, sight } = reading;

    // The usual case is an event that implies nothing, and needs no further array.
    const [first] = messages;
    if (messages.length === 1 && first?.type === "event" && sight !== "merged views") {
      const changes = this.#verdicts.changesBefore(first, reading);
      return changes.length === 0 ? messages : [...changes, first];
    }

    const all: InterpretedMessage[] = [];
    for (const message of messages) {
      all.push(...this.#verdicts.changesBefore(message, reading));
      const amended = this.#verdicts.amend(message, reading);
      all.push(
        ...(sight === "cluster" ? [amended] : this.#viewReader.interpret(amended, at, cluster)),
      );
    }
    return all;
  }

  get #sight(): Sight {
    if (this.localView !== undefined) return "own view";
    return this.known.origin?.witnesses === undefined ? "cluster" : "merged views";
  }

  /** The first-hand evidence of the stream, if it is a local view. */
  get localView(): LocalView | undefined {
    return this.#viewReader.localView;
  }

  get contacts(): Pick<ContactTable, "of"> {
    return this.#contacts;
  }

  get failureDetector(): FailureDetector {
    return this.#viewReader.failureDetector;
  }

  get replies(): Replies {
    return this.#replies;
  }

  /** The nodes as they are now. Unlike `cluster` it costs nothing, but it changes in place. */
  get known(): KnownNodes {
    return this.#draft ?? this.#cluster;
  }

  /** Applies a message, and reports each node that changed. */
  apply(decoded: DecodeResult, at: Instant, onChange?: (change: ClusterChange) => void): void {
    if (!decoded.ok) {
      this.messageCounts.addRefusal(at, decoded.error);
      return;
    }

    const message: InterpretedMessage = decoded.value;
    if (!("isInferred" in message)) this.messageCounts.addMessage(message.type);
    if (isOnlyTimer(message)) return;

    this.pace.note(message, at);
    if (message.type === "event" && this.saysNothingNew(message, at)) return;

    // `onMessage` comes too late for this message's changes, and doesn't see an announced gap.
    if (this.findGapStart(at, message) !== undefined) this.#resume(at, this.endsWait(message));

    // A `state` after an abridged stretch reports changes that may have happened at any time in it.
    const endsAbridgedPast = message.type === "state" && this.known.origin?.abridged === true;
    if (endsAbridgedPast) this.lastMessageAt = at;

    // A change that is reported late must not be dated as if it had just happened. For example, if
    // the stream resumes at second 60, an election that it reports by second 61 may be much older.
    const followsGap = at - (this.resumedAt ?? -Infinity) < CATCH_UP_MS;
    // So may the win of a leader that has only just come into a daemon's reach.
    const isNewlyInReach = message.type === "nodechange" && message.isLate === true;
    const isLate = isNewlyInReach || followsGap || this.#isUnseenWin(message, at);
    this.#draft ??= openDraft(this.#cluster);
    this.#draft.isTimeUnknown = endsAbridgedPast || isLate;

    apply(this.#draft, message, at, (change) => {
      const { before, after } = change;
      if (after?.hasSeveralRoles === true && before?.hasSeveralRoles !== true) {
        this.messageCounts.addRefusal(at, describeSeveralRoles(after));
      }
      onChange?.(followsGap ? { ...change, followsGap } : change);
    });
  }

  #resume(at: Instant, wasWaiting: boolean): void {
    if (wasWaiting) {
      this.waitedUntil = at;
    } else {
      this.resumedAt = at;
    }
  }

  /** Whether a node is named as leader right after a wait, without having stood for election since. */
  #isUnseenWin(message: Message, at: Instant): boolean {
    const { waitedUntil = -Infinity } = this;
    if (at - waitedUntil >= CATCH_UP_MS || message.type !== "nodechange") return false;

    const node = this.known.nodes.get(message.node.uuid);
    const hasStood =
      node !== undefined && isCandidate(node) && (node.changedAt ?? 0) >= waitedUntil;
    return !hasStood && parseNodeState(message.node.state ?? "").role === "leader";
  }

  /**
   * Records the connection's status. Returns true after a reconnect, which makes all nodes stale.
   */
  setStatus(next: Status): boolean {
    this.status = next;
    if (next.type !== "open") return false;

    if (next.relayed !== undefined) {
      this.lastMessageAt = next.relayed.lastMessageAt;
      this.lastFrameAt = this.lastMessageAt ?? this.lastFrameAt;
      if (next.relayed.usualInterval !== undefined) this.pace.adopt(next.relayed.usualInterval);
      this.hasRelayedEvents ||= next.relayed.hasEvents === true;
      return false;
    }

    this.connections += 1;
    this.messageCounts.addConnection();
    this.openedAt = next.at;
    this.lastMessageAt = undefined;
    this.isWaiting = false;

    // Forget what depends on an unbroken stream. Unlike in `forgetCluster`, the cluster stays, and
    // so does what is known of its leaders: the wording of their calls, and who has yielded or been
    // deposed. The new connection may repeat such a leader's claim, but not what disproved it.
    this.pace.reset();
    this.#contacts.reconnect(next.at);
    this.#verdicts.reconnect(this.known);
    this.#replies.reset();
    this.#viewReader.reset();

    if (this.connections === 1) return false;
    this.#cluster = markStale(this.cluster);
    return true;
  }

  /** Forgets the cluster, after its history was cut. The caller must supply a full state next. */
  forgetCluster(): void {
    this.#draft = undefined;
    this.#cluster = EMPTY_CLUSTER;

    this.pace.reset();
    this.#contacts.clear();
    this.#verdicts.reset();
    this.#usualCalls.reset();
    this.#replies.reset();
    this.#viewReader.reset();
  }

  /** The current cluster, with all messages applied. */
  get cluster(): Cluster {
    if (this.#draft !== undefined) this.#cluster = closeDraft(this.#draft);
    this.#draft = undefined;
    return this.#cluster;
  }

  copy(): StreamState<Status> {
    const copy = new StreamState<Status>();
    copy.copyFrom(this);
    return copy;
  }

  copyFrom(other: StreamState<Status>): void {
    this.#draft = undefined;
    this.#cluster = other.cluster;
    Object.assign(this, other, {
      messageCounts: other.messageCounts.copy(),
      pace: other.pace.copy(),
    });
  }
}

/**
 * Whether the message reports only a node's election timer, which is not part of the cluster's
 * state.
 */
function isOnlyTimer(message: Message): boolean {
  if (message.type !== "nodechange" || message.action !== "update") return false;
  // The two fields are `uuid` and `electionTimer`.
  return message.node.electionTimer !== undefined && Object.keys(message.node).length === 2;
}

function describeSeveralRoles(node: ClusterNode): DecodeError {
  return {
    reason: "two-roles",
    sentence: `The state of ${nameOf(node)} claims more than one role; the most powerful is shown.`,
    excerpt: displayText(node.uuid, UUID_EXCERPT_LENGTH),
  };
}
