/** Marks the links that the demo's user has cut, and finds the link under the pointer. */
import { type Point, distance } from "../../base/index.ts";
import { Board, type Curve, LOST_AT, boxAround, pill, pointOn } from "../arrows/index.ts";
import { detailSizeOf } from "../labels/index.ts";
import type { Layout, NodePair } from "../layout/index.ts";
import { PALETTES } from "../theme/index.ts";
import { straightLink } from "./compose-links.ts";
import type { Link, Scene } from "./scene.ts";

/** Where a mark may stand, as shares of its link. The middle is for the crosses of lost messages. */
const SHARES = [0.25, 0.75, 0.35, 0.65];
/** A link can be hit from this many pixels away. */
const REACH = 10;
const SAMPLES = 100;

export function composeCuts(
  scene: Scene,
  layout: Layout,
  pairs: readonly NodePair[] = [],
): Scene["cuts"] {
  if (pairs.length === 0) return [];
  const { theme, labels, failing } = scene;

  const board = new Board({ ...scene, arrows: [] }, layout.bounds, [
    ...labels,
    ...(failing?.stamps ?? []),
  ]);

  const plate = pill("cut", {
    theme,
    color: PALETTES[theme].alarm,
    size: detailSizeOf(board.size * 0.8),
  });

  return pairs.flatMap((pair) => {
    const link = linkBetween(layout, pair);
    if (link === undefined || scene.divide?.lineBetween(link.from, link.to) !== undefined) {
      return [];
    }

    const line = straightLink(scene.nodes, link);
    const at =
      SHARES.map((share) => pointOn(line, share)).find((spot) => board.isFree(plate, spot, [])) ??
      pointOn(line, 0.5);
    board.put(plate, at);

    return { ...plate, ...at, box: boxAround(plate, at, 1), ...link };
  });
}

/** The link between two members, if both are drawn. */
export function linkBetween(layout: Layout, [a, b]: NodePair): Link | undefined {
  const from = layout.indexOf(a);
  const to = layout.indexOf(b);
  return from === undefined || to === undefined ? undefined : { from, to };
}

/** The nearest link or arrow between two members, if one is drawn close enough to be hit. */
export function linkUnder(scene: Scene, at: Point): Link | undefined {
  const marked = scene.cuts.find((cut) => distance(cut, at) < cut.width / 2);
  if (marked !== undefined) return marked;

  let best: Link | undefined;
  let nearest = REACH;

  const tryLink = (link: Link, curve: Curve, end = 1): void => {
    for (let sample = 0; sample <= SAMPLES; sample++) {
      const away = distance(at, pointOn(curve, (end * sample) / SAMPLES));
      if (away >= nearest || link.from === link.to) continue;
      nearest = away;
      best = link;
    }
  };
  for (const link of [...scene.links, ...scene.cuts]) {
    tryLink(link, straightLink(scene.nodes, link));
  }

  for (const arrow of scene.arrows) {
    tryLink(arrow, arrow.curve, arrow.state === "lost" ? LOST_AT : 1);
  }

  return best;
}
