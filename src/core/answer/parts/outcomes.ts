/** Tells the win of an election from the failed tries before it. */
import { firstFrom, firstReignFrom } from "../../logs/index.ts";
import type { Account, AccountElection } from "../account.ts";

/** The winning try, with its pre-vote, takes no longer. */
const ROUND_MS = 500;

/** When the leader that follows this time began to lead. */
export function nextWin({ leaders }: Account, at: number): number | undefined {
  return leaders[firstReignFrom(leaders, at)]?.from;
}

/** Where terms don't grow with each try, one election holds the failed tries before its win. */
export function electionsByOutcome(account: Account): readonly AccountElection[] {
  const all: AccountElection[] = [];
  for (const election of account.elections) {
    const { at, winner, candidates, reason, confidence, evidence } = election;
    const until = (nextWin(account, at) ?? at) + 1;
    const tries = account.tries.slice(
      firstFrom(account.tries, at),
      firstFrom(account.tries, until),
    );
    const own = tries.filter(({ name }) => name === winner);
    const last = own.find((tried) => tried.at > (own.at(-1)?.at ?? 0) - ROUND_MS);
    const isOne = last === undefined || own.indexOf(last) < 2;
    if (!isOne) all.push({ at, candidates, votes: [], reason, confidence, evidence });
    all.push(isOne ? election : { ...election, at: last.at, reason: "", evidence: [last.place] });
  }
  return all;
}
