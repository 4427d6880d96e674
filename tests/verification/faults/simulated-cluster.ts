/** The simulator's Raft, kept in the conditions of a schedule. Its members testify as real ones do. */
import { type NodeChange, type NodeId, lastIndex } from "#classroom/core/raft/index.ts";
import {
  type Action,
  type FactListener,
  type Host,
  type World,
  type WorldFact,
  advance,
  createWorld,
  hostOf,
  inMilliseconds,
  isCut,
  leaderOf,
  milliseconds,
  seconds,
  setupOf,
  worldAfter,
} from "#classroom/core/simulation/index.ts";
import { type Conditions, MEMBERS } from "./director.ts";
import type { Testimony } from "./saved-run.ts";

/** The Unix time at which every simulated world begins. */
export const EPOCH = Date.UTC(2026, 0, 1);
export const STEP_MS = 50;

const PACE = {
  tick: milliseconds(10),
  heartbeat: milliseconds(500),
  election: seconds(2),
  latency: milliseconds(2),
  jitter: milliseconds(10),
  diskLatency: milliseconds(2),
};
const TESTIFY_MS = 250;
const FROM_LEADER = new Set(["append-entries", "heartbeat", "install-snapshot"]);
const ROLES = { leader: "Leader", follower: "Follower" } as Readonly<Record<string, string>>;

export const nameOf = (id: NodeId): string => `n${id}`;

export class SimulatedCluster {
  readonly testimony: Testimony[] = [];
  world: World;
  /** The host on each machine of the schedule. One that was removed is followed by a new host. */
  readonly hosts: Map<string, NodeId>;
  readonly #onFact: FactListener;
  readonly #contactAt = new Map<NodeId, number>();
  #wasHandingOver = false;

  constructor(
    seed: number,
    voters: number,
    onFact: FactListener,
    checkQuorum: boolean = true,
    snapshotEvery: number = 200,
  ) {
    const rules = seed % 2 === 0 ? "paper" : "etcd";
    const options = { seed, rules, voters, pace: PACE, checkQuorum } as const;
    this.world = createWorld(setupOf({ ...options, preVote: seed % 3 === 0, snapshotEvery }));
    this.hosts = new Map(MEMBERS.slice(0, voters).map((name, index) => [name, index + 1]));
    this.#onFact = (fact, world) => {
      this.#hear(fact);
      onFact(fact, world);
    };
  }

  /** The machine of the leader, or "". */
  get leader(): string {
    return this.machineOf(leaderOf(this.world)?.id ?? 0) ?? "";
  }

  machineOf(id: NodeId): string | undefined {
    return MEMBERS.find((machine) => this.hosts.get(machine) === id);
  }

  hostOn(machine: string): Host | undefined {
    return hostOf(this.world, this.hosts.get(machine) ?? 0);
  }

  /** Milliseconds since the host last heard from a leader. */
  sinceContact(id: NodeId): number {
    return inMilliseconds(this.world.now) - (this.#contactAt.get(id) ?? -Infinity);
  }

  step(ms: number, conditions: Conditions): void {
    this.world = advance(this.world, milliseconds(ms), { onFact: this.#onFact }).world;
    this.#applyFaults(conditions);
    const leader = leaderOf(this.world);
    const rate = Math.min(conditions.writesPerSecond, 10);
    const isWriteDue =
      Math.floor((ms * rate) / 1_000) > Math.floor(((ms - STEP_MS) * rate) / 1_000);
    if (leader && isWriteDue) this.act({ type: "write", node: leader.id, key: "x", value: "1" });
    if (ms % TESTIFY_MS !== 0) return;

    for (const host of this.world.hosts) if (host.status === "running") this.#testify(host, ms);
    if (leader?.status !== "running") return;

    if (rate === 0) this.#confirm(leader, ms);
    this.#changeMembers(leader, conditions);
  }

  /** Writes to each leader that has been replaced, but doesn't know it yet. */
  writeToOldLeaders(): void {
    const newest = leaderOf(this.world)?.id;
    for (const { id, status, raft } of this.world.hosts) {
      if (status === "running" && raft.role === "leader" && id !== newest) {
        this.act({ type: "write", node: id, key: "x", value: "2" });
      }
    }
  }

  act(action: Action): void {
    this.world = worldAfter(this.world, action, this.#onFact).world;
  }

  #applyFaults({ members }: Conditions): void {
    for (const [machine, node] of this.hosts) {
      const { process, raftCuts } = members.get(machine)!;
      const status = this.hostOn(machine)?.status;
      if (process === "down" && (status === "running" || status === "paused")) {
        this.act({ type: "crash", node });
      } else if (process !== "down" && status === "stopped") {
        this.act({ type: "restart", node });
      } else if (process === "frozen" && status === "running") {
        this.act({ type: "pause", node });
      } else if (process === "runs" && status === "paused") {
        this.act({ type: "resume", node });
      }

      for (const [other, to] of this.hosts) {
        if (to === node || raftCuts.has(other) === isCut(this.world.network, node, to)) continue;
        const path = { from: node, to };
        this.act(
          raftCuts.has(other)
            ? { type: "cut", ...path }
            : { type: "heal-link", ...path, both: false },
        );
      }
    }

    const isHandingOver = [...members.values()].some(({ handsOver }) => handsOver);
    const leader = leaderOf(this.world);
    const heir = leader?.raft.membership.voters.find((id) => id !== leader.id);
    if (isHandingOver && !this.#wasHandingOver && heir !== undefined) {
      this.act({ type: "transfer-leadership", node: heir });
    }

    this.#wasHandingOver = isHandingOver;
  }

  /** Proposes the first change that is still to be made. The leader may refuse it for now. */
  #changeMembers({ raft: { membership } }: Host, { voters, learners }: Conditions): void {
    for (const machine of MEMBERS) {
      const host = this.hostOn(machine);
      const isNew = host === undefined || host.status === "removed";
      const node = isNew ? this.world.hosts.length + 1 : host.id;
      const votes = membership.voters.includes(node);
      const isMember = votes || membership.learners.includes(node);
      let type: NodeChange["type"] | undefined;
      if (voters.includes(machine)) {
        type = votes ? undefined : "add-voter";
      } else if (learners.includes(machine)) {
        type = isMember ? undefined : "add-learner";
      } else {
        type = isMember ? "remove" : undefined;
      }

      if (type === undefined) continue;
      this.act({
        type: "change-members",
        change: { transition: "auto", changes: [{ type, node }] },
      });

      if (hostOf(this.world, node) !== undefined) this.hosts.set(machine, node);
      return;
    }
  }

  #hear(fact: WorldFact): void {
    const ms = Math.round(inMilliseconds(fact.at));
    if (fact.type === "returned") {
      const { node, called } = fact.operation;
      const w = EPOCH + Math.round(inMilliseconds(called));
      this.testimony.push({ member: nameOf(node), t: EPOCH + ms, w, ok: true, real: true });
    }

    if (fact.type !== "stepped") return;
    const { host: id, input, before, output } = fact;
    const message = "message" in input ? input.message : undefined;
    if (message && FROM_LEADER.has(message.type) && message.term === output.node.term) {
      this.#contactAt.set(id, ms);
    }

    if (before.role !== output.node.role) this.#testify({ id, raft: output.node }, ms);
  }

  #testify({ id, raft }: Pick<Host, "id" | "raft">, ms: number): void {
    const contactAt = this.#contactAt.get(id);
    this.testimony.push({
      member: nameOf(id),
      t: EPOCH + ms,
      s: ROLES[raft.role] ?? "Candidate",
      term: raft.term,
      commit: raft.commitIndex,
      last: lastIndex(raft.log),
      lc: contactAt === undefined ? -1 : ms - contactAt,
      conf: raft.membership.voters.map(nameOf).join(),
    });
  }

  /** In an idle spell, a write would succeed if a majority follows the leader and nothing waits. */
  #confirm({ id, raft }: Host, ms: number): void {
    const { network } = this.world;
    const { voters } = raft.membership;
    const following = voters.filter((voter) => {
      const host = hostOf(this.world, voter);
      const isLinked = !isCut(network, id, voter) && !isCut(network, voter, id);
      return host?.status === "running" && host.raft.term === raft.term && isLinked;
    });
    const ok = 2 * following.length > voters.length && raft.commitIndex === lastIndex(raft.log);
    this.testimony.push({ member: nameOf(id), t: EPOCH + ms, w: EPOCH + ms, ok, real: false });
  }
}
