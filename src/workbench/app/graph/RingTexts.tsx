/** Says what the rings of votes show, for screen readers, which can't read the canvas. */
import { useSyncExternalStore } from "react";
import type { StageControls } from "#viewer/app/graph/index.ts";

/** This is no live region, because each ballot would interrupt the sentence about the election. */
export function RingTexts({ stage }: { stage: StageControls }) {
  const text = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.ringTexts,
  );
  return <p className="hidden ring-texts">{text}</p>;
}
