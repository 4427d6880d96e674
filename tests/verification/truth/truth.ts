/** Computes what is true of a simulated cluster: the page's claims are held beside it. */
import { type NodeId, lastIndex, lastTerm } from "#classroom/core/raft/index.ts";
import { type Host, type World, hostOf, isCut } from "#classroom/core/simulation/index.ts";

/** Nodes that take part. */
interface Side {
  readonly nodes: ReadonlySet<NodeId>;
  /** How many more voters may fail; negative without a majority. */
  readonly spare: number;
}

export interface Truth {
  /** The running nodes that can exchange messages with this one, itself included. */
  groupOf(id: NodeId): ReadonlySet<NodeId>;
  /**
   * There are two answers, both right: the nodes that the leader reaches (or the largest group
   * without a leader), and those that reach a majority. While the members change, both are given
   * for the old and the new ones.
   */
  readonly sides: readonly Side[];
  /** Changes whenever any of the others does. */
  readonly summary: string;
  /** The nodes that this one reaches, counted among the voters that it knows. */
  sideOf(id: NodeId): Side;
  /** Running nodes that think they lead. */
  readonly claimants: readonly NodeId[];
  /** Those of them that reach a majority. */
  readonly leaders: readonly NodeId[];
}

export function truthOf(world: World): Truth {
  const groups = new Map<NodeId, ReadonlySet<NodeId>>();
  const running = world.hosts.filter(isRunning);
  for (const { id } of running) {
    const others = running.filter((other) => other.id === id || canTalk(world, id, other.id));
    groups.set(id, new Set(others.map((other) => other.id)));
  }

  const groupOf = (id: NodeId): ReadonlySet<NodeId> => groups.get(id) ?? NOBODY;
  const sideOf = (id: NodeId): Side =>
    sideAmong(hostOf(world, id)?.raft.membership.voters ?? [], groupOf(id));
  const claimants = running.filter(({ raft }) => raft.role === "leader").map(({ id }) => id);
  const leaders = claimants.filter((id) => sideOf(id).spare >= 0);
  const [leader] = leaders;

  const sides = votersInForce(world).flatMap((voters) => {
    const all = running.map(({ id }) => sideAmong(voters, groupOf(id)));
    const [largest = sideAmong(voters, NOBODY)] = all.toSorted((a, b) => b.spare - a.spare);
    const central = running.filter((_, index) => (all[index]?.spare ?? -1) >= 0);
    return [
      leader === undefined ? largest : sideAmong(voters, groupOf(leader)),
      sideAmong(voters, new Set(central.map(({ id }) => id))),
    ];
  });

  const summary = [
    claimants,
    leaders,
    ...running.map(({ id }) => sideOf(id).spare),
    ...sides.map(({ spare }) => spare),
  ].join("/");

  return { groupOf, sides, summary, sideOf, claimants, leaders };
}

const NOBODY: ReadonlySet<NodeId> = new Set();

function sideAmong(voters: readonly NodeId[], nodes: ReadonlySet<NodeId>): Side {
  const present = voters.filter((id) => nodes.has(id)).length;
  return { nodes, spare: present - Math.floor(voters.length / 2) - 1 };
}

/**
 * The voters of the most up-to-date log; those before them until that change is committed; and any
 * earlier ones while most of them have no newer.
 */
function votersInForce({ hosts }: World): readonly (readonly NodeId[])[] {
  const present = hosts.filter(({ status }) => status !== "removed");
  const holders = new Map<string, { voters: readonly NodeId[]; ids: Set<NodeId> }>();
  for (const { id, raft } of present.toSorted(byNewestLog)) {
    const { voters } = raft.membership;
    const key = voters.join();
    holders.set(key, { voters, ids: (holders.get(key)?.ids ?? new Set<NodeId>()).add(id) });
  }

  const lists = [...holders.values()].filter(({ voters }) => voters.length > 0);
  const isHeld = lists.map(({ voters, ids }) => sideAmong(voters, ids).spare >= 0);

  return lists
    .filter(
      (_, index) => index === 0 || isHeld[index] === true || (index === 1 && isHeld[0] === false),
    )
    .map(({ voters }) => voters);
}

export function byNewestLog({ raft: { log: a } }: Host, { raft: { log: b } }: Host): number {
  return lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a);
}

function isRunning({ status }: Host): boolean {
  return status === "running";
}

/** Its process has ended: its connections are closed, and its ports refuse. */
export function hasEnded({ status }: Host): boolean {
  return status === "stopped" || status === "removed";
}

/** Both run, and messages pass in that direction. */
export function canSend(world: World, from: NodeId, to: NodeId): boolean {
  const one = hostOf(world, from);
  const other = hostOf(world, to);
  if (one === undefined || other === undefined) return false;
  return isRunning(one) && isRunning(other) && !isCut(world.network, from, to);
}

/** Both run, and messages pass in both directions. */
export function canTalk(world: World, a: NodeId, b: NodeId): boolean {
  return canSend(world, a, b) && !isCut(world.network, b, a);
}
