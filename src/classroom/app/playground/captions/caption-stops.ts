/** Works out which caption of a run is in view, and where Next and Back lead from there. */
import {
  type Caption,
  type Microseconds,
  decodeRun,
  encodeRun,
} from "#classroom/core/simulation/index.ts";
import type { RunScript } from "../../simulation-view.ts";

/** Identifies the question whose answer is shown. The user's next action hides the answer. */
export interface Answered {
  readonly at: Microseconds;
  readonly lastActionAt: RunScript["lastActionAt"];
}

export interface CaptionStop {
  readonly caption: Caption;
  readonly state: "reading" | "asking" | "answered";
}

/**
 * The caption to show at the time `at`. A caption shows only at its own instant, but an answered
 * question stays until the next caption.
 */
export function stopAt(
  { captions, lastActionAt }: RunScript,
  at: Microseconds,
  answered: Answered | undefined,
): CaptionStop | undefined {
  const caption = captions.findLast((each) => each.at <= at);
  if (caption === undefined) return undefined;
  const isAnswered = answered?.at === caption.at && answered.lastActionAt === lastActionAt;
  if (caption.question !== undefined && isAnswered) return { caption, state: "answered" };
  if (caption.at !== at) return undefined;
  return { caption, state: caption.question === undefined ? "reading" : "asking" };
}

/**
 * The caption to edit at the time `at`, or undefined to add a new one. An answered question stays
 * in view while the run plays on, but is edited only at its own instant or where playback waits for
 * the next caption.
 */
export function captionToEdit(
  { captions }: RunScript,
  at: Microseconds,
  stop: CaptionStop | undefined,
): Caption | undefined {
  const isWaiting = captions.some((each) => each.at === at + 1);
  return stop?.caption.at === at || isWaiting ? stop?.caption : undefined;
}

/** What Next or Back does. Undefined if the run has nothing more to show in that direction. */
export type CaptionMove =
  | { readonly type: "answer" | "play" | "seek"; readonly to: Microseconds }
  | undefined;

/** An answer plays until just before the next caption, to leave time for reading the explanation. */
export function endOfAnswer({ captions, until }: RunScript, at: Microseconds): Microseconds {
  const next = captions.find((each) => each.at > at);
  return next === undefined ? until : next.at - 1;
}

export function moveOn(
  script: RunScript,
  at: Microseconds,
  stop: CaptionStop | undefined,
  isPlaying: boolean,
): CaptionMove {
  const { captions, until } = script;
  const next = captions.find((each) => each.at > at)?.at;
  if (stop?.state === "asking") return { type: "answer", to: endOfAnswer(script, at) };

  const isSkipped = isPlaying || stop?.state === "answered";
  if (next !== undefined) return { type: isSkipped ? "seek" : "play", to: next };

  return captions.length === 0 || isSkipped || at >= until
    ? undefined
    : { type: "play", to: until };
}

export function moveBack(
  { captions }: RunScript,
  at: Microseconds,
  stop?: CaptionStop,
): CaptionMove {
  const to = stop?.state === "answered" ? stop.caption : captions.findLast((each) => each.at < at);
  return to && { type: "seek", to: to.at };
}

/**
 * Encodes a run with only the caption at `at`, ending just before the next caption. If there is no
 * caption at `at`, the run ends there.
 */
export function stepText(runText: string, at: Microseconds): string {
  const run = decodeRun(runText);
  if (!run.ok) return runText;
  const { actions, captions = [] } = run.value;
  const own = captions.filter((caption) => caption.at === at);
  const end = captions.find((caption) => caption.at > at)?.at ?? run.value.until + 1;
  const until = own.length === 0 ? at : end - 1;
  const done = actions.filter((action) => action.at <= until);
  return encodeRun({ ...run.value, actions: done, until, captions: own });
}
