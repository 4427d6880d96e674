/** Positions of the messages in flight on the screen, and which of them is at a given point. */
import { type Instant, type Point, distance } from "../../../../core/base/index.ts";
import {
  type SceneNodes,
  createPacketPaths,
  flightMsOf,
  updatePacketPaths,
} from "../../../../core/picture/scene/index.ts";
import type { SimulatedMessage } from "../../simulation-view.ts";

/** Larger than the symbol, for fingers. */
const REACH = 12;

export interface PicturePositions {
  readonly nodes: SceneNodes;
  /** The index of a node in the picture. */
  readonly nodeIndexOf: (uuid: string) => number | undefined;
  readonly at: Instant;
}

export function messagePosition(
  message: SimulatedMessage,
  where: PicturePositions,
): Point | undefined {
  const { nodes, nodeIndexOf: placeOf, at } = where;
  const [from, to] = [placeOf(message.from), placeOf(message.to)];
  if (from === undefined || to === undefined || from === to) return undefined;
  const done = (at - message.sentAt) / flightMsOf(message.arrivesAt - message.sentAt);
  if (done < 0 || done >= 1) return undefined;
  const lanes = createPacketPaths(1);
  const edge = { source: [0], target: [1], count: [], lastAt: [] };
  updatePacketPaths(lanes, edge, nodes, Int32Array.of(from, to));
  return {
    x: (lanes.startX[0] ?? 0) + (lanes.spanX[0] ?? 0) * done,
    y: (lanes.startY[0] ?? 0) + (lanes.spanY[0] ?? 0) * done,
  };
}

/** The closest message within REACH. */
export function messageAt(
  messages: readonly SimulatedMessage[],
  point: Point,
  where: PicturePositions,
): number | undefined {
  let found: number | undefined;
  let nearest = REACH;
  for (const message of messages) {
    const index = messagePosition(message, where);
    const away = index === undefined ? Infinity : distance(index, point);
    if (away >= nearest) continue;
    nearest = away;
    found = message.id;
  }
  return found;
}
