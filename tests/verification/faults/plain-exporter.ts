/**
 * An exporter that is written from the specification alone, so it has no terms. It goes on listing a
 * dead or frozen member with its last role, until its own timeout ends.
 */
import type { NodeId } from "#classroom/core/raft/index.ts";
import type { Message, NodeReport } from "#viewer/core/protocol/index.ts";
import type { Line, Stream } from "../laws/stream.ts";
import { nameOf } from "./simulated-cluster.ts";
import type { Passage, Step, Trace } from "./views/trace.ts";

/** When a death is reported. The simulator's elections come after 2 to 4 s. */
export const DEATH_REPORTS_MS = {
  "at once": 0,
  late: 1_800,
  "after the election": 6_000,
  "after its silence was found": 11_000,
  never: Infinity,
};

export interface PlainHabits {
  readonly death: keyof typeof DEATH_REPORTS_MS;
  /** The paper has no message of that name: its heartbeats are `append-entries` too. */
  readonly namesHeartbeats: boolean;
  /** A dead leader is listed as a follower once another member stands or leads. */
  readonly demotes: boolean;
  /** The `state` is sent again each second. */
  readonly resendsState: boolean;
  /** Set if the exporter runs in this member, and reports only its messages and its own candidacy. */
  readonly own?: NodeId;
}

/** Takes turns with the habits, so that a few numbers in a row have every choice of each. */
export function plainHabitsOf(turn: number): PlainHabits {
  const deaths = Object.keys(DEATH_REPORTS_MS) as readonly PlainHabits["death"][];
  return {
    death: deaths[turn % deaths.length]!,
    namesHeartbeats: turn % 2 === 0,
    demotes: turn % 4 >= 2 !== turn % 8 >= 4,
    resendsState: turn % 3 === 0,
  };
}

export function plainStreamOf({ steps }: Trace, habits: PlainHabits): Stream {
  const lines: Line[] = [];
  const shown = new Map<NodeId, string>();
  const ranAt = new Map<NodeId, number>();

  const isSeenToRise = ({ id, status, raft }: Step["hosts"][number]): boolean =>
    status === "running" &&
    (raft.role === "leader" || (raft.role === "candidate" && (habits.own ?? id) === id));

  const stateOf = ({ id, status, raft }: Step["hosts"][number], { at, hosts }: Step): string => {
    if (status === "running") ranAt.set(id, at);
    const last = shown.get(id) ?? "follower";
    if (status !== "running") {
      if (at - (ranAt.get(id) ?? 0) > DEATH_REPORTS_MS[habits.death]) return "inactive";
      return habits.demotes && last === "leader" && hosts.some(isSeenToRise) ? "follower" : last;
    }

    if (raft.role === "leader" || raft.role === "follower") return raft.role;
    return (habits.own ?? id) === id ? "candidate" : "follower";
  };

  const nodeOf = (id: NodeId): NodeReport => ({
    uuid: nameOf(id),
    commonName: nameOf(id),
    addr: `${nameOf(id)}.example:7000`,
    state: `${id === habits.own ? "current|" : ""}${shown.get(id)}`,
  });

  for (const step of steps) {
    const { at, hosts, passages } = step;
    if (hosts.some(({ id, status }) => id === habits.own && status !== "running")) continue;

    const isFirst = lines.length === 0;
    for (const passage of isFirst ? [] : passages) {
      const event = eventOf(passage, habits);
      if (event !== undefined) lines.push({ at: passage.at, messages: [event] });
    }

    for (const host of hosts) {
      const state = stateOf(host, step);
      const isNews = state !== shown.get(host.id) && !isFirst;
      shown.set(host.id, state);
      const node = nodeOf(host.id);
      if (isNews) lines.push({ at, messages: [{ type: "nodechange", action: "update", node }] });
    }

    const isDue = isFirst || (habits.resendsState && at % 1_000 === 0);
    const nodes = isDue ? hosts.map(({ id }) => nodeOf(id)) : undefined;
    if (nodes !== undefined) lines.push({ at, messages: [{ type: "state", nodes }] });
  }

  return lines;
}

/** A whole cluster's exporter shows a request as it leaves, and a reply as it arrives. */
function eventOf(
  { way, message }: Passage,
  { own, namesHeartbeats }: PlainHabits,
): Message | undefined {
  const { from, to, type } = message;
  const isShown =
    own === undefined
      ? type.endsWith("-reply") === (way === "received")
      : own === (way === "sent" ? from : to);
  if (!isShown) return undefined;

  const details = namesHeartbeats ? type : type.replace("heartbeat", "append-entries");
  return { type: "event", source: nameOf(from), target: nameOf(to), details };
}
