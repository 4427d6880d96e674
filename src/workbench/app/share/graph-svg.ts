/** Writes the graph as an SVG file, with the same painting functions that draw the canvas. */
import { displayText } from "#viewer/core/base/index.ts";
import { type Pen, strokesOf } from "#viewer/core/picture/pen/pen.ts";
import { svgFile } from "#viewer/core/picture/pen/svg-pen.ts";
import { NODE_FLAG, type Scene, packetSize } from "#viewer/core/picture/scene/index.ts";
import { NODE_STATUSES, PALETTES, statusText } from "#viewer/core/picture/theme/index.ts";
import {
  nodeLabelOf,
  paintCross,
  paintGlyph,
  paintLabel,
  paintPacket,
  paintSceneLines,
} from "#viewer/app/paint/index.ts";

/** Returns a scene as SVG. `title` and `description` are for screen readers, and are escaped. */
export function sceneSvg(scene: Scene, title: string, description: string): string {
  const image = {
    size: scene.size,
    background: PALETTES[scene.theme].background,
    title: displayText(title, 200),
    description: displayText(description, 400),
  };

  return svgFile(image, (pen) => {
    paintSceneLines(strokesOf(pen), scene);
    paintPackets(pen, scene);
    paintNodes(pen, scene);
  });
}

function paintPackets(pen: Pen, { packets, crosses, nodes, kindName, lookOf, theme }: Scene): void {
  const size = packetSize(nodes);
  const paint = (x: number, y: number, kind: string, direction = 0): void => {
    const group = { x, y, name: "packet", title: displayText(kind) };
    pen.group(group, () => paintPacket(pen, { kind: lookOf(kind), direction, theme, size }, true));
  };
  for (let i = 0; i < packets.count; i++) {
    paint(
      packets.x[i] ?? 0,
      packets.y[i] ?? 0,
      kindName(packets.kind[i] ?? 0),
      packets.direction[i],
    );
  }

  for (const { x, y, kind, direction } of crosses) {
    paint(x, y, kindName(kind), direction);
    pen.group({ x, y }, () => paintCross(pen, theme, size));
  }
}

function paintNodes(pen: Pen, scene: Scene): void {
  const { nodes, greyed } = scene;
  const palette = PALETTES[scene.theme];
  for (let i = 0; i < nodes.count; i++) {
    const status = NODE_STATUSES[nodes.status[i] ?? 0] ?? "unknown";
    const flags = nodes.flags[i] ?? 0;
    const isOld = greyed || (flags & NODE_FLAG.stale) !== 0;
    const title = `${nodes.name[i] ?? ""}, ${statusText(status, isOld)}`;
    pen.group({ x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0, name: "node", title }, () =>
      paintGlyph(pen, { status, flags, radius: nodes.radii[i] ?? 0, palette, greyed }),
    );
  }

  for (const { x, y, paint } of scene.failing?.stamps ?? []) pen.group({ x, y }, () => paint(pen));
  for (const { x, y, paint } of scene.plates) pen.group({ x, y }, () => paint(pen));

  for (const label of scene.labels) {
    pen.group({ x: label.x, y: label.y }, () => paintLabel(pen, nodeLabelOf(scene, label)));
  }
}
