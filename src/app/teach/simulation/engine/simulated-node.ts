/** The true state of a node, as the page shows it. */
import { instant } from "../../../../core/base/index.ts";
import {
  NOBODY,
  type NodeId,
  entriesBetween,
  isLearner,
  isVoter,
  lastIndex,
  majorityOf,
  ticksUntilDue,
} from "../../../../core/teach/raft/index.ts";
import { type Host, inMilliseconds } from "../../../../core/teach/simulation/index.ts";
import type {
  ElectionTimer,
  SimulatedEntry,
  SimulatedNode,
  VoteCount,
} from "../../simulation-view.ts";
import { entryText } from "./entry-text.ts";
import type { ExpectedTerm } from "./expected-terms.ts";

export function simulatedNode(
  host: Host,
  hosts: readonly Host[],
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): SimulatedNode {
  const { id, name, status, raft, machine, clockSpeed, wiped } = host;
  const isThere = hosts.some((other) => other.id === raft.vote);
  return {
    id,
    uuid: uuidOf(id),
    name,
    status,
    role: raft.role,
    term: raft.term,
    votedFor: raft.vote === NOBODY || !isThere ? undefined : uuidOf(raft.vote),
    timer: timerOf(host),
    ballot: votesOf(host),
    commitIndex: raft.commitIndex,
    applied: machine.applied,
    snapshotIndex: raft.log.snapshot.index,
    log: logOf(host, expectedTerm, maxEntries),
    followers:
      raft.role === "leader" && status === "running"
        ? raft.progress
            .filter(({ node }) => node !== id)
            .map(({ node, matchIndex, nextIndex, state }) => ({
              uuid: uuidOf(node),
              matchIndex,
              nextIndex,
              state,
            }))
        : [],
    isVoter: isVoter(raft.membership, id),
    isLearner: isLearner(raft.membership, id),
    members: { voters: raft.membership.voters, outgoing: raft.membership.outgoing },
    keys: machine.values,
    clockSpeed,
    wiped,
  };
}

/** The same uuid as in `defaultIdentity`. */
export function uuidOf(id: NodeId): string {
  return `node-${id}`;
}

function timerOf({ status, raft, tickedAt, tickLength }: Host): ElectionTimer | undefined {
  const isWaiting = status === "running" && raft.role !== "leader";
  if (!isWaiting || !Number.isFinite(ticksUntilDue(raft))) return undefined;
  const { electionElapsed, electionTimeout } = raft;
  const startedAt = tickedAt - electionElapsed * tickLength;
  return {
    startedAt: instant(inMilliseconds(startedAt)),
    expiresAt: instant(inMilliseconds(startedAt + electionTimeout * tickLength)),
  };
}

function votesOf({ status, raft }: Host): VoteCount | undefined {
  const isCandidate = raft.role === "candidate" || raft.role === "pre-candidate";
  if (!isCandidate || status !== "running") return undefined;
  const of = (granted: boolean): readonly string[] =>
    raft.votes.filter((vote) => vote.granted === granted).map(({ node }) => uuidOf(node));
  const granted = new Set([uuidOf(raft.id), ...of(true)]);
  return {
    granted: [...granted],
    refused: of(false),
    needed: majorityOf(raft.membership.voters.length),
  };
}

function logOf(
  { raft }: Host,
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): readonly SimulatedEntry[] {
  const last = lastIndex(raft.log);
  return entriesBetween(raft.log, last - maxEntries + 1, last).map((entry) => {
    const good = expectedTerm(entry.index);
    return {
      index: entry.index,
      term: entry.term,
      text: entryText(entry),
      committed: entry.index <= raft.commitIndex,
      conflicting: good !== undefined && good !== entry.term,
    };
  });
}
