/** Draws a client beside the member that it asks, while its request is open and a little longer. */
import { type Instant, instant } from "../../base/index.ts";
import { type MemberRequest, requestsOf } from "../../clients/index.ts";
import { type Curve, boxAround } from "../arrows/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import { detailSizeOf, nameSizeFor } from "../labels/index.ts";
import { PALETTES } from "../theme/index.ts";
import { clientBoxes, clientPlate } from "./client-box.ts";
import { placeClient } from "./client-place.ts";
import type { ValueInput } from "./compose-values.ts";
import { type Flight, firstDirection } from "./flights.ts";
import type { Scene, SceneClient } from "./scene.ts";

/** A request is shown on its way for this long, even if the answer comes at once. */
const TRAVEL_MS = 600;
/** How long the client stays after its answer. */
const STAY_MS = 10_000;
const BACKGROUND_STAY_MS = 2_500;
/** During a partition, each side's leader may have a client. */
const MOST_CLIENTS = 2;

interface ClientInput extends ValueInput {
  readonly at: Instant;
}

/**
 * What the picture shows of a request:
 * - `waiting`: an arrow to the member. There is no answer yet, or the request is still on its way.
 * - `replied`: an arrow back to the client.
 * - `gave-up`: a grey arrow to the member. The client has stopped waiting; its answer is "none".
 */
type Phase = "waiting" | "replied" | "gave-up";

/**
 * Sets `scene.clients`, and returns the next instant at which one of them changes by itself. In a
 * replay, `input.step` is set, and clients change only with the step.
 */
export function composeClients(scene: Scene, input: ClientInput): number {
  const { at, layout, step } = input;
  const isReplay = step !== undefined;
  const before = scene.clients;
  scene.clients = [];
  // Like stored values, clients are drawn only in a cluster small enough to stand in a circle.
  if (layout.count > CIRCLE_LIMIT) return Infinity;

  let nextAt = Infinity;
  for (const seen of requestsInView(input)) {
    const node = layout.indexOf(seen.uuid);
    if (node === undefined) continue;

    const { answer, ...open } = seen.request;
    const phase = decidePhase(seen, at, isReplay);
    if (answer !== undefined && !isReplay) {
      nextAt = Math.min(nextAt, phase === "waiting" ? answerShownAt(seen) : leavesAt(seen));
    }

    const size = detailSizeOf(nameSizeFor(scene.nodes.radius));
    const boxes = clientBoxes(phase === "waiting" ? open : seen.request, size);
    const plates = boxes.map((box) => clientPlate(box, PALETTES[scene.theme]));
    const last = before.find((client) => client.node === node);
    const place = placeClient(scene, layout, node, plates, last);
    if (place === undefined) continue;

    const { plate, x, y, toMember } = place;
    const isReply = phase === "replied";
    const state = phase === "gave-up" ? "unused" : "used";
    const curve = isReply ? reversed(toMember) : toMember;
    const sentAt = isReply ? answerShownAt(seen) : seen.askedAt;

    const client: SceneClient = {
      ...plate,
      x,
      y,
      box: boxAround(plate, place, 1),
      node,
      arrow: { curve, isReply, state, width: 2.5 },
      sentAt: isReplay ? undefined : sentAt,
    };

    scene.clients = [...scene.clients, client];
  }

  return nextAt;
}

function decidePhase(seen: MemberRequest, at: Instant, isReplay: boolean): Phase {
  const { answer } = seen.request;
  const showsAnswer = answer !== undefined && (isReplay || at >= answerShownAt(seen));
  if (!showsAnswer) return "waiting";
  return answer === "none" ? "gave-up" : "replied";
}

/** The requests and answers that are on their way. */
export function clientFlights({ clients }: Scene, at: Instant): readonly Flight[] {
  return clients.flatMap(({ arrow: { curve }, sentAt, node }) => {
    if (sentAt === undefined || at >= sentAt + TRAVEL_MS) return [];

    // A flight's id is usually its number in the event log. This one is not in the log, which a
    // negative id says. As `node` is below `CIRCLE_LIMIT`, each pair of time and node gets its own.
    const seq = -1 - node - Math.round(sentAt) * CIRCLE_LIMIT;
    const direction = firstDirection(curve);

    return {
      seq,
      kind: "write-request",
      direction,
      startsAt: sentAt,
      durationMs: TRAVEL_MS,
      curve,
      from: 0,
      to: 1,
    };
  });
}

/** The newest request of each member that has a client now. A replay shows only its own write. */
function requestsInView({ cluster, at, step, stepReports }: ClientInput): readonly MemberRequest[] {
  if (step !== undefined) {
    const entry = step.write?.entry;
    if (entry === undefined || stepReports === undefined) return [];
    return requestsOf(stepReports)
      .filter(({ request }) => request.index === entry.index && request.term === entry.term)
      .slice(-1);
  }

  const present = requestsOf(cluster).filter((seen) => {
    const member = cluster.nodes.get(seen.uuid);
    const { answer } = seen.request;
    if (answer === undefined) return member?.isStale === false;
    // A member that has since crashed, or has another role, must not seem to go on answering.
    const isOutlived = answer !== "none" && (member?.changedAt ?? 0) > (seen.answeredAt ?? 0);
    return at < leavesAt(seen) && !isOutlived;
  });

  return present
    .filter((seen) => seen === present.findLast(({ uuid }) => uuid === seen.uuid))
    .slice(-MOST_CLIENTS);
}

function answerShownAt({ askedAt, answeredAt }: MemberRequest): Instant {
  return instant(Math.max(answeredAt ?? -Infinity, (askedAt ?? -Infinity) + TRAVEL_MS));
}

function leavesAt(seen: MemberRequest): number {
  return answerShownAt(seen) + (seen.request.background ? BACKGROUND_STAY_MS : STAY_MS);
}

function reversed(curve: Curve): Curve {
  const { x, y, spanX, spanY } = curve;
  return { ...curve, x: x + spanX, y: y + spanY, spanX: -spanX, spanY: -spanY };
}
