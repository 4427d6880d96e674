/**
 * Finds the problems that a stream's messages show. It has the one list of detectors, tells each of
 * them what arrives, and gathers what they find. The page and the commands read the same findings.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { StreamFinding, StreamKind } from "../../problems/index.ts";
import { type ClusterChange, hasSameStatus, isTakingPart } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { type MessageTime, elapsed } from "../../stream/failure-detector/index.ts";
import type { StreamState } from "../../stream/stream-state/index.ts";
import { type Message, originTraits } from "#viewer/core/protocol/index.ts";
import { PARTITION_NODES_LIMIT } from "../../stream/partitions/index.ts";
import type { Detector } from "../detect/findings/findings.ts";
import { Quota } from "../detect/findings/quota.ts";
import { Replication } from "../detect/findings/replication.ts";
import { ReportedCuts } from "../detect/findings/reported-cuts.ts";
import { joinedAcrossGaps } from "../detect/findings/resumed-findings.ts";
import { Snapshots } from "../detect/findings/snapshots.ts";
import { PartitionDetector } from "../detect/findings/partitions.ts";
import { Successions } from "../detect/findings/successions.ts";
import {
  CutLinks,
  LosingLinks,
  MinorityViews,
  UnreachableMembers,
} from "../detect/findings/unreachable.ts";
import { Silences } from "../detect/tracks/silences.ts";
import { churnExcuses, withoutDuplicateFindings } from "../explain/index.ts";

/** The one list of detectors. A new one needs a line here, and nothing else in this file. */
function createDetectors(streamState: StreamState, eventLog: EventLog) {
  const replication = new Replication(streamState);
  const partitions = new PartitionDetector(streamState, eventLog);
  const reportedCuts = new ReportedCuts();

  return {
    unreachable: new UnreachableMembers(),
    replication,
    cutLinks: new CutLinks(),
    losingLinks: new LosingLinks(),
    minorityViews: new MinorityViews(),
    partitions,
    reportedCuts,
    snapshots: new Snapshots(),
    quota: new Quota(),
    churn: new Successions(churnExcuses(), [replication, partitions, reportedCuts]),
  } as const satisfies Record<string, Detector>;
}

type Detectors = ReturnType<typeof createDetectors>;
type DetectedKind = Detectors[keyof Detectors]["findings"][number]["kind"];
type MustBeNone<Kinds extends never> = Kinds;
/**
 * This fails to compile if a kind is in `STREAM_KINDS`, but no detector in the list finds it. Only
 * a split brain needs none: `stream-problems.ts` takes it from the incidents.
 * @compileCheck
 */
export type KindsWithoutDetector = MustBeNone<Exclude<StreamKind, DetectedKind | "split-brain">>;

/** The time between two scans. Each scan reads every node, so it can't follow every message. */
const SCAN_MS = 250;
/**
 * Clusters up to this size get extra scans: after each change of a node's status, and after each
 * report while a finding is open.
 */
const FEW_NODES = 15;
/**
 * A pause this long means that our exporter was frozen and has missed replies. It normally sends
 * twice a second.
 */
const FROZEN_MS = 2_500;

function mayChangeAdvice({ before, after }: ClusterChange): boolean {
  if (before === undefined || after === undefined) return true;
  return before.addr !== after.addr || isTakingPart(before) !== isTakingPart(after);
}

export class StreamFindings {
  /** The detectors by name, for callers that need more of one than its findings. */
  readonly detectors: Detectors;
  /**
   * Whether the source is a bridge or logs that look for problems themselves, even if they have found
   * none yet. What any other source reports only adds to our findings.
   */
  isLeftToSource = false;
  /** Grows whenever a member's status or address changes, on which the advice for a finding rests. */
  membersVersion = 0;
  readonly #all: readonly Detector[];
  /** All detectors but `unreachable`, whose findings the members' states already show. */
  readonly #beyondRoles: readonly Detector[];
  /** The detectors that read events. Nearly every message is an event, so the rest are skipped. */
  readonly #eventReaders: readonly Detector[];
  readonly #simulatedEventReaders: readonly Detector[];
  readonly #streamState: StreamState;
  readonly #silences = new Silences();
  /** The end of each gap that interrupted a finding, by its beginning. */
  readonly #gaps = new Map<number, number>();
  #lastMessage: MessageTime | undefined;
  #connections = 0;
  #nextScanAt = -Infinity;
  /** Frames are waiting to be read, because we are slower than the stream. */
  #isBehind = false;

  constructor(streamState: StreamState, eventLog: EventLog) {
    this.#streamState = streamState;
    this.detectors = createDetectors(streamState, eventLog);
    this.#all = Object.values(this.detectors);
    this.#beyondRoles = this.#all.filter((each) => each !== this.detectors.unreachable);
    this.#eventReaders = this.#all.filter((each) => each.onSent !== undefined);
    this.#simulatedEventReaders = [this.detectors.losingLinks, this.detectors.snapshots];
  }

  /** Grows whenever `beyondRoles` changes. */
  get version(): number {
    return this.#beyondRoles.reduce((sum, { version }) => sum + version, 0);
  }

  /** The findings that can't be seen from the members' states alone. */
  get beyondRoles(): readonly StreamFinding[] {
    const { reportsEachChange } = originTraits(this.#streamState.known.origin);
    return this.#gather([], this.#beyondRoles).filter(
      ({ kind }) => !(kind === "unreachable" && reportsEachChange),
    );
  }

  /** The cuts that a simulation makes on purpose, which `beyondRoles` leaves out. */
  get staged(): readonly StreamFinding[] {
    if (!originTraits(this.#streamState.known.origin).isSimulation) return [];
    return this.#gather([], [this.detectors.losingLinks, this.detectors.reportedCuts]);
  }

  /** All findings, including `absences`: those about members whose state says down or cut off. */
  listWithAbsences(absences: readonly StreamFinding[]): readonly StreamFinding[] {
    return this.#gather(absences, this.#all);
  }

  onChange(change: ClusterChange): void {
    this.#noteGap();
    if (change.followsGap) this.#silences.noteLateChange(change.at);

    const { known } = this.#streamState;
    for (const detector of this.#all) detector.onChange?.(change, known);
    if (mayChangeAdvice(change)) this.membersVersion += 1;

    const { at, before, after } = change;
    if (before === undefined || after === undefined || hasSameStatus(before, after)) return;

    // Scan at once, or a new leader or a member that is back would pass for healthy until then.
    if (known.nodes.size <= FEW_NODES) {
      this.#nextScanAt = at;
    } else {
      this.#scanNowIfOpen(at, PARTITION_NODES_LIMIT);
    }
  }

  /** Passes a message to the detectors. Call it once the stream state and the event log have it. */
  onMessage(message: Message, at: Instant): void {
    this.#noteGap();

    if (message.type === "event") {
      const { isSimulation } = originTraits(this.#streamState.known.origin);
      const readers = isSimulation ? this.#simulatedEventReaders : this.#eventReaders;
      for (const detector of readers) detector.onSent?.(message, at);
    } else {
      const { isDirect } = originTraits(this.#streamState.known.origin);
      this.isLeftToSource ||= !isDirect && message.problems !== undefined;
      for (const report of message.type === "state" ? message.nodes : [message.node]) {
        for (const detector of this.#all) detector.onReport?.(report);
      }
      if (message.type === "state") for (const detector of this.#all) detector.onList?.(message);

      // News of who reaches whom may begin or end a partition.
      if (message.type === "state" && (message.origin?.reach ?? message.origin?.cuts)) {
        this.#nextScanAt = at;
      }
      this.#scanNowIfOpen(at, FEW_NODES);
    }

    // The picture shows at once that a member has answered, so the words must not say otherwise.
    const sender = message.type === "event" ? message.source : undefined;
    const isAwaited = sender !== undefined && this.detectors.replication.doubts.awaits(sender);
    const isFew = this.#streamState.known.nodes.size <= FEW_NODES;
    if (at >= this.#nextScanAt || (isAwaited && isFew)) this.scan(at);
  }

  /** While the reader is behind, nothing is inferred: a missing answer may be waiting to be read. */
  setBehind(isBehind: boolean, at: Instant): void {
    if (isBehind === this.#isBehind) return;
    this.#isBehind = isBehind;

    const since = this.#lastMessage?.at ?? at;
    for (const detector of this.#all) detector.forget?.(since, at);
    if (isBehind) this.detectors.partitions.cutOff(since);
  }

  /** What was found between these instants is dated late, because the reader was behind. */
  noteLag(since: Instant, at: Instant): void {
    this.#silences.addLag(since, at);
  }

  /** Brings the findings up to date with the newest message, which came at `at`. */
  scan(at: Instant): void {
    this.#nextScanAt = at + SCAN_MS;

    const detectors = this.#isBehind ? [this.detectors.reportedCuts] : this.#all;
    const moment = { cluster: this.#streamState.known, at, isLeftToSource: this.isLeftToSource };
    for (const detector of detectors) detector.scan?.(moment);
  }

  /** Collects these detectors' findings, joins those that a gap cut, and drops duplicates. */
  #gather(absences: readonly StreamFinding[], from: readonly Detector[]): readonly StreamFinding[] {
    const { partitions, unreachable } = this.detectors;
    const found = from.flatMap((detector) => (detector === partitions ? [] : detector.findings));

    // A finding with `sides` is about a partition, and any other about single members or links.
    const withSides = [...partitions.findings, ...found.filter(({ sides }) => sides)];
    const ofMembers = found.filter(({ sides }) => !sides);
    const others = [...absences, ...joinedAcrossGaps(ofMembers, this.#gaps)];

    // A source that lists its cuts dates them too, so no earlier silence does.
    const losses = this.#streamState.known.cuts ? [] : unreachable.findings;
    return withoutDuplicateFindings(withSides, others, losses).map((finding) =>
      this.#silences.findingWithBounds(finding),
    );
  }

  /**
   * Asks for an immediate scan if a finding is open. This message may have ended the problem, and
   * the source may then be idle for a long time.
   */
  #scanNowIfOpen(at: Instant, nodesLimit: number): void {
    const isSmallEnough = this.#streamState.known.nodes.size <= nodesLimit;
    if (isSmallEnough && this.#hasOpenFinding) this.#nextScanAt = at;
  }

  get #hasOpenFinding(): boolean {
    return this.#beyondRoles.some(({ hasOpen }) => hasOpen);
  }

  /** Tells the detectors if messages may have been missed before the newest one. */
  #noteGap(): void {
    const { connections, resumedAt, replies, known } = this.#streamState;
    const last = this.#lastMessage;
    const { now } = replies;
    const isNewConnection = connections !== this.#connections;
    this.#lastMessage = now;
    this.#connections = connections;

    // A short pause on the same connection is never a gap.
    if (last === undefined || (now.at - last.at < FROZEN_MS && !isNewConnection)) return;

    const wasFrozen =
      elapsed(last, now) >= FROZEN_MS && originTraits(known.origin).includesPeerReports;
    const wasSilent = resumedAt === now.at || this.#streamState.findGapStart(now.at) !== undefined;
    const wasWaiting = this.#streamState.isWaiting && resumedAt !== now.at;
    if (wasSilent && !wasWaiting) this.#silences.add(last.at, now.at);

    if (isNewConnection && this.#hasOpenFinding) this.#gaps.set(last.at, now.at);

    if (isNewConnection || wasFrozen || wasSilent) {
      for (const detector of this.#all) detector.forget?.(last.at, now.at);
    }
  }
}
