/** Holds the reasons for refusals, and what is said of restarts, against the true past. */
import type { Absence } from "#workbench/core/history/detect/incidents/index.ts";
import type { Refusal } from "#workbench/core/history/tell/election-replay/index.ts";
import { type Hearing, momentsIn } from "./judge-claims.ts";
import type { TruePast, TrueVote } from "./true-past.ts";

type Claimed = Omit<Refusal, "record" | "clause">;

export function* refusalFaults(
  refusals: readonly Claimed[],
  { votes }: Pick<TruePast, "votes">,
): Generator<string> {
  if (votes === undefined) return;
  for (const refusal of refusals) {
    const { voter, candidate, term, reason } = refusal;
    const isTrue = votes.some(
      (vote) =>
        vote.voter === voter &&
        vote.candidate === candidate &&
        vote.term === term &&
        !vote.isGranted &&
        hasReason(vote, refusal),
    );
    if (!isTrue) yield `${voter} did not refuse ${candidate} in term ${term} for “${reason}”`;
  }
}

function hasReason(
  { term, voterState }: TrueVote,
  { reason, voterTerm, chosen }: Claimed,
): boolean {
  if (voterState === undefined) return false;
  return {
    "later term": voterState.term === voterTerm && voterTerm > term,
    "earlier term": voterState.term === voterTerm && voterTerm < term,
    voted: voterState.term === term && voterState.votedFor === chosen,
    log: voterState.hasNewerLog,
  }[reason];
}

/** A restart needs a process that had stopped, and the term that it then had. */
export function* restartFaults(
  absences: readonly Pick<Absence, "uuid" | "begin" | "end" | "restart">[],
  { truth, delayMs }: Pick<Hearing, "truth" | "delayMs">,
): Generator<string> {
  for (const { uuid, begin, end, restart } of absences) {
    if (restart === undefined || end === undefined) continue;
    const hadStopped = momentsIn(truth, begin - delayMs, end).some(
      ({ running, frozen }) => !running.includes(uuid) && !frozen.includes(uuid),
    );
    const hadTerm = momentsIn(truth, end - delayMs, end + delayMs).some(
      ({ terms }) => terms.get(uuid) === restart.term,
    );
    const hasStood = truth.events.some(
      ({ type, member, term }) => type === "stood" && member === uuid && term === restart.term + 1,
    );

    if (!hadStopped || !hadTerm || (restart.hasTimedOut && !hasStood)) {
      yield `${uuid} did not restart as told, in term ${restart.term} at ${(end / 1_000).toFixed(1)}`;
    }
  }
}
