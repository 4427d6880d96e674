/** Listens to pointer and keys on the element that holds the stage. */
import type { StageIntents } from "./intents.ts";
import { listenToKeys } from "./keyboard.ts";
import { listenToPointer } from "./pointer.ts";

/** `scale`: CSS pixels for each unit of the picture. */
export function listenToHost(
  host: HTMLElement,
  intents: StageIntents,
  scale: () => number,
): () => void {
  const stops = [listenToPointer(host, intents, scale), listenToKeys(host, intents)];
  return () => {
    for (const stop of stops) stop();
  };
}
