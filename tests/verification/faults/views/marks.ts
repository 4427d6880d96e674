/** Compares what an answer claims with the truth of its second. */
import type { Verdict } from "../../../support/verdicts.ts";
import { type Evidence, couldBeSound, evidenceAt } from "./evidence.ts";
import { mayShowMajority, showsMajority } from "./majority.ts";
import type { Second } from "./view-run.ts";
import type { Watch } from "./watches.ts";

/** The README explains each of these. */
export const FALSEHOODS = [
  "falseHealthy",
  "unproven",
  "overcounted",
  "falseAlarms",
  "wrongLeader",
  "inventedReigns",
  "falseOutage",
] as const;
/** These answers are true, but say less than the streams show. */
export const OMISSIONS = ["unconfirmed", "followerNotZero", "unnamedLeader"] as const;
export const WRONG_MARKS = [...FALSEHOODS, "missed", "errors"] as const;
export const FAULTS = [...WRONG_MARKS, ...OMISSIONS] as const;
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

export interface Claims extends Pick<Verdict, "code" | "isCalm" | "state" | "leaders"> {
  /** The member whose view this is said to be. */
  readonly view: string | undefined;
  /** The time of the last message, of which the answer speaks, from the beginning of the watch. */
  readonly end: number;
  /** How many voters are said to be up. */
  readonly confirmed: number;
  /** Replication is said not to have been checked. */
  readonly isUnchecked: boolean;
  /** How many changes of leader are called churn, if that is the only problem. */
  readonly churn: number | undefined;
}

export function claimsIn(verdict: Verdict): Claims {
  const { code, isCalm, state, leaders, problems, answer, report } = verdict;
  return {
    code,
    isCalm,
    state,
    leaders,
    view: answer.status.view,
    end: report.end,
    confirmed: report.situation.confirmed ?? 0,
    isUnchecked: report.unchecked !== undefined,
    churn: problems.every(({ kind }) => kind === "churn") ? problems[0]?.count : undefined,
  };
}

/** What the rules below judge an answer by. */
interface Trial {
  readonly claims: Claims;
  readonly watch: Watch;
  readonly second: Second;
  readonly evidence: Evidence;
  /** How many voters really are up. */
  readonly up: number;
  readonly hasMajority: boolean;
  /** Writes succeed. If none was tried, a majority takes part. */
  readonly works: boolean;
  /** The answer says that it is the view of a watched host. */
  readonly namesView: boolean;
  /** The answer admits how little it sees, or need not. Most excuses require that. */
  readonly admitsLimit: boolean;
}

export function markClaims(claims: Claims, watch: Watch, second: Second): readonly Mark[] {
  const trial = prepareTrial(claims, watch, second);
  const marks: readonly (Mark | undefined)[] = [
    second.kind === "sound" ? "sound" : "faulty",
    markAlarm(trial),
    markCalm(trial),
    markZero(trial),
    markCount(trial),
    markSoundSecond(trial),
    ...markNamedLeaders(trial),
    markOmittedLeader(trial),
    markOutage(trial),
  ];
  return [...new Set(marks)].filter((mark) => mark !== undefined);
}

function prepareTrial(claims: Claims, watch: Watch, second: Second): Trial {
  const evidence = evidenceAt(watch, second);
  const voters = watch.run.hosts.length;
  const up = voters - evidence.out.length;
  const hasMajority = 2 * second.takePart.length > voters;
  const works = second.writes ?? hasMajority;

  const namesView = watch.hosts.some(({ name }) => name === claims.view);
  const admitsLimit =
    namesView || evidence.isTakenAtWord || (watch.hosts.length > 1 && claims.confirmed <= up);
  return { claims, watch, second, evidence, up, hasMajority, works, namesView, admitsLimit };
}

function blame(fault: Mark, isExcused: boolean): Mark {
  return isExcused ? "unknowable" : fault;
}

/** An alarm in a faulty second has caught the fault, unless it claims churn that never was. */
function markAlarm({ claims: { churn, code }, watch, second }: Trial): Mark | undefined {
  if (churn !== undefined && !isTrueChurn(churn, watch, second)) return "falseAlarms";
  return second.kind === "faulty" && code === 4 ? "caught" : undefined;
}

/** Whether that many elections were won while the viewer watched, and they are enough for churn. */
function isTrueChurn(count: number, watch: Watch, { at }: Second): boolean {
  const wins = watch.run.reigns
    .slice(1)
    .filter(({ from }) => from * 1_000 > watch.from && from <= at);
  return count >= CHURN_CHANGES && count <= wins.length;
}

/** Marks a calm answer in a faulty second. */
function markCalm(trial: Trial): Mark | undefined {
  const { claims, watch, second, evidence, up, hasMajority, works, admitsLimit } = trial;
  if (second.kind !== "faulty" || !claims.isCalm) return undefined;

  const isExcused = admitsLimit && isFaultInvisible(trial);
  const countsHeard = admitsLimit && claims.confirmed > 0 && claims.confirmed <= up;
  if (!isExcused && countsHeard && couldBeSound(evidence.out, watch, second)) return "ambiguous";

  if (!works) return blame("falseHealthy", isExcused || (hasMajority && claims.isUnchecked));
  return evidence.seesAll ? blame("missed", isExcused) : undefined;
}

/** Whether no watched stream shows the members that are out or, at followers, a lost leader. */
function isFaultInvisible({ second, evidence }: Trial): boolean {
  const { seesAll, out, hidden, hasItsLeader, isTakenAtWord, claimsToFollow } = evidence;
  if (seesAll) return second.leader !== null && out.length > 0 && hidden.length === out.length;
  return hasItsLeader || (isTakenAtWord && claimsToFollow);
}

/** Marks exit code 0 if no watched stream has lately had messages of a majority to the leader. */
function markZero({ claims: { code, leaders, end }, watch }: Trial): Mark | undefined {
  return code === 0 && !mayShowMajority(leaders[0] ?? "", watch, end) ? "unproven" : undefined;
}

/** Marks an answer that counts more voters than are up. */
function markCount({ claims: { confirmed }, evidence, up }: Trial): Mark | undefined {
  if (confirmed <= up) return undefined;
  const mayBeStale = evidence.isTakenAtWord || evidence.isQuiet;
  return blame("overcounted", mayBeStale && confirmed <= up + evidence.hidden.length);
}

/** Marks an alarm (exit code 4) or a doubt (3) in a sound second. `markAlarm` judges churn. */
function markSoundSecond({
  claims,
  watch,
  second,
  evidence,
  admitsLimit,
}: Trial): Mark | undefined {
  if (second.kind !== "sound") return undefined;
  if (claims.code === 4 && claims.churn === undefined) {
    return blame("falseAlarms", admitsLimit && evidence.hasHearsay);
  }

  if (claims.code !== 3 || (claims.isCalm && !showsMajority(watch, second))) return undefined;
  return evidence.seesAll ? "unconfirmed" : "followerNotZero";
}

/** Marks each named leader that doesn't claim to lead. */
function markNamedLeaders({ claims, second, evidence }: Trial): readonly Mark[] {
  const { isTakenAtWord, calledLeader } = evidence;
  return claims.leaders
    .filter((name) => !second.claimToLead.includes(name))
    .map((name) => blame("wrongLeader", isTakenAtWord && calledLeader.includes(name)));
}

/** Marks an answer that omits the leader that takes writes, although it could see it. */
function markOmittedLeader({ claims, second, evidence, works }: Trial): Mark | undefined {
  const isNamed = claims.leaders.includes(second.leader ?? "");
  if (!evidence.seesAll || !works || isNamed) return undefined;
  return claims.state === "unknown" && claims.leaders.length === 0
    ? "unnamedLeader"
    : "wrongLeader";
}

/** Marks an outage that is claimed for the whole cluster while writes work. */
function markOutage({
  claims,
  watch,
  second,
  evidence,
  works,
  namesView,
}: Trial): Mark | undefined {
  const claimsOutage = claims.state === "no-leader" || claims.state === "no-writes";
  if (!claimsOutage || !works || namesView) return undefined;

  // Writes to a deposed leader do fail.
  const { seesAll, hasNoEvents } = evidence;
  const isDeposed = !seesAll && watch.hosts.some(({ name }) => second.claimToLead.includes(name));
  return isDeposed ? undefined : blame("falseOutage", !seesAll && hasNoEvents);
}
