/** Chooses the failing links that the graph shows, lays them out and paints them. */
import { clamp, type Point } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { FailingLink, LinkFault } from "#viewer/core/protocol/index.ts";
import type { LineEnds, Pen } from "#viewer/core/picture/pen/pen.ts";
import {
  type FailingLinks,
  type Scene,
  type SceneLink,
  type SceneStamp,
  type StaticInput,
  wireBetween,
  type LinkTag,
} from "#viewer/core/picture/scene/index.ts";
import { PALETTES, crossPath } from "#viewer/core/picture/theme/index.ts";
import { DETAIL_SIZE, isFree, textWidth } from "#viewer/core/picture/labels/index.ts";
import type { Box, LayoutBounds } from "#viewer/core/picture/layout/index.ts";
import { PROBLEM_COLORS } from "./problem-look.ts";

/**
 * The most failing links that are drawn: all directed links between 15 members. More can't be told
 * apart, and take long to draw.
 */
const MOST_LINKS = 210;
/** How far a cross reaches from its middle: a share of the node's radius, within limits. */
const CROSS = { share: 0.22, least: 4, most: 6 };
/** The faults in which the other member answers, but rejects the connection. */
const REJECTIONS: ReadonlySet<LinkFault | undefined> = new Set([
  "certificate rejected",
  "other cluster",
  "not a member",
]);

/**
 * Lays out the failing links with their crosses and tags, or returns undefined if there are none to
 * draw. `reported` must list the links of the worst problem first.
 */
export function composeFailingLinks(
  reported: readonly FailingLink[],
  scene: Scene,
  { cluster, layout, selected }: StaticInput,
): FailingLinks | undefined {
  const byPair = new Map<string, Omit<SceneLink, "ends">>();
  for (const link of reported) {
    const from = layout.indexOf(link.from);
    const to = layout.indexOf(link.to);
    if (from === undefined || to === undefined || from === to) continue;
    if (byPair.get(`${from} ${to}`)?.fault === undefined && isCurrent(link, cluster)) {
      byPair.set(`${from} ${to}`, { from, to, fault: link.fault });
    }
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
 * Whether a reported failure can still be true. The member that reported it must be running, and
 * for a rejection the other member too: a problem can last longer than they do. A member of unknown
 * role counts as running, since its report is a sign of life.
 */
function isCurrent({ from, to, fault }: FailingLink, { nodes }: Cluster): boolean {
  const runs = (uuid: string): boolean => nodes.get(uuid)?.isInactive === false;
  return runs(from) && (runs(to) || !REJECTIONS.has(fault));
}

/**
 * Shortens a link's line to leave room for the cross, and shifts it `aside` pixels to the right, so
 * that the two directions of a pair don't overlap.
 */
function endsOf([x1, y1, x2, y2]: LineEnds, cross: number, aside: number): LineEnds {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const alongX = (x2 - x1) / length;
  const alongY = (y2 - y1) / length;
  const byX = -alongY * aside;
  const byY = alongX * aside;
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

interface TagSurroundings {
  readonly free: LayoutBounds;
  readonly crosses: readonly SceneStamp[];
  /** How far a cross reaches from its middle. */
  readonly cross: number;
  /** Whether a link begins or ends at the selected member. */
  readonly isPicked: (link: SceneLink) => boolean;
}

/**
 * Up to this many links all get a tag. With more, only one link for each fault does, and the links
 * of the selected member.
 */
const ALL_TAGGED = 4;
/**
 * The most links that are tried when looking for room for a fault's tag, or for the selected
 * member's tags.
 */
const MOST_TRIED = 16;
const LINE = 14;
const PAD = { x: 6, y: 3 };
/** The space that is kept free around a tag, in pixels. */
const MARGIN = 2;
/**
 * Positions for a tag, as fractions of its link's length: first the good ones near the middle, and
 * then the fallbacks.
 */
const MIDDLE_FIRST = [
  [0.5, 0.46, 0.42, 0.58],
  [0.38, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82],
];
/**
 * Positions for a tag if the two directions fail differently. Each tag then stands near its own
 * cross.
 */
const CROSS_FIRST = [
  [0.74, 0.7, 0.78, 0.66, 0.82, 0.86],
  [0.62, 0.58, 0.54],
];
/**
 * The ways to place a tag, best first: on its link or beside it, and `clear` pixels from other
 * links. The distance matters because a tag on a crossing, or between two links, could be taken for
 * the other link's.
 */
const WAYS: readonly { readonly isBeside: boolean; readonly clear?: number }[] = [
  { isBeside: false, clear: MARGIN },
  { isBeside: true, clear: 20 },
  { isBeside: false },
];

interface TagPlate extends Point {
  readonly lines: readonly string[];
  readonly width: number;
  readonly height: number;
}

/**
 * Writes each fault on a failing link, as a tag that covers no name, node or cross. A fault that
 * finds no room is left out, since the problem's card names it too.
 */
function placeTags(
  links: readonly SceneLink[],
  scene: Scene,
  surroundings: TagSurroundings,
): LinkTag[] {
  const { nodes, labels } = scene;
  const around = { ...nodes, free: surroundings.free };
  const allNodes = Array.from({ length: nodes.count }, (_, node) => node);
  const taken: { readonly box: Box }[] = [...labels, ...surroundings.crosses];
  const tags: LinkTag[] = [];
  const tagged = new Set<SceneLink | undefined>();

  const tag = (link: SceneLink, { isBeside, clear }: (typeof WAYS)[number]): boolean => {
    const back = links.find(({ from, to }) => from === link.to && to === link.from);
    const others = clear === undefined ? [] : links.filter((each) => ![link, back].includes(each));

    // A tag beside the link keeps just enough distance to clear the cross.
    for (const plate of platesOf(link, back, isBeside ? surroundings.cross + 2 * MARGIN : 0)) {
      const reach = boxOf(plate, clear);
      if (others.some(({ ends }) => passesThrough(ends, reach))) continue;
      if (!isFree(boxOf(plate, MARGIN), around, allNodes, taken)) continue;
      tags.push(tagOf(plate, scene));
      taken.push({ box: boxOf(plate) });
      tagged.add(link);
      if (back?.fault === link.fault) tagged.add(back);
      return true;
    }

    return false;
  };

  const tagOneOf = (some: readonly SceneLink[]): boolean =>
    WAYS.some((way) => some.some((link) => tagged.has(link) || tag(link, way)));

  // Place one tag for each fault first, so that these tags don't move when selecting a member adds
  // more.
  for (const fault of new Set(links.map((link) => link.fault))) {
    tagOneOf(links.filter((link) => link.fault === fault).slice(0, MOST_TRIED));
  }

  const rest = links.length > ALL_TAGGED ? links.filter(surroundings.isPicked) : links;
  for (const link of rest.slice(0, MOST_TRIED)) tagOneOf([link]);
  return tags;
}

/**
 * Yields the possible places for a link's tag, best first. `back` is the link in the other
 * direction. `gap` is the tag's distance from the link, or 0 to put it on the link.
 */
function* platesOf(link: SceneLink, back: SceneLink | undefined, gap: number): Generator<TagPlate> {
  const { fault, ends } = link;
  if (fault === undefined) return;

  const isShared = back?.fault === fault;
  const isOneOfTwo = back !== undefined && !isShared;
  const [x1, y1, x2, y2] = isShared ? between(ends, back.ends) : ends;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const rightX = (y1 - y2) / length;
  const rightY = (x2 - x1) / length;
  const sides = gap === 0 ? [0] : isOneOfTwo ? [1] : [1, -1];
  const space = fault.lastIndexOf(" ");
  const wrapped = space < 0 ? [] : [[fault.slice(0, space), fault.slice(space + 1)]];
  for (const shares of isOneOfTwo ? CROSS_FIRST : MIDDLE_FIRST) {
    for (const lines of [[fault], ...wrapped]) {
      const letters = Math.max(...lines.map((line) => textWidth(line, DETAIL_SIZE, true)));
      const width = 2 * Math.ceil(letters / 2 + PAD.x);
      const height = lines.length * LINE + 2 * PAD.y;
      const half = (Math.abs(rightX) * width + Math.abs(rightY) * height) / 2;
      const away = half + gap + (isShared ? gap / 2 : 0);
      for (const share of shares) {
        for (const side of sides) {
          const x = Math.round(x1 + (x2 - x1) * share + rightX * away * side);
          const y = Math.round(y1 + (y2 - y1) * share + rightY * away * side);
          yield { x, y, lines, width, height };
        }
      }
    }
  }
}

/** The line between the two directions of a pair. */
function between([x1, y1, x2, y2]: LineEnds, [x3, y3, x4, y4]: LineEnds): LineEnds {
  return [(x1 + x4) / 2, (y1 + y4) / 2, (x2 + x3) / 2, (y2 + y3) / 2];
}

function boxOf({ x, y, width, height }: Omit<TagPlate, "lines">, margin = 0): Box {
  const across = width / 2 + margin;
  const down = height / 2 + margin;
  return { left: x - across, top: y - down, right: x + across, bottom: y + down };
}

function passesThrough([x1, y1, x2, y2]: LineEnds, { left, top, right, bottom }: Box): boolean {
  if (Math.max(x1, x2) < left || Math.min(x1, x2) > right) return false;
  if (Math.max(y1, y2) < top || Math.min(y1, y2) > bottom) return false;
  const sides = [left, right].flatMap((x) =>
    [top, bottom].map((y) => Math.sign((x2 - x1) * (y - y1) - (y2 - y1) * (x - x1))),
  );
  return new Set(sides).size > 1;
}

function tagOf(plate: TagPlate, { theme, greyed }: Scene): LinkTag {
  const { x, y, lines, width, height } = plate;
  const { alarm, muted, surface, border } = PALETTES[theme];
  const { soft, line } = greyed ? { soft: surface, line: border } : PROBLEM_COLORS[theme];
  const color = greyed ? muted : alarm;

  const paint = (pen: Pen): void => {
    // Shift by half a pixel to keep the outline sharp, because (0, 0) is the middle of a pixel.
    const left = -(width + 1) / 2;
    const top = -(height + 1) / 2;
    pen.rect({ x: left, y: top, width, height }, line, 1, 6);
    pen.rect({ x: left + 1, y: top + 1, width: width - 2, height: height - 2 }, soft, 1, 5);
    const look = { size: DETAIL_SIZE, weight: 600, color, maxWidth: width - PAD.x };
    for (const [index, text] of lines.entries()) {
      pen.text(text, -0.5, top + PAD.y + index * LINE + 11, { ...look, anchor: "middle" });
    }
  };

  return { x, y, lines, box: boxOf(plate, 1), key: [color, ...lines].join("\n"), paint };
}
