/**
 * Decides who leads where no terms say so. An exporter may list a dead leader for good, and may
 * report any part of the traffic. So:
 *
 * 1. Without calls, the list is believed.
 * 2. Of the listed leaders, those lead that are heard calling. One that only turns to its rival
 *    follows it, and one that sends nothing is silent.
 * 3. A leader's silence counts only against another's calls, a win or a campaign. A stream that
 *    intervals accuses nobody. A campaign may be harmless, so it only puts the leader in doubt.
 *
 * `losses.ts` then says when the leader was lost.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import type { Contact } from "./contact-table.ts";
import { type Evidence, type Verdict, wasHeard } from "./evidence.ts";
import { EVIDENCE_MS } from "./interval-estimator.ts";
import { LEADER_SILENCE, findLastCall, silenceLimit, stateOfCalls } from "./last-call.ts";
import { type Pair, hasKeptCalling, hasRivalMajority, silenceBeside } from "./rivals.ts";

/** Judges a listed leader as another member wins: it is silent if its calls had stopped. */
export function judgeAtWin(
  node: ClusterNode,
  own: Contact,
  evidence: Evidence,
): Verdict | undefined {
  const { at, earliest } = evidence;
  const { aliveAt = at, calls } = own;
  if (calls === undefined || aliveAt - calls.until > calls.expectedIntervalMs) return undefined;
  if (stateOfCalls(calls, earliest) !== "stopped") return undefined;
  return { kind: "silent", since: findLastCall(node, evidence) === undefined ? at : aliveAt };
}

/** Judges a listed leader beside a rival that calls. */
export function judgeListed(pair: Pair, evidence: Evidence): Verdict | undefined {
  const { own, other, rival } = pair;
  // Of two leaders in one list, either may be the newer. The calls of a newer one may be out of sight.
  const isRivalNewer = (rival.claimedAt ?? -Infinity) >= (own.claimedAt ?? -Infinity);
  if (own.calls === undefined && !isRivalNewer) return undefined;

  const yieldsAtOnce = isOnlyInList(own) && hasTakenOver(rival);
  const turnsToRival = own.addressed === other.uuid;
  if (turnsToRival && (yieldsAtOnce || hasKeptCalling(pair, own.calls?.until))) {
    return { kind: "follows" };
  }

  const isSilent = (yieldsAtOnce && !wasHeard(own)) || hasKeptCalling(pair, own.aliveAt);
  // An older rival may be the one that is out of date, unless a majority answers it.
  const isReplaced = isSilent && (isRivalNewer || hasRivalMajority(pair, evidence));
  return isReplaced ? silenceBeside(pair, evidence) : undefined;
}

/** Whether a leader's regular calls have stopped, and another member has stood for election since. */
export function isAbandoned({ calls }: Contact, at: Instant): boolean {
  if (calls?.challengedAt === undefined || !calls.areRegular) return false;
  return at - calls.aliveAt >= Math.max(EVIDENCE_MS, silenceLimit(calls.expectedIntervalMs));
}

/** It was listed as leader when we came, and has neither called nor been answered since. */
function isOnlyInList({ claimedAt, watchedFrom, calls, answers }: Contact): boolean {
  return claimedAt === watchedFrom && calls === undefined && answers.size === 0;
}

/** One that was seen to win needs one call. After one that was only listed, the other gets a turn. */
function hasTakenOver({ watchedFrom, claimedAt = watchedFrom, calls }: Contact): boolean {
  if (calls === undefined) return false;
  return claimedAt > watchedFrom || calls.until - calls.from >= LEADER_SILENCE.minMs;
}
