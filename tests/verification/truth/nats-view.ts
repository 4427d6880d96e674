/** Shows the page what the NATS bridge makes of its servers' answers; some ports are closed. */
import { createNatsCluster } from "#server/diagnosis/bridge/nats/nats-cluster.ts";
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";
import type { NatsServer } from "#server/diagnosis/bridge/nats/server.ts";
import { NOBODY, type NodeId } from "#classroom/core/raft/index.ts";
import { type World, hostOf } from "#classroom/core/simulation/index.ts";
import { BridgeReporter } from "./bridge-reporter.ts";
import type { ClusterObserver } from "./cluster-observer.ts";
import { Contacts } from "./contacts.ts";
import { nameOf } from "./node-name.ts";
import type { Page } from "./page.ts";
import { hasEnded } from "./truth.ts";

const TIMEOUT_MS = 1_000;
/** The shortest election timeout of NATS. */
const ELECTION_MS = 4_000;
const NO_CONTACTS: ReturnType<NatsServer["contact"]> = new Map();

/** One server, as the bridge's client knows it. */
class WatchedServer {
  readonly id: NodeId;
  status: ReturnType<NatsServer["status"]>;
  answeredAt = -Infinity;
  failure: ReturnType<NatsServer["failure"]>;
  #leader: string | undefined;
  #leaderSince = 0;
  #changes = 0;

  constructor(id: NodeId) {
    this.id = id;
  }

  answer(world: World, contacts: Contacts, ms: number): void {
    const raft = hostOf(world, this.id)?.raft;
    if (raft === undefined) return;

    const leader = raft.leader === NOBODY ? "" : peerIdOf(raft.leader);
    if (leader !== this.#leader) {
      this.#leader = leader;
      this.#leaderSince = ms;
      this.#changes += 1;
    }

    const isLeader = raft.role === "leader";
    const { voters } = raft.membership;
    this.answeredAt = ms;
    this.failure = undefined;

    this.status = {
      identity: {
        serverId: nameOf(this.id),
        name: nameOf(this.id),
        version: "2.10.0",
        host: "",
        port: undefined,
        hasGateways: false,
      },
      id: peerIdOf(this.id),
      clusterName: "cluster",
      account: "",
      isMember: voters.includes(this.id),
      isWhole: true,
      leader,
      leaderName: leader === "" ? "" : nameOf(raft.leader),
      others: voters
        .filter((id) => id !== this.id)
        .map((id) => {
          const ago = contacts.messageAge(this.id, id, ms);
          const isInContact = (isLeader || id === raft.leader) && Number.isFinite(ago);
          const contact = isInContact ? { contact: { at: ms - ago, ago } } : {};
          return { id: peerIdOf(id), name: nameOf(id), isOffline: false, ...contact };
        }),
      own: { role: raft.role, term: raft.term, commitIndex: raft.commitIndex },
    };
  }

  asServer(now: () => number, connected: () => ReadonlyMap<string, string>): NatsServer {
    return {
      url: `http://${nameOf(this.id)}:8222`,
      poll: () => undefined,
      status: () => this.status,
      overview: () => undefined,
      listStreams: () => Promise.resolve({ ok: false, error: { text: "not modelled" } }),
      disabledId: () => undefined,
      statusAge: () => now() - this.answeredAt,
      leaderForMs: () => now() - this.#leaderSince,
      hasSeenChange: () => this.#changes > 1,
      silentForMs: () => (this.failure === undefined ? 0 : now() - this.answeredAt),
      contact: () => NO_CONTACTS,
      routes: () => undefined,
      connected,
      bytes: () => 0,
      failure: () => this.failure,
      close: () => undefined,
    };
  }
}

export class NatsView implements ClusterObserver {
  readonly viewer = undefined;
  readonly #closed: ReadonlySet<NodeId>;
  readonly #reporter: BridgeReporter;
  readonly #contacts = new Contacts(ELECTION_MS);
  readonly #servers: readonly WatchedServer[];
  readonly #cluster: ReturnType<typeof createNatsCluster>;
  #running: ReadonlyMap<string, string> = new Map();
  #now = 0;

  constructor(nodes: number, closed: ReadonlySet<NodeId>, page: Page) {
    this.#closed = closed;
    this.#reporter = new BridgeReporter(page, "nats");
    this.#servers = Array.from({ length: nodes }, (_, index) => new WatchedServer(index + 1));
    const now = (): number => this.#now;
    // NATS keeps a broken route for minutes; that of a dead process ends at once.
    const asked = this.#servers.filter(({ id }) => !closed.has(id));
    const servers = asked.map((server) => server.asServer(now, () => this.#running));
    this.#cluster = createNatsCluster(servers, now);
  }

  look(world: World, ms: number): void {
    this.#now = ms;
    this.#contacts.look(world, ms);
    const alive = world.hosts.filter((host) => !hasEnded(host));
    this.#running = new Map(alive.map(({ id }) => [nameOf(id), nameOf(id)]));

    for (const server of this.#servers) {
      const host = hostOf(world, server.id);
      if (host === undefined || this.#closed.has(server.id)) continue;
      if (host.status === "running") {
        server.answer(world, this.#contacts, ms);
      } else if (hasEnded(host)) {
        server.failure = { text: "connection refused", kind: "refused" };
      } else if (ms - server.answeredAt > TIMEOUT_MS) {
        server.failure = { text: "no answer" };
      }
    }

    const { at, members } = this.#cluster.facts();
    // The judge knows nodes by their names.
    const named = members.map((member) => ({ ...member, id: member.name }));
    if (named.length > 0) this.#reporter.report({ at, members: named });
  }
}

function peerIdOf(id: NodeId): string {
  return peerOf(nameOf(id));
}
