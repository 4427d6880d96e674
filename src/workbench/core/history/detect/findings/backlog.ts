/** The third question of the health rule: has any entry waited 5 s to be committed? */
import { changeBy } from "../../../problems/index.ts";
import {
  type MessageTime,
  REPLICATION_TIMEOUT_MS,
  elapsed,
} from "../../../stream/failure-detector/index.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import { type Judgement, type Scan, PROVEN, UNCHECKED, newestOf } from "./judgement.ts";

/**
 * Judges whether the leader commits its entries in time. `ableSince` is since when it has had a
 * majority; it is not blamed for the time that entries waited before that.
 */
export function judgeBacklog({ ledger, leader, now }: Scan, ableSince: MessageTime): Judgement {
  const committed = ledger.commits.newest;
  const heldAt = ledger.commitHeldAt(leader, now);
  const { leaderEnd } = ledger;
  if (committed === undefined) return UNCHECKED;
  if (heldAt === undefined || leaderEnd === undefined) return UNCHECKED;

  // A commit beyond the leader's log may be of another history, so it doesn't prove a recovery.
  const isBeyond = committed.index > leaderEnd;
  const waiting = ledger.oldestWaiting(isBeyond ? leader.raft?.commitIndex : committed.index);
  if (waiting === undefined || elapsed(waiting.time, now) < REPLICATION_TIMEOUT_MS) return PROVEN;

  const since = newestOf(waiting.time, ableSince, ledger.ownEntrySince);
  if (isBeyond || elapsed(since, heldAt) < REPLICATION_TIMEOUT_MS) {
    const isOldNews = elapsed(heldAt, now) >= REPLICATION_TIMEOUT_MS;
    return isOldNews ? UNCHECKED : { doubt: { reason: "backlog", member: leader.uuid } };
  }

  const stillSince = newestOf(since, committed.time);
  const standsStill = elapsed(stillSince, heldAt) >= REPLICATION_TIMEOUT_MS;
  const from = (standsStill ? stillSince : since).at;
  // The entry may have waited since before this leader had its majority.
  const isExact = from === waiting.time.at || from === committed.time.at;

  return {
    finding: {
      ...FINDING_DEFAULTS,
      kind: "no-commit",
      members: [],
      others: [leader.uuid],
      amount: leaderEnd - committed.index,
      evidence: [{ text: `lastLogIndex: ${leaderEnd}, commitIndex: ${committed.index}` }],
      from,
      began: changeBy(from, isExact),
      // While the commit index creeps on, writes are slow but don't fail.
      ...(!standsStill && { detail: "slow", effect: "risk" }),
    },
  };
}
