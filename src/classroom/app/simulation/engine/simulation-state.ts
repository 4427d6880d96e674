/** The true state of a world, as the panels and the picture show it. */
import {
  type NodeId,
  type RaftMessage,
  type RaftNode,
  entriesBetween,
  hasLearner,
  isVoter,
  lastIndex,
  quorumSize,
  mayStand,
  termAt,
} from "#classroom/core/raft/index.ts";
import {
  type Host,
  type NetworkPacket,
  type World,
  clientRequestsOf,
  heldLog,
  leaderOf,
  nameOfHost,
  wasCommitted,
} from "#classroom/core/simulation/index.ts";
import type {
  ElectionTimer,
  SimulatedEntry,
  SimulatedMessage,
  SimulatedNode,
  SimulationState,
  UnsentMessage,
  VoteCount,
} from "../../simulation-view.ts";
import { instantOf } from "../simulation-time.ts";
import { changeSign, entryDataText } from "./message-words.ts";

const MAX_MESSAGES = 500;
/**
 * Clusters with more nodes than this send shorter logs to the page, since nobody reads them all.
 */
const LARGE_CLUSTER = 15;
const MAX_LOG_ENTRIES = 200;
const MAX_LOG_ENTRIES_IN_LARGE = 20;

export function simulationState(world: World): SimulationState {
  const { setup, hosts, network, now, autopilot } = world;
  const maxEntries = hosts.length > LARGE_CLUSTER ? MAX_LOG_ENTRIES_IN_LARGE : MAX_LOG_ENTRIES;
  const terms = expectedTerms(world);

  return {
    at: instantOf(now),
    setup,
    nodes: hosts.map((host) => simulatedNode(host, world, terms, maxEntries)),
    inFlight: network.inFlight.slice(-MAX_MESSAGES).toReversed().map(simulatedMessage),
    unsent: hosts.flatMap(waitingMessages).slice(0, MAX_MESSAGES).map(unsentMessage),
    groups: network.groups,
    isolated: network.isolated,
    cuts: network.cuts,
    network: { latency: network.latency, jitter: network.jitter, loss: network.loss },
    brokenRules: setup.broken,
    autopilot: autopilot !== undefined,
    requests: clientRequestsOf(world).map(({ node, request }) => ({ node, request })),
  };
}

function simulatedMessage({ id, message, sentAt, arrivesAt }: NetworkPacket): SimulatedMessage {
  const { from, to, kind, body } = unsentMessage(message);
  return { id, from, to, kind, sentAt: instantOf(sentAt), arrivesAt: instantOf(arrivesAt), body };
}

function unsentMessage(message: RaftMessage): UnsentMessage {
  return { from: uuidOf(message.from), to: uuidOf(message.to), kind: message.type, body: message };
}

function waitingMessages({ status, pendingWrite }: Host): readonly RaftMessage[] {
  return status === "running" ? (pendingWrite?.messages ?? []) : [];
}

/** The true state of a node, as the page shows it. */
function simulatedNode(
  host: Host,
  world: World,
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): SimulatedNode {
  const { id, name, status, raft, machine, clockSpeed, wiped } = host;
  const isThere = world.hosts.some((other) => other.id === raft.vote);

  return {
    id,
    uuid: uuidOf(id),
    name,
    status,
    role: raft.role,
    term: raft.term,
    votedFor: isThere ? uuidOf(raft.vote) : undefined,
    timer: timerOf(host, world),
    ballot: votesOf(host),
    commitIndex: raft.commitIndex,
    applied: machine.applied,
    snapshotIndex: heldLog(host).snapshot.index,
    log: logOf(host, world, expectedTerm, maxEntries),
    followers:
      raft.role === "leader" && status === "running"
        ? raft.progress
            .filter(({ node }) => node !== id)
            .map(({ node, matchIndex, nextIndex }) => ({
              uuid: uuidOf(node),
              matchIndex,
              nextIndex,
            }))
        : [],
    isVoter: isVoter(raft.membership, id),
    isLearner: hasLearner(raft.membership, id),
    members: { voters: raft.membership.voters, outgoing: raft.membership.outgoing },
    keys: status === "stopped" ? [] : machine.values,
    clockSpeed,
    wiped,
  };
}

/** The uuid of a simulated node. It must match the one that `defaultIdentity` gives. */
export function uuidOf(id: NodeId): string {
  return `node-${id}`;
}

function timerOf(
  { status, raft, tickedAt, tickLength }: Host,
  { now }: World,
): ElectionTimer | undefined {
  const isWaiting = status === "running" && raft.role !== "leader";
  if (!isWaiting || !mayStand(raft)) return undefined;
  const { electionElapsed, electionTimeout } = raft;
  // A held timer is drawn full.
  const startedAt =
    raft.options.holdsTimer === true ? now : tickedAt - electionElapsed * tickLength;
  const expiresAt = startedAt + electionTimeout * tickLength;
  return { startedAt: instantOf(startedAt), expiresAt: instantOf(expiresAt) };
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
    needed: quorumSize(raft.membership.voters.length),
  };
}

function logOf(
  host: Host,
  world: World,
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): readonly SimulatedEntry[] {
  const { raft } = host;
  const log = heldLog(host);
  const last = lastIndex(log);
  const name = (id: NodeId): string => nameOfHost(world, id);

  return entriesBetween(log, last - maxEntries + 1, last).map((entry) => {
    const isInMemory = termAt(raft.log, entry.index) === entry.term;
    const good = expectedTerm(entry.index);

    return {
      index: entry.index,
      term: entry.term,
      text: entryDataText(entry.data, name),
      ...(entry.data.type === "change-members" && {
        changeSign: changeSign(entry.data.change, name),
      }),
      committed: (isInMemory && entry.index <= raft.commitIndex) || wasCommitted(world, entry),
      conflicting: good !== undefined && good !== entry.term,
    };
  });
}

/** The expected term at an index; undefined when nothing is decided. */
type ExpectedTerm = (index: number) => number | undefined;

/** Which term an entry should have: that of the committed entry, or else of the leader's. */
function expectedTerms(world: World): ExpectedTerm {
  let committed: RaftNode | undefined;
  for (const { status, raft } of world.hosts) {
    if (status === "running" && raft.commitIndex > (committed?.commitIndex ?? 0)) committed = raft;
  }
  const leader = leaderOf(world)?.raft;
  return (index) => {
    const node = index <= (committed?.commitIndex ?? 0) ? committed : leader;
    return node && termAt(node.log, index);
  };
}
