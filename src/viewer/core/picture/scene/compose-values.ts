/** Writes into each member's shape the value that the member says it holds. */
import type { ShownStep } from "../overlays/index.ts";
import { storedValueOf } from "../../clients/index.ts";
import type { Cluster, ClusterNode } from "../../cluster/index.ts";
import { type PlacedPlate, type Plate, boxAround } from "../arrows/index.ts";
import { textWidth } from "../labels/index.ts";
import { CIRCLE_LIMIT, type Layout } from "../layout/index.ts";
import { NODE_STATUSES, PALETTES, inkOn } from "../theme/index.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";

export interface ValueInput {
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly step?: ShownStep | undefined;
  /** The values and requests at the time of `step`, whose own cluster may have only the roles. */
  readonly stepReports?: Cluster | undefined;
}

export const EMPTY = "empty";
const SMALLEST_FONT = 11;
/** The largest font and the widest text, in radii. */
const FONT_SHARE = 0.56;
const WIDTH_SHARE = 1.7;

/** Returns the values by the index of their node. A candidate's votes take its value's place. */
export function composeValues(scene: Scene, input: ValueInput): ReadonlyMap<number, PlacedPlate> {
  const { nodes, theme } = scene;
  const { layout, step } = input;
  const cluster = step ? input.stepReports : input.cluster;
  const values = new Map<number, PlacedPlate>();
  if (nodes.count > CIRCLE_LIMIT) return values;

  const showsValues = [...(cluster?.nodes.values() ?? [])].some((node) => storedValueOf(node));
  for (const [i, uuid] of layout.uuids.entries()) {
    const node = cluster?.nodes.get(uuid);
    const value = node && (showsValues && isEmpty(node) ? EMPTY : storedValueOf(node));
    const status = NODE_STATUSES[nodes.status[i] ?? 0] ?? "unknown";
    if (value === undefined || status === "inactive" || status === "unknown") continue;
    if (scene.rings.get(i)?.isOfEntry === false) continue;

    const isGrey = scene.greyed || ((nodes.flags[i] ?? 0) & NODE_FLAG.stale) !== 0;
    const color = inkOn(status, PALETTES[theme], isGrey);
    const plate = fittedValue(value, Math.round(nodes.radii[i] ?? 0), color);
    const at = { x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0 };
    if (plate) values.set(i, { ...plate, ...at, box: boxAround(plate, at, 1) });
  }

  return values;
}

/** A member that has restarted applies nothing until a leader tells it what is committed. */
export function isEmpty({ raft, isStale }: ClusterNode): boolean {
  return !isStale && raft?.lastApplied === 0 && !raft.stored;
}

/**
 * Ever shorter forms of "x = 1234": "x=1234", "=1234", "=12…" and at last "…". The sign stays,
 * because a bare number would be taken for the member's name.
 */
function* formsOf(value: string): Generator<string> {
  yield value;
  // A part of that word would look like a value.
  if (value === EMPTY) return;

  yield value.replace(" = ", "=");
  const withoutKey = value.replace(/^\S+ = (?!.* = )/, "=");
  yield withoutKey;
  const letters = Array.from(withoutKey);
  for (let count = letters.length - 1; count >= 0; count--) {
    yield `${letters.slice(0, count).join("")}…`;
  }
}

/** The longest form of the value that fits into a node. */
function fittedValue(value: string, radius: number, color: string): Plate | undefined {
  const width = radius * WIDTH_SHARE;
  const largest = Math.max(SMALLEST_FONT, radius * FONT_SHARE);
  for (const text of formsOf(value)) {
    const size = Math.floor(Math.min(largest, width / textWidth(text, 1, true)));
    if (size < SMALLEST_FONT) continue;

    const look = { size, color, weight: 600, anchor: "middle", maxWidth: width } as const;
    return {
      text,
      width,
      height: size * 1.4,
      key: `value ${color} ${radius} ${text}`,
      paint: (pen) => pen.text(text, 0, size * 0.34, look),
    };
  }

  return undefined;
}
