/** Follows the states that a cluster really has, by the changes in its event log. */
import { type Cluster, type ClusterNode, isLeading, statusOf } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { electionKindOf } from "#viewer/core/protocol/index.ts";

export interface TrueState {
  readonly roles: string;
  readonly nodes: ReadonlyMap<string, ClusterNode>;
  /** When it ceased to be true. */
  until: number;
}

interface Win {
  readonly at: number;
  readonly winner: string;
  /** The index of the first state in which the winner leads. */
  readonly state: number;
  /** The votes that were reported between its candidacy and this win, by sequence number. */
  readonly votes: readonly number[];
  readonly firstVoteAt: number;
}

export function rolesOf({ nodes }: Pick<Cluster, "nodes">): string {
  return [...nodes.values()]
    .map((node) => `${node.uuid} ${statusOf(node)}`)
    .toSorted()
    .join(", ");
}

export class TrueStates {
  readonly states: TrueState[] = [{ roles: "", nodes: new Map(), until: Infinity }];
  readonly wins: Win[] = [];
  /** When a member went down, the connection did, or a change came from a past. */
  readonly crashes: number[] = [];
  /** When something last happened that the picture may wait for. */
  stirredAt = -Infinity;
  readonly #nodes = new Map<string, ClusterNode>();
  readonly #votes = new Map<string, { seq: number; at: number }[]>();
  #next = 0;

  read(eventLog: EventLog): void {
    for (; this.#next < eventLog.next; this.#next += 1) {
      const seq = this.#next;
      const at = eventLog.columns.at[eventLog.indexOf(seq)]!;
      const event = eventLog.eventAt(seq);
      const note = event ? undefined : eventLog.noteAt(seq);

      if (!event?.details.startsWith("heartbeat")) this.stirredAt = at;
      if (event?.outcome === "delivered" && electionKindOf(event.details) === "reply") {
        this.#votes.get(event.target)?.push({ seq, at });
      }
      if (note?.type === "connection" && note.state !== "open") this.crashes.push(at);
      if (note?.type === "change" && note.change.isPast) this.crashes.push(at);
      if (note?.type === "change") this.#change(at, note.change.before, note.change.after);
    }
  }

  #change(at: number, before: ClusterNode | undefined, after: ClusterNode | undefined): void {
    if (after === undefined) {
      this.#nodes.delete(before!.uuid);
    } else {
      this.#nodes.set(after.uuid, after);
    }

    const roles = rolesOf({ nodes: this.#nodes });
    const last = this.states.at(-1)!;
    if (roles !== last.roles) {
      last.until = at;
      this.states.push({ roles, nodes: new Map(this.#nodes), until: Infinity });
    }

    if (before === undefined || after === undefined) return;
    if (after.isInactive && !before.isInactive) this.crashes.push(at);
    if (after.role === "candidate" && before.role !== "candidate") this.#votes.set(after.uuid, []);

    if (isLeading(after) && before.role === "candidate") {
      const votes = this.#votes.get(after.uuid) ?? [];
      this.wins.push({
        at,
        winner: after.uuid,
        state: this.states.length - 1,
        votes: votes.map(({ seq }) => seq),
        firstVoteAt: votes[0]?.at ?? at,
      });
    }
  }
}
