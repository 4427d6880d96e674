/**
 * The cluster that several exporters show together: who is a member, each member as its best source
 * reports it, and in `origin.reach` which exporter can't reach which member.
 *
 * There are two ways to choose a member's report. If each exporter sends only its daemon's local
 * view, `ViewMerger` weighs their evidence. Otherwise `MergedNodes` picks the newest first-hand
 * report. The *watched* exporter is the primary one; see `merger.ts`.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type Message,
  type NodeReport,
  type Origin,
  type StateMessage,
  parseNodeState,
  followsLeader,
} from "#viewer/core/protocol/index.ts";
import { ViewMerger, isMergeable } from "../local-view/index.ts";
import { completedReport } from "./completed-report.ts";
import { type ExporterStream, roleOf, saysUnreachable } from "./exporter-stream.ts";
import { MemberList } from "./membership.ts";
import { MergedNodes } from "./merged-nodes.ts";
import { ReachTracker } from "./reach.ts";
import { ViewSources } from "./view-sources.ts";

export interface MergedExporters {
  /** The watched stream, which supplies the origin, the problems, the clock and `current`. */
  watched(): ExporterStream;
  /** The streams that are being merged, beginning with the watched one. */
  sources(): readonly ExporterStream[];
  /** All connections, including those that have failed. */
  streams(): readonly ExporterStream[];
  /** Whether an exporter that may hear this member is about to answer. */
  isAwaited(uuid: string): boolean;
}

export const DISAGREEMENT = "the exporters disagree on who can be reached";

export class MergedCluster {
  readonly nodes = new MergedNodes();
  /** The exporters send local views, so `ViewMerger` decides what is shown. */
  mergesViews = false;
  /** What merging adds to the origin. */
  #originFields: Pick<Origin, "reach" | "witnesses" | "doubt"> | undefined;
  #members = new MemberList();
  readonly #exporters: MergedExporters;
  readonly #reachTracker = new ReachTracker();
  readonly #viewSources = new ViewSources();
  readonly #viewMerger = new ViewMerger();

  constructor(exporters: MergedExporters) {
    this.#exporters = exporters;
  }

  /** Starts from what the watched stream has said so far. */
  reset(at: Instant): void {
    const watched = this.#exporters.watched();
    this.nodes.shown.clear();
    this.#originFields = undefined;
    this.#members = new MemberList();
    this.#members.update([watched]);
    for (const report of watched.nodes.values()) this.nodes.set(report, watched, at);
  }

  /** Notes a failover from the exporter of this member. */
  loseExporterOf(uuid: string, at: Instant): void {
    const watched = this.#exporters.watched();
    const shown = this.nodes.shown.get(uuid);
    const isUnreported = shown?.source.isLive === false && !watched.nodes.has(shown.report.uuid);
    // Nobody reports the lost member any more. It may be up or down, so call it unreachable.
    if (shown !== undefined && (isUnreported || shown.report.state === "unknown")) {
      this.nodes.set({ uuid: shown.report.uuid, state: "unreachable" }, watched, at);
    }
  }

  /** Whether the member is shown as the watched stream reports it. */
  isAsWatched(uuid: string): boolean {
    return this.nodes.shown.get(uuid)?.report === this.#exporters.watched().nodes.get(uuid);
  }

  /** Whether merging changes nothing in the watched stream's `state`. */
  isAllAsWatched(): boolean {
    const watched = this.#exporters.watched();
    const { shown } = this.nodes;
    return (
      this.#originFields === undefined &&
      this.isPartial() === watched.isPartial &&
      shown.size === watched.nodes.size &&
      [...shown.keys()].every((uuid) => this.isAsWatched(uuid))
    );
  }

  /** Gives `ViewMerger` the present connections, and notes whether it is in charge. */
  updateViews(at: Instant): void {
    this.mergesViews =
      isMergeable(this.#exporters.watched().localView) &&
      this.#viewMerger.update(this.#viewSources.update(this.#exporters.streams()), at);
  }

  /** Shows the member as `ViewMerger` decides, and returns the change, if there is one. */
  #showMergedState(
    uuid: string,
    sources: readonly ExporterStream[],
    at: Instant,
  ): readonly Message[] {
    const mergedState = this.#viewMerger.stateOf(uuid);
    if (mergedState === undefined) return [];

    const shown = this.nodes.shown.get(uuid);
    const isStateText = typeof mergedState === "string";
    const source = isStateText
      ? (shown?.source ?? sources.find(({ nodes }) => nodes.has(uuid)))
      : this.#viewSources.streamOf(mergedState);
    const original = completedReport(source?.nodes.get(uuid) ?? { uuid }, sources, this.nodes);
    const state = isStateText
      ? mergedState
      : (original.state ?? findStatelessRole(uuid, sources, shown?.report));
    const report = isStateText || state !== original.state ? withState(original, state) : original;
    if (source === undefined || report === shown?.report) return [];

    this.nodes.set(report, source, at);
    const isSame = JSON.stringify(report) === JSON.stringify(shown?.report);
    return isSame ? [] : [this.change(report, shown ? "update" : "add")];
  }

  /** Chooses every member's report again, and returns the changes. */
  resolveAll(at: Instant): readonly Message[] {
    this.updateViews(at);
    const sources = this.#exporters.sources();
    const lists = [this.nodes.shown, ...sources.map(({ nodes }) => nodes)];
    const uuids = new Set(lists.flatMap((nodes) => [...nodes.keys()]));
    return [...uuids].flatMap((uuid) => this.resolve(uuid, sources, at));
  }

  /** Chooses the member's report again, and returns the change, if there is one. */
  resolve(
    uuid: string,
    sources: readonly ExporterStream[],
    at: Instant,
    sender?: ExporterStream,
  ): readonly Message[] {
    const shown = this.nodes.shown.get(uuid);
    if (!this.#isMember(uuid, sources)) {
      this.nodes.shown.delete(uuid);
      return shown ? [{ type: "nodechange", action: "delete", node: { uuid } }] : [];
    }

    if (this.mergesViews) return this.#showMergedState(uuid, sources, at);
    const source = this.nodes.choose(uuid, sources, at, sender);
    if (source === undefined && shown && roleOf(shown.report) && isUnlisted(uuid, sources)) {
      const unknown = withState(shown.report, "unknown");
      this.nodes.set(unknown, shown.source, at);
      return [this.change(unknown)];
    }

    const original = source?.nodes.get(uuid);
    const report = original && completedReport(original, sources, this.nodes);
    if (source === undefined || report === undefined || report === shown?.report) return [];
    if (report.state === "unknown" && saysUnreachable(shown?.report)) return [];

    const isLoss = saysUnreachable(report) && roleOf(shown?.report) !== undefined;
    if (isLoss && this.#exporters.isAwaited(uuid)) return [];

    this.nodes.set(report, source, at);
    const isSame = report !== original && JSON.stringify(report) === JSON.stringify(shown?.report);
    return isSame ? [] : [this.change(report, shown ? "update" : "add")];
  }

  #isMember(uuid: string, sources: readonly ExporterStream[]): boolean {
    const watched = this.#exporters.watched();
    const members = this.#members.update(sources);
    if (members !== undefined) return members.has(uuid);
    if (watched.nodes.has(uuid) || !watched.isPartial) return watched.nodes.has(uuid);
    // No exporter has a complete member list, so a member stays until the exporter that named it
    // deletes it.
    const shown = this.nodes.shown.get(uuid);
    const isKept = shown?.source.nodes.has(uuid) === true || saysUnreachable(shown?.report);
    return isKept || sources.some(({ nodes }) => nodes.has(uuid));
  }

  /** Whether the merged stream may lack members. */
  isPartial(): boolean {
    return [this.#exporters.watched(), ...this.#exporters.sources()].every(
      ({ isPartial }) => isPartial,
    );
  }

  /** Updates what merging adds to the origin, and returns whether that has changed. */
  updateOrigin(at: Instant): boolean {
    const before = this.#originFields;
    if (this.mergesViews) {
      const roles = new Map<string, string>();
      for (const [uuid, { report }] of this.nodes.shown) {
        const role = roleOf(report);
        if (role !== undefined) roles.set(uuid, role);
      }
      this.#originFields = this.#viewMerger.originFields(roles);
    } else {
      const reach = this.#disputedReach(before?.reach, at);
      const doubted = this.#reachTracker.isUndecided ? { doubt: DISAGREEMENT } : undefined;
      this.#originFields = reach ? { reach } : doubted;
    }

    return JSON.stringify(before) !== JSON.stringify(this.#originFields);
  }

  /** Who reaches whom, if one exporter can't reach a member that another does. */
  #disputedReach(before: Origin["reach"], at: Instant): Origin["reach"] {
    const sources = this.#exporters.sources();
    // If the stream from the other side of a partition pauses, its members keep their roles for a
    // moment. Keep the previous `reach` meanwhile, or the partition would seem to have healed.
    const isStillApart = before?.some(({ from, misses }) => {
      const stream = sources.find(({ own = "" }) => own === from);
      return misses.some(
        (uuid) =>
          saysUnreachable(stream?.nodes.get(uuid)) &&
          roleOf(this.nodes.shown.get(uuid)?.report) !== undefined,
      );
    });

    const isMember = (uuid: string): boolean => this.nodes.shown.has(uuid);
    return this.#reachTracker.update(sources, isMember, at) ?? (isStillApart ? before : undefined);
  }

  state(): StateMessage {
    const nodes = Array.from(this.nodes.shown.values(), ({ report }) => this.#withCurrent(report));
    const originFields = this.#originFields;
    const { origin } = this.#exporters.watched();

    return {
      type: "state",
      nodes,
      ...(this.isPartial() && { partial: true }),
      ...(origin && { origin }),
      ...(originFields && { origin: { ...origin, ...originFields } }),
    };
  }

  change(report: NodeReport, action: "add" | "update" = "update"): Message {
    return { type: "nodechange", action, node: this.#withCurrent(report) };
  }

  /**
   * Adds or removes the word `current` in a report, so that only the watched exporter's member has
   * it.
   */
  #withCurrent(report: NodeReport): NodeReport {
    const { uuid, state } = report;
    const isCurrent = uuid === this.#exporters.watched().own;
    if (state === undefined || parseNodeState(state).isExporter === isCurrent) return report;
    const words = state.split("|").filter((word) => word.trim().toLowerCase() !== "current");
    return {
      ...report,
      state: (isCurrent ? ["current", ...words] : words).join("|") || "follower",
    };
  }
}

/**
 * The state for a member that the chosen view lists without one. It follows if another view says
 * so, or if it has answered the present leader. Otherwise its role is unknown.
 */
function findStatelessRole(
  uuid: string,
  sources: readonly ExporterStream[],
  shown: NodeReport | undefined,
): "follower" | "unasked" {
  const follows = sources.some(({ nodes, localView }) => {
    if (followsLeader(roleOf(nodes.get(uuid)))) return true;
    if (localView.role !== "leader") return false;

    const hasAnswered =
      followsLeader(roleOf(shown)) && localView.heardAt(uuid) > localView.roleSince;
    return (
      hasAnswered || localView.failureDetector.statusOf(uuid, localView.own).kind === "responding"
    );
  });

  return follows ? "follower" : "unasked";
}

/** Whether no exporter will report this member, as when all of them have an older list. */
function isUnlisted(uuid: string, sources: readonly ExporterStream[]): boolean {
  return (
    sources.length > 0 && sources.every(({ nodes, isPartial }) => !isPartial && !nodes.has(uuid))
  );
}

/** A member with another state, and without its own Raft facts. A learner stays one. */
function withState(report: NodeReport, state: string): NodeReport {
  const { raft, ...fields } = report;
  const isFromLeader = raft?.matchIndex !== undefined && Object.keys(raft).length === 1;
  const isLearner = parseNodeState(report.state ?? "").flags.includes("learner");
  return { ...(isFromLeader ? report : fields), state: isLearner ? `${state}|learner` : state };
}
