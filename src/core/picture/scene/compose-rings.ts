/** Puts a ring around each member that has a tally: of votes, or of the copies of an entry. */
import type { ReplayStep, VoteTally } from "../../history/tell/election-replay/index.ts";
import { type PlacedPlate, boxAround } from "../arrows/index.ts";
import type { Layout } from "../layout/index.ts";
import type { Pen } from "../pen/pen.ts";
import { paintRing } from "../pen/symbols.ts";
import {
  NODE_STATUSES,
  PALETTES,
  type RingVotes,
  inkOn,
  notchOverhang,
  radiusInRing,
  ringCount,
  ringParts,
  voteRing,
} from "../theme/index.ts";
import type { Camera } from "./camera.ts";
import { fullRadius } from "./compose-nodes.ts";
import type { Scene, SceneRing } from "./scene.ts";

interface RingInput {
  readonly layout: Layout;
  readonly camera: Camera;
  readonly step?: ReplayStep | undefined;
  readonly votes?: { readonly tallies: readonly VoteTally[] };
}

/** A smaller node grows to this radius while it has a ring. In a crowd it covers its neighbours. */
const LEAST_RADIUS = 14;
/** Outside a crowd, arrows end this much earlier, so that their heads aren't taken for the notch. */
const CLEARANCE = 4;

/** Returns the rings by the index of their node, and fits those nodes into them. */
export function composeRings({ nodes }: Scene, picture: RingInput): Scene["rings"] {
  const { layout, step, votes } = picture;
  const rings = new Map<number, SceneRing>();
  const isOfEntry = step?.write !== undefined;
  for (const tally of (step ?? votes)?.tallies ?? []) {
    const node = layout.indexOf(tally.candidate);
    if (node === undefined) continue;

    // Round to whole pixels, so that zooming needs few different sprites.
    const radius = Math.round(fullRadius(picture, node));
    const ring = voteRing(Math.max(LEAST_RADIUS, radius));
    nodes.radii[node] = radiusInRing(ring, NODE_STATUSES[nodes.status[node] ?? 0] ?? "unknown");
    const ringVotes = votesOf(tally, isOfEntry);
    const clearance = CLEARANCE + notchOverhang(ring, ringVotes);
    nodes.reach[node] = ring.reach + (radius > LEAST_RADIUS ? clearance : 0);
    rings.set(node, { ...ring, votes: ringVotes, text: tally.text, isOfEntry });
  }

  return rings;
}

function votesOf({ ballots, granted, fraction }: VoteTally, isOfEntry: boolean): RingVotes {
  return {
    granted,
    refused: ballots.filter(({ vote }) => vote === "refused").length,
    voters: isOfEntry || fraction !== undefined ? ballots.length : undefined,
  };
}

/** Returns the drawing of a node's ring, with the count unless something else is in the middle. */
export function ringPlate(
  { nodes, values, theme }: Scene,
  node: number,
  ring: SceneRing,
): PlacedPlate {
  const { votes, text, reach, isOfEntry } = ring;
  const palette = PALETTES[theme];
  const status = NODE_STATUSES[nodes.status[node] ?? 0] ?? "unknown";
  const isTaken = values.has(node) || status === "inactive" || status === "unknown";
  const count = isTaken ? undefined : ringCount(ring, votes);

  const paint = (pen: Pen): void => {
    paintRing(pen, ringParts(ring, votes), isOfEntry, theme);
    if (count === undefined) return;
    const font = { size: count.size, weight: 600, color: inkOn(status, palette) };
    pen.text(count.text, 0, count.size * 0.35, { ...font, anchor: "middle" });
  };

  const title = `${nodes.name[node]}: ${text}`;
  const width = 2 * (reach + notchOverhang(ring, votes));
  const size = { width, height: width };
  const at = { x: nodes.x[node] ?? 0, y: nodes.y[node] ?? 0 };

  return {
    ...size,
    ...at,
    text,
    isOnNode: true,
    box: boxAround(size, at, 2),
    key: `ring ${theme} ${isOfEntry} ${reach} ${status} ${isTaken} ${JSON.stringify(votes)}`,
    paint: (pen) => pen.group({ name: "vote-ring", title }, () => paint(pen)),
  };
}
