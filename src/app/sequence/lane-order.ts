/**
 * Orders the sequence's lanes by name. If not all of them fit, the ones that the timeline would show
 * come first, and the viewer can scroll to the others.
 */
import { type TimeWindow } from "../../core/picture/sequence/index.ts";
import { chooseLanes } from "../../core/picture/timeline/index.ts";
import { ABSENT, type NodeTracks } from "../../core/history/fold/index.ts";
import type { ElectionReplay } from "../../core/history/replay/index.ts";

/** What happened this long before the end of the window counts, so that lanes rarely change. */
const COUNTED_MS = 60_000;

/** `byName`: all lanes. `fit`: how many are in view at once. */
export function laneOrder(
  byName: readonly string[],
  { nodes }: NodeTracks,
  { to }: TimeWindow,
  fit: number,
): readonly string[] {
  if (byName.length <= fit) return byName;
  const lanes = byName.flatMap((uuid) => {
    const track = nodes.get(uuid)?.track;
    if (track === undefined) return [];
    const last = track.indexAt(to);
    const changes = last - Math.max(0, track.indexAt(to - COUNTED_MS));
    return [{ uuid, changes, lastStatus: last < 0 ? ABSENT : track.codeOf(last) }];
  });
  const chosen = chooseLanes(lanes, fit);
  const first = lanes.filter((lane) => chosen.has(lane));
  const rest = lanes.filter((lane) => !chosen.has(lane));
  return [...first, ...rest].map(({ uuid }) => uuid);
}

/** The members during an election. If not all of them fit, those who stand or fail come first. */
export function replayOrder(
  byName: readonly string[],
  { steps }: ElectionReplay,
  fit: number,
): readonly string[] {
  const members = byName.filter((uuid) => steps.some(({ cluster }) => cluster.nodes.has(uuid)));
  if (members.length <= fit) return members;
  const changes = steps.flatMap((step) => step.changes);
  const main = new Set(changes.flatMap(({ node, status }) => (status === "follower" ? [] : node)));
  return members.toSorted((a, b) => Number(main.has(b)) - Number(main.has(a)));
}
