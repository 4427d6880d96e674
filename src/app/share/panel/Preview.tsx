/** The image as it will be saved, with its caption. */
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { shareText } from "../export.text.ts";
import { diagramSaver } from "../../sequence/panel/index.ts";
import { drawImage, viewOfImage } from "./save-images.ts";
import type { Shared } from "./save-files.ts";

/** Typing a title stays fast. */
const FIRST_MS = 100;
const EVERY_MS = 1_000;
/** Sharp at the panel's width, also on a screen with small pixels. */
const RATIO = 1.5;

export function Preview({ shared }: { shared: Shared }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { view, pictured, composer, title, theme } = shared;
  const hasDiagram = useStore(diagramSaver, ({ save }) => save !== undefined);
  useEffect(() => {
    let drawnAt: number | undefined;
    const draw = (): void => {
      const kind = hasDiagram ? "diagram" : "graph";
      const image = { view, pictured, composer, title, theme };
      const at = viewOfImage(image, kind).session?.playheadTime();
      if (canvas.current === null || at === drawnAt) return;
      drawnAt = at;
      void drawImage(canvas.current, kind, image, RATIO).catch(() => (drawnAt = undefined));
    };
    const first = window.setTimeout(draw, FIRST_MS);
    const next = window.setInterval(draw, EVERY_MS);
    return () => {
      window.clearTimeout(first);
      window.clearInterval(next);
    };
  }, [view, pictured, composer, title, theme, hasDiagram]);
  return (
    <div className="share-preview" role="img" aria-label={shareText.preview}>
      <canvas ref={canvas} />
    </div>
  );
}
