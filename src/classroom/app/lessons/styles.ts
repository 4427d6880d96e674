/** The lessons' style sheet, and the colours of the picture's theme that it uses. */
import { PALETTES, statusCssColor, timerColors } from "../../../core/picture/theme/index.ts";
import { kindColor } from "./picture/MovingParts.tsx";
import "./lessons.css";

export function setLessonColors(): void {
  const light = timerColors(PALETTES.light);
  const dark = timerColors(PALETTES.dark);
  const { style } = document.documentElement;
  style.setProperty("--timer-track", `light-dark(${light.track}, ${dark.track})`);
  style.setProperty("--timer-left", `light-dark(${light.left}, ${dark.left})`);
  style.setProperty("--candidate", statusCssColor("candidate"));
  style.setProperty("--heartbeat", kindColor("heartbeat"));
  style.setProperty("--append-entries", kindColor("append-entries"));
  style.setProperty("--write", kindColor("write"));
}
