/**
 * Chooses, for each member, which exporter's report is shown. The member's own exporter is
 * preferred, and then any exporter that hears the member.
 *
 * The first exporter to report a change is believed, and an exporter that lags never puts a member
 * back into an earlier role or term. *Hearsay* is a role that another member claims for it, as when
 * a follower names its leader. It counts only while no stream has the member's own report.
 */
import { CLUSTER_LIMIT } from "#viewer/core/cluster/index.ts";
import { type NodeReport, SKEW_MS, followsLeader } from "#viewer/core/protocol/index.ts";
import {
  type ExporterStream,
  isHearsayIn,
  roleOf,
  saysDown,
  saysUnreachable,
  comparableStatus,
} from "./exporter-stream.ts";

interface ShownNode {
  readonly report: NodeReport;
  readonly source: ExporterStream;
  readonly isHearsay: boolean;
  readonly reportedAt: number;
  /** When the member's role or term last changed. */
  readonly changedAt: number;
  /** The member's last roles and terms before that change, as `comparableStatus` gives them. */
  readonly earlier: readonly string[];
}

const EARLIER_LIMIT = 8;

export class MergedNodes {
  readonly shown = new Map<string, ShownNode>();

  set(report: NodeReport, source: ExporterStream, at: number): void {
    const before = this.shown.get(report.uuid);
    if (before === undefined && this.shown.size >= CLUSTER_LIMIT) return;
    const status = comparableStatus(before?.report);
    const { changedAt, earlier } =
      before !== undefined && status === comparableStatus(report)
        ? before
        : { changedAt: at, earlier: [...(before?.earlier ?? []), status].slice(-EARLIER_LIMIT) };
    const isHearsay = isHearsayIn(source, report);
    this.shown.set(report.uuid, { report, source, isHearsay, reportedAt: at, changedAt, earlier });
  }

  /**
   * Returns the stream whose report of the member should be shown, or undefined to keep what is
   * shown. `sender` is the stream whose message prompted the choice: it has reported a change of
   * the member, or it is the member's own exporter.
   */
  choose(
    uuid: string,
    sources: readonly ExporterStream[],
    at: number,
    sender?: ExporterStream,
  ): ExporterStream | undefined {
    if (!hasOwnReport(uuid, sources)) return this.#chooseAmong(uuid, sources, at, sender);
    const firstHand = sources.filter((stream) => !stream.hasHearsayOf(uuid));
    if (this.shown.get(uuid)?.isHearsay === true) return rankedFor(uuid, firstHand)[0];
    return this.#chooseAmong(uuid, firstHand, at, sender?.hasHearsayOf(uuid) ? undefined : sender);
  }

  #chooseAmong(
    uuid: string,
    streams: readonly ExporterStream[],
    at: number,
    sender: ExporterStream | undefined,
  ): ExporterStream | undefined {
    const shown = this.shown.get(uuid);
    const source = streams.find((stream) => stream === shown?.source);

    // The present source still reports a role. Keep it, unless the sender has something newer, or
    // is the member's own exporter and doesn't lag.
    if (shown !== undefined && source?.hears(uuid) === true) {
      if (sender === undefined || !sender.hears(uuid)) return source;
      const report = sender.nodes.get(uuid);
      if (sender.own !== uuid) return this.isNews(report) ? sender : source;
      const isSettled = at - Math.max(shown.changedAt, sender.returnedAt) > SKEW_MS;
      return isOlder(report, shown.report) || (!isSettled && wasShown(report, shown))
        ? source
        : sender;
    }

    // The present source has lost the member. Take the best other one that doesn't lag.
    const ranked = rankedFor(uuid, streams);
    const [best] = ranked;
    if (shown === undefined || best === undefined) return best;

    const isBeforeWin = precedesWin(best.nodes.get(uuid), shown.report);
    if (at - shown.reportedAt > SKEW_MS && !isBeforeWin) return best;

    // Take `best` at once if no stream hears the member, or if the member has just returned: a
    // stream that has seen the return does not lag.
    if (!best.hears(uuid) || (roleOf(shown.report) === undefined && sender?.hears(uuid))) {
      return best;
    }

    return ranked.find((stream) => {
      const report = stream.nodes.get(uuid);
      const lags = wasShown(report, shown) && !saysUnreachable(shown.report);
      return stream.hears(uuid) && !lags && !isOlder(report, shown.report);
    });
  }

  /**
   * Whether the report has a new role or term: one that is not older than the one shown, and was
   * not shown before.
   */
  isNews(report: NodeReport | undefined): boolean {
    const shown = report && this.shown.get(report.uuid);
    if (shown === undefined || comparableStatus(report) === comparableStatus(shown.report)) {
      return false;
    }
    return !isOlder(report, shown.report) && !wasShown(report, shown);
  }
}

/**
 * Whether any stream has a report that the member made itself, which is recognised by its term. If
 * no exporter reports terms, this is false, and whoever reports a change first is believed.
 */
function hasOwnReport(uuid: string, streams: readonly ExporterStream[]): boolean {
  return streams.some(
    (stream) => stream.hears(uuid) && stream.nodes.get(uuid)?.raft?.term !== undefined,
  );
}

/** The streams that list the member, beginning with the one that knows it best. */
function rankedFor(uuid: string, streams: readonly ExporterStream[]): readonly ExporterStream[] {
  return streams
    .filter(({ nodes }) => nodes.has(uuid))
    .toSorted((a, b) => rankOf(b, uuid) - rankOf(a, uuid));
}

/**
 * From best to worst: the member's own exporter, a role, "down", "unreachable", and no information.
 */
function rankOf(stream: ExporterStream, uuid: string): number {
  const report = stream.nodes.get(uuid);
  if (stream.own === uuid && (stream.hears(uuid) || saysDown(report))) return 4;
  if (stream.hears(uuid)) return 3;
  return saysDown(report) ? 2 : Number(saysUnreachable(report));
}

/** Whether the report repeats an earlier role and term of the member, which has changed since. */
function wasShown(report: NodeReport | undefined, shown: ShownNode): boolean {
  const status = comparableStatus(report);
  return status !== comparableStatus(shown.report) && shown.earlier.includes(status);
}

/**
 * Whether `report` shows the member as candidate in the term that it leads according to `win`. Such
 * a report is the older one, however late it arrives.
 */
function precedesWin(report: NodeReport | undefined, win: NodeReport): boolean {
  const isSameTerm = (report?.raft?.term ?? NaN) === win.raft?.term;
  return isSameTerm && roleOf(report) === "candidate" && roleOf(win) === "leader";
}

/**
 * Whether `report` shows the member as leader of a term that it no longer leads according to `loss`.
 * An entry of a term proves that its election is over, so nobody who holds one can still win it.
 */
function precedesLoss(report: NodeReport | undefined, loss: NodeReport): boolean {
  const term = report?.raft?.term ?? NaN;
  if (term !== loss.raft?.term || term !== loss.raft.lastLogTerm) return false;
  const role = roleOf(loss);
  return (followsLeader(role) || role === "pre-candidate") && roleOf(report) === "leader";
}

/** Whether `report` is older than `than`. Terms are compared first, and then the indexes. */
function isOlder(report: NodeReport | undefined, than: NodeReport): boolean {
  if (precedesWin(report, than) || precedesLoss(report, than)) return true;
  for (const fact of ["term", "commitIndex", "lastLogIndex", "lastApplied"] as const) {
    const difference = (report?.raft?.[fact] ?? NaN) - (than.raft?.[fact] ?? NaN);
    if (Math.abs(difference) > 0) return difference < 0;
  }
  return false;
}
