/** Turns the symptoms of each poll into problems that begin, change and end. */
import { displayText } from "#viewer/core/base/index.ts";
import { KINDS, type Setup, changeBy, problemOf } from "#workbench/core/problems/index.ts";
import { distinctNames } from "#viewer/core/cluster/index.ts";
import { EFFECTS, type Problem } from "#viewer/core/protocol/index.ts";
import type { ClusterFacts, MemberFacts, Symptom } from "../cluster-facts.ts";
import { HOLD_MS, answers, noMemberAnswers, symptomsOf } from "./symptoms.ts";
import { createPartitionWatch } from "./partition-watch.ts";
import { createLagWatch } from "./lag-watch.ts";
import { createChurnWatch } from "./churn-watch.ts";

export interface ProblemTracker {
  /** The problems that are new, have changed or have ended since the last call. */
  readonly changesIn: (facts: ClusterFacts, isLast?: boolean) => readonly Problem[];
  /**
   * The ongoing problems, and recently ended ones, whose end a reconnecting viewer may have missed.
   */
  readonly current: () => readonly Problem[];
}

interface Tracked {
  /** When `symptom` was last updated. */
  symptomAt?: number;
  symptom: Symptom;
  readonly from: number;
  seenAt: number;
  until?: number | undefined;
  sent?: { readonly problem: Problem; readonly symptom: Symptom; readonly at: number };
}

/** A problem whose numbers or evidence change is sent this often. */
const RESEND_MS = 5_000;
/** A problem that returns within this time of its end is reopened, rather than reported as new. */
const REOPEN_MS = 5_000;
/** A symptom may vanish for this long without ending its problem, since slow members miss polls. */
const GAP_MS = 2_000;
/**
 * How long a probable symptom must have lasted at the final poll, to rule out one slow response.
 */
const LAST_HOLD_MS = 500;
const ENDED_LIMIT = 20;
const ENDED_KEPT_MS = 60_000;
/** The most members that are remembered, since a hostile server could invent any number. */
const NAMES_LIMIT = 5_000;

/** `startedAt`: when the watching began, Unix time in milliseconds. */
export function createProblemTracker(startedAt: number, isShortLook = false): ProblemTracker {
  const tracked = new Map<string, Tracked>();
  const watches = [createLagWatch(), createChurnWatch()];
  const partitionsIn = createPartitionWatch();

  /** All members seen so far, including those that have left, whose problems still need names. */
  const known = new Map<string, MemberFacts>();
  const answered = new Set<string>();
  const lastAnswers = new Map<string, number>();
  let ended: readonly { readonly problem: Problem; readonly at: number }[] = [];

  const remember = ({ members, at }: ClusterFacts): void => {
    if (known.size > NAMES_LIMIT) for (const ids of [known, answered, lastAnswers]) ids.clear();
    for (const member of members) {
      known.set(member.id, member);
      if (!answers(member)) continue;
      answered.add(member.id);
      lastAnswers.set(member.id, at);
    }
  };

  const send = (each: Tracked, facts: ClusterFacts, isLast: boolean): readonly Problem[] => {
    const { symptom, from, until, sent } = each;
    const { at } = facts;
    if (!isDue(each, at, isLast)) return [];

    const beganUnseen = symptom.from === undefined && (isShortLook || from - startedAt < HOLD_MS);
    const began = changeBy(from, !beganUnseen);

    const lastSigns = symptom.members.flatMap((member) => {
      const last = lastAnswers.get(member) ?? at;
      return last < at ? { member, at: last } : [];
    });

    const finding = { count: 1, lastSigns, ...symptom, from, until, began };
    const worded = problemOf(finding, setupOf(facts, known));

    // Problems that differ only in their topic may begin with the same poll.
    const id = sent?.problem.id ?? [worded.id, symptom.topic].filter(Boolean).join(" ");
    const problem = { ...worded, id };
    each.sent = { problem, symptom, at };
    if (JSON.stringify(problem) === JSON.stringify(sent?.problem)) return [];

    ended = ended.filter((other) => other.problem.id !== problem.id);
    if (until !== undefined) ended = [...ended.slice(1 - ENDED_LIMIT), { problem, at }];
    return [problem];
  };

  return {
    changesIn(facts, isLast = false) {
      const { at } = facts;
      remember(facts);
      const shown = symptomsOf(facts, answered, partitionsIn(facts));
      const symptoms = [...shown, ...watches.flatMap((each) => each(facts))];
      const present = new Map(symptoms.map((symptom) => [keyOf(symptom), symptom]));
      for (const [key, each] of tracked) {
        const isSpent = at - (each.until ?? at) > REOPEN_MS;
        if (isSpent && !(present.has(key) && isMoment(each))) tracked.delete(key);
        if (present.has(key) || each.until !== undefined || mayLast(each, facts)) continue;
        if (each.sent === undefined) {
          tracked.delete(key);
        } else {
          each.until = each.symptom.lastAt ?? at;
        }
      }

      for (const [key, symptom] of present) {
        const each = tracked.get(key) ?? { symptom, from: symptom.from ?? at, seenAt: at };
        // A new symptom rewrites the whole problem, so accept it only if it is no milder or less
        // certain.
        if (rankOf(symptom) <= rankOf(each.symptom) && !isRecovering(each, symptom, at)) {
          Object.assign(each, { symptom, symptomAt: at });
        }
        each.seenAt = at;
        each.until = isMoment(each) ? each.from : undefined;
        tracked.set(key, each);
      }

      if (at - (ended[0]?.at ?? at) > ENDED_KEPT_MS) ended = ended.slice(1);
      return [...tracked.values()].flatMap((each) => send(each, facts, isLast));
    },
    current: () => [
      ...ended.map(({ problem }) => problem),
      ...[...tracked.values()].flatMap(({ sent, until }) =>
        sent === undefined || until !== undefined ? [] : [sent.problem],
      ),
    ],
  };
}

/**
 * Whether to send a problem now. At the final poll (`isLast`), there is no time to wait and see
 * whether a symptom passes.
 */
function isDue(
  { symptom, from, seenAt, until, sent }: Tracked,
  at: number,
  isLast: boolean,
): boolean {
  // These two kinds always wait: a leader that was just deposed, or a busy one, looks the same at
  // first.
  const canWait = !isLast || symptom.kind === "split-brain" || symptom.kind === "no-commit";
  const mostMs = canWait ? Infinity : symptom.confidence === "proven" ? 0 : LAST_HOLD_MS;
  if (sent === undefined) return seenAt - from >= Math.min(mostMs, symptom.holdMs ?? 0);
  if (sent.problem.until !== until) return true;
  return (
    until === undefined && (at - sent.at >= RESEND_MS || hasChangedMeaning(symptom, sent.symptom))
  );
}

/**
 * Whether members have just come back, and need time for an election before we say that it fails.
 */
function isRecovering(
  { symptom, symptomAt = -Infinity }: Tracked,
  next: Symptom,
  at: number,
): boolean {
  const areBack = symptom.detail === undefined && next.detail !== undefined;
  return next.kind === "no-majority" && areBack && at - symptomAt < (next.holdMs ?? 0);
}

/**
 * Whether a problem may continue although its symptom is gone. Silent members don't prove an end.
 */
function mayLast({ symptom, seenAt }: Tracked, facts: ClusterFacts): boolean {
  if (symptom.topic === "all") return false;
  if (noMemberAnswers(facts)) return true;
  if (symptom.sides !== undefined) return false;

  const isStillCutOff = ({ id, condition, leaderless }: MemberFacts): boolean =>
    symptom.detail === "cut off" &&
    symptom.members.includes(id) &&
    (condition === "isolated" || leaderless !== undefined);
  if (facts.members.some(isStillCutOff) && !facts.members.every(answers)) return true;

  const isUnheard = (member: MemberFacts): boolean =>
    symptom.members.includes(member.id) && !answers(member) && member.condition !== "running";
  return facts.at - seenAt < GAP_MS && facts.members.some(isUnheard);
}

function keyOf({ key, kind, members, from, topic }: Symptom): string {
  return key ?? JSON.stringify([kind, members, from, topic]);
}

function isMoment({ symptom }: Tracked): boolean {
  return KINDS[symptom.kind].ends === "moment";
}

/** The worst effect has the lowest rank, and a proven one before a probable one. */
function rankOf({ kind, effect = KINDS[kind].effect, confidence }: Symptom): number {
  return 2 * EFFECTS.indexOf(effect) + Number(confidence === "probable");
}

function hasChangedMeaning(a: Symptom, b: Symptom): boolean {
  if (a.members.length !== b.members.length) return true;
  return a.detail !== b.detail || a.effect !== b.effect || a.confidence !== b.confidence;
}

function setupOf(facts: ClusterFacts, known: ReadonlyMap<string, MemberFacts>): Setup {
  const { program, members, otherNames } = facts;
  const up = members.filter(answers);
  const leaders = up.filter((each) => each.role === "leader" && each.leaderless === undefined);
  const names = distinctNames(
    members.map(({ id, name, addr }) => ({ uuid: id, commonName: name, addr })),
  );

  return {
    program,
    leaders: leaders.map(({ id }) => id),
    isOut: (id) => !up.some((each) => each.id === id),
    members: members.map(({ id }) => id),
    voters: members.filter(({ learner }) => !learner).length,
    nameOf: (id) => names.get(id) ?? displayText(known.get(id)?.name || otherNames?.get(id) || id),
    isLearner: (id) => known.get(id)?.learner === true,
    lacksLog: () => false,
    settingsOf: (id) => known.get(id)?.settings ?? {},
    // Use UTC, because the viewers may be in any time zone.
    time: (at) => `${new Date(at).toISOString().slice(11, 19)} UTC`,
  };
}
