/** Decides whether the network has cut a simulated node off from the majority. */
import { type Membership, type NodeId, jointVoteResult } from "../../raft/index.ts";
import type { Host } from "../world/host.ts";
import { areLinked } from "../world/network.ts";
import { type World, hostOf } from "../world/world.ts";

/** Whether the node can reach neither a majority nor a voter that could lead one. */
export function isCutOff({ id, raft }: Host, newest: Membership, world: World): boolean {
  if (!lacksPaths(id, raft.membership, world)) return false;
  // Try the newest membership too: a node that lags may not know all the voters on its side.
  if (!lacksPaths(id, newest, world)) return false;
  if (raft.role === "leader") return true;

  // Unless one of the node's own links is cut, no voter on its side reaches more than it does.
  if (!world.network.cuts.some(({ from, to }) => from === id || to === id)) return true;
  return !newest.voters.some(
    (voter) =>
      hostOf(world, voter)?.status === "running" &&
      areLinked(world.network, id, voter) &&
      !lacksPaths(voter, newest, world),
  );
}

/** Whether the network, and not just crashes, keeps the node from reaching a majority. */
function lacksPaths(id: NodeId, { voters, outgoing }: Membership, world: World): boolean {
  const { groups, isolated, cuts } = world.network;
  if (groups.length + isolated.length + cuts.length === 0) return false;
  const runs = (voter: NodeId): boolean => hostOf(world, voter)?.status === "running";
  // Stopped voters count as unreachable only if single links are cut and a majority is running.
  // Otherwise only the network decides, so that a crash alone never makes a node "isolated".
  const isEnough = cuts.length > 0 && jointVoteResult(voters, outgoing, runs) === "won";
  const reaches = (voter: NodeId): boolean =>
    voter === id || (areLinked(world.network, id, voter) && (!isEnough || runs(voter)));
  return jointVoteResult(voters, outgoing, reaches) !== "won";
}
