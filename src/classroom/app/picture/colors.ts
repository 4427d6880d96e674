/** Sets the CSS variables through which the classroom uses the colours of the live graph. */
import {
  PALETTES,
  cssColor,
  statusCssColor,
  timerColors,
} from "#viewer/core/picture/theme/index.ts";
import { kindColor } from "./MovingParts.tsx";

export function setPictureColors(): void {
  const light = timerColors(PALETTES.light);
  const dark = timerColors(PALETTES.dark);
  const { style } = document.documentElement;
  style.setProperty("--timer-track", cssColor({ light: light.track, dark: dark.track }));
  style.setProperty("--timer-left", cssColor({ light: light.left, dark: dark.left }));
  style.setProperty("--candidate", statusCssColor("candidate"));
  style.setProperty("--heartbeat", kindColor("heartbeat"));
  style.setProperty("--append-entries", kindColor("append-entries"));
  style.setProperty("--write", kindColor("write"));
}
