/**
 * Keeps what one exporter has reported on its current connection, and decides when the exporter has
 * been silent for too long.
 */
import { type Instant, copyString } from "#viewer/core/base/index.ts";
import {
  type BlankHabit,
  CLUSTER_LIMIT,
  copyFields,
  lacksOnlyState,
  withBlanks,
  withoutBlanks,
} from "#viewer/core/cluster/index.ts";
import { Problems } from "../stream-state/index.ts";
import {
  type Message,
  type NodeReport,
  type Origin,
  type StateMessage,
  carriedOverOrigin,
  parseNodeState,
  originTraits,
  STEADY_MS,
} from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { LocalView } from "../local-view/index.ts";

/**
 * The longest silence of an exporter that passes on its peers' own reports. Such an exporter sends
 * something every second.
 */
export const SILENCE_MS = 1_500;
/** The longest silence of any other exporter, when there is reason to expect a message from it. */
const OVERDUE_MS = 2_500;
/** How fast `offset` may grow, in milliseconds per millisecond, so that it follows a slow clock. */
const DRIFT = 0.01;
const STATE_TEXT_LIMIT = 4_096;

export class ExporterStream {
  readonly url: string;
  readonly connectingSince: Instant;
  readonly nodes = new Map<string, NodeReport>();
  /**
   * The members that the exporter lists but doesn't hear: they are down, unreachable or without a
   * role.
   */
  readonly unheard = new Set<string>();
  readonly problems = new Problems();
  readonly localView: LocalView;
  /** What the exporter says about the system that its data comes from. */
  origin: Origin | undefined;
  /** No complete list of members has come yet. */
  isPartial = true;
  /** The exporter leaves out the blank state of a follower. */
  omitsBlanks: BlankHabit["omitsBlanks"];
  /** The uuid of the member that runs the exporter. */
  own: string | undefined;
  openedAt: Instant | undefined;
  lostAt: Instant | undefined;
  /** When the last valid message arrived. */
  lastAt: Instant | undefined;
  /** How much later than usual the last message arrived, judged by its `ts`. */
  lateMs = 0;
  /**
   * When the exporter came back after a failure or a silence. It needs some time from then on to
   * find its peers.
   */
  returnedAt = -Infinity;
  isSilent = false;
  /**
   * Whether the exporter is known to belong to the cluster that is shown: it lists one of its
   * members.
   */
  isAccepted = false;
  /** Whether the exporter has sent a *past*, its record of recent elections. */
  hasPast = false;
  /**
   * The past that the exporter has sent, with its arrival time. It is cleared once it has been
   * used.
   */
  past: (Past & { readonly arrivedAt: Instant }) | undefined;
  /**
   * Our clock minus the exporter's: the arrival time minus `ts` of a message that was not delayed.
   */
  offset: number | undefined;
  /** Set if another stream has reported a change, and this stream has sent nothing since. */
  missedChange: { readonly since: Instant; readonly reportedBy: ExporterStream } | undefined;
  /** Counts `state` and `nodechange` messages, so that cached results can be invalidated. */
  revision = 0;
  /** Since when messages have come without a long pause. */
  #steadySince = 0;

  constructor(url: string, connectingSince: Instant, localView = new LocalView()) {
    this.localView = localView;
    this.url = url;
    this.connectingSince = connectingSince;
  }

  get isLive(): boolean {
    return this.isAccepted && this.lostAt === undefined && !this.isSilent;
  }

  /** Whether the exporter hears too few voters for a majority. */
  get isInMinority(): boolean {
    const voters = [...this.nodes.values()].filter((node) => !saysLearner(node));
    const heard = voters.filter(({ uuid }) => !this.unheard.has(uuid));
    return 2 * heard.length <= voters.length;
  }

  /**
   * Whether the exporter reports a role for this member, and calls it neither down nor unreachable.
   */
  hears(uuid: string): boolean {
    return this.nodes.has(uuid) && !this.unheard.has(uuid);
  }

  hasHearsayOf(uuid: string): boolean {
    const report = this.nodes.get(uuid);
    return report !== undefined && isHearsayIn(this, report);
  }

  /** Fills in the blank states that the exporter leaves out, until a message disproves that habit. */
  withBlanks(sent: Message): Message {
    const omitted = this.omitsBlanks;
    const message = withBlanks(this, sent);
    if (omitted === "maybe" && this.omitsBlanks === true) {
      const blank = [...this.nodes.values()].filter(lacksOnlyState);
      for (const { uuid } of blank) this.#update({ uuid, state: "" });
    }

    if (omitted === true && this.omitsBlanks === false) {
      for (const { state, ...others } of this.nodes.values()) {
        if (state === "") this.nodes.set(others.uuid, others);
      }
    }

    return message;
  }

  read(sent: Message, at: Instant): void {
    const message = this.withBlanks(sent);
    const interval = at - (this.lastAt ?? -Infinity);
    if (interval > OVERDUE_MS) this.#steadySince = at;
    if (this.isSilent) this.returnedAt = at;

    if (message.ts !== undefined) {
      this.offset = Math.min(at - message.ts, (this.offset ?? Infinity) + interval * DRIFT);
    }

    this.lateMs = at - (message.ts ?? NaN) - (this.offset ?? NaN) || 0;
    this.lastAt = at;
    this.isSilent = false;
    this.missedChange = undefined;
    this.localView.read(message, at);
    if (message.type === "event") return;

    this.revision += 1;
    this.problems.add(message, at);

    if (message.type === "state") {
      this.#readState(message);
    } else if (message.action === "delete") {
      this.#remove(message.node.uuid);
    } else {
      this.#update(message.node);
    }
  }

  /**
   * Whether the exporter should have sent something by now. `waited(since)` returns how long we
   * have been listening since that time.
   */
  isOverdue(others: readonly ExporterStream[], waited: (since: number) => number): boolean {
    const { lastAt, missedChange } = this;
    if (lastAt === undefined) return waited(this.openedAt ?? this.connectingSince) > SILENCE_MS;
    if (originTraits(this.origin).includesPeerReports) return waited(lastAt) > SILENCE_MS;

    // A change that another exporter reported should have come from this one too. That doesn't hold
    // if the other is cut off, because then this one can't know its news.
    if (
      missedChange &&
      !missedChange.reportedBy.isInMinority &&
      waited(missedChange.since) > OVERDUE_MS
    ) {
      return true;
    }

    // An exporter need not send regularly, so a pause counts only after a long run without one.
    if (lastAt - this.#steadySince < STEADY_MS || waited(lastAt) <= OVERDUE_MS) return false;
    // A pause is a fault only if another exporter kept sending: all of them may pause while nobody
    // leads.
    return others.some(
      (other) => (other.lastAt ?? 0) - Math.max(lastAt, other.#steadySince) > OVERDUE_MS,
    );
  }

  /** All that the exporter has reported, as one message. */
  state(): StateMessage {
    const { nodes, isPartial, origin } = this;
    return {
      type: "state",
      nodes: withoutBlanks(this, [...nodes.values()]),
      ...(isPartial && { partial: true }),
      ...(origin && { origin }),
    };
  }

  #readState({ nodes, partial, origin }: StateMessage): void {
    this.origin = origin ?? carriedOverOrigin(this.origin);
    if (nodes.length > 0 && partial !== true) {
      this.isPartial = false;
      const listed = new Set(nodes.map(({ uuid }) => uuid));
      for (const uuid of this.nodes.keys()) if (!listed.has(uuid)) this.#remove(uuid);
    }
    for (const node of nodes) this.#update(node, partial !== true);
  }

  #remove(uuid: string): void {
    this.nodes.delete(uuid);
    this.unheard.delete(uuid);
  }

  #update(report: NodeReport, isInCompleteList = false): void {
    const { uuid, state, raft, requests } = report;
    const before = this.nodes.get(uuid);
    if (before === undefined && this.nodes.size >= CLUSTER_LIMIT) return;

    const node: { -readonly [K in keyof NodeReport]: NodeReport[K] } = { ...before, uuid };
    copyFields(report, node);

    // pfsd's unfinished exporter says `unknown` for “no news”.
    const isNoNews =
      state === "unknown" && before !== undefined && !originTraits(this.origin).includesPeerReports;
    if (state !== undefined && state !== node.state && !isNoNews) {
      node.state =
        state.length > STATE_TEXT_LIMIT ? copyString(state.slice(0, STATE_TEXT_LIMIT)) : state;
      if (parseNodeState(state).isExporter) this.own = uuid;
      if (raft === undefined) delete node.raft;
    }

    if (raft !== undefined) node.raft = raft;
    // Clients' requests end if a complete `state` omits them. Store an empty array then, so that
    // they also end if this report is passed on as an update.
    if (requests !== undefined || (isInCompleteList && node.requests)) {
      node.requests = requests ?? [];
    }

    this.nodes.set(uuid, node);
    if (roleOf(node) === undefined) {
      this.unheard.add(uuid);
    } else {
      this.unheard.delete(uuid);
    }
  }
}

/** The member's role, or undefined if the report calls it down or unreachable, or names no role. */
export function roleOf(report: NodeReport | undefined): string | undefined {
  if (report?.state === undefined) return undefined;
  const { role, isInactive, flags } = parseNodeState(report.state);
  if (isInactive || flags.includes("unreachable")) return undefined;
  return role;
}

/**
 * Whether the exporter gives another member a role without a term, as when a follower names its
 * leader. A report that the member itself has made has the term.
 */
export function isHearsayIn(stream: ExporterStream, report: NodeReport): boolean {
  if (report.raft?.term !== undefined || report.uuid === stream.own) return false;
  return roleOf(report) !== undefined;
}

export function saysUnreachable(report: NodeReport | undefined): boolean {
  return parseNodeState(report?.state ?? "").flags.includes("unreachable");
}

export function saysDown(report: NodeReport | undefined): boolean {
  return parseNodeState(report?.state ?? "").isInactive;
}

function saysLearner(report: NodeReport): boolean {
  return parseNodeState(report.state ?? "").flags.includes("learner");
}

/**
 * A member's role and term as one text, for comparing exporters' reports. Indexes are left out,
 * because they change too often.
 */
export function comparableStatus(report: NodeReport | undefined): string {
  const role = roleOf(report);
  return role === undefined ? "unheard" : `${role} ${report?.raft?.term ?? ""}`;
}

export function reportsIn(message: Message): readonly NodeReport[] {
  if (message.type === "event") return [];
  return message.type === "state" ? message.nodes : [message.node];
}
