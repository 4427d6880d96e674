/** Composes one step of slow motion: its arrows, their labels, and the messages that fly once. */
import type { Instant } from "../../base/index.ts";
import type { ShownStep } from "../overlays/index.ts";
import { LOST_AT, type StepArrow, labelStep, stepArrows } from "../arrows/index.ts";
import type { Layout } from "../layout/index.ts";
import { GRANTED_VOTE, REFUSED_VOTE } from "../theme/index.ts";
import { endAtDividers } from "./divided-paths.ts";
import { type Flight, firstDirection } from "./flights.ts";
import { newBoard } from "./new-board.ts";
import { stepCurve } from "./packet-paths.ts";
import type { Scene } from "./scene.ts";

const MOST_IN_STEP = 14;
const STEP_FLIGHT_MS = 900;

/**
 * Puts a step of slow motion into the scene. Returns a function that gives the flights of its
 * messages, beginning at an instant. An arrow that `isTold` elsewhere gets no label.
 */
export function composeStep(
  scene: Scene,
  step: ShownStep,
  layout: Layout,
  isTold: (arrow: StepArrow) => boolean,
): (at: Instant) => readonly Flight[] {
  const places = {
    indexOf: (uuid: string) => layout.indexOf(uuid),
    curveBetween: (from: number, to: number) => stepCurve(scene, from, to),
  };

  scene.edges.count = 0;
  scene.packets.count = 0;
  scene.inFlight = 0;
  scene.packetsPerSymbol = 1;
  scene.crosses = [];

  // In a partition, leave out lost messages to a member that is on neither side. Their arrows would
  // seem to get across the cut.
  const shown = stepArrows(step, places).filter(
    ({ state, to }) => state !== "lost" || scene.divide?.isOnASide(to) !== false,
  );

  // As in the live graph, no arrow crosses the cut, whether or not the source reports its loss.
  const routes = shown.map((arrow) => ({ ...arrow, isLost: arrow.state === "lost" }));
  const curves = endAtDividers(routes, scene);
  const arrows = shown.map((arrow, i) => ({ ...arrow, curve: curves[i] ?? arrow.curve }));
  scene.arrows = arrows;
  labelStep(
    newBoard(scene, layout),
    step,
    arrows.filter((arrow) => !isTold(arrow)),
  );

  return (at) => stepFlights(arrows, at, scene);
}

/**
 * Returns the flights of the messages that a step sends. They fly once, starting at `at`; a step
 * with too many has none.
 */
function stepFlights(
  arrows: readonly StepArrow[],
  at: Instant,
  { lookOf }: Scene,
): readonly Flight[] {
  const sent = arrows.filter(({ isNew }) => isNew);
  if (sent.length > MOST_IN_STEP) return [];

  return sent.map(({ curve, message: { record, details, vote, isLost, text } }) => ({
    seq: -1 - record,
    kind:
      vote === undefined || text
        ? lookOf(details)
        : { granted: GRANTED_VOTE, refused: REFUSED_VOTE }[vote],
    direction: firstDirection(curve),
    startsAt: at,
    durationMs: STEP_FLIGHT_MS * (isLost ? LOST_AT : 1),
    curve,
    from: 0,
    to: isLost ? LOST_AT : 1,
  }));
}
