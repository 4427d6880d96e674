/** Sums up a simulated cluster's current state in a sentence: who leads, or why nobody does. */
import { listOf, inWords } from "#viewer/core/base/index.ts";
import { quorumSize } from "#classroom/core/raft/index.ts";
import { type SimulatedNode, type SimulationState, reaches } from "../../simulation-view.ts";
import { isRunningLeader, newestLeader } from "../targets.ts";

interface ClusterSummary {
  readonly kind: "calm" | "waiting" | "trouble";
  readonly what: string;
  readonly why: string;
  /** A short form of the summary, to append to the sentence about an event. */
  readonly brief: string;
}

const runs = ({ status }: SimulatedNode): boolean => status === "running";

/** The running voters that `node` can exchange messages with, including itself. */
function reachedBy(state: SimulationState, node: SimulatedNode): readonly SimulatedNode[] {
  const { voters = [], outgoing = [] } = node.members ?? {};
  return state.nodes.filter(
    (other) =>
      (voters.includes(other.id) || outgoing.includes(other.id)) &&
      runs(other) &&
      (other === node || (reaches(state, node, other) && reaches(state, other, node))),
  );
}

/**
 * Chooses "gets replies from" if only a sender's replies are cut off, since "reaches" would be
 * wrong.
 */
function contactVerb(state: SimulationState, ...senders: readonly SimulatedNode[]): string {
  const losesReplies = (node: SimulatedNode): boolean =>
    state.nodes.some((other) => reaches(state, node, other) && !reaches(state, other, node));
  return senders.some(losesReplies) ? "gets replies from" : "reaches";
}

function areMajority(some: readonly SimulatedNode[], { members }: SimulatedNode): boolean {
  const agree = (list: readonly number[] = []): boolean =>
    some.filter(({ id }) => list.includes(id)).length >= quorumSize(list.length);
  return agree(members?.voters) && (members?.outgoing.length === 0 || agree(members?.outgoing));
}

export function reachesMajority(state: SimulationState, node: SimulatedNode): boolean {
  return areMajority(reachedBy(state, node), node);
}

/** Why a server has no majority. */
export function whyNoMajority(state: SimulationState, node: SimulatedNode): string {
  const { voters = [], outgoing = [] } = node.members ?? {};
  if (outgoing.length > 0) return "it needs majorities of the old and the new members";

  const running = state.nodes.filter((other) => runs(other) && voters.includes(other.id)).length;
  const needed = quorumSize(voters.length);
  if (running < needed) {
    const verb = running === 1 ? "is" : "are";
    return `only ${inWords(running)} of ${inWords(voters.length)} servers ${verb} running`;
  }

  const others = reachedBy(state, node).flatMap((other) => (other === node ? [] : [other.name]));
  const few = others.length > 1 ? `${inWords(others.length)} others` : listOf(others);
  const whom = others.length === 0 ? "nobody" : `only ${few}`;
  return `it ${contactVerb(state, node)} ${whom}, and a majority takes ${inWords(needed)}`;
}

function trouble(what: string, why: string, brief = what): ClusterSummary {
  return { kind: "trouble", what, why, brief };
}

export function summarizeCluster(state: SimulationState): ClusterSummary {
  const [leader, older] = state.nodes.filter(isRunningLeader).toSorted((a, b) => b.term - a.term);
  if (leader === undefined) return withoutLeader(state);

  const { name, term } = leader;
  if (older !== undefined) {
    const why = `${older.name} has not heard of term ${term}`;
    const both = `${older.name} and ${name} both lead`;
    return trouble(both, older.term < term ? why : `both won term ${term}`);
  }

  const leads = `${name} leads term ${term}`;
  if (!reachesMajority(state, leader)) {
    const brief = `${leads}, but ${contactVerb(state, leader)} no majority`;
    return trouble(`${leads}, but cannot commit`, whyNoMajority(state, leader), brief);
  }

  const newest = Math.max(...reachedBy(state, leader).map((node) => node.term));
  if (newest > term) {
    const unheard = `has not heard of term ${newest}`;
    return trouble(`${name} still leads term ${term}`, `it ${unheard}`, `${name} ${unheard} yet`);
  }

  const known = Math.max(...state.nodes.map(({ commitIndex }) => commitIndex));
  const old = leader.log.find((entry) => entry.index === known + 1 && entry.term < term);
  const holders = state.nodes.filter(({ log }) =>
    log.some((entry) => entry.index === old?.index && entry.term === old.term),
  );
  if (old !== undefined && areMajority(holders, leader)) {
    // A given entry may have been committed before the run began.
    const isGiven = state.setup.logs?.some((log) => log[old.index - 1] === old.term) === true;
    if (isGiven || old.committed) {
      const unsure = `${name} cannot tell whether entry ${old.index} is committed`;
      return trouble(unsure, "it counts copies only for entries from its own term", leads);
    }
    const what = `Entry ${old.index} is on ${inWords(holders.length)} servers but not committed`;
    return trouble(what, `${name} counts copies only for entries from its own term`, leads);
  }

  const count = reachedBy(state, leader).length;
  const all = leader.members?.voters.length ?? 0;
  const whom = count >= all ? "every server" : `${inWords(count)} of ${inWords(all)} servers`;
  const why = `it ${contactVerb(state, leader)} ${whom}${count >= all ? "" : ", counting itself"}`;
  if (hasChangedMembers(state) && leader.members?.outgoing.length === 0) {
    const majority = `a majority now takes ${inWords(quorumSize(all))} of ${inWords(all)}`;
    const reached = `it ${contactVerb(state, leader)} ${count >= all ? "every voter" : inWords(count)}`;
    return {
      kind: "calm",
      what: leads,
      why: `${majority}, and ${reached}`,
      brief: `${name} leads, and ${majority}`,
    };
  }

  return { kind: "calm", what: leads, why, brief: `${leads} and reaches a majority` };
}

/** Whether the newest leader has other voters than those with which the run began. */
export function hasChangedMembers(state: SimulationState): boolean {
  const voters = newestLeader(state)?.members?.voters;
  const first = state.nodes.slice(0, state.setup.voters).map(({ id }) => id);
  return voters !== undefined && voters.join() !== first.join();
}

function withoutLeader(state: SimulationState): ClusterSummary {
  const running = state.nodes.filter((node) => runs(node) && node.isVoter);
  const [first] = running;
  if (first === undefined) return trouble("No server leads", "no voter runs", "no voter runs");

  const hopeful = running.filter((node) => reachesMajority(state, node));
  const [candidate] = (hopeful.length > 0 ? hopeful : running)
    .filter(({ ballot }) => ballot !== undefined)
    .toSorted((a, b) => b.term - a.term);
  if (hopeful.length === 0) {
    const node = candidate ?? first;
    const brief = `no server ${contactVerb(state, ...running)} a majority`;
    return trouble(`${node.name} cannot win`, whyNoMajority(state, node), brief);
  }

  if (candidate?.ballot === undefined) {
    const why =
      state.setup.holdsTimers === true
        ? "the election timers are held until you time a server out"
        : "the followers wait until an election timer runs out";
    return { kind: "waiting", what: "No server leads", why, brief: "no server leads yet" };
  }

  const { granted, needed } = candidate.ballot;
  const why = `it has ${inWords(granted.length)}, and a majority takes ${inWords(needed)}`;
  return trouble(`${candidate.name} asks for votes`, why);
}
