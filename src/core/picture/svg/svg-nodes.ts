/** The nodes of the SVG file: shape, name and status of each. */
import type { NodeStatus } from "../../stream/cluster/index.ts";
import { element, textElement } from "../diagram/index.ts";
import {
  NODE_STATUSES,
  PALETTES,
  type Palette,
  STATUS_STYLES,
  type ShapePart,
  hinderedRing,
  shapeStroke,
  statusText,
} from "../theme/index.ts";
import {
  DETAIL_SIZE,
  LINE_HEIGHT,
  NODE_FLAG,
  type Scene,
  type SceneLabel,
} from "../scene/index.ts";

export function nodesIn(scene: Scene): string {
  const parts: string[] = [];
  for (let i = 0; i < scene.nodes.count; i++) parts.push(nodeIn(scene, i));
  for (const label of scene.labels) parts.push(labelIn(scene, label));
  return parts.join("\n");
}

function nodeIn(scene: Scene, i: number): string {
  const { nodes } = scene;
  const palette = PALETTES[scene.theme];
  const status = NODE_STATUSES[nodes.status[i] ?? 0] ?? "unknown";
  const flags = nodes.flags[i] ?? 0;
  const isOld = scene.greyed || (flags & NODE_FLAG.stale) !== 0;
  const color = palette.status[isOld ? "inactive" : status];
  const name = nodes.name[i] ?? "";
  const radius = nodes.radii[i] ?? 0;
  const at = [nodes.x[i] ?? 0, nodes.y[i] ?? 0].map((value) => value.toFixed(1)).join(" ");
  const inner = [
    textElement("title", `${name}, ${statusText(status, isOld)}`),
    shapeOf(status, radius, color, palette),
    (flags & NODE_FLAG.selected) === 0 ? "" : selection(nodes.reach[i] ?? 0, palette),
    (flags & NODE_FLAG.hindered) === 0
      ? ""
      : partOf(hinderedRing(nodes.reach[i] ?? 0), radius, isOld ? color : palette.alarm, palette),
  ];
  return element("g", { class: "node", transform: `translate(${at})` }, inner.join(""));
}

function shapeOf(status: NodeStatus, radius: number, color: string, palette: Palette): string {
  const parts = STATUS_STYLES[status].shape(radius, shapeStroke(radius));
  return parts.map((part) => partOf(part, radius, color, palette)).join("");
}

function partOf(
  { d, letter, fill, stroke, dash, isRound }: ShapePart,
  radius: number,
  color: string,
  { surface, background }: Palette,
): string {
  const fills = { color, tint: color, surface, background };
  const style = {
    fill: fill === undefined ? "none" : fills[fill],
    "fill-opacity": fill === "tint" ? "0.2" : undefined,
  };
  if (letter !== undefined) {
    const place = { y: radius * 0.36, "text-anchor": "middle", "font-size": radius };
    return textElement("text", letter, { ...style, ...place });
  }
  return element("path", {
    ...style,
    d,
    stroke: stroke === undefined ? undefined : color,
    "stroke-width": stroke,
    "stroke-linejoin": stroke === undefined ? undefined : "round",
    "stroke-linecap": isRound === true ? "round" : undefined,
    "stroke-dasharray": dash?.map((length) => length.toFixed(1)).join(" "),
  });
}

function selection(reach: number, { selection: stroke }: Palette): string {
  const r = reach + 4;
  return element("circle", { r, fill: "none", stroke, "stroke-width": 2 });
}

function labelIn({ nodes, theme, greyed }: Scene, label: SceneLabel): string {
  const { x, y, anchor, name, detail, size, isBold, box } = label;
  const palette = PALETTES[theme];
  const status = NODE_STATUSES[nodes.status[label.node] ?? 0] ?? "unknown";
  const flags = nodes.flags[label.node] ?? 0;
  const isOld = greyed || (flags & NODE_FLAG.stale) !== 0;
  const color = (flags & NODE_FLAG.hindered) === 0 ? palette.text[status] : palette.alarm;
  const plate = element("rect", {
    x: box.left,
    y: box.top,
    width: box.right - box.left,
    height: box.bottom - box.top,
    fill: palette.background,
  });
  const lines = [
    textElement("tspan", name, {
      x,
      y: y + size,
      fill: isOld ? palette.muted : palette.ink,
      "font-size": size,
      "font-weight": isBold ? 600 : 400,
    }),
    detail === ""
      ? ""
      : textElement("tspan", detail, {
          x,
          y: y + LINE_HEIGHT[size] + DETAIL_SIZE,
          fill: isOld ? palette.muted : color,
          "font-size": DETAIL_SIZE,
        }),
  ];
  return plate + element("text", { "text-anchor": anchor }, lines.join(""));
}
