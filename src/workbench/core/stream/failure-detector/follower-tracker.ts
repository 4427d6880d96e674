/**
 * Tracks the followers of one leader: it sorts calls and messages by follower and kind. This runs
 * for nearly every event, so it only updates counters, and leaves the reasoning to `statusOf`.
 *
 * A *message* here is one from a follower to the leader. We don't know in
 * advance which messages are replies. So a `heartbeat` to b makes each of b's series, say `ack` and
 * `write`, expect a reply, and the counters show in time that only `ack` follows the heartbeats.
 * They say whether a follower replies as a rule. When it last did is in `contact-table.ts`.
 */
import {
  type EventMessage,
  isReply,
  usualKindOf,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";
import {
  type FollowerStatus,
  UNKNOWN,
  isOverdue,
  isSilence,
  statusFrom,
} from "./follower-status.ts";
import { EVIDENCE_MS } from "./interval-estimator.ts";
import { type CallSeries, type InboundKind, MessageSeries, POOL } from "./message-series.ts";
import { OwnNames } from "./own-names.ts";
import { ReplyCounter } from "./reply-counter.ts";

/** So many names are told apart. All further ones are one kind, since a name may hold a counter. */
const SPELLINGS_LIMIT = 12;
/** Beyond that limit, the kinds that came only once are dropped this often. */
const UNUSED_KIND_MS = 10_000;

/** One message may follow a call by chance. */
const FIRST_REPLIES = 2;

/** Maps names to a bounded set of kinds. The overflow is the kind "". */
class Names {
  readonly #spellings = new Map<string, string>();

  get isFull(): boolean {
    return this.#spellings.size >= SPELLINGS_LIMIT;
  }

  /** The protocol's spelling, if it has one. Its own names are told apart beyond the limit too. */
  of(details: string): string {
    const cached = this.#spellings.get(details);
    if (cached !== undefined) return cached;
    const known = usualKindOf(details);
    if (this.isFull) return known ?? "";
    this.#spellings.set(details, known ?? details);
    return known ?? details;
  }
}

class Follower {
  readonly calls: CallSeries[] = [];
  /** One for each of the tracker's kinds. */
  series: MessageSeries[] = [];
  /** Counts the calls that the exporter reports as failed. */
  readonly failures = new ReplyCounter();
  /** When it was last heard, or a call to it didn't fail. */
  reachedAt = -Infinity;
  /** It has been called unreachable since it was last heard. */
  wasUnreachable = false;

  /** A series begins with the newest calls, which its first message may answer. */
  track(kind: InboundKind): void {
    const series = new MessageSeries(kind);
    for (const call of this.calls) series.expectReply(call);
    this.series.push(series);
    kind.series.push(series);
  }

  seriesOf(name: InboundKind["name"]): MessageSeries | undefined {
    return this.series.find(({ kind }) => kind.name === name);
  }

  noteCall(name: string, at: number): CallSeries {
    for (const call of this.calls) {
      if (call.name !== name) continue;
      const intervalMs = at - call.lastAt;
      call.periodMs =
        call.periodMs === Infinity ? intervalMs : (3 * call.periodMs + intervalMs) / 4;
      call.lastAt = at;
      return call;
    }

    const first = { name, index: this.calls.length, lastAt: at, periodMs: Infinity };
    this.calls.push(first);
    return first;
  }

  noteReached(at: number): void {
    this.failures.discardSilence();
    this.reachedAt = at;
  }
}

export class FollowerTracker {
  hasCalled = false;
  /** The followers that are up. */
  readonly #followers = new Map<string, Follower>();
  readonly #kinds = new Map<InboundKind["name"], InboundKind>();
  readonly #ownCalls = new OwnNames();
  readonly #ownMessages = new OwnNames();
  /** These have separate limits, so that clients' requests can't crowd out a call or its reply. */
  readonly #callNames = new Names();
  readonly #replyNames = new Names();
  readonly #otherNames = new Names();
  #droppedAt = -Infinity;
  /** The time of the newest event. */
  #at = 0;
  /** A counter has changed since the last `statusOf`, so the kinds' surveys are out of date. */
  #hasChanged = false;

  constructor(followers: Iterable<string>) {
    for (const uuid of followers) this.add(uuid);
  }

  add(uuid: string): void {
    if (this.#followers.has(uuid)) return;
    const follower = new Follower();
    for (const kind of this.#kinds.values()) follower.track(kind);
    this.#followers.set(uuid, follower);
    this.#hasChanged = true;
  }

  remove(uuid: string): void {
    for (const series of this.#followers.get(uuid)?.series ?? []) {
      series.kind.series.splice(series.kind.series.indexOf(series), 1);
    }
    this.#followers.delete(uuid);
    this.#hasChanged = true;
  }

  noteUnreachable(uuid: string): void {
    const follower = this.#followers.get(uuid);
    if (follower !== undefined) follower.wasUnreachable = true;
  }

  /** Whether this leader has sent calls of that kind to any member but this one. */
  callsOthersLike(event: EventMessage, member: string): boolean {
    const name = this.#callNames.of(this.#ownCalls.of(event));
    for (const [uuid, { calls }] of this.#followers) {
      if (uuid !== member && calls.some((call) => call.name === name)) return true;
    }
    return false;
  }

  noteCall(event: EventMessage, isDelivered: boolean, at: number): void {
    const follower = this.#followers.get(event.target);
    if (follower === undefined) return;

    this.#at = at;
    this.hasCalled = true;
    this.#hasChanged = true;
    const name = this.#ownCalls.learn(event, event.target);
    const call = follower.noteCall(this.#callNames.of(name), at);
    for (const series of follower.series) series.expectReply(call);

    if (isDelivered) {
      follower.noteReached(at);
    } else {
      follower.failures.expectReply(at);
    }
  }

  /** Counts a follower's message to the leader, which may end a silence. */
  noteMessage(event: EventMessage, at: number): void {
    const uuid = event.source;
    const follower = this.#followers.get(uuid);
    if (follower === undefined) return;

    if (at - this.#droppedAt >= UNUSED_KIND_MS) this.#dropUnusedKinds(at);
    const own = this.#ownCalls.ofReply(event) ?? this.#ownMessages.learn(event, uuid);
    const name = this.#namesFor(own).of(own);
    if (!this.#kinds.has(name)) this.#addKind(name);
    const series = follower.seriesOf(name) as MessageSeries;
    const isNamedReply = series.kind.repliesTo !== undefined;
    const { wasUnreachable } = follower;
    const endsOutage =
      wasUnreachable || (at - series.heardAt >= EVIDENCE_MS && isSilence(this.statusOf(uuid)));

    // Where the names tell replies from requests, a request doesn't end the wait for a reply.
    const endsAll = wasUnreachable || isNamedReply;
    for (const each of follower.series) {
      if (endsAll || each.kind.repliesTo === undefined) each.endSilence(endsOutage);
    }

    series.receive(at, endsOutage);
    if (!isNamedReply) follower.seriesOf(POOL)?.receive(at, endsOutage);
    follower.noteReached(at);
    follower.wasUnreachable = false;
    this.#at = at;
    this.#hasChanged = true;
  }

  statusOf(uuid: string): FollowerStatus {
    const follower = this.#followers.get(uuid);
    if (follower === undefined) return UNKNOWN;
    const { failures, reachedAt, series } = follower;
    if (isOverdue(failures, reachedAt)) {
      return { kind: "unresponsive", since: failures.missedSince };
    }

    if (this.#hasChanged) for (const { surveys } of this.#kinds.values()) surveys.clear();
    this.#hasChanged = false;
    return statusFrom(series, this.#at);
  }

  /**
   * Whether the follower's messages have followed calls. That is too little to judge its silence by,
   * but shows that it runs and doesn't lead.
   */
  hasAnswered(uuid: string): boolean {
    const series = this.#followers.get(uuid)?.series ?? [];
    return series.some(({ calls }) => calls.some((counter) => counter.isReliable(FIRST_REPLIES)));
  }

  #addKind(name: InboundKind["name"]): void {
    const repliesTo = name !== POOL && isReply(name) ? requestKindOf(name) : undefined;
    const kind: InboundKind = {
      name,
      repliesTo,
      mayBeLate: name !== POOL,
      series: [],
      roundAt: -Infinity,
      surveys: new Map(),
    };

    this.#kinds.set(name, kind);
    for (const follower of this.#followers.values()) follower.track(kind);
    const guessed = [...this.#kinds.values()].filter((each) => each.repliesTo === undefined);
    if (guessed.length > 1 && !this.#kinds.has(POOL)) this.#addKind(POOL);
  }

  /** Each kind costs time at every event, and a name that holds a counter never comes again. */
  #dropUnusedKinds(at: number): void {
    this.#droppedAt = at;
    for (const [name, kind] of this.#kinds) {
      const isUsed = name === "" || kind.series.some(({ messages }) => messages > 1);
      if (isUsed || name === POOL || !this.#namesFor(name).isFull) continue;
      this.#kinds.delete(name);
      for (const follower of this.#followers.values()) {
        follower.series = follower.series.filter((each) => each.kind !== kind);
      }
    }
  }

  #namesFor(details: string): Names {
    return isReply(details) ? this.#replyNames : this.#otherNames;
  }
}
