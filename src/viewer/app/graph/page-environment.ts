/** Watches the settings that affect a canvas: its size, theme, pixel ratio and reduced motion. */
import { isFramed } from "../input/focus.ts";
import { type Size, clamp } from "#viewer/core/base/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";

export interface PageEnvironment {
  /** The canvas's size in units of the picture. A unit is a CSS pixel at the default text size. */
  readonly size: Size;
  /** Device pixels for each unit. */
  readonly pixelRatio: number;
  /** CSS pixels for each unit: with larger text the whole picture grows. */
  readonly scale: number;
  readonly reducedMotion: boolean;
  readonly systemTheme: ThemeName;
  close(): void;
}

/** The most device pixels per CSS pixel: more cost time and can't be seen. */
const MOST_PIXEL_RATIO = 2;
/** The browsers' default text size, in CSS pixels. */
const USUAL_TEXT = 16;

function scaleOfText(): number {
  const size = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  return clamp(size / USUAL_TEXT || 1, 0.5, 4);
}

/** Returns the host's current environment, and calls `changed` whenever a part of it changes. */
export function watchPage(host: HTMLElement, changed: () => void): PageEnvironment {
  const listening = new AbortController();
  const { signal } = listening;
  const motion = window.matchMedia("(prefers-reduced-motion: reduce)");
  const dark = window.matchMedia("(prefers-color-scheme: dark)");
  let scale = scaleOfText();
  let size: Size = { width: host.clientWidth / scale, height: host.clientHeight / scale };
  motion.addEventListener("change", changed, { signal });
  dark.addEventListener("change", changed, { signal });
  window.addEventListener("resize", changed, { signal });
  document.addEventListener("visibilitychange", changed, { signal });

  const observer = new ResizeObserver(() => {
    scale = scaleOfText();
    const width = host.clientWidth / scale;
    const height = host.clientHeight / scale;
    if (width === size.width && height === size.height) return;
    size = { width, height };
    changed();
  });

  observer.observe(host);
  return {
    get size() {
      return size;
    },
    get pixelRatio() {
      // A slide may magnify its frame, which the frame can't measure. A ratio above 2 would look
      // jagged where it isn't magnified.
      if (isFramed()) return MOST_PIXEL_RATIO * scale;
      return Math.min(MOST_PIXEL_RATIO, window.devicePixelRatio) * scale;
    },
    get scale() {
      return scale;
    },
    get reducedMotion() {
      return motion.matches;
    },
    get systemTheme() {
      return dark.matches ? "dark" : "light";
    },
    close() {
      listening.abort();
      observer.disconnect();
    },
  };
}
