/** Sends the page one node's view, as pfsd's exporter does, with the habits of its builds. */
import { NOBODY, type NodeId } from "#classroom/core/raft/index.ts";
import { type Host, type World, hostOf } from "#classroom/core/simulation/index.ts";
import type { Message, NodeReport } from "#viewer/core/protocol/index.ts";
import { nameOf } from "./node-name.ts";
import type { Page } from "./page.ts";
import { canSend, canTalk } from "./truth.ts";

export interface PfsdHabits {
  /** The first `state` of a connection: all nodes, none at all, no message, or without roles. */
  readonly firstState: "full" | "empty" | "missing" | "unknown";
  /** After the first change of leader it sends nothing more. */
  readonly endsWithLeader?: boolean;
  /** At this time another viewer takes the stream: the connection stays open, and silent. */
  readonly isTakenAtMs?: number;
}

/** A node that was not reached for so long counts as inactive. */
const CONTACT_MS = 3_000;
const HEARTBEAT_MS = 1_000;

export class PfsdView {
  readonly viewer: NodeId;
  readonly #habits: PfsdHabits;
  readonly #page: Page;
  readonly #reached = new Map<NodeId, number>();
  /** The last state that it reported of each node, on any connection. */
  readonly #reported = new Map<NodeId, string>();
  #isConnected = false;
  #firstLeader: NodeId = NOBODY;
  #isMute = false;
  #beatAt = 0;

  constructor(viewer: NodeId, habits: PfsdHabits, page: Page) {
    this.viewer = viewer;
    this.#habits = habits;
    this.#page = page;
  }

  look(world: World, ms: number): void {
    const host = hostOf(world, this.viewer);
    if (host === undefined || host.status === "paused") return;

    if (host.status !== "running") {
      if (this.#isConnected) this.#page.lose();
      this.#isConnected = false;
      this.#reported.clear();
      return;
    }

    for (const { id } of world.hosts) if (canTalk(world, host.id, id)) this.#reached.set(id, ms);
    const members = new Set([host.id, ...host.raft.membership.voters]);
    const states = new Map(
      [...members].toSorted((a, b) => a - b).map((id) => [id, this.#stateOf(id, host, ms)]),
    );
    if (!this.#isConnected) this.#connect(states);
    if (ms >= (this.#habits.isTakenAtMs ?? Infinity)) this.#isMute = true;
    if (this.#isMute) return;

    for (const [id, state] of states) this.#reportChange(id, state);
    for (const id of this.#reported.keys()) if (!members.has(id)) this.#reportRemoval(id);
    this.#endWithLeader(host);
    if (ms - this.#beatAt < HEARTBEAT_MS) return;

    this.#beatAt = ms;
    this.#beat(host, world);
  }

  /** A node knows its own role and its leader, and takes all others for followers. */
  #stateOf(id: NodeId, { id: own, raft }: Host, ms: number): string {
    const vote = raft.membership.voters.includes(id) ? "" : "|learner";
    if (id === own) {
      return `current|${raft.role === "pre-candidate" ? "candidate" : raft.role}${vote}`;
    }
    const isLost = ms - (this.#reached.get(id) ?? 0) > CONTACT_MS;
    const role = id === raft.leader ? "leader" : "follower";
    return isLost ? "inactive" : role;
  }

  #connect(states: ReadonlyMap<NodeId, string>): void {
    this.#isConnected = true;
    this.#page.open();
    const { firstState } = this.#habits;
    for (const [id, state] of states) this.#reported.set(id, state);
    if (firstState === "missing") return;
    const nodes = [...states].map(([id, state]) =>
      report(id, firstState === "unknown" ? "unknown" : state),
    );
    this.#page.receive({ type: "state", nodes: firstState === "empty" ? [] : nodes });
  }

  #reportChange(id: NodeId, state: string): void {
    if (this.#reported.get(id) === state) return;
    this.#reported.set(id, state);
    this.#page.receive({ type: "nodechange", action: "update", node: report(id, state) });
  }

  #reportRemoval(id: NodeId): void {
    this.#reported.delete(id);
    this.#page.receive({ type: "nodechange", action: "delete", node: { uuid: nameOf(id) } });
  }

  #endWithLeader({ raft }: Host): void {
    if (this.#firstLeader === NOBODY) {
      this.#firstLeader = raft.leader;
    } else if (this.#habits.endsWithLeader === true && raft.leader !== this.#firstLeader) {
      this.#isMute = true;
    }
  }

  /** A leader sends heartbeats to those it reaches; a follower reports its leader's. */
  #beat({ id: own, raft }: Host, world: World): void {
    const send = (from: NodeId, to: NodeId): void =>
      this.#page.receive(heartbeat(from, to, "heartbeat"));
    if (raft.role === "leader") {
      for (const id of raft.membership.voters) if (id !== own) send(own, id);
    }
    if (raft.role === "follower" && canSend(world, raft.leader, own)) send(raft.leader, own);
  }
}

function report(id: NodeId, state: string): NodeReport {
  return { uuid: nameOf(id), commonName: nameOf(id), state };
}

function heartbeat(from: NodeId, to: NodeId, details: string): Message {
  return { type: "event", source: nameOf(from), target: nameOf(to), details };
}
