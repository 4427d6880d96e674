/**
 * Keeps a stream's last elections, as votes and changes of role, for viewers who come later.
 *
 * This record is called the *past*. It is a short stream of its own, whose `state` messages are
 * marked `abridged`, so that nobody takes the missing heartbeats for an outage. After a lost
 * connection, the next `state` is also marked `afterGap`.
 */
import { START, instant } from "#viewer/core/base/index.ts";
import {
  type Frame,
  type Message,
  decode,
  electionKindOf,
  encodeSafely,
  habitsOf,
  isReply,
  preVoteKindOf,
  redactFrame,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { ExporterStream, SILENCE_MS, roleOf } from "./exporter-stream.ts";

/**
 * A part of the past that begins with a `state` and usually holds one election. Old segments are
 * dropped whole.
 */
interface Segment {
  readonly frames: Frame[];
  length: number;
}

/** The most characters that are kept. */
export const PAST_LIMIT = 256_000;
/** A longer segment is split, so that the beginning of an endless election can be dropped. */
const SEGMENT_LIMIT = PAST_LIMIT / 4;
/** No past is kept of clusters with more members, because one `state` would fill a segment. */
const MEMBERS_LIMIT = 100;
/** An election is over when there is a leader, and nothing has changed for this long. */
const ELECTION_OVER_MS = 5_000;

export class KeptPast {
  #stream = new ExporterStream("", START);
  readonly #segments: Segment[] = [];
  #length = 0;
  #keptAt = -Infinity;
  /** The stream is known up to this time. */
  #lastAt = -Infinity;
  #hasGap = false;
  readonly #keepsPlain: boolean;

  /** `keepsPlain`: streams without an origin are kept too, and their past gets one. */
  constructor({ keepsPlain = false } = {}) {
    this.#keepsPlain = keepsPlain;
  }

  /**
   * Adds the part of an exporter's past that is newer than what is kept. `now` is the time on our
   * clock that corresponds to `past.now`.
   */
  addPast(past: Past, now: number): void {
    for (const frame of past.frames) {
      const at = now - past.now + frame.at;
      for (const each of decode(redactFrame(frame.wire))) {
        if (each.ok && at >= this.#lastAt) {
          this.add(each.value, at);
        } else if (each.ok) {
          this.#stream.read(each.value, START);
        }
      }
    }
  }

  /** Reads a live message, and keeps it if a later viewer will need it. */
  add(message: Message, at: number): void {
    const { origin } = this.#stream;
    if (origin === undefined && !this.#keepsPlain && message.type !== "state") return;

    if (
      originTraits(origin).includesPeerReports &&
      !origin?.abridged &&
      at - this.#lastAt > 2 * SILENCE_MS
    ) {
      this.#markGap();
    }

    this.#lastAt = at;
    const isWorthKeeping = this.#isWorthKeeping(message);
    const isState = message.type === "state";
    if (isWorthKeeping && !isState && !this.#hasGap && this.#needsSegment(at)) {
      this.#keepState(at, message.ts);
    }

    if (message.type !== "event") this.#stream.read(message, START);
    this.#hasGap ||= isState && message.origin?.afterGap === true;
    if (this.#hasGap || (isWorthKeeping && isState)) this.#keepState(at, message.ts);
    if (isWorthKeeping && !isState) this.#keep(message, at);
  }

  /** Marks a gap. Call this when the connection is lost. */
  interrupt(): void {
    this.#markGap();
    this.#stream = new ExporterStream("", START);
  }

  /** Returns the past, or undefined if nothing is kept or it doesn't reach up to the present. */
  read(now: number, unixTime: number): Past | undefined {
    const kept = this.frames();
    const [first] = kept;
    const isSilent =
      originTraits(this.#stream.origin).includesPeerReports && now - this.#lastAt > 2 * SILENCE_MS;
    if (first === undefined || this.#hasGap || isSilent) return undefined;

    return {
      start: unixTime - (now - first.at),
      now: instant(now - first.at),
      frames: kept.map(({ at, wire }) => ({ at: instant(at - first.at), wire })),
    };
  }

  /** All that is kept, with the times that `add` was given. */
  frames(): readonly Frame[] {
    return this.#segments.flatMap(({ frames }) => frames);
  }

  #markGap(): void {
    // Before the first message there is no state to keep, and no time for one.
    if (!this.#hasGap && this.#lastAt > -Infinity) this.#keepState(this.#lastAt);
    this.#hasGap = true;
  }

  /**
   * Whether the message belongs to an election, or changes a state, a term, the members or the
   * links.
   */
  #isWorthKeeping(message: Message): boolean {
    const { nodes, origin } = this.#stream;
    if (message.type === "event") {
      const { details, target, payload } = message;
      if ((electionKindOf(details) ?? preVoteKindOf(details)) !== undefined) return true;
      // Where a deposed leader keeps its role, only this reply shows the end of its leadership.
      const isHigher = Number(payload?.["term"]) > (nodes.get(target)?.raft?.term ?? Infinity);
      return isHigher && isReply(details) && habitsOf(origin).keepsRoleWhenDeposed === true;
    }

    if (message.type === "nodechange" && message.action === "delete") return true;
    if (message.type === "state") {
      const isSameReach = JSON.stringify(message.origin?.reach) === JSON.stringify(origin?.reach);
      if (!isSameReach || message.nodes.length !== nodes.size) return true;
      if (JSON.stringify(message.origin?.cuts) !== JSON.stringify(origin?.cuts)) return true;
      if (message.origin?.overQuota !== origin?.overQuota) return true;
    }

    return (message.type === "state" ? message.nodes : [message.node]).some(
      ({ uuid, state, raft }) => {
        const known = nodes.get(uuid);
        return (
          (state ?? known?.state) !== known?.state ||
          (raft ?? known?.raft)?.term !== known?.raft?.term
        );
      },
    );
  }

  #needsSegment(at: number): boolean {
    if (!this.#isKept()) return false;
    if ((this.#segments.at(-1)?.length ?? Infinity) > SEGMENT_LIMIT) return true;
    const { nodes } = this.#stream;
    return (
      at - this.#keptAt > ELECTION_OVER_MS &&
      [...nodes.values()].some((node) => roleOf(node) === "leader")
    );
  }

  /**
   * Whether a past is kept of this stream. It needs an origin, which carries the mark `abridged`.
   * Bridges and logs need no past, because they repeat their own findings.
   */
  #isKept(): boolean {
    const { origin, nodes } = this.#stream;
    // An origin that has only `reach` was added by the merger, and ends with the partition.
    const isPersistent = this.#keepsPlain || (origin?.kind ?? origin?.exporters) !== undefined;
    return isPersistent && originTraits(origin).isDirect && nodes.size <= MEMBERS_LIMIT;
  }

  #keepState(at: number, ts?: number): void {
    const stream = this.#stream;
    if (!this.#isKept()) return;

    if (this.#needsSegment(at)) this.#segments.push({ frames: [], length: 0 });
    const { afterGap: _, ...withoutGap } = stream.origin ?? {};

    const origin = {
      ...withoutGap,
      abridged: true,
      ...(this.#hasGap && { afterGap: true as const }),
    } as const;

    this.#hasGap = false;
    this.#keep({ ...stream.state(), origin, ...(ts !== undefined && { ts }) }, at);
  }

  /**
   * Appends a message to the last segment. `seq` is removed, because gaps in it would look like
   * lost messages.
   */
  #keep({ seq: _seq, ...message }: Message, at: number): void {
    const segment = this.#segments.at(-1);
    if (segment === undefined || !this.#isKept()) return;
    const wire = encodeSafely(message);
    segment.frames.push({ at: instant(at), wire });
    segment.length += wire.length;
    this.#length += wire.length;
    this.#keptAt = at;
    while (this.#length > PAST_LIMIT) this.#length -= this.#segments.shift()?.length ?? 0;
  }
}
