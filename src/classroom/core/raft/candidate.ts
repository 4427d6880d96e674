/** How a candidate or pre-candidate handles messages of its term (paper, section 5.2). */
import { type NodeDraft, isBroken, isEtcd } from "./draft.ts";
import { campaign, countVote } from "./election.ts";
import { followLeader } from "./follower.ts";
import { NOBODY } from "./log/types.ts";
import { type RoleMessage, type VoteReply, isForLeader, isFromLeader } from "./messages.ts";
import { broadcastAppend } from "./replication.ts";
import { becomeFollower, becomeLeader } from "./roles.ts";

export function stepCandidate(draft: NodeDraft, message: RoleMessage): void {
  const { role, term } = draft.node;
  // A candidate counts only votes, and a pre-candidate only pre-votes. Other replies are outdated.
  const awaited = role === "pre-candidate" ? "pre-vote-reply" : "request-vote-reply";
  if (message.type === awaited) {
    onVoteReply(draft, message);
  } else if (isFromLeader(message)) {
    // Another node has won this term.
    becomeFollower(draft, term, message.from);
    followLeader(draft, message);
  } else if (isForLeader(message)) {
    draft.refusal = "There is no leader: the node stands for election itself.";
  }
}

function onVoteReply(draft: NodeDraft, message: VoteReply): void {
  const { node } = draft;
  const granted = message.granted || isBroken(draft, "counts-refused-votes");
  const result = countVote(draft, message.from, granted);
  if (result === "won") {
    if (node.role === "pre-candidate" && !isBroken(draft, "pre-vote-elects")) {
      campaign(draft, "election");
    } else {
      becomeLeader(draft);
      broadcastAppend(draft);
    }
  } else if (result === "lost" && isEtcd(draft)) {
    // Only etcd gives up here. By the paper a candidate waits for its timer or a leader (5.2).
    becomeFollower(draft, node.term, NOBODY);
  }
}
