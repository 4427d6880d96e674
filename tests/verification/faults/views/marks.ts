/** Compares what an answer claims with the truth of its second. */
import type { Verdict } from "../../../support/verdicts.ts";
import { couldBeSound, evidenceAt } from "./evidence.ts";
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
export const MARKS = [
  "faulty",
  "caught",
  "sound",
  "reigns",
  "unknowable",
  "ambiguous",
  ...FAULTS,
] as const;

/** The manual promises no alarm for fewer changes of leader. */
const CHURN_CHANGES = 3;

export type Mark = (typeof MARKS)[number];

export interface Claims extends Pick<Verdict, "code" | "state" | "leaders"> {
  /** The member whose view this is said to be. */
  readonly view: string | undefined;
  /** How many voters are said to be up. */
  readonly vouched: number;
  /** Replication is said not to have been checked. */
  readonly isUnchecked: boolean;
  /** How many changes of leader are called churn, if that is the only problem. */
  readonly churn: number | undefined;
}

export function claimsIn({ code, state, leaders, problems, answer, report }: Verdict): Claims {
  return {
    code,
    state,
    leaders,
    view: answer.status.view,
    vouched: report.standing.vouched ?? 0,
    isUnchecked: report.unchecked !== undefined,
    churn: problems.every(({ kind }) => kind === "churn") ? problems[0]?.count : undefined,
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

  if (claims.churn !== undefined && !isTrueChurn(claims.churn, watch, second)) {
    marks.add("falseAlarms");
  } else if (kind === "faulty" && code === 4) {
    marks.add("caught");
  }

  if (kind === "faulty" && (code === 0 || state === "healthy")) {
    const seemsLed = evidence.hasItsLeader || (isTakenAtWord && evidence.claimsToFollow);
    const isExcused = admitsLimit && (seesAll ? isAllHidden : seemsLed);
    const countsHeard = admitsLimit && vouched > 0 && vouched <= up;
    if (!isExcused && countsHeard && couldBeSound(out, watch, second)) {
      marks.add("ambiguous");
    } else if (!works) {
      blame("falseHealthy", isExcused || (hasMajority && claims.isUnchecked));
    } else if (seesAll) {
      blame("missed", isExcused);
    }
  }

  if (vouched > up) {
    blame("overcounted", (isTakenAtWord || evidence.isQuiet) && vouched <= up + hidden.length);
  }

  if (claims.churn === undefined && kind === "sound" && code === 4) {
    blame("falseAlarms", admitsLimit && evidence.hasHearsay);
  }

  if (kind === "sound" && code === 3) marks.add(seesAll ? "unconfirmed" : "followerNotZero");
  for (const name of leaders.filter((each) => !claimToLead.includes(each))) {
    blame("wrongLeader", isTakenAtWord && evidence.calledLeader.includes(name));
  }

  if (seesAll && works && !leaders.includes(leader ?? "")) marks.add("wrongLeader");
  // Writes to a deposed leader do fail.
  const isDeposed = !seesAll && watch.hosts.some(({ name }) => claimToLead.includes(name));
  if (works && (state === "no-leader" || state === "no-writes") && !namesView && !isDeposed) {
    blame("falseOutage", !seesAll && evidence.hasNoEvents);
  }

  return [...marks];
}

/** Whether that many elections were won while the viewer watched, and they are enough for churn. */
function isTrueChurn(count: number, watch: Watch, { at }: Second): boolean {
  const wins = watch.run.reigns
    .slice(1)
    .filter(({ from }) => from * 1_000 > watch.from && from <= at);
  return count >= CHURN_CHANGES && count <= wins.length;
}
