/** Reports changes of nodes: roles, terms and votes at once, logs a few times a second. */

import type { NodeChangeAction, NodeReport } from "../../../stream/protocol/index.ts";
import type { NodeId } from "../../raft/index.ts";
import type { Host } from "../world/host.ts";
import { type Microseconds, NEVER } from "../world/time.ts";
import { type World, hostOf } from "../world/world.ts";

type DescribeHost = (host: Host, world: World) => NodeReport;
type EmitNodeChange = (action: NodeChangeAction, node: NodeReport, at: Microseconds) => void;

interface ReportedNode {
  readonly urgent: string;
  readonly log: string;
  readonly at: Microseconds;
}

export class NodeReporter {
  /** The last report of each node, so that nothing is reported twice. */
  private readonly reported = new Map<NodeId, ReportedNode>();
  /** Nodes whose logs have changed, which can wait. */
  private readonly deferred = new Set<NodeId>();
  private deferredUntil = NEVER;
  private readonly describe: DescribeHost;
  private readonly emit: EmitNodeChange;
  private readonly logEvery: Microseconds;

  constructor(describe: DescribeHost, emit: EmitNodeChange, logEvery: Microseconds) {
    this.describe = describe;
    this.emit = emit;
    this.logEvery = logEvery;
  }

  /** A new viewer gets the whole state first, and from then on only changes. */
  reset(world: World): void {
    this.deferred.clear();
    this.deferredUntil = NEVER;
    for (const host of world.hosts) {
      this.reported.set(host.id, reportedNode(this.describe(host, world), world.now));
    }
  }

  report(world: World, id: NodeId, action: NodeChangeAction, at: Microseconds): void {
    const host = hostOf(world, id);
    if (host === undefined) return;
    const node = this.describe(host, world);
    const now = reportedNode(node, at);
    if (action === "update" && !this.isReportDue(id, now)) return;
    this.deferred.delete(id);
    this.reported.set(id, now);
    this.emit(action, node, at);
  }

  /** Reports the changes that have waited long enough. */
  reportDeferred(world: World, at: Microseconds): void {
    if (at < this.deferredUntil) return;
    this.deferredUntil = NEVER;
    const ids = [...this.deferred].toSorted((a, b) => a - b);
    for (const id of ids) this.report(world, id, "update", at);
  }

  private isReportDue(id: NodeId, now: ReportedNode): boolean {
    const before = this.reported.get(id);
    if (before === undefined || before.urgent !== now.urgent) return true;
    if (before.log === now.log) return false;
    const reportAt = before.at + this.logEvery;
    if (now.at >= reportAt) return true;
    this.deferred.add(id);
    this.deferredUntil = Math.min(this.deferredUntil, reportAt);
    return false;
  }
}

function reportedNode({ state, raft }: NodeReport, at: Microseconds): ReportedNode {
  return {
    urgent: `${state} ${raft?.term} ${raft?.votedFor}`,
    log: `${raft?.commitIndex} ${raft?.lastLogIndex}`,
    at,
  };
}
