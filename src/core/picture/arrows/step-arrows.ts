/** Builds the arrows of one step of slow motion, and places their labels and the vote tallies. */
import { type Point, distance } from "../../base/index.ts";
import type { ReplayStep, StepMessage, VoteTally } from "../../history/replay/index.ts";
import { detailSizeOf, overlap } from "../labels/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import { PALETTES, VOTE_MARKS, kindStyle } from "../theme/index.ts";
import type { Arrow } from "./arrow.ts";
import { type Board, boxAround } from "./board.ts";
import { type Curve, lengthOf } from "./curve.ts";
import { FRACTION_RADIUS, type Plate, edgeText, pill, word } from "./plates.ts";
import { tally } from "./tally-plate.ts";

export interface StepArrow extends Arrow {
  readonly message: StepMessage;
  /** True if the message is sent in this step; false for the request that the step answers. */
  readonly isNew: boolean;
}

interface StepPlaces {
  indexOf(uuid: string): number | undefined;
  curveBetween(from: number, to: number): Curve;
  /** The lines between the sides of a split. */
  readonly dividers: readonly Curve[];
  areApart(from: number, to: number): boolean;
}

/** With more messages than this, arrows are thinner, and equal answers share one label. */
const FEW = 4;

export function stepArrows({ requests, messages }: ReplayStep, places: StepPlaces): StepArrow[] {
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

export function labelStep(
  board: Board,
  step: ReplayStep,
  arrows: readonly StepArrow[],
  places: StepPlaces,
): void {
  for (const count of step.tallies) placeTally(board, count, step, places);
  board.labelEvenly(() => writeLabels(board, step, arrows));
}

function writeLabels(board: Board, step: ReplayStep, arrows: readonly StepArrow[]): void {
  const said = new Set<string>();
  // Label this step's messages first, and put a shared label on the longest arrow.
  const sorted = arrows.toSorted(
    (a, b) => Number(b.isNew) - Number(a.isNew) || lengthOf(b.curve) - lengthOf(a.curve),
  );
  for (const arrow of sorted) {
    const { vote, details, isLost, isReply } = arrow.message;
    const name = step.kind === "message" ? `“${edgeText(details)}”` : edgeText(details);
    const meaning = arrow.message.text ?? (vote === undefined ? name : VOTE_MARKS[vote].text);
    // “entries 3–6, lost” would say that the entries are lost, not just this message.
    const text = isLost ? `${meaning}, ${step.write ? "not delivered" : "lost"}` : meaning;
    if (said.has(text) && !(isReply && step.messages.length <= FEW)) continue;
    const size = vote === undefined ? detailSizeOf(board.size) : board.size;
    const labelled =
      arrow.isNew && (!isLost || isReply || step.messages.every((each) => each.isLost))
        ? board.label([arrow], (ink) => pill(text, ink, vote), { size, vote, isNeeded: true })
        : board.label([arrow], (ink) => word(text, ink), { size });
    if (labelled !== undefined) said.add(text);
  }
}

function placeTally(board: Board, count: VoteTally, step: ReplayStep, places: StepPlaces): void {
  const node = places.indexOf(count.candidate);
  if (node === undefined) return;
  const { nodes, theme, arrows, labels } = board.ground;
  const palette = PALETTES[theme];
  const middleOf = (i: number): Point => ({ x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0 });
  const middle = middleOf(node);
  const radius = nodes.radii[node] ?? 0;
  const candidate = step.cluster.nodes.get(count.candidate);
  const { fraction } = count;
  const hasFraction = fraction !== undefined && radius >= FRACTION_RADIUS;
  if (hasFraction) {
    const color = candidate?.role === "leader" ? palette.background : palette.ink;
    const size = Math.round(radius * Math.min(0.56, 2.4 / fraction.length));
    board.put(tally(fraction, [], { theme, color, size }), middle);
  }
  const peers = (nodes.count > CIRCLE_LIMIT ? [] : [...step.cluster.nodes.values()])
    .map(({ uuid, isInactive }) => ({ index: places.indexOf(uuid) ?? node, isInactive }))
    .filter(({ index }) => index !== node);
  const drawn = arrows.map(({ curve }) => curve);
  // Collect the arrows that other steps could draw. The tally avoids them too, so that it doesn't
  // jump between steps.
  const possible = peers
    .filter(({ index, isInactive }) => !isInactive && !places.areApart(node, index))
    .flatMap(({ index }) => [places.curveBetween(node, index), places.curveBetween(index, node)]);
  // A tally within a line of another member's name would be read as that member's.
  const isOwn = (at: Point, plate: Plate): boolean =>
    labels.every(
      (label) => label.node === node || !overlap(label.box, boxAround(plate, at, board.size)),
    ) && peers.every(({ index }) => distance(at, middleOf(index)) > distance(at, middle));
  const ownColor = step.write ? kindStyle("append-entries").color[theme] : palette.text.candidate;
  const inks = board.inks(ownColor, board.size);
  const plates = inks.map((ink) => tally(count.text, count.ballots, ink));
  // If the node already shows the fraction, the tally can omit its text.
  const brief =
    hasFraction && peers.length > 0 ? inks.map((ink) => tally("", count.ballots, ink)) : [];
  const attempts = [
    [plates, [...drawn, ...possible, ...places.dividers]],
    [plates, [...drawn, ...places.dividers]],
    [plates, drawn],
    [brief, drawn],
  ] as const;
  for (const [some, curves] of attempts) {
    for (const plate of some) {
      const spots = spotsAround(middle, nodes.reach[node] ?? 0, plate);
      const spot = spots.find((at) => isOwn(at, plate) && board.isFree(plate, at, curves, 8));
      if (spot !== undefined) return board.put(plate, spot);
    }
  }
  // There is no room beside the node. Place the tally further away, with the candidate's name. If
  // it still doesn't fit, drop the ballots' marks, and then allow it to cover arrows.
  for (const [ballots, curves] of [
    [count.ballots, drawn],
    [[], drawn],
    [[], []],
  ] as const) {
    for (const ink of inks) {
      const plate = tally(`${nodes.name[node]}: ${count.text}`, ballots, ink);
      const spot = board.nearest(plate, middle, curves);
      if (spot !== undefined) return board.put(plate, spot);
    }
  }
}

/** Lists positions around a node, nearest first; at each distance: above, beside, below. */
function spotsAround({ x, y }: Point, reach: number, { width, height }: Plate): Point[] {
  return [0.1, 0.35, 0.7, 1.1, 1.5].flatMap((gap) => {
    const across = reach * (1 + gap) + width / 2;
    const down = reach * (1 + gap) + height / 2;
    return [0, -0.15, 0.15, -0.3, 0.3, -0.5, 0.5, -0.75, 0.75].flatMap((shift) => [
      { x: x + shift * across, y: y - down },
      { x: x - across, y: y + shift * down },
      { x: x + across, y: y + shift * down },
      { x: x + shift * across, y: y + down },
    ]);
  });
}
