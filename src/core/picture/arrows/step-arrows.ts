/** Builds the arrows of one step of slow motion, and places their labels. */
import type { ReplayStep, StepMessage } from "../../history/tell/election-replay/index.ts";
import { detailSizeOf } from "../labels/index.ts";
import { VOTE_MARKS } from "../theme/index.ts";
import type { Arrow } from "./arrow.ts";
import type { Board } from "./board.ts";
import { type Curve, lengthOf } from "./curve.ts";
import { edgeText, pill, word } from "./plates.ts";
import { labelRefusals } from "./refusal-labels.ts";

interface MemberPlaces {
  indexOf(uuid: string): number | undefined;
  curveBetween(from: number, to: number): Curve;
}

export interface StepArrow extends Arrow {
  readonly message: StepMessage;
  /** True if the message is sent in this step; false for the request that the step answers. */
  readonly isNew: boolean;
}

/** With more messages than this, arrows are thinner, and equal answers share one label. */
const FEW = 4;

export function stepArrows({ requests, messages }: ReplayStep, places: MemberPlaces): StepArrow[] {
  const [thin, bold] = messages.length > FEW ? [1.5, 2.5] : [2.5, 4.5];
  const arrows = new Map<string, StepArrow>();
  for (const [i, message] of [...requests, ...messages].entries()) {
    const from = places.indexOf(message.source);
    const to = places.indexOf(message.target);
    if (from === undefined || to === undefined) continue;
    const { details: kind, isReply, isLost } = message;
    const isNew = i >= requests.length;
    const width = isNew && !isLost ? bold : thin;
    const curve = places.curveBetween(from, to);
    const state = isLost ? "lost" : "used";
    arrows.set(`${from} ${to}`, { from, to, curve, kind, width, isReply, state, message, isNew });
  }

  return [...arrows.values()];
}

export function labelStep(board: Board, step: ReplayStep, arrows: readonly StepArrow[]): void {
  labelRefusals(board, step, arrows);
  board.labelEvenly(() => writeLabels(board, step, arrows));
}

function writeLabels(board: Board, step: ReplayStep, arrows: readonly StepArrow[]): void {
  const said = new Set<string>();
  // Label this step's messages first, and put a shared label on the longest arrow.
  const sorted = arrows.toSorted(
    (a, b) => Number(b.isNew) - Number(a.isNew) || lengthOf(b.curve) - lengthOf(a.curve),
  );
  for (const arrow of sorted) {
    const { vote, details, label = details, isLost, isReply } = arrow.message;
    const name = step.kind === "message" ? `“${edgeText(label)}”` : edgeText(details);
    const meaning = arrow.message.text ?? (vote === undefined ? name : VOTE_MARKS[vote].text);

    // “entries 3–6, lost” would say that the entries are lost, not just this message.
    const text = isLost ? `${meaning}, ${step.write ? "not delivered" : "lost"}` : meaning;
    const isAnswer = step.kind === "write" ? isReply && vote !== undefined : isReply;
    if (said.has(text) && !(isAnswer && step.messages.length <= FEW)) continue;

    const size = vote === undefined ? detailSizeOf(board.size) : board.size;
    const labelled =
      arrow.isNew && (!isLost || isReply || step.messages.every((each) => each.isLost))
        ? board.label([arrow], (ink) => pill(text, ink, vote), { size, vote, isNeeded: true })
        : board.label([arrow], (ink) => word(text, ink), { size });
    if (labelled !== undefined) said.add(text);
  }
}
