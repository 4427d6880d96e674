/**
 * One machine's exporter in a simulated cluster. Like the Go exporter, it shows the reports of the
 * members that it can reach. Unlike it, it learns roles only by polling, so they come late.
 */
import { type NodeId, type RaftNode, lastIndex, lastTerm } from "#classroom/core/raft/index.ts";
import { hostOf } from "#classroom/core/simulation/index.ts";
import { type Message, type NodeReport, roleText } from "#viewer/core/protocol/index.ts";
import type { Conditions } from "./director.ts";
import type { ReportedCall } from "./simulated-calls.ts";
import { EPOCH, type SimulatedCluster, nameOf } from "./simulated-cluster.ts";

/** What happened in the last step. */
export interface Moment {
  readonly ms: number;
  readonly conditions: Conditions;
  readonly calls: readonly ReportedCall[];
  /** Each member as its last poll found it. */
  readonly polled: ReadonlyMap<NodeId, RaftNode>;
}

const SILENCE_MS = 2_000;
const IDLE_MS = 500;

export const exporterUrl = (machine: string): string => `ws://${machine}.example:10100/`;

export class SimulatedExporter {
  readonly #machine: string;
  readonly #cluster: SimulatedCluster;
  /** The last report of each member, and when it came. */
  readonly #heard = new Map<NodeId, { readonly raft: RaftNode; readonly at: number }>();
  readonly #answeredAt = new Map<string, number>();
  #shown: ReadonlyMap<string, string> | undefined;
  #sentAt = 0;
  #openedAt: number | undefined;

  /** It serves one connection. */
  constructor(machine: string, cluster: SimulatedCluster) {
    this.#machine = machine;
    this.#cluster = cluster;
  }

  messagesAt(moment: Moment): readonly Message[] {
    const { ms } = moment;
    this.#openedAt ??= ms;

    for (const [id, raft] of moment.polled) {
      if (this.#reaches(id, moment)) this.#heard.set(id, { raft, at: ms });
    }

    const own = this.#cluster.hosts.get(this.#machine)!;
    if (!this.#heard.has(own)) return [];

    const calls = moment.calls.filter(({ reporter }) => this.#reaches(reporter, moment));
    const events = calls.map(({ event }) => event);
    for (const { details, source } of events) {
      if (details?.endsWith("-reply")) this.#answeredAt.set(source, ms);
    }

    const { voters, learners } = this.#newestLog(own, ms).membership;
    const members = [...voters, ...learners];

    const nodes = (members.length > 0 ? members : [own]).map((id) => {
      const node = this.#describe(id, own, moment);
      const state = `${id === own ? "current|" : ""}${node.state}${learners.includes(id) ? "|learner" : ""}`;
      return { ...node, state };
    });

    const isFirst = this.#shown === undefined;
    const messages = [...(isFirst ? [] : events), ...this.#changesTo(nodes, EPOCH + ms)];
    const repeated = nodes.find(({ uuid }) => uuid === nameOf(own)) ?? nodes[0]!;
    if (messages.length === 0 && ms - this.#sentAt >= IDLE_MS) {
      messages.push({ type: "nodechange", action: "update", node: repeated, ts: EPOCH + ms });
    }

    if (messages.length > 0) this.#sentAt = ms;
    return messages;
  }

  #changesTo(nodes: readonly NodeReport[], ts: number): readonly Message[] {
    const before = this.#shown;
    const shown = new Map(nodes.map((node) => [node.uuid, gistOf(node)]));
    this.#shown = shown;

    if (before === undefined) {
      const others = [...this.#cluster.hosts.keys()].filter((each) => each !== this.#machine);
      const origin = { kind: "example/raft", exporters: others.map(exporterUrl) };
      return [{ type: "state", nodes, origin, ts }];
    }

    const changes: Message[] = [];
    for (const node of nodes) {
      const action = before.has(node.uuid) ? "update" : "add";
      if (before.get(node.uuid) !== shown.get(node.uuid)) {
        changes.push({ type: "nodechange", action, node, ts });
      }
    }

    for (const uuid of before.keys()) {
      if (!shown.has(uuid)) {
        changes.push({ type: "nodechange", action: "delete", node: { uuid }, ts });
      }
    }

    return changes;
  }

  #reaches(id: NodeId, { conditions: { members } }: Moment): boolean {
    const machine = this.#cluster.machineOf(id);
    if (machine === undefined || hostOf(this.#cluster.world, id)?.status !== "running") {
      return false;
    }
    if (machine === this.#machine) return true;
    const isCut = members.get(this.#machine)!.exportCuts.has(machine);
    return !isCut && members.get(machine)!.exportPort === "open";
  }

  /** The most up-to-date log has the newest list of members. */
  #newestLog(own: NodeId, ms: number): RaftNode {
    let newest = this.#heard.get(own)!.raft;
    for (const { raft, at } of this.#heard.values()) {
      const lead =
        lastTerm(raft.log) - lastTerm(newest.log) ||
        lastIndex(raft.log) - lastIndex(newest.log) ||
        raft.applied - newest.applied;
      if (lead > 0 && ms - at < SILENCE_MS) newest = raft;
    }
    return newest;
  }

  #describe(id: NodeId, own: NodeId, moment: Moment): NodeReport {
    const machine = this.#cluster.machineOf(id) ?? "gone";
    const identity = { uuid: nameOf(id), commonName: nameOf(id), addr: `${machine}.example:7000` };
    const heard = this.#heard.get(id);
    const absence = this.#absenceOf(id, moment);
    const isSilent = heard === undefined || moment.ms - heard.at > SILENCE_MS;
    if (!isSilent && absence === "unreachable") {
      const { role, term, commitIndex, applied: lastApplied, log } = heard.raft;
      const ends = { lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) };
      return {
        ...identity,
        state: roleText(role),
        raft: { term, commitIndex, lastApplied, ...ends, snapshotIndex: log.snapshot.index },
      };
    }

    if (absence === "inactive") return { ...identity, state: absence };
    const { leader, term } = this.#heard.get(own)!.raft;
    const isNewest = [...this.#heard.values()].every(({ raft }) => raft.term <= term);
    const quietMs = moment.ms - (heard?.at ?? this.#openedAt ?? 0);
    const contactMs = this.#cluster.sinceContact(own);
    if (leader === id && isNewest && contactMs < Math.min(SILENCE_MS, quietMs)) {
      return { ...identity, state: "leader" };
    }

    const hasAnswered = moment.ms - (this.#answeredAt.get(nameOf(id)) ?? -Infinity) < SILENCE_MS;
    return { ...identity, state: hasAnswered ? "running" : absence };
  }

  /** What a member without reports is called. Only a refusal tells at once that they have ended. */
  #absenceOf(id: NodeId, { conditions: { members } }: Moment): string {
    const machine = this.#cluster.machineOf(id) ?? "";
    const status = hostOf(this.#cluster.world, id)?.status;
    if (members.get(this.#machine)!.raftCuts.has(machine)) return "unreachable";
    if (status === "stopped" || status === "removed") return "inactive";
    const isClosed = machine !== this.#machine && members.get(machine)?.exportPort === "closed";
    return isClosed ? "unknown" : "unreachable";
  }
}

function gistOf({ state, raft }: NodeReport): string {
  return `${state} ${raft?.term} ${raft?.commitIndex} ${raft?.lastApplied} ${raft?.lastLogIndex}`;
}
