/** Collects leaders, votes, incidents and explanations from the entries of a recording. */
import { type Instant, type JsonObject, START, instant } from "../../src/core/base/index.ts";
import {
  INCIDENTS_LIMIT,
  type Incident,
  IncidentReader,
  Members,
  uuidOfChange,
} from "../../src/core/history/incidents/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  hasMajority,
  isConfirmation,
  isIsolated,
  nameOf,
} from "../../src/core/stream/cluster/index.ts";
import { Observer } from "../../src/core/stream/observer/index.ts";
import {
  type EventMessage,
  type Explanation,
  type Message,
  decode,
  readExplanation,
} from "../../src/core/stream/protocol/index.ts";
import type { RecordingEntry } from "../../src/core/stream/recording/index.ts";
import { createTimeline } from "../../src/core/stream/timeline/index.ts";

export interface Leadership {
  readonly uuid: string;
  readonly from: Instant;
  term: number | undefined;
  until?: Instant;
  /** Its role before `from` is unknown: it may have led earlier. */
  readonly isFirstSeen: boolean;
  /** It led before, was down or cut off, and has had no other role or term since. */
  readonly hasReturned: boolean;
  /** The connection or its log ends at `until`: it may have led longer. */
  isLastSeen?: boolean;
  /** It was reported as down at `until`, and no connection was lost before the next leader. */
  wentDown?: boolean;
}

export interface StreamVote {
  readonly from: string;
  readonly for: string;
  readonly granted: boolean;
}

/** The most leaders, explanations and names; reading stops there. */
const LIST_LIMIT = 10_000;
const VOTES_LIMIT = 200_000;
const ELECTION_KINDS = new Set(["request-vote", "request-vote-reply", "timeout-now"]);

export class StreamReader {
  /** Unix time of the instant 0, if the recording says it. */
  start: number | undefined;
  /** It was made of logs: its messages have their own times, and explain every election. */
  isOfLogs = false;
  messages = 0;
  unread = 0;
  readonly names = new Map<string, string>();
  readonly leaders: Leadership[] = [];
  readonly explanations = new Map<string, Explanation>();
  /** Each once, however often its reply was repeated. */
  readonly votes = new Map<string, StreamVote & { readonly term: number }>();
  readonly #observer = new Observer();
  readonly #members = new Members();
  /** Holds only what matters to elections, so that heartbeats don't push them out. */
  readonly #timeline = createTimeline();
  readonly #leading = new Map<string, Leadership>();
  /** The last leadership of each node that has reported no other role since. */
  readonly #unresigned = new Map<string, Leadership>();
  /** Nodes that claim to lead and don't count, for want of a majority or of messages. */
  readonly #suspended = new Set<string>();
  #at = START;

  constructor() {
    this.#observer.setStatus({ type: "open", at: START });
  }

  get isFull(): boolean {
    const longest = Math.max(this.leaders.length, this.explanations.size, this.names.size);
    return longest >= LIST_LIMIT || this.votes.size >= VOTES_LIMIT;
  }

  add(entry: RecordingEntry): void {
    if (this.isFull) this.#loseSight();
    else if (entry.type === "header") this.start ??= entry.header.start;
    else if (entry.type === "complaint" || entry.type === "end") this.unread += 1;
    else if (entry.type === "gap") this.#addGap(entry.at, entry.text === "lost" ? "lost" : "open");
    else if (entry.type === "frame") {
      for (const decoded of decode(entry.text)) {
        if (decoded.ok) this.#addMessage(decoded.value, entry.at);
        else this.unread += 1;
      }
    }
  }

  /** `isComplete`: nothing was left out for lack of memory. */
  finish(): { readonly incidents: readonly Incident[]; readonly isComplete: boolean } {
    const reader = new IncidentReader(this.#timeline);
    const { first, next } = this.#timeline;
    reader.catchUp(instant(this.#at + 1), { cluster: this.#observer.cluster, until: next });
    const isComplete = !this.isFull && first === 0 && reader.list.length < INCIDENTS_LIMIT;
    return { incidents: reader.list, isComplete };
  }

  #addGap(at: Instant, state: "open" | "lost"): void {
    if (!this.isOfLogs) this.#at = at;
    this.#loseSight();
    this.#suspended.clear();
    this.#observer.setStatus({ type: state, at });
    this.#timeline.appendNote(at, { type: "connection", at, state, sentence: "" });
  }

  #loseSight(at = this.#at): void {
    delete this.leaders.at(-1)?.wentDown;
    for (const uuid of this.#leading.keys()) this.#endLeadership(uuid, true, at);
  }

  #addMessage(message: Message, arrivedAt: Instant): void {
    this.messages += 1;
    if (message.type === "state") this.isOfLogs ||= message.origin?.kind.endsWith("logs") === true;
    const { ts } = message;
    const lastAt = this.#at;
    if (this.isOfLogs && ts !== undefined) {
      this.start ??= ts;
      this.#at = instant(ts - this.start);
    } else this.#at = arrivedAt;
    const wasSilent = this.#addSilence(lastAt);
    this.#observer.onMessage(this.#at);
    this.#observer.apply({ ok: true, value: message }, this.#at, (change) =>
      this.#addChange(change),
    );
    this.#followMajority(wasSilent);
    if (message.type === "event") this.#addEvent(message);
    else for (const json of message.explanations ?? []) this.#addExplanation(json as JsonObject);
  }

  /** True if nothing is known of the time since the last message. */
  #addSilence(lastAt: Instant): boolean {
    const at = this.#at;
    const silentSince = this.#observer.silentSince(at);
    if (silentSince === undefined) return false;
    for (const uuid of this.#leading.keys()) this.#suspended.add(uuid);
    this.#loseSight(lastAt);
    this.#timeline.appendNote(at, {
      type: "connection",
      at,
      state: "open",
      silentSince,
      sentence: "",
    });
    return true;
  }

  /** Without a majority nobody leads. Only a whole message tells: a `state` has many changes. */
  #followMajority(wasSilent: boolean): void {
    const { counts, leaders, exporter } = this.#members;
    if (hasMajority(counts) === "no") {
      for (const uuid of this.#leading.keys()) {
        this.#suspended.add(uuid);
        // A single node that reaches none may be cut off itself.
        this.#endLeadership(uuid, exporter !== undefined && exporter !== uuid);
      }
      return;
    }
    for (const uuid of this.#suspended) {
      const last = this.#unresigned.get(uuid);
      if (last !== undefined && leaders.has(uuid) && !this.#leading.has(uuid))
        this.#beginLeadership({
          uuid,
          term: last.term,
          from: this.#at,
          isFirstSeen: wasSilent,
          hasReturned: true,
        });
    }
    this.#suspended.clear();
  }

  #addExplanation(json: JsonObject): void {
    const explanation = readExplanation(json);
    if (explanation !== undefined) this.explanations.set(explanation.id, explanation);
    else if (typeof json["id"] === "string") this.explanations.delete(json["id"]);
  }

  #addEvent(event: EventMessage): void {
    const { source, target, details, payload = {} } = event;
    if (!ELECTION_KINDS.has(details)) return;
    this.#timeline.appendEvent(this.#at, event);
    const term = payload["term"] ?? payload["Term"];
    const granted = payload["granted"] ?? payload["voteGranted"] ?? payload["VoteGranted"];
    if (typeof term !== "number" || typeof granted !== "boolean" || source === "" || target === "")
      return;
    const vote = { term, from: source, for: target, granted };
    this.votes.set(JSON.stringify(vote), vote);
  }

  #addChange(change: ClusterChange): void {
    const { at, before, after } = change;
    const uuid = uuidOfChange(change);
    if (after !== undefined) this.names.set(uuid, nameOf(after));
    if (statusOf(before) !== statusOf(after) || isConfirmation(change))
      this.#timeline.appendNote(at, { type: "change", change, sentence: "" });
    this.#members.apply(uuid, change);
    const open = this.#leading.get(uuid);
    if (!this.#members.leaders.has(uuid)) {
      if (open !== undefined) open.wentDown = after?.isInactive === true;
      if (after?.role !== "leader" && after?.role !== "unknown") this.#unresigned.delete(uuid);
      this.#endLeadership(
        uuid,
        after?.isInactive === true ? this.isOfLogs : after?.role === "unknown",
      );
      return;
    }
    // Only a term that came with the role belongs to it.
    const term = after?.raft === before?.raft ? undefined : after?.raft?.term;
    const isSameTerm = term === undefined || term === this.#unresigned.get(uuid)?.term;
    if (this.#suspended.has(uuid) && this.#unresigned.has(uuid) && isSameTerm) return;
    if (open !== undefined) {
      open.term ??= term;
      if (term === undefined || term === open.term) return;
      this.#endLeadership(uuid, false);
    }
    const isFirstSeen = before === undefined || before.isStale || before.role === "unknown";
    const last = this.#unresigned.get(uuid);
    const hasReturned = last !== undefined && (term === undefined || term === last.term);
    this.#beginLeadership({ uuid, term, from: at, isFirstSeen, hasReturned });
  }

  #beginLeadership(leadership: Leadership): void {
    this.#unresigned.set(leadership.uuid, leadership);
    this.leaders.push(leadership);
    this.#leading.set(leadership.uuid, leadership);
  }

  #endLeadership(uuid: string, isLastSeen: boolean, until = this.#at): void {
    const open = this.#leading.get(uuid);
    if (open !== undefined) Object.assign(open, { until, isLastSeen });
    this.#leading.delete(uuid);
  }
}

/** Leaves out what changes with every entry of the log. */
function statusOf(node: ClusterNode | undefined): string {
  if (node === undefined) return "";
  return [
    node.role,
    node.isInactive,
    node.isStale,
    node.isDescribed,
    isIsolated(node),
    node.raft?.term,
  ].join();
}
