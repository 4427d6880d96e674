/** Says why a leader committed entries, with the same wording as the replay of a write. */
import { inWords, plural } from "#viewer/core/base/index.ts";
import { commitSentence } from "#workbench/core/stream/replicated-log/index.ts";
import {
  type Membership,
  type NodeId,
  type RaftNode,
  entriesBetween,
  jointCommittedIndex,
  termAt,
  votersOf,
} from "#classroom/core/raft/index.ts";
import type { WorldFact } from "#classroom/core/simulation/index.ts";
import { entryDataText } from "./message-words.ts";

type SteppedFact = Extract<WorldFact, { type: "stepped" }>;

interface CommitWords {
  readonly text: string;
  readonly why: string;
  /** The voters whose copies the leader counted. */
  readonly holders: readonly NodeId[];
  readonly membership: Membership;
}

export function commitWords(fact: SteppedFact, leader: string): CommitWords {
  const { commitIndex: index, log, term, options } = fact.output.node;
  const membership = decidedBy(fact);
  const voters = votersOf(membership);
  const holders = voters.filter((voter) => matchOf(fact, voter) >= index);
  const copies = holders.length;

  // With a rule switched off, say only what the leader counted: the copies may not really exist.
  if (options.broken.length > 0) {
    const older = (termAt(log, index) ?? term) < term ? ", though it is from an older term" : "";
    const why = `it counted ${inWords(copies)} of ${inWords(voters.length)} ${plural(voters.length, "voter")} for that entry${older}`;
    return { text: `${leader} committed up to entry ${index}`, why, holders, membership };
  }

  const first = fact.before.commitIndex + 1;
  const { explanation } = commitSentence(index, {
    leader,
    copies,
    voters: voters.length,
    first,
  });

  const named = `${index}${contentOfCommit(fact.output.node)}`;
  const which = first < index ? `Entries ${first}–${index} are` : `Entry ${named} is`;
  const why = explanation.slice(0, -1).replace(`entry ${index}`, () => `entry ${named}`);
  return { text: `${which} committed`, why, holders, membership };
}

/**
 * Describes the last committed entry, such as " (no-op)". Its index alone is ambiguous, because
 * another leader may have added a write at the same index.
 */
function contentOfCommit({ log, commitIndex }: RaftNode): string {
  const data = entriesBetween(log, commitIndex, commitIndex)[0]?.data;
  if (data === undefined) return "";
  return ` (${data.type === "change-members" ? "membership" : entryDataText(data, String)})`;
}

/**
 * The membership whose majority decided a commit. If the members changed in this step, that is the
 * old membership, unless its majority doesn't reach the new commit index.
 */
function decidedBy(fact: SteppedFact): Membership {
  const { before, output } = fact;
  const { voters, outgoing } = before.membership;
  const decided = jointCommittedIndex(voters, outgoing, (node) => matchOf(fact, node));
  return decided >= output.node.commitIndex ? before.membership : output.node.membership;
}

/** The last entry that a node is known to have, even if the leader has just removed it. */
function matchOf({ before, input, output }: SteppedFact, node: NodeId): number {
  const known = progressIn(output.node, node) ?? progressIn(before, node) ?? 0;
  const reply = input.type === "message" ? input.message : undefined;
  if (!reply || !("success" in reply) || reply.from !== node || !reply.success) return known;
  return Math.max(known, reply.index);
}

function progressIn({ progress }: RaftNode, node: NodeId): number | undefined {
  return progress.find((member) => member.node === node)?.matchIndex;
}
