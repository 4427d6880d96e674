/** Who can win the next election with given logs, and what can become of each entry. */
import { type LogIndex, type Term, quorumSize } from "../../raft/index.ts";
import type { GivenLogs } from "../inputs/given-logs.ts";

export interface CandidacyOutcome {
  /** The answer of each server, in the order of the logs. */
  readonly votes: readonly ("granted" | "refused" | "silent")[];
  readonly canWin: boolean;
}

/**
 * What can become of an entry. A `safe` entry can never be lost. The other fates concern only the
 * next election: all possible winners have the entry (`survives`), some do (`may-survive`), or none
 * does (`lost`).
 */
export const ENTRY_FATES = ["safe", "survives", "may-survive", "lost"] as const;
export type EntryFate = (typeof ENTRY_FATES)[number];

/** The election restriction of the paper's section 5.4.1. */
function isUpToDate(log: readonly Term[], other: readonly Term[]): boolean {
  return ((log.at(-1) ?? 0) - (other.at(-1) ?? 0) || log.length - other.length) >= 0;
}

/** The votes that each server would get as the only candidate. Servers are counted from 0. */
export function candidaciesOf(
  logs: GivenLogs,
  getsReply: (candidate: number, voter: number) => boolean = () => true,
): readonly CandidacyOutcome[] {
  return logs.map((log, candidate) => {
    const votes = logs.map((other, voter) => {
      if (!getsReply(candidate, voter)) return "silent";
      return isUpToDate(log, other) ? "granted" : "refused";
    });
    const granted = votes.filter((vote) => vote === "granted").length;
    return { votes, canWin: granted >= quorumSize(logs.length) };
  });
}

export function isOnMajority(logs: GivenLogs, index: LogIndex, term: Term): boolean {
  return logs.filter((log) => log[index - 1] === term).length >= quorumSize(logs.length);
}

/**
 * The fate of each entry of each log. An entry is safe, with all before it, if a majority has it
 * and every log without it is less up to date than that entry: no such log can ever win.
 * Servers that are down count too, because they may return before the election.
 */
export function fatesOf(logs: GivenLogs): readonly (readonly EntryFate[])[] {
  const candidacies = candidaciesOf(logs);
  const winners = logs.filter((_, server) => candidacies[server]?.canWin);

  const safeParts = logs.map((log) => {
    const last = log.findLastIndex(
      (term, at) =>
        isOnMajority(logs, at + 1, term) &&
        logs.every((other) => other[at] === term || !isUpToDate(other, log.slice(0, at + 1))),
    );
    return log.slice(0, last + 1);
  });

  return logs.map((log) =>
    log.map((term, at) => {
      if (safeParts.some((safe) => safe[at] === term)) return "safe";
      const keepers = winners.filter((winner) => winner[at] === term).length;
      if (keepers === 0) return "lost";
      return keepers === winners.length ? "survives" : "may-survive";
    }),
  );
}
