/** Decides whether the latest messages are beside the graph, and remembers if they were folded. */
import { useState } from "react";
import { flushSync } from "react-dom";
import { readStored, writeStored } from "../../browser/index.ts";
import { useAppStore } from "../../ui/page/index.ts";

/** `eventLog` is set if the pane is on offer. It gives way to the side panel, which is as wide. */
export function useLatestPane(hasRoom: boolean) {
  const [isFolded, setFolded] = useState(() => readStored("latest") === "folded");
  const eventLog = useAppStore(({ session, stageOnly, panelOpen, isSharing }) => {
    if (!hasRoom || stageOnly || panelOpen || isSharing || session?.logs) return undefined;
    // Until the first message, it is not known whether the source has a log.
    return session?.frames?.hasMessages ? session.eventLog : undefined;
  });
  const toggle = (): void => {
    flushSync(() => setFolded(!isFolded));
    writeStored("latest", isFolded ? "unfolded" : "folded");
    document.querySelector<HTMLElement>(".latest, .to-latest")?.focus();
  };
  return { eventLog, isFolded, toggle };
}
