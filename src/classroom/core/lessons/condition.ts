/** Conditions that a lesson's step can wait for. */
import {
  type LogIndex,
  type NodeId,
  type RaftMessage,
  type RaftRole,
  type Term,
  isJoint,
  lastIndex,
} from "../raft/index.ts";
import { type Host, type World, hostOf, seconds, storedValue } from "../simulation/index.ts";

/** `since` is the time of the step's last action, or of its start. `now` may lie between events. */
export type StepTime = Readonly<Record<"since" | "now", World["now"]>>;

export type LessonCondition = (world: World, time: StepTime) => boolean;

export function all(...of: readonly LessonCondition[]): LessonCondition {
  return (world, time) => of.every((isMet) => isMet(world, time));
}

/** Met `count` seconds after the step's last action, or after its start if it has had none. */
export function after(count: number): LessonCondition {
  return (_, { since, now }) => now - since >= seconds(count);
}

/** No client is waiting for an answer. */
export const answered: LessonCondition = ({ clients }) => clients.every(({ pending }) => !pending);

export function inFlight(kind: RaftMessage["type"]): LessonCondition {
  return ({ network }) => network.inFlight.some(({ message }) => message.type === kind);
}

/** Met when any running node has this role. */
export function someone(name: RaftRole): LessonCondition {
  return ({ hosts }) => hosts.some((host) => hasRole(host, name));
}

/** Met when all of these nodes exist and pass the test. */
function each(nodes: readonly NodeId[], test: (host: Host) => boolean): LessonCondition {
  return (world) => nodes.map((node) => hostOf(world, node)).every((host) => host && test(host));
}

/** Met when the node is running in this role, and in this term if one is given. */
export function role(node: NodeId, name: RaftRole, term?: Term): LessonCondition {
  return each([node], (host) => hasRole(host, name) && host.raft.term === (term ?? host.raft.term));
}

export function leads(node: NodeId, term?: Term): LessonCondition {
  return role(node, "leader", term);
}

export function status(node: NodeId, name: Host["status"]): LessonCondition {
  return each([node], (host) => host.status === name);
}

export function reachedTerm(node: NodeId, least: Term): LessonCondition {
  return each([node], ({ raft }) => raft.term >= least);
}

/** Met when the nodes know that all entries up to this index are committed. */
export function committed(index: LogIndex, ...nodes: readonly NodeId[]): LessonCondition {
  return each(nodes, ({ raft }) => raft.commitIndex >= index);
}

/** Met when the nodes' logs on disk reach at least this index. */
export function logEnd(least: LogIndex, ...nodes: readonly NodeId[]): LessonCondition {
  return each(nodes, ({ disk }) => lastIndex(disk) >= least);
}

/** Met when the entries on the node's disk have exactly these terms. */
export function logTerms(node: NodeId, ...terms: readonly Term[]): LessonCondition {
  const isWritten = ({ disk, raft }: Host) => disk.entries.length === raft.log.entries.length;
  return each([node], (host) => isWritten(host) && termsOf(host).join() === terms.join());
}

/** Met when each node's log has the given terms. The first list is for node 1. */
export function logs(terms: readonly (readonly Term[])[]): LessonCondition {
  return all(...terms.map((own, index) => logTerms(index + 1, ...own)));
}

export function snapshot(node: NodeId, index: LogIndex): LessonCondition {
  return each([node], ({ disk }) => disk.snapshot.index >= index);
}

export function stores(node: NodeId, key: string, value: string): LessonCondition {
  return each([node], ({ machine }) => storedValue(machine, key) === value);
}

/** Met when each of the nodes has exactly this list of voters. */
export function voters(list: readonly NodeId[], ...nodes: readonly NodeId[]): LessonCondition {
  return each(nodes, ({ raft }) => raft.membership.voters.join() === list.join());
}

export function joint(is: boolean, ...nodes: readonly NodeId[]): LessonCondition {
  return each(nodes, ({ raft }) => isJoint(raft.membership) === is);
}

/** The terms of the entries on the node's disk, in order. */
export function termsOf({ disk }: Host): readonly Term[] {
  return disk.entries.map(({ term }) => term);
}

function hasRole(host: Host, name: RaftRole): boolean {
  return host.status === "running" && host.raft.role === name;
}
