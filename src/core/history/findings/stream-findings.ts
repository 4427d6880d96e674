/**
 * Finds the problems that a stream's messages show. It has the one list of detectors, tells each of
 * them what arrives, and gathers what they find. The page and the commands read the same findings.
 */
import type { Instant } from "../../base/index.ts";
import type { StreamFinding, StreamKind } from "../../problems/index.ts";
import { type ClusterChange, hasSameStatus } from "../../stream/cluster/index.ts";
import type { EventLog } from "../../stream/event-log/index.ts";
import { type MessageTime, type Observer, elapsed } from "../../stream/observer/index.ts";
import { type Message, originTraits } from "../../stream/protocol/index.ts";
import { SPLIT_NODES_LIMIT } from "../../stream/splits/index.ts";
import type { Detector } from "./findings.ts";
import { LeaderChanges } from "./leader-changes.ts";
import { withoutDuplicateFindings } from "./one-fault.ts";
import { Replication } from "./replication.ts";
import { CutLinks, MinorityViews, Splits, UnreachableMembers } from "./unreachable.ts";

/** The one list of detectors. A new one needs a line here, and nothing else in this file. */
function createDetectors(observer: Observer, eventLog: EventLog) {
  const replication = new Replication(observer.replies);
  const splits = new Splits(observer, eventLog);
  return {
    unreachable: new UnreachableMembers(),
    replication,
    cutLinks: new CutLinks(),
    minorityViews: new MinorityViews(),
    splits,
    churn: new LeaderChanges([replication, splits]),
  } as const satisfies Record<string, Detector>;
}

type Detectors = ReturnType<typeof createDetectors>;
type DetectedKind = Detectors[keyof Detectors]["findings"][number]["kind"];
type MustBeNone<Kinds extends never> = Kinds;
/**
 * This fails to compile if a kind is in `STREAM_KINDS`, but no detector in the list finds it. Only
 * a split brain needs none: `stream-problems.ts` takes it from the incidents.
 */
export type KindsWithoutDetector = MustBeNone<Exclude<StreamKind, DetectedKind | "split-brain">>;

/** The time between two looks. Each look reads every node, so it can't follow every message. */
const LOOK_MS = 250;
/** A cluster this small also gets a look after each new role, and after each report in a problem. */
const FEW_NODES = 15;
/** Our exporter sends twice a second. After such a pause it was frozen, and has missed replies. */
const FROZEN_MS = 2_500;

export class StreamFindings {
  /** By name, for those who need more of a detector than its findings. */
  readonly detectors: Detectors;
  /** The source looks for problems itself, even if it has found none. */
  isLeftToSource = false;
  readonly #all: readonly Detector[];
  /** All but the one whose findings the members' state words already show. */
  readonly #beyondRoles: readonly Detector[];
  /** Those that read events. Nearly every message is one, so the others are not even asked. */
  readonly #ofEvents: readonly Detector[];
  readonly #observer: Observer;
  #lastMessage: MessageTime | undefined;
  #connections = 0;
  #lookAt = -Infinity;

  constructor(observer: Observer, eventLog: EventLog) {
    this.#observer = observer;
    this.detectors = createDetectors(observer, eventLog);
    this.#all = Object.values(this.detectors);
    this.#beyondRoles = this.#all.filter((each) => each !== this.detectors.unreachable);
    this.#ofEvents = this.#all.filter((each) => each.onSent !== undefined);
  }

  /** Grows whenever `beyondRoles` changes. */
  get version(): number {
    return this.#beyondRoles.reduce((sum, { version }) => sum + version, 0);
  }

  /** The findings that the members' state words don't show. */
  get beyondRoles(): readonly StreamFinding[] {
    const isOfTest = originTraits(this.#observer.known.origin).reportsEachChange;
    return this.#gather([], this.#beyondRoles).filter(({ sides }) => !(sides && isOfTest));
  }

  /** All findings, given those about members that are down or cut off by their state. */
  withRoles(absences: readonly StreamFinding[]): readonly StreamFinding[] {
    return this.#gather(absences, this.#all);
  }

  onChange(change: ClusterChange): void {
    this.#noteGap();
    const { known } = this.#observer;
    for (const detector of this.#all) detector.onChange?.(change, known);
    const { at, before, after } = change;
    if (before === undefined || after === undefined || hasSameStatus(before, after)) return;
    // Until the next look, a new leader or a member that is back would pass for healthy.
    if (known.nodes.size <= FEW_NODES) this.#lookAt = at;
    else this.#mayHaveEnded(at, SPLIT_NODES_LIMIT);
  }

  /** Call this once the observer and the event log have the message. */
  onMessage(message: Message, at: Instant): void {
    this.#noteGap();
    if (message.type === "event") {
      for (const detector of this.#ofEvents) detector.onSent?.(message, at);
    } else {
      this.isLeftToSource ||= message.problems !== undefined;
      for (const report of message.type === "state" ? message.nodes : [message.node])
        for (const detector of this.#all) detector.onReport?.(report);
      // News of who reaches whom may begin or end a partition.
      if (message.type === "state" && message.origin?.reach) this.#lookAt = at;
      this.#mayHaveEnded(at, FEW_NODES);
    }
    if (at >= this.#lookAt) this.look(at);
  }

  /** Brings the findings up to date with the newest message, which came at `at`. */
  look(at: Instant): void {
    this.#lookAt = at + LOOK_MS;
    const moment = { cluster: this.#observer.known, at, isLeftToSource: this.isLeftToSource };
    for (const detector of this.#all) detector.look?.(moment);
  }

  #gather(absences: readonly StreamFinding[], from: readonly Detector[]): readonly StreamFinding[] {
    const { splits, unreachable } = this.detectors;
    const found = from.flatMap((detector) => (detector === splits ? [] : detector.findings));
    return withoutDuplicateFindings(splits.findings, [...absences, ...found], unreachable.findings);
  }

  /** Asks for a look at once: a source may be idle for long after the message that ends a problem. */
  #mayHaveEnded(at: Instant, nodesLimit: number): void {
    const isAffordable = this.#observer.known.nodes.size <= nodesLimit;
    if (isAffordable && this.#beyondRoles.some(({ hasOpen }) => hasOpen)) this.#lookAt = at;
  }

  /** Tells the detectors if messages may have been missed before the newest one. */
  #noteGap(): void {
    const { connections, resumedAt, replies, known } = this.#observer;
    const last = this.#lastMessage;
    const { now } = replies;
    const isNewConnection = connections !== this.#connections;
    this.#lastMessage = now;
    this.#connections = connections;
    // No shorter pause is a silence.
    if (last === undefined || (now.at - last.at < FROZEN_MS && !isNewConnection)) return;
    const wasFrozen =
      elapsed(last, now) >= FROZEN_MS && originTraits(known.origin).includesPeerReports;
    const wasBlind = resumedAt === now.at || this.#observer.silentSince(now.at) !== undefined;
    if (isNewConnection || wasFrozen || wasBlind)
      for (const detector of this.#all) detector.forget?.(last.at, now.at);
  }
}
