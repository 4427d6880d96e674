/** The handlers of Figures 2 and 13 for the log, worked out from a server's state before the step. */
import { lastIndex, termAt } from "../raft/index.ts";
import { type MessageWith, indexAndTerm, voteText } from "./outcome.ts";
import { RULES, compared, entryRange, equated } from "./rules.text.ts";
import { checkReplyTerm, checkRequestTerm, isLoneVoter, tryCommit } from "./shared-rules.ts";
import type { Walk } from "./walk.ts";

/** The figure doesn't say when entries are sent, so `sent` is the simulator's count of requests. */
export function onWrite(walk: Walk, sent: number): void {
  const { role, log, term } = walk.before;
  const index = lastIndex(log) + 1;
  const lastEntry = indexAndTerm(index, term);
  const followers = walk.expected.nextIndex.size;
  walk.check(RULES.leads, role === "leader", `it is a ${role}`);
  walk.lookAt(index);
  walk.act(RULES.appendOwn, true, `entry ${lastEntry}`, { lastEntry });
  const rest = sent < followers ? "; the rest must wait" : "";
  walk.act(RULES.replicate, followers > 0, `now to ${sent} of ${followers} followers${rest}`);
  if (role === "leader" && isLoneVoter(walk.before)) tryCommit(walk, index, index);
}

export function onAppendEntries(walk: Walk, request: MessageWith<"prevLogTerm">): void {
  const { log, commitIndex } = walk.before;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const last = lastIndex(log);
  checkRequestTerm(walk, request);
  followSender(walk);

  walk.lookAt(prevLogIndex);
  walk.check(RULES.hasPrevious, last >= prevLogIndex, compared(last, prevLogIndex));
  const own = termAt(log, prevLogIndex);
  const terms = own === undefined ? "in the snapshot" : equated(own, prevLogTerm);
  const agrees = own === undefined || own === prevLogTerm;
  walk.check(RULES.previousAgrees, agrees, `index ${prevLogIndex}: ${terms}`);

  const firstNew =
    entries.find(({ index, term }) => index > log.snapshot.index && termAt(log, index) !== term)
      ?.index ?? Infinity;
  const end = prevLogIndex + entries.length;
  const rival = entries.find(({ index }) => index === firstNew && index <= last);
  if (rival !== undefined) {
    const conflict = `index ${firstNew}: ${equated(termAt(log, firstNew) ?? 0, rival.term)}`;
    walk.act(RULES.cut, true, `${conflict}; deletes ${entryRange(firstNew, last)}`);
  } else if (firstNew > end && (entries.length > 0 || last > end)) {
    // A late or repeated request brings nothing new, and must not shorten the log.
    walk.skip(RULES.cut, `no conflict: the log still ends at ${last}`);
  } else {
    walk.skip(RULES.cut, "");
  }

  const lastEntry = indexAndTerm(end, entries.at(-1)?.term ?? 0);
  walk.act(RULES.add, firstNew <= end, entryRange(firstNew, end), { lastEntry });

  const to = Math.min(leaderCommit, end);
  const minimum = `min(leaderCommit ${leaderCommit}, request’s last index ${end})`;
  if (leaderCommit > commitIndex && to <= commitIndex) {
    walk.skip(RULES.followCommit, `stays ${commitIndex}, as ${minimum} = ${to}`);
  } else {
    const values = `${commitIndex} → ${to} = ${minimum}`;
    walk.act(RULES.followCommit, to > commitIndex, values, { commitIndex: to });
  }

  walk.expected.reply = !walk.hasFailed;
}

/** `nextAfter` is the simulator's nextIndex after the step, which may differ from the figure's. */
export function onAppendReply(
  walk: Walk,
  reply: MessageWith<"success">,
  nextAfter: number | undefined,
): void {
  const { nextIndex, matchIndex } = walk.expected;
  const { from, success, index } = reply;
  const next = nextIndex.get(from) ?? 1;
  const match = matchIndex.get(from) ?? 0;
  checkReplyTerm(walk, reply, "leader");
  walk.lookAt(index);

  // No log is inconsistent at index 0, so such a refusal was for the request's term.
  const isForTerm = !success && index === 0;
  walk.check(RULES.success, success, isForTerm ? "false, for an old term" : `${success}`);
  const now = nextAfter ?? next - 1;
  const change = now === next ? `nextIndex stays ${next}` : `nextIndex ${next} → ${now}`;
  walk.otherwise(RULES.retry, !isForTerm && next > 1, now < next ? "done" : "idle", change, {
    nextIndex: new Map(nextIndex).set(from, next - 1),
  });
  const newMatch = Math.max(match, index);

  // With etcd's RPCs, a follower may reply with its commit index instead.
  const source = walk.before.options.rules === "paper" ? "request’s last index" : "reply’s index";
  if (index > match || index >= next) {
    const values = `${source} ${index}: matchIndex → ${newMatch}, nextIndex → ${newMatch + 1}`;
    walk.act(RULES.match, true, values, {
      matchIndex: new Map(matchIndex).set(from, newMatch),
      nextIndex: new Map(nextIndex).set(from, newMatch + 1),
    });
  } else {
    walk.skip(RULES.match, `${source} ${index}: matchIndex stays ${match}`);
  }

  tryCommit(walk, newMatch);
}

export function onInstallSnapshot(walk: Walk, request: MessageWith<"snapshot">): void {
  const { log, commitIndex } = walk.before;
  const { index, term } = request.snapshot;
  checkRequestTerm(walk, request);
  walk.expected.reply = !walk.hasFailed;
  followSender(walk);
  walk.lookAt(index);
  walk.check(RULES.snapshotIsNew, index > log.snapshot.index, compared(index, log.snapshot.index));
  const lastEntry = indexAndTerm(index, term);
  const hasEntry = termAt(log, index) === term;

  walk.act(RULES.keepTail, hasEntry, `it has entry ${lastEntry}`, {
    lastIncludedIndex: index,
    commitIndex: Math.max(commitIndex, index),
  });

  walk.act(RULES.replaceLog, !hasEntry, `it had no entry ${lastEntry}`, {
    lastIncludedIndex: index,
    commitIndex: index,
    lastEntry,
  });
}

/** A candidate that yields to the leader of its own term keeps its vote. */
function followSender(walk: Walk): void {
  const { role, votedFor } = walk.expected;
  const values =
    role === "follower" ? "" : `was a ${role}; votedFor stays ${voteText(votedFor, walk.name)}`;
  walk.act(RULES.follow, true, values, { role: "follower", timer: "restarted" });
}
