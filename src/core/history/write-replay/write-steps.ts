/** Chooses and orders the steps of a write. A step that the source did not show is left out. */
import type {
  LogCall,
  LogMoment,
  MemberStep,
  WriteFacts,
} from "../../stream/replicated-log/index.ts";
import { LATE_REPORT_MS, type WriteView } from "../replay/index.ts";

export interface WriteDraft {
  readonly phase: WriteView["phase"];
  /** The message that dates the step. */
  readonly moment: LogMoment;
  /** The members that act in it, with the calls that make them do so. */
  readonly acts: readonly MemberStep[];
  /** Calls with the entry that have no answer yet. */
  readonly pending?: readonly LogCall[];
  /** Set on a commit in the entry's own term, if the copies that made the majority were seen. */
  readonly isCounted?: boolean;
}

/** A member that acts this long after the one before is catching up, and gets a step of its own. */
export const PAUSE_MS = 2_500;

/**
 * Lists the steps of a write, not yet in words. `isOwnTerm` says that the commit was first seen in
 * the entry's own term.
 */
export function draftWrite(facts: WriteFacts, isOwnTerm: boolean): readonly WriteDraft[] {
  const { request, appended, committed } = facts;
  if (committed && wasAlreadyCommitted(facts))
    return [
      ...stepOf("committed", [], latest(committed, ...initialCopies(facts))),
      ...inWaves(copiesOf(facts)).flatMap((wave) => stepOf("stored", wave)),
    ];
  return [
    ...stepOf("passed", request ? [request] : []),
    ...(appended ? [{ phase: "appended", moment: appended, acts: [] } as const] : []),
    ...(committed ? untilApplied(facts, committed, isOwnTerm) : untilOverwritten(facts)),
  ];
}

function untilApplied(facts: WriteFacts, committed: LogMoment, isOwnTerm: boolean): WriteDraft[] {
  const { majority, appended, sends, applied } = facts;
  // A majority that shows much later is not the one that the leader counted.
  const isCounted =
    isOwnTerm &&
    majority !== undefined &&
    (appended ?? majority.call) !== undefined &&
    majority.at <= committed.at + LATE_REPORT_MS;
  const copies = copiesOf(facts);
  const early = copies.filter((copy) =>
    isCounted
      ? facts.stored.indexOf(copy) <= indexIn(facts, majority)
      : copy.order <= committed.order,
  );
  const [sent = []] = inWaves(sends.filter(({ term }) => term === facts.term));
  const [learnt = []] = inWaves(facts.learnt);
  const late = inWaves(copies.slice(early.length)).flatMap((wave) => stepOf("stored", wave));
  const prompt = late.filter(({ moment }) => moment.order <= (learnt.at(-1)?.order ?? Infinity));
  const commit: WriteDraft = isCounted
    ? {
        phase: "committed",
        moment: majority,
        acts: early,
        pending: unanswered(sent, early),
        isCounted,
      }
    : { phase: "committed", moment: committed, acts: [] };
  return [
    ...((sent[0]?.order ?? Infinity) < commit.moment.order ? sendStep(sent) : []),
    ...(isCounted ? [] : inWaves(early).flatMap((wave) => stepOf("stored", wave))),
    commit,
    ...prompt,
    ...stepOf("learnt", learnt),
    ...late.slice(prompt.length),
    ...stepOf("applied", applied, applied.at(-1)),
  ];
}

function untilOverwritten(facts: WriteFacts): WriteDraft[] {
  const { appended, sends, stored, lost, refused, overwritten } = facts;
  const [sent = []] = inWaves(sends);
  const copies = copiesOf(facts);
  const spread =
    copies.length === 0
      ? sendStep(sent)
      : stepOf("stored", copies).map((step) => ({ ...step, pending: unanswered(sent, copies) }));
  const start = copies[0] ?? appended ?? initialCopies(facts).at(-1);
  const isAfterStart = ({ moment }: WriteDraft): boolean => moment.order >= (start?.order ?? 0);
  const end = overwritten.length < stored.length ? undefined : overwritten.at(-1);
  const steps = [
    ...spread,
    ...stepOf("elected", lost?.elected ? [lost.elected] : []).filter(isAfterStart),
    // Never date this step before the entry exists: a deposed leader may append at an index where
    // another entry is already committed.
    ...(lost ? stepOf("replaced", [lost], latest(lost, start)) : []),
    ...stepOf("refused", refused ? [refused] : []).filter(isAfterStart),
    ...stepOf("overwritten", overwritten, overwritten.at(-1)),
  ].toSorted((a, b) => a.moment.order - b.moment.order);
  if (lost && end) return steps.filter(({ moment }) => moment.order <= latest(lost, end).order);
  const moment = steps.at(-1)?.moment ?? start;
  return moment ? [...steps, { phase: "open", moment, acts: [] }] : steps;
}

export function latest(first: LogMoment, ...others: readonly (LogMoment | undefined)[]): LogMoment {
  return others.reduce<LogMoment>((a, b) => (b && b.order > a.order ? b : a), first);
}

function stepOf(
  phase: WriteDraft["phase"],
  acts: readonly MemberStep[],
  moment: LogMoment | undefined = acts[0],
): WriteDraft[] {
  return moment === undefined ? [] : [{ phase, moment, acts }];
}

function sendStep(calls: readonly LogCall[]): WriteDraft[] {
  return stepOf(
    "sent",
    calls.map((call) => ({ ...call, call })),
  );
}

function indexIn({ stored }: WriteFacts, copy: MemberStep): number {
  return stored.findIndex(({ member }) => member === copy.member);
}

/** The copies that were there when the source first showed the entry. */
export function initialCopies({ appended, stored }: WriteFacts): readonly MemberStep[] {
  const until = appended ? -Infinity : (stored[0]?.at ?? 0) + LATE_REPORT_MS;
  return stored.filter(({ at, call }) => call === undefined && at <= until);
}

/** Whether the entry was already committed when the source first showed it. */
export function wasAlreadyCommitted({ appended, stored, committed }: WriteFacts): boolean {
  return !appended && committed !== undefined && committed.at <= (stored[0]?.at ?? Infinity);
}

/** The copies that the followers were seen to make. */
function copiesOf(facts: WriteFacts): readonly MemberStep[] {
  const initial = initialCopies(facts);
  return facts.stored.filter((copy) => copy.member !== facts.leader && !initial.includes(copy));
}

function unanswered(calls: readonly LogCall[], copies: readonly MemberStep[]): readonly LogCall[] {
  return calls.filter((call) => !copies.some(({ member }) => member === call.member));
}

/** Splits moments into groups wherever more than `PAUSE_MS` lies between two of them. */
function inWaves<Moment extends LogMoment>(moments: readonly Moment[]): Moment[][] {
  const waves: Moment[][] = [];
  for (const [n, moment] of moments.entries()) {
    if (moment.at - (moments[n - 1]?.at ?? -Infinity) > PAUSE_MS) waves.push([]);
    waves.at(-1)?.push(moment);
  }
  return waves;
}
