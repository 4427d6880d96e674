/** Where a run with captions stands, and where a clicker leads from there. */
import {
  type Caption,
  type Microseconds,
  decodeRun,
  encodeRun,
} from "../../../core/simulation/index.ts";
import type { RunScript } from "../../simulation-view.ts";

/** The question whose answer is shown. It ends with the viewer's next action. */
export interface Answered {
  readonly at: Microseconds;
  readonly lastActionAt: RunScript["lastActionAt"];
}

export interface CaptionStop {
  readonly caption: Caption;
  readonly state: "reading" | "asking" | "answered";
}

/** The caption in view: at its instant, and with its answer up to the next one. */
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

/** An answer stays in view while the run plays on, but those instants are free for new captions. */
export function captionToEdit(
  { captions }: RunScript,
  at: Microseconds,
  stop: CaptionStop | undefined,
): Caption | undefined {
  const isWaiting = captions.some((each) => each.at === at + 1);
  return stop?.caption.at === at || isWaiting ? stop?.caption : undefined;
}

/** Undefined where the run has nothing more to show in that direction. */
export type CaptionMove =
  | { readonly type: "answer" | "play" | "seek"; readonly to: Microseconds }
  | undefined;

export function moveOn(
  { captions, until }: RunScript,
  at: Microseconds,
  stop: CaptionStop | undefined,
  isPlaying: boolean,
): CaptionMove {
  const next = captions.find((each) => each.at > at)?.at;
  // The answer waits just before the next caption, so that there is time to read its reason.
  if (stop?.state === "asking")
    return { type: "answer", to: next === undefined ? until : next - 1 };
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

/** The run from the caption at that time up to the next one; without a caption, up to that time. */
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
