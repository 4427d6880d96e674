/**
 * Orders the diagram's lanes by name. If not all of them fit, the ones that the tape would show
 * come first, and the viewer can scroll to the others.
 */
import {
  type NodeHistories,
  type TimeWindow,
  changesIn,
  statusAt,
} from "../../../core/picture/diagram/index.ts";
import { chooseLanes, statusCode } from "../../../core/picture/tape/index.ts";
import { instant } from "../../../core/base/index.ts";

/** What happened this long before the end of the window counts, so that lanes rarely change. */
const COUNTED_MS = 60_000;

/** `byName`: all lanes. `fit`: how many are in view at once. */
export function laneOrder(
  byName: readonly string[],
  { nodes }: NodeHistories,
  { to }: TimeWindow,
  fit: number,
): readonly string[] {
  if (byName.length <= fit) return byName;
  const range = { from: instant(to - COUNTED_MS), to };
  const lanes = byName.flatMap((uuid) => {
    const history = nodes.get(uuid);
    if (history === undefined) return [];
    const lastStatus = statusCode(statusAt(history, to));
    return [{ uuid, changes: changesIn(history, range), lastStatus }];
  });
  const chosen = chooseLanes(lanes, fit);
  const first = lanes.filter((lane) => chosen.has(lane));
  const rest = lanes.filter((lane) => !chosen.has(lane));
  return [...first, ...rest].map(({ uuid }) => uuid);
}
