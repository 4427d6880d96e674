/** Adds the styles of the lessons, with the colours of the picture's theme that they use. */
import { addStyles } from "../../../app/ui/lazy-styles.ts";
import { PALETTES, statusCssColor, timerColors } from "../../../core/picture/theme/index.ts";
import css from "./lessons.css?inline";
import { kindColor } from "./picture/MovingParts.tsx";

export function addLessonStyles(): void {
  const light = timerColors(PALETTES.light);
  const dark = timerColors(PALETTES.dark);
  addStyles(`:root {
    --timer-track: light-dark(${light.track}, ${dark.track});
    --timer-left: light-dark(${light.left}, ${dark.left});
    --candidate: ${statusCssColor("candidate")};
    --heartbeat: ${kindColor("heartbeat")};
    --append-entries: ${kindColor("append-entries")};
    --write: ${kindColor("write")};
  }`);
  addStyles(css);
}
