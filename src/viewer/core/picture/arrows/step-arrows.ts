/** Builds the arrows of one step of slow motion, and places their labels. */
import { electionKindOf } from "../../protocol/index.ts";
import type { ShownStep, StepMessage } from "../overlays/index.ts";
import { detailSizeOf } from "../labels/index.ts";
import { VOTE_MARKS } from "../theme/index.ts";
import type { Arrow } from "./arrow.ts";
import type { Board } from "./board.ts";
import { type Curve, lengthOf } from "./curve.ts";
import { edgeText, pill } from "./plates.ts";

interface MemberPlaces {
  indexOf(uuid: string): number | undefined;
  curveBetween(from: number, to: number): Curve;
}

export interface StepArrow extends Arrow {
  readonly message: StepMessage;
  /** True if the message is sent in this step; false for the request that the step answers. */
  readonly isNew: boolean;
}

/** With more messages than this, arrows are thinner. */
const FEW = 4;

export function stepArrows({ requests, messages }: ShownStep, places: MemberPlaces): StepArrow[] {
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
    // Other replies borrow a vote's marks, but keep their colour.
    const vote = electionKindOf(kind) === "reply" ? message.vote : undefined;
    const look = { kind, width, isReply, state, vote } as const;
    arrows.set(`${from} ${to}`, { from, to, curve, ...look, message, isNew });
  }

  return [...arrows.values()];
}

/**
 * Labels the longest of the step's new arrows, and if possible one that arrives. The others mean the
 * same. Only the image of a whole election has both a yes and a no, and labels one of each.
 */
export function labelStep(board: Board, step: ShownStep, arrows: readonly StepArrow[]): void {
  const said = new Set<StepMessage["vote"]>();
  const sorted = arrows
    .filter(({ isNew }) => isNew)
    .toSorted(
      (a, b) =>
        Number(a.message.isLost) - Number(b.message.isLost) ||
        lengthOf(b.curve) - lengthOf(a.curve),
    );

  for (const arrow of sorted) {
    const { vote, details, label = details, isLost } = arrow.message;
    if (said.has(vote)) continue;
    const name = step.kind === "message" ? `“${edgeText(label)}”` : edgeText(details);
    const meaning = arrow.message.text ?? (vote === undefined ? name : VOTE_MARKS[vote].text);

    // “entries 3–6, lost” would say that the entries are lost, not just this message.
    const text = isLost ? `${meaning}, ${step.write ? "not delivered" : "lost"}` : meaning;
    const size = vote === undefined ? detailSizeOf(board.size) : board.size;
    const look = { size, vote, isNeeded: true };
    if (board.label([arrow], (ink) => pill(text, ink, vote), look) !== undefined) said.add(vote);
  }
}
