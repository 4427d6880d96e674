/** Shows the page what the etcd bridge makes of its members' answers, also slow or stale ones. */
import { lastRepliesIn } from "#server/diagnosis/bridge/etcd/last-replies.ts";
import { memberFactsOf } from "#server/diagnosis/bridge/etcd/member-facts.ts";
import { bestInformed } from "#server/diagnosis/bridge/etcd/member-listing.ts";
import type { MemberReport } from "#server/diagnosis/bridge/etcd/member-report.ts";
import { areMetricsDue } from "#server/diagnosis/bridge/etcd/metrics-reader.ts";
import type { NodeId } from "#classroom/core/raft/index.ts";
import { type Host, type World, hostOf } from "#classroom/core/simulation/index.ts";
import { BridgeReporter } from "./bridge-reporter.ts";
import type { ClusterObserver } from "./cluster-observer.ts";
import { Contacts } from "./contacts.ts";
import { idOf, nameOf } from "./node-name.ts";
import type { Page } from "./page.ts";
import { hasEnded } from "./truth.ts";

export interface EtcdPorts {
  /** Members whose client ports are closed to the bridge, though the others reach them. */
  readonly closed: ReadonlySet<NodeId>;
  /** Members that answer, but with what was true so long ago. */
  readonly slow: ReadonlySet<NodeId>;
  /**
   * From that time on these give only their short status, with an old term and no vote, and their
   * metrics can't be read again.
   */
  readonly stale?: { readonly members: ReadonlySet<NodeId>; readonly fromMs: number };
  /** As etcd 3.5 does, whose connections to a peer end only with its process. */
  readonly keepsConnections: boolean;
}

const SLOW_MS = 2_000;
/** A request that gets no answer fails after this time. */
const TIMEOUT_MS = 1_000;
/** etcd 3.4 ends the connection to a silent peer after this time. */
const PEER_TIMEOUT_MS = 5_000;
const ELECTION_MS = 1_000;
const NO_COUNTERS = new Map<string, number>();

export class EtcdView implements ClusterObserver {
  readonly viewer = undefined;
  readonly #ports: EtcdPorts;
  readonly #reports = new Map<NodeId, MemberReport>();
  readonly #answeredAt = new Map<NodeId, number>();
  readonly #contacts = new Contacts(ELECTION_MS);
  readonly #reporter: BridgeReporter;
  #past: { readonly ms: number; readonly world: World }[] = [];

  constructor(nodes: number, ports: EtcdPorts, page: Page) {
    for (let id = 1; id <= nodes; id++) this.#reports.set(id, { listed: memberOf(id, false) });
    this.#ports = ports;
    this.#reporter = new BridgeReporter(page, "etcd");
  }

  look(world: World, ms: number): void {
    this.#past = [...this.#past.filter((old) => old.ms >= ms - SLOW_MS), { ms, world }];
    const old = this.#past[0]?.world ?? world;
    this.#contacts.look(world, ms);
    const seenBy = (id: NodeId): World => (this.#ports.slow.has(id) ? old : world);
    for (const [id, before] of this.#reports) {
      this.#reports.set(id, this.#reportOf(before, hostOf(seenBy(id), id), world, ms));
    }

    this.#listMembers(seenBy);
    this.#readMetrics(world, ms);
    const reports = [...this.#reports.values()];
    const members = reports.map((report) => memberFactsOf(report, reports, ms));
    this.#reporter.report({ at: ms, members });
  }

  /** `host`: the member as its answer describes it. */
  #reportOf(before: MemberReport, host: Host | undefined, world: World, ms: number): MemberReport {
    const id = idOf(before.listed.id);
    const now = hostOf(world, id);
    const isUp = now?.status === "running" && !this.#ports.closed.has(id);
    if (isUp) this.#answeredAt.set(id, ms);

    // A new member serves nobody until it has joined.
    if (host === undefined || hasEnded(host) || !isUp || host.raft.membership.voters.length === 0) {
      const isRefused = now !== undefined && hasEnded(now);
      const isLate = ms - (this.#answeredAt.get(id) ?? -Infinity) > TIMEOUT_MS;
      if (before.silent === undefined && before.status !== undefined && !isRefused && !isLate) {
        return before;
      }

      const silent = isRefused
        ? ({ text: "connection refused", kind: "refused" } as const)
        : { text: "no answer" };

      return {
        ...before,
        silent,
        troubledSince: before.silent === undefined ? ms : before.troubledSince,
      };
    }

    const status = this.#isStale(id, ms) ? shortStatusOf(host, before.status) : statusOf(host);
    const isSame =
      before.silent === undefined &&
      status.leader === before.status?.leader &&
      status.term === before.status.term;

    const wasTroubled = before.silent === undefined && before.status?.leader === "";
    const since = wasTroubled ? before.troubledSince : ms;

    return {
      ...before,
      status,
      silent: undefined,
      backAt: before.silent !== undefined && before.status !== undefined ? ms : before.backAt,
      askedAt: this.#ports.slow.has(id) ? ms - SLOW_MS : ms,
      leaderSince: isSame ? before.leaderSince : ms,
      troubledSince: status.leader === "" ? since : undefined,
    };
  }

  #isStale(id: NodeId, ms: number): boolean {
    const { stale } = this.#ports;
    return stale !== undefined && stale.members.has(id) && ms >= stale.fromMs;
  }

  /** Takes over the list of the member that knows best. */
  #listMembers(seenBy: (id: NodeId) => World): void {
    const best = bestInformed([...this.#reports.values()]);
    const host = best && hostOf(seenBy(idOf(best.listed.id)), idOf(best.listed.id));
    if (host === undefined) return;

    const { voters, learners } = host.raft.membership;
    const members = [...voters, ...learners];
    for (const id of this.#reports.keys()) if (!members.includes(id)) this.#reports.delete(id);

    for (const id of members) {
      const before = this.#reports.get(id);
      const learner = learners.includes(id);
      if (before?.listed.learner === learner) continue;
      this.#reports.set(id, { ...before, listed: memberOf(id, learner) });
    }
  }

  /** As seldom as the bridge does. */
  #readMetrics(world: World, ms: number): void {
    const reports = [...this.#reports.values()];
    for (const [id, report] of this.#reports) {
      const { status, metrics: last } = report;
      if (
        status === undefined ||
        this.#answeredAt.get(id) !== ms ||
        !areMetricsDue(report, reports, ms)
      ) {
        continue;
      }

      const metrics = this.#isStale(id, ms)
        ? last && { ...last, isOutdated: true as const }
        : this.#metricsOf(id, status, world, ms);

      this.#reports.set(id, {
        ...report,
        metrics,
        metricsAskedAt: ms,
        lacksMetrics: this.#isStale(id, ms),
      });
    }
  }

  #metricsOf(id: NodeId, status: Status, world: World, at: number): MemberReport["metrics"] {
    const timeoutMs = this.#ports.keepsConnections ? Infinity : PEER_TIMEOUT_MS;
    const contacts = new Set<string>();
    const receivedBytes = new Map<string, number>();
    for (const { id: other } of world.hosts) {
      if (this.#contacts.age(id, other, at) < timeoutMs) contacts.add(nameOf(other));
      receivedBytes.set(nameOf(other), this.#contacts.count(id, other));
    }

    const before = this.#reports.get(id)?.metrics;
    return {
      at,
      readAt: at,
      status,
      sentBytes: NO_COUNTERS,
      receivedBytes,
      snapshotsSent: NO_COUNTERS,
      slowness: {},
      contacts,
      lastReplies: lastRepliesIn({ at, status, receivedBytes, contacts }, before),
    };
  }
}

type Status = NonNullable<MemberReport["status"]>;

function statusOf({ id, raft }: Host): Status {
  return {
    id: nameOf(id),
    role: raft.role,
    term: raft.term,
    leader: nameOf(raft.leader),
    commitIndex: raft.commitIndex,
    lastApplied: raft.applied,
    votedFor: nameOf(raft.vote),
  };
}

/** Its term is that of the last applied entry. Without a leader it has no role. */
function shortStatusOf(host: Host, before: Status | undefined): Status {
  const { id, leader, commitIndex, lastApplied, term: newest } = statusOf(host);
  const term = before === undefined || lastApplied !== before.lastApplied ? newest : before.term;
  const status = { id, leader, commitIndex, lastApplied, term };
  return leader === "" ? status : { role: leader === id ? "leader" : "follower", ...status };
}

function memberOf(id: NodeId, learner: boolean): MemberReport["listed"] {
  const name = nameOf(id);
  return { id: name, name, clientUrls: [`http://${name}:2379`], peerUrls: [], learner };
}
