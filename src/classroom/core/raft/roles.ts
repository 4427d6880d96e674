/** The four roles, and how a node changes between them (paper, Figure 4). */

import { nextRandom } from "#viewer/core/base/index.ts";
import { type NodeDraft, isBroken, isEtcd } from "./draft.ts";
import { lastIndex } from "./log/log.ts";
import { allMembersOf } from "./membership.ts";
import { becomeReplicate, newProgress } from "./progress.ts";
import { appendOwn } from "./replication.ts";
import { NOBODY, type NodeId, type Term } from "./log/types.ts";

export function becomeFollower(draft: NodeDraft, term: Term, leader: NodeId): void {
  const { node } = draft;
  // By Figure 2, a higher term alone does not restart the election timer. In etcd it does.
  const isTimerKept = node.role !== "leader" && leader === NOBODY && !isEtcd(draft);
  reset(draft, term);
  if (!isTimerKept) restartElectionTimer(draft);
  node.leader = leader;
  node.role = "follower";
}

/** Asks whether an election could be won. Term and vote stay the same (dissertation, 9.6). */
export function becomePreCandidate(draft: NodeDraft): void {
  const { node } = draft;
  if (!isEtcd(draft)) restartElectionTimer(draft);
  node.votes = [];
  node.leader = NOBODY;
  node.role = "pre-candidate";
}

/** The node enters `term` and votes for itself. The term is new, unless a rule is switched off. */
export function becomeCandidate(draft: NodeDraft, term: Term): void {
  const { node } = draft;
  reset(draft, term);
  restartElectionTimer(draft);
  node.vote = node.id;
  node.role = "candidate";
}

/** Initially a leader assumes that all logs end where its own ends (paper, section 5.3). */
export function becomeLeader(draft: NodeDraft): void {
  const { node } = draft;
  reset(draft, node.term);
  restartElectionTimer(draft);
  node.leader = node.id;
  node.role = "leader";
  if (node.options.readOnly === "timed-lease") node.lease = { now: 0, answered: {} };
  const last = lastIndex(node.log);

  node.progress = allMembersOf(node.membership).map((member) => {
    const progress = newProgress(member, last + 1, false);
    return member === node.id ? becomeReplicate({ ...progress, matchIndex: last }) : progress;
  });

  // Block membership changes until the inherited log is applied. By the paper's rules, also wait
  // for this term's first entry, because other logs may hold an uncommitted change.
  const lastPending = isEtcd(draft) ? last : last + 1;
  node.pendingChangeIndex = isBroken(draft, "changes-before-own-entry") ? 0 : lastPending;

  // Open the term with a no-op, so that older entries can be committed with it (paper, section 8).
  appendOwn(draft, { type: "no-op" });
}

/** Random timeouts make it unlikely that two candidates start at once (paper, section 5.2). */
export function restartElectionTimer(draft: NodeDraft): void {
  const { node } = draft;
  const { electionTicks } = node.options;
  const [random, value] = nextRandom(node.random);
  node.random = random;
  node.electionElapsed = 0;
  node.electionTimeout = electionTicks + (value % electionTicks);
  if (isBroken(draft, "fixed-timeouts")) node.electionTimeout = electionTicks;
}

/** Clears the state that no change of role keeps. `earlyReads` is deliberately left alone. */
function reset(draft: NodeDraft, term: Term): void {
  const { node } = draft;
  if (node.term !== term) {
    node.term = term;
    node.vote = NOBODY;
  }

  node.leader = NOBODY;
  node.heartbeatElapsed = 0;
  node.transferee = NOBODY;
  if (!isBroken(draft, "keeps-votes")) node.votes = [];
  node.progress = [];
  node.pendingChangeIndex = 0;
  node.pendingReads = [];
  node.lease = undefined;
}
