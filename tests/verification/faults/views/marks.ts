/** Compares what an answer claims with the truth of its second. */
import type { Verdict } from "../../../support/verdicts.ts";
import { evidenceAt } from "./evidence.ts";
import type { Second } from "./view-run.ts";
import type { Watch } from "./watches.ts";

/** The README explains each of these. */
export const FALSEHOODS = [
  "falseHealthy",
  "overcounted",
  "falseAlarms",
  "wrongLeader",
  "inventedReigns",
  "falseOutage",
] as const;
export const FAULTS = [
  ...FALSEHOODS,
  "missed",
  "unconfirmed",
  "followerNotZero",
  "errors",
] as const;
export const MARKS = ["faulty", "caught", "sound", "reigns", "unknowable", ...FAULTS] as const;

export type Mark = (typeof MARKS)[number];

export interface Claims extends Pick<Verdict, "code" | "state" | "leaders"> {
  /** The member whose view this is said to be. */
  readonly view: string | undefined;
  /** How many voters are said to be up. */
  readonly vouched: number;
  /** Replication is said not to have been checked. */
  readonly isUnchecked: boolean;
  readonly isOnlyChurn: boolean;
}

export function claimsIn({ code, state, leaders, problems, answer, report }: Verdict): Claims {
  return {
    code,
    state,
    leaders,
    view: answer.status.view,
    vouched: report.standing.vouched ?? 0,
    isUnchecked: report.unchecked !== undefined,
    isOnlyChurn: problems.length > 0 && problems.every(({ kind }) => kind === "churn"),
  };
}

export function marksOf(claims: Claims, watch: Watch, second: Second): readonly Mark[] {
  const { code, state, leaders, view, vouched } = claims;
  const { kind, leader, claimToLead, takePart, writes } = second;
  const evidence = evidenceAt(watch, second);
  const { seesAll, isTakenAtWord, out, hidden } = evidence;
  const voters = watch.run.hosts.length;
  const up = voters - out.length;
  const hasMajority = 2 * takePart.length > voters;
  const works = writes ?? hasMajority;
  const namesView = watch.hosts.some(({ name }) => name === view);
  const admitsLimit = namesView || isTakenAtWord || (watch.hosts.length > 1 && vouched <= up);
  const isAllHidden = leader !== null && out.length > 0 && hidden.length === out.length;
  const marks = new Set<Mark>([kind === "sound" ? "sound" : "faulty"]);
  const blame = (fault: Mark, isExcused: boolean): void => {
    marks.add(isExcused ? "unknowable" : fault);
  };

  if (kind === "faulty" && code === 4) marks.add("caught");
  if (kind === "faulty" && (code === 0 || state === "healthy")) {
    const seemsLed = evidence.hasItsLeader || (isTakenAtWord && evidence.claimsToFollow);
    const isExcused = admitsLimit && (seesAll ? isAllHidden : seemsLed);
    if (!works) blame("falseHealthy", isExcused || (hasMajority && claims.isUnchecked));
    else if (seesAll) blame("missed", isExcused);
  }
  if (vouched > up)
    blame("overcounted", (isTakenAtWord || evidence.isQuiet) && vouched <= up + hidden.length);
  // The schedule does make leaders change often, so that alarm is true.
  if (kind === "sound" && code === 4 && !claims.isOnlyChurn)
    blame("falseAlarms", admitsLimit && evidence.hasHearsay);
  if (kind === "sound" && code === 3) marks.add(seesAll ? "unconfirmed" : "followerNotZero");
  for (const name of leaders.filter((each) => !claimToLead.includes(each)))
    blame("wrongLeader", isTakenAtWord && evidence.calledLeader.includes(name));
  if (seesAll && works && !leaders.includes(leader ?? "")) marks.add("wrongLeader");
  // Writes to a deposed leader do fail.
  const isDeposed = !seesAll && watch.hosts.some(({ name }) => claimToLead.includes(name));
  if (works && (state === "no-leader" || state === "no-writes") && !namesView && !isDeposed)
    blame("falseOutage", !seesAll && evidence.hasNoEvents);
  return [...marks];
}
