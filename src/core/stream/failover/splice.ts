/**
 * Joins a standby's stream to what has been shown. The standby may be a little ahead or behind, so
 * both are compared around the cut: nothing is shown twice, and no node goes back to an older role.
 */
import { type Instant, instant } from "../../base/index.ts";
import { type ClusterChange, type ClusterNode, snapshotOf } from "../cluster/index.ts";
import { carriedProblems } from "../observer/index.ts";
import {
  type EventMessage,
  type Frame,
  type Message,
  type StateMessage,
  encode,
} from "../protocol/index.ts";
import {
  type KeptFrame,
  type RecentStream,
  changedUuid,
  changesIn,
  changesStatus,
  statusKey,
} from "./recent-stream.ts";

/** Two exporters are expected to report the same thing within this time. */
const SKEW_MS = 2_000;
/** The streams are compared from this long before the cut. */
export const OVERLAP_MS = 2 * SKEW_MS;

export class Splice {
  readonly #shown: RecentStream;
  readonly #next: RecentStream;
  readonly #show: (frame: Frame) => void;
  /** When the last frame before the switch was shown. */
  readonly #cut: Instant;
  readonly #backlog: readonly KeptFrame[];
  /** The standby's nodes, as of the last frame that was passed on. */
  readonly #nodes: Map<string, ClusterNode>;
  /** Events and changes that were shown and that the standby has yet to report, with counts. */
  readonly #expected = new Map<string, number>();
  /** The nodes on which the standby is behind, each with the last change that was shown. */
  readonly #behind = new Map<string, string>();
  /** Both exporters give an event the same `ts`, which tells equal heartbeats apart. */
  readonly #sharesTimes: boolean;

  constructor(shown: RecentStream, next: RecentStream, show: (frame: Frame) => void) {
    this.#shown = shown;
    this.#next = next;
    this.#show = show;
    this.#cut = shown.lastAt;
    this.#backlog = next.framesSince(this.#cut - OVERLAP_MS);
    this.#nodes = next.nodesBefore(this.#backlog);
    const overlap = shown.framesSince(this.#cut - OVERLAP_MS);
    const events = overlap.flatMap(eventsIn);
    const timed = new Set(this.#backlog.flatMap(eventsIn).map((event) => eventKey(event, true)));
    const alike = events.filter((event) => timed.has(eventKey(event, true)));
    this.#sharesTimes = alike.length > events.length / 2;
    const changes = overlap.flatMap(changesIn).filter(changesStatus);
    const keys = events.map((event) => eventKey(event, this.#sharesTimes));
    for (const key of [...keys, ...changes.map(changeKey)])
      this.#expected.set(key, (this.#expected.get(key) ?? 0) + 1);
    for (const change of changes)
      if (change.at > this.#cut - SKEW_MS) this.#behind.set(changedUuid(change), changeKey(change));
  }

  /** Shows the standby's state and what it has kept, with nothing dated before `at`. */
  begin(at: Instant, hasGap: boolean): void {
    if (hasGap) this.#behind.clear();
    const later = this.#backlog.filter((frame) => frame.at > this.#cut);
    for (const frame of this.#backlog) if (frame.at <= this.#cut) this.pass(frame, at);
    const carried = carriedProblems(this.#next.problems, at);
    if (this.#nodes.size > 0)
      this.#show({ at, wire: encode({ ...this.#state(), ...stampOf(later[0]), ...carried }) });
    for (const frame of later) this.pass(frame, instant(Math.max(at, frame.at)));
  }

  /** Shows what is new in the standby's next frame. */
  pass(frame: KeptFrame, at = frame.at): void {
    const isLate = frame.at > this.#cut + SKEW_MS;
    if (isLate) this.#stopWaiting(at, frame);
    const messages = frame.messages.map((decoded) => (decoded.ok ? decoded.value : undefined));
    const news = messages.map((message, index) => {
      if (message === undefined) return undefined;
      if (message.type !== "event") return this.#report(message, frame, index);
      // Without an id, an equal event that comes this late is another one.
      if (isLate && message.id === undefined) return message;
      return this.#wasShown(eventKey(message, this.#sharesTimes)) ? undefined : message;
    });
    if (frame.at <= this.#cut - SKEW_MS) return;
    if (news.every((message, index) => message === messages[index] && message?.seq === undefined))
      this.#show({ at, wire: frame.wire });
    else for (const message of news) if (message) this.#show({ at, wire: encodeAgain(message) });
  }

  /** Lets time pass. Returns false once the streams can't overlap any more. */
  advance(now: Instant): boolean {
    if (now > this.#cut + SKEW_MS) this.#stopWaiting(now);
    return now <= this.#cut + 2 * OVERLAP_MS;
  }

  /** A standby that still differs is not behind: it disagrees, and its word counts now. */
  #stopWaiting(at: Instant, frame?: KeptFrame): void {
    if (this.#behind.size === 0) return;
    this.#behind.clear();
    this.#show({ at, wire: encode({ ...this.#state(), ...stampOf(frame) }) });
  }

  /** What to show for a `state` or `nodechange`, if anything. */
  #report(message: Exclude<Message, EventMessage>, frame: KeptFrame, index: number) {
    const isAfterCut = frame.at > this.#cut;
    let hasNews = isAfterCut;
    for (const change of frame.changes[index] ?? []) {
      const [uuid, key] = [changedUuid(change), changeKey(change)];
      if (change.after === undefined) this.#nodes.delete(uuid);
      else this.#nodes.set(uuid, change.after);
      if (!changesStatus(change)) continue;
      const isNew = !this.#wasShown(key);
      const hasCaughtUp = this.#behind.get(uuid) === key && this.#expected.get(key) === 0;
      if (hasCaughtUp || (isNew && isAfterCut)) this.#behind.delete(uuid);
      hasNews ||= isNew && change.before !== undefined;
    }
    if (!hasNews) return undefined;
    if (message.type === "state") return { ...message, ...this.#state() };
    return this.#behind.has(message.node.uuid) ? undefined : message;
  }

  #wasShown(key: string): boolean {
    const count = this.#expected.get(key) ?? 0;
    if (count > 0) this.#expected.set(key, count - 1);
    return count > 0;
  }

  /** The standby's state, except for the nodes on which it is behind. */
  #state(): StateMessage {
    const shown = this.#shown.cluster.nodes;
    const nodes = new Map(this.#nodes);
    for (const uuid of this.#behind.keys()) {
      const node = shown.get(uuid);
      if (node === undefined) nodes.delete(uuid);
      else nodes.set(uuid, { ...node, isExporter: nodes.get(uuid)?.isExporter === true });
    }
    const state = snapshotOf({ ...this.#next.cluster, nodes });
    const reports = new Map(state.nodes.map((report) => [report.uuid, report]));
    for (const { uuid, isExporter } of shown.values()) {
      // Nobody reports the lost exporter's node any more. It may be up or down.
      const report = reports.get(uuid);
      const isUnreported = report === undefined ? state.partial : report.state === "unknown";
      if (isExporter && isUnreported) reports.set(uuid, { uuid, state: "unreachable" });
    }
    return { ...state, nodes: [...reports.values()] };
  }
}

/**
 * Leaves out `seq`, which has gaps while messages are skipped. JSON that could be parsed may be
 * nested too deeply to be written: then its free parts are dropped.
 */
function encodeAgain({ seq: _seq, ...message }: Message): string {
  try {
    return encode(message);
  } catch {
    if (message.type === "event") return encode({ ...message, payload: {} });
    return encode({ ...message, explanations: [], problems: [] });
  }
}

function eventsIn({ messages }: KeptFrame): readonly EventMessage[] {
  return messages.flatMap((each) => (each.ok && each.value.type === "event" ? each.value : []));
}

function eventKey({ id, source, target, details, payload, ts }: EventMessage, withTime: boolean) {
  // A payload may be nested too deeply to be written out.
  const fields = Object.values(payload ?? {}).filter((value) => typeof value !== "object");
  return JSON.stringify([source, target, details, id ?? [fields, withTime && ts]]);
}

function changeKey(change: ClusterChange): string {
  return `${statusKey(change.after)} ${changedUuid(change)}`;
}

/** A relay's viewers date late frames by `ts`, so a state in front of such frames needs one. */
function stampOf(frame: KeptFrame | undefined): { readonly ts?: number } {
  const first = frame?.messages[0];
  return first?.ok === true && first.value.ts !== undefined ? { ts: first.value.ts } : {};
}
