/**
 * Recognises the moment after which no candidate of a term can win. A candidate asks only once, so
 * it can still get only the votes for which its request is on the way.
 */
import { inWords } from "#viewer/core/base/index.ts";
import {
  NOBODY,
  type NodeId,
  type RaftMessage,
  type RaftNode,
  type Term,
  isJoint,
  quorumSize,
} from "#classroom/core/raft/index.ts";
import { type World, type WorldFact, isCut, nameOfHost } from "#classroom/core/simulation/index.ts";

/** The servers' states at one moment, and the messages that have yet to be handled. */
interface Poll {
  readonly nodes: readonly RaftNode[];
  readonly underWay: readonly RaftMessage[];
}

export function splitVoteWords(fact: WorldFact, world: World) {
  const request = endedRequest(fact);
  if (request === undefined || world.setup.broken.length > 0) return undefined;

  const { term } = request;
  const now = pollOf(world);
  const split = splitIn(now, term, world);
  if (split === undefined) return undefined;

  const before = {
    nodes: now.nodes.map((node) =>
      fact.type === "stepped" && fact.host === node.id ? fact.before : node,
    ),
    underWay: [...now.underWay, request],
  };
  if (splitIn(before, term, world) !== undefined) return undefined;

  const names = split.rivals.map(({ id }) => nameOfHost(world, id));
  const nobody = names.length === 2 ? `neither ${names.join(" nor ")}` : "no candidate";
  const why = `${nobody} could get the ${inWords(split.needed)} votes needed`;
  return { kind: "split", term, text: `The vote in term ${term} was split`, why } as const;
}

/** The request for a vote that was just handled, or lost on its way. */
function endedRequest(fact: WorldFact): RaftMessage | undefined {
  let message: RaftMessage | undefined;
  if (fact.type === "stepped" && fact.input.type === "message") {
    message = fact.input.message;
  }
  // When a request is lost at once, the candidate has not sent all the others yet.
  else if (fact.type === "lost" && fact.packet.sentAt < fact.at) {
    message = fact.packet.message;
  }
  return message?.type === "request-vote" ? message : undefined;
}

function pollOf({ hosts, network }: World): Poll {
  const waiting = hosts.flatMap(({ inbox, pendingWrite }) => [
    ...inbox.flatMap((input) => (input.type === "message" ? [input.message] : [])),
    ...(pendingWrite?.messages ?? []),
  ]);
  return {
    nodes: hosts.map(({ raft }) => raft),
    underWay: [...network.inFlight.map(({ message }) => message), ...waiting],
  };
}

/** The term's candidates, if a majority that could have agreed has voted, and yet none can win. */
function splitIn({ nodes, underWay }: Poll, term: Term, { network }: World) {
  const voteOf = (node: RaftNode): NodeId => (node.term === term ? node.vote : NOBODY);
  const rivals = nodes.filter(({ id }) => nodes.some((node) => voteOf(node) === id));
  const ids = rivals[0]?.membership.voters ?? [];
  if (
    rivals.some(({ membership }) => isJoint(membership) || membership.voters.join() !== ids.join())
  ) {
    return undefined;
  }

  const voters = nodes.filter(({ id }) => ids.includes(id));
  const needed = quorumSize(ids.length);
  const isMajority = (counts: (voter: RaftNode) => boolean): boolean =>
    voters.filter(counts).length >= needed;

  const isAsking = (from: NodeId, to?: NodeId): boolean =>
    underWay.some(
      (sent) =>
        sent.type === "request-vote" &&
        sent.term === term &&
        sent.from === from &&
        (to === undefined || sent.to === to),
    );

  // A server in a later term has forgotten its vote, which may have gone to anybody.
  const canWin = ({ id }: RaftNode): boolean =>
    isMajority(
      (voter) =>
        voter.term > term ||
        voteOf(voter) === id ||
        (voteOf(voter) === NOBODY && isAsking(id, voter.id)),
    );

  const reachesMajority = ({ id }: RaftNode): boolean =>
    isMajority(
      (voter) => voteOf(voter) !== NOBODY && (voter.id === id || !isCut(network, id, voter.id)),
    );

  // Wait until one candidate has asked everybody, so that its refusals come before this news.
  const hasAskedAll = rivals.some(({ id }) => !isAsking(id));
  return hasAskedAll && rivals.some(reachesMajority) && !rivals.some(canWin)
    ? { rivals, needed }
    : undefined;
}
