/** Writes the sequence as an SVG file, with the painters of the canvas. Each arrow has a title. */
import {
  ARROW_FLAG,
  ArrowLabels,
  type SequenceScene,
  type RowsScene,
  arrowText,
} from "#workbench/core/picture/sequence/index.ts";
import { svgFile } from "#viewer/core/picture/pen/svg-pen.ts";
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import { paintArrow, paintSelected } from "./paint-arrows.ts";
import { type SequenceStyle, paintSequence } from "./paint-sequence.ts";
import { paintRows } from "./paint-rows.ts";

/**
 * Returns the sequence on its time axis as SVG text. `title` is what screen readers read out and
 * image viewers show.
 */
export function sequenceSvg(scene: SequenceScene, style: SequenceStyle, title: string): string {
  const { arrows, size, kindName, lookOf, orientation } = scene;
  const { theme } = style;
  const arrowStyle = { theme, kindName, lookOf, orientation };
  const { background } = PALETTES[theme];

  return svgFile({ size, background, title, description: descriptionOf(scene) }, (pen) =>
    paintSequence(pen, scene, style, {
      paintAll() {
        for (let n = 0; n < arrows.count; n++) {
          const group = { title: arrowText(arrows, n, scene) };
          pen.group(group, () => paintArrow(pen, arrows, n, arrowStyle));
        }
        const labels = new ArrowLabels(scene);
        labels.add(arrows);
        return labels.list;
      },
      paintSelected() {
        const all = arrows.flags.subarray(0, arrows.count);
        const n = all.findIndex((flags) => (flags & ARROW_FLAG.selected) !== 0);
        if (n === -1) return;
        const group = { title: arrowText(arrows, n, scene) };
        pen.group(group, () => paintSelected(pen, arrows, n, arrowStyle));
      },
    }),
  );
}

export function rowsSvg(scene: RowsScene, style: SequenceStyle, title: string): string {
  const { size, lanes } = scene;
  const { background } = PALETTES[style.theme];
  const description =
    `A line for each of ${lanes.length} nodes, and rows for their messages and role changes. ` +
    "Idle time is folded into bands.";
  return svgFile({ size, background, title, description }, (pen) => paintRows(pen, scene, style));
}

function descriptionOf({ arrows, lanes }: SequenceScene): string {
  const left = arrows.leftOut > 0 ? `, ${arrows.leftOut} of them not drawn` : "";
  return (
    `A line for each of ${lanes.length} nodes, an arrow for each message: ` +
    `${arrows.events} messages${left}. Slanted arrows: latency reported; straight ones with a ` +
    "ring: latency unknown."
  );
}
