/** Chooses the failing links that the graph shows, lays them out and paints them. */
import { clamp } from "../../base/index.ts";
import type { Cluster } from "../../stream/cluster/index.ts";
import type { FailingLink, LinkFault } from "../../stream/protocol/index.ts";
import type { LineEnds } from "../pen/pen.ts";
import {
  type FailingLinks,
  type PictureInput,
  type Scene,
  type SceneLink,
  type SceneStamp,
  wireBetween,
} from "../scene/index.ts";
import { PALETTES, crossPath } from "../theme/index.ts";
import { placeTags } from "./link-tags.ts";

/** All links between fifteen members. More can't be told apart, and take long to draw. */
const MOST_LINKS = 210;
/** How far a cross reaches from its middle: a share of the node's radius, within limits. */
const CROSS = { share: 0.22, least: 4, most: 6 };
/** With these faults the other member answers, and says no. */
const REJECTIONS: ReadonlySet<LinkFault | undefined> = new Set([
  "certificate rejected",
  "other cluster",
  "not a member",
]);

/** `reported`: those of the worst problem first. */
export function composeFailingLinks(
  reported: readonly FailingLink[],
  scene: Scene,
  { cluster, layout, selected }: PictureInput,
): FailingLinks | undefined {
  const byPair = new Map<string, Omit<SceneLink, "ends">>();
  for (const link of reported) {
    const [from, to] = [layout.indexOf(link.from), layout.indexOf(link.to)];
    if (from === undefined || to === undefined || from === to) continue;
    if (byPair.get(`${from} ${to}`)?.fault === undefined && isWitnessed(link, cluster))
      byPair.set(`${from} ${to}`, { from, to, fault: link.fault });
  }
  if (byPair.size === 0) return undefined;
  const picked = selected === undefined ? undefined : layout.indexOf(selected);
  const isPicked = ({ from, to }: Omit<SceneLink, "ends">) => from === picked || to === picked;
  const cross = clamp(Math.round(scene.nodes.radius * CROSS.share), CROSS.least, CROSS.most);
  const all = [...byPair.values()];
  const shown = [
    ...all.slice(0, MOST_LINKS),
    ...all.slice(MOST_LINKS).filter(isPicked).slice(0, MOST_LINKS),
  ];
  const links = shown.map((link): SceneLink => {
    const aside = byPair.has(`${link.to} ${link.from}`) ? cross : 0;
    return { ...link, ends: endsOf(wireBetween(scene.nodes, link.from, link.to), cross, aside) };
  });
  const { alarm, muted } = PALETTES[scene.theme];
  const stroke = scene.greyed ? muted : alarm;
  const crosses = links.map(({ ends: [, , x, y] }) => crossAt(x, y, cross, stroke));
  const tags = placeTags(links, scene, { free: layout.bounds, crosses, cross, isPicked });
  const look = { name: "failing-link", stroke, width: 1.75, dash: [6, 4] } as const;
  return {
    links,
    tags,
    stamps: [...crosses, ...tags],
    paintLines(strokes) {
      for (const { ends } of links) strokes.line(ends, look);
    },
  };
}

/**
 * A problem outlives its witnesses, and what a member said before it stopped is no longer true. One
 * of unknown role runs: the link is its sign of life.
 */
function isWitnessed({ from, to, fault }: FailingLink, { nodes }: Cluster): boolean {
  const runs = (uuid: string): boolean => nodes.get(uuid)?.isInactive === false;
  return runs(from) && (runs(to) || !REJECTIONS.has(fault));
}

/** Leaves room for the cross. The two directions of a pair each keep `aside` to their right. */
function endsOf([x1, y1, x2, y2]: LineEnds, cross: number, aside: number): LineEnds {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [alongX, alongY] = [(x2 - x1) / length, (y2 - y1) / length];
  const [byX, byY] = [-alongY * aside, alongX * aside];
  const back = Math.min(cross * Math.SQRT2, length / 2);
  return [x1 + byX, y1 + byY, x2 + byX - alongX * back, y2 + byY - alongY * back];
}

function crossAt(x: number, y: number, reach: number, stroke: string): SceneStamp {
  const by = reach + 1;
  return {
    x,
    y,
    box: { left: x - by, top: y - by, right: x + by, bottom: y + by },
    key: `${stroke} ${reach}`,
    paint: (pen) => pen.path(crossPath(reach), { stroke, width: 2 }),
  };
}
