/** Works out what Undo makes of a run from which captions were removed. It never discards text. */
import {
  type Caption,
  type Microseconds,
  type Run,
  encodeRun,
} from "#classroom/core/simulation/index.ts";

/** Captions that were removed together. */
export interface Removal {
  /** The run as it was just before. It has only the captions that were removed. */
  readonly run: Run;
  /** If an action or another run removed them: how many actions there were right after that. */
  readonly actionCount?: number | undefined;
}

/** The run without its last action, if that came after the removal and no caption describes it. */
export function withoutLaterAction(now: Run, { run, actionCount }: Removal): Run | undefined {
  const last = now.actions.at(-1);
  const isLater = now.actions.length > (actionCount ?? countSharedActions(run, now));
  if (last === undefined || !isLater || isLastActionDescribed(now)) return undefined;
  return { ...now, actions: now.actions.slice(0, -1), until: last.at };
}

/**
 * The run with the removed captions, and with all that it has now. Later actions stay, unless the
 * moments of the removed captions don't exist with them.
 */
export function withCaptionsBack(now: Run, { run, actionCount }: Removal): Run {
  const removed = run.captions ?? [];
  const shared = countSharedActions(run, now);
  const added = now.actions[shared];
  const forkedAt = Math.min(added?.at ?? Infinity, run.actions[shared]?.at ?? Infinity);
  const isByEditor = actionCount === undefined;
  const hasMoments =
    isByEditor && isSameSetup(run, now) && removed.every(({ at }) => at <= forkedAt);
  const keepsActions = hasMoments && (added !== undefined || shared === run.actions.length);

  const base = keepsActions ? now : run;
  const captions = mergeCaptions(removed, now.captions ?? []);
  const until = Math.max(base.until, added ? 0 : run.until, captions.at(-1)?.at ?? 0);
  return { ...base, until, captions, cover: now.cover ?? run.cover };
}

/** Whether these captions include all that were removed, unchanged. */
export function isRestored({ run }: Removal, captions: readonly Caption[]): boolean {
  return run.captions?.every((caption) => includes(captions, caption)) === true;
}

/** An instant has room for one caption, so one that has taken a removed one's place follows it. */
function mergeCaptions(removed: readonly Caption[], kept: readonly Caption[]): readonly Caption[] {
  const all = [...removed, ...kept.filter((caption) => !includes(removed, caption))];
  let previous: Microseconds = -1;

  return all
    .toSorted((a, b) => a.at - b.at)
    .map((caption) => {
      previous = Math.max(caption.at, previous + 1);
      return { ...caption, at: previous };
    });
}

function includes(captions: readonly Caption[], caption: Caption): boolean {
  return captions.some((each) => JSON.stringify(each) === JSON.stringify(caption));
}

function isLastActionDescribed({ actions, captions }: Run): boolean {
  return (actions.at(-1)?.at ?? 0) <= (captions?.at(-1)?.at ?? -1);
}

function isSameSetup(one: Run, other: Run): boolean {
  return textOf(one, 0, 0) === textOf(other, 0, 0);
}

/** How many actions both runs begin with. */
function countSharedActions(one: Run, other: Run): number {
  const first = one.actions.findIndex((_, n) => textOf(one, n, n + 1) !== textOf(other, n, n + 1));
  return first < 0 ? one.actions.length : first;
}

/** The setup and some actions as a link has them, which evens out their optional fields. */
function textOf({ setup, actions }: Run, from: number, to: number): string {
  return encodeRun({ setup, actions: actions.slice(from, to), until: 0 });
}
