/** How a candidate or pre-candidate handles messages of its term (paper, section 5.2). */

import { type NodeDraft, isBroken, isEtcd } from "../draft.ts";
import { campaign, countVote } from "../election.ts";
import { followLeader } from "./follower.ts";
import type { RoleMessage, VoteReply } from "../messages.ts";
import { broadcastAppend } from "../replication.ts";
import { becomeFollower, becomeLeader } from "./roles.ts";
import { NOBODY } from "../types.ts";

export function stepCandidate(draft: NodeDraft, message: RoleMessage): void {
  switch (message.type) {
    case "append-entries":
    case "heartbeat":
    case "install-snapshot":
      // Another node has won this term.
      becomeFollower(draft, draft.node.term, message.from);
      followLeader(draft, message);
      return;
    case "request-vote-reply":
    case "pre-vote-reply":
      // A reply to another kind of candidacy is outdated.
      if ((message.type === "pre-vote-reply") === (draft.node.role === "pre-candidate")) {
        count(draft, message);
      }
      return;
    case "write-request":
    case "read-index":
    case "transfer-leadership":
      draft.refusal = "There is no leader: the node stands for election itself.";
      return;
    case "timeout-now":
      // It is a candidate already.
      return;
    case "append-entries-reply":
    case "heartbeat-reply":
    case "read-index-reply":
      return;
  }
}

function count(draft: NodeDraft, message: VoteReply): void {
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
    // By the paper it remains a candidate until its timer runs out or another leads (section 5.2).
    becomeFollower(draft, node.term, NOBODY);
  }
}
