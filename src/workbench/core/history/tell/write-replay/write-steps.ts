/** Chooses and orders the steps of a write. A step that the source did not show is left out. */
import type {
  LogCall,
  LogMoment,
  MemberStep,
  WriteFacts,
} from "../../../stream/replicated-log/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import type { WriteView } from "../election-replay/index.ts";
import { latest } from "../slide/index.ts";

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
  readonly wonTerm?: number;
  /** See `ReplayStep`. */
  readonly isUnnumbered?: boolean;
}

/** A member that acts this long after the one before is catching up, and gets a step of its own. */
export const PAUSE_MS = 2_500;

/**
 * Lists the steps of a write, not yet in words. `isOwnTerm` says that the commit was first seen in
 * the entry's own term.
 */
export function draftWrite(facts: WriteFacts, isOwnTerm: boolean): readonly WriteDraft[] {
  const { request, appended, committed } = facts;
  if (committed && wasAlreadyCommitted(facts)) {
    return [
      ...stepOf("committed", [], latest(committed, ...initialCopies(facts))),
      ...copySteps(copiesOf(facts), facts),
    ];
  }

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
  const late = copySteps(copies.slice(early.length), facts);
  const deciding = inWaves(early).at(-1) ?? [];
  const waiting = copySteps(early.slice(0, -deciding.length), facts).map(unnumbered);
  const prompt = late.filter(({ moment }) => moment.order <= (learnt.at(-1)?.order ?? Infinity));

  const commit: WriteDraft = isCounted
    ? {
        phase: "committed",
        moment: majority,
        acts: deciding,
        pending: unanswered(sent, early, majority),
        isCounted,
      }
    : { phase: "committed", moment: committed, acts: [] };

  return [
    ...((sent[0]?.order ?? Infinity) < commit.moment.order ? sendStep(sent) : []),
    ...(isCounted ? waiting : copySteps(early, facts)),
    commit,
    ...prompt,
    ...stepOf("learnt", inReigns(learnt, facts)[0] ?? []),
    ...late.slice(prompt.length),
    ...stepOf("applied", applied, applied.at(-1)),
  ];
}

function untilOverwritten(facts: WriteFacts): WriteDraft[] {
  const { appended, sends, stored, lost, refused, overwritten } = facts;
  const [sent = []] = inWaves(sends.filter(({ term }) => term === sends[0]?.term));
  const copies = copiesOf(facts);
  const [first, ...later] = copySteps(copies, facts);
  const isPrompt = first && first.moment.at - (sent.at(-1)?.at ?? 0) <= PAUSE_MS;

  const spread = first
    ? [
        {
          ...first,
          pending: isPrompt
            ? unanswered(sent, first.acts, latest(first.moment, ...first.acts))
            : [],
        },
        ...later.map(unnumbered),
      ]
    : sendStep(sent);

  const repairs = inWaves(overwritten)
    .flatMap((wave) => inReigns(wave, facts))
    .flatMap((acts) => stepOf("overwritten", acts, acts.at(-1)));
  const start = copies[0] ?? appended ?? initialCopies(facts).at(-1);
  const isAfterStart = ({ moment }: WriteDraft): boolean => moment.order >= (start?.order ?? 0);
  const end = overwritten.length < stored.length ? undefined : overwritten.at(-1);

  const steps = [
    ...spread,
    // Never date this step before the entry exists: a deposed leader may append at an index where
    // another entry is already committed.
    ...(lost ? stepOf("replaced", [lost], latest(lost, start)) : []),
    ...stepOf("refused", refused ? [refused] : []).filter(isAfterStart),
    ...repairs.slice(0, -1).map(unnumbered),
    ...repairs.slice(-1),
  ].toSorted((a, b) => a.moment.order - b.moment.order);
  if (lost && end) return steps.filter(({ moment }) => moment.order <= latest(lost, end).order);

  const moment = steps.at(-1)?.moment ?? start;
  return moment ? [...steps, { phase: "open", moment, acts: [] }] : steps;
}

function stepOf(
  phase: WriteDraft["phase"],
  acts: readonly MemberStep[],
  moment: LogMoment | undefined = acts[0],
): WriteDraft[] {
  return moment === undefined ? [] : [{ phase, moment, acts }];
}

function unnumbered(draft: WriteDraft): WriteDraft {
  return { ...draft, isUnnumbered: true };
}

/** Makes one step of the copies that were made together, under one leader. */
function copySteps(copies: readonly MemberStep[], facts: WriteFacts): WriteDraft[] {
  return inWaves(copies).flatMap((wave) =>
    inReigns(wave, facts)
      .flatMap((acts) => stepOf("stored", acts))
      .map((step, n) => (n === 0 ? step : unnumbered(step))),
  );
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

/** Whether a step tells a loss that was over when it was first reported, as after a reload. */
export function isSeenAfterwards(
  { phase, moment }: WriteDraft,
  { lost, overwritten }: WriteFacts,
): boolean {
  if ((phase !== "replaced" && phase !== "overwritten") || moment.at !== lost?.at) return false;
  return overwritten.some(({ at, call }) => at === lost.at && call === undefined);
}

/** Whether a step sends the call that its leader is then refused for. So that call has arrived. */
export function sendsRefusedCall({ phase, acts }: WriteDraft, { refused }: WriteFacts): boolean {
  return phase === "sent" && acts.some(({ call }) => call && call.order === refused?.call?.order);
}

/** The copies that the followers were seen to make. */
export function copiesOf(facts: WriteFacts): readonly MemberStep[] {
  const initial = initialCopies(facts);
  return facts.stored.filter((copy) => copy.member !== facts.leader && !initial.includes(copy));
}

/** The calls that had been made by `now`, and have led to none of these copies. */
function unanswered(
  calls: readonly LogCall[],
  copies: readonly MemberStep[],
  now: LogMoment,
): readonly LogCall[] {
  return calls.filter(
    (call) =>
      call.at <= now.at + LATE_REPORT_MS && !copies.some(({ member }) => member === call.member),
  );
}

/** Splits moments into groups wherever more than `PAUSE_MS` lies between two of them. */
function inWaves<Moment extends LogMoment>(moments: readonly Moment[]): Moment[][] {
  return splitWhere(moments, (before, next) => next.at - before.at > PAUSE_MS);
}

/** Splits acts wherever a new leader appears between two of them, or their calls' terms differ. */
function inReigns(acts: readonly MemberStep[], { leaders }: WriteFacts): MemberStep[][] {
  return splitWhere(acts, (before, next) =>
    before.call && next.call
      ? before.call.term !== next.call.term
      : [...leaders.values()].some(({ order }) => before.order <= order && order < next.order),
  );
}

function splitWhere<Item>(
  items: readonly Item[],
  areApart: (before: Item, next: Item) => boolean,
): Item[][] {
  const groups: Item[][] = [];
  for (const [n, item] of items.entries()) {
    const before = items[n - 1];
    if (before === undefined || areApart(before, item)) groups.push([]);
    groups.at(-1)?.push(item);
  }
  return groups;
}
