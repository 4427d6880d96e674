/** Decides whether the latest messages are beside the graph, and remembers if they were folded. */
import { useState } from "react";
import { flushSync } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { readStored, writeStored } from "../../browser/index.ts";
import type { AppState } from "../../store/index.ts";
import { useAppStore } from "../../ui/page/index.ts";

/** `eventLog` is set if the pane is on offer. */
export function useLatestPane(hasRoom: boolean) {
  const [isFolded, setFolded] = useState(() => readStored("latest") === "folded");
  const eventLog = useAppStore((state) => {
    const { session } = state;
    if (!hasRoom || givesWay(state) || session?.logs) return undefined;
    // Until the first message, it is not known whether the source has a log.
    return session?.frames?.hasMessages ? session.eventLog : undefined;
  });

  const toggle = (): void => {
    flushSync(() => setFolded(!isFolded));
    writeStored("latest", isFolded ? "unfolded" : "folded");
    moveFocus(document.querySelector<HTMLElement>(".latest, .to-latest"));
  };

  return { eventLog, isFolded, toggle };
}

/**
 * The pane gives way to a side panel, which is as wide. It also leaves during slow motion, where it
 * would list what happened after the step in view.
 */
function givesWay({ stageOnly, panelOpen, isSharing, slowMotion }: AppState): boolean {
  return stageOnly || panelOpen || isSharing || slowMotion !== undefined;
}
