/** Draws the graph before React and the rest of the page have loaded. */
import type { RunningApp } from "./create-app.ts";
import { readStored } from "../app/browser/index.ts";
import { SMALL_WINDOW, wantsLog } from "../app/replicated-log/log-visibility.ts";

/** How long to wait for the first nodes before loading the rest of the page anyway. */
const PATIENCE_MS = 150;

/**
 * Draws the graph into `root`. Returns a `mountStage` for React, whose first call adopts this graph
 * instead of creating another.
 */
export function drawFirstPicture(root: Element, app: RunningApp): RunningApp["mountStage"] {
  const { theme, panelOpen } = app.store.getState();
  if (theme !== "system") document.documentElement.dataset["theme"] = theme;
  const add = (place: Element, name: string): HTMLElement => {
    const part = document.createElement("div");
    part.className = name;
    place.append(part);
    return part;
  };
  // Build an empty copy of the workbench's layout, so that nothing shifts when React renders.
  const workbench = add(add(root, "page"), "workbench");
  const main = add(workbench, "main");
  add(workbench, readStored("timeline") === "unfolded" ? "time-bar will-unfold" : "time-bar");
  add(workbench, "header");
  add(workbench, "summary");
  if (panelOpen) add(workbench, "panel");
  let first: ReturnType<RunningApp["mountStage"]> | undefined = app.mountStage(
    add(add(main, "stage"), "stage-host"),
  );
  const stopWaiting = app.store.subscribe((state) => {
    if (panelOpen || !wantsLog(state) || matchMedia(SMALL_WINDOW).matches) return;
    add(main, "replicated-log");
    stopWaiting();
  });
  return (host) => {
    stopWaiting();
    const stage = first;
    first = undefined;
    stage?.moveTo(host);
    return stage ?? app.mountStage(host);
  };
}

/** Resolves once the first nodes are drawn. Loading more code earlier would delay them. */
export function firstNodesDrawn({ store }: RunningApp): Promise<void> {
  return new Promise((resolve) => {
    // The timeout also covers hidden tabs, which get no animation frames.
    setTimeout(resolve, PATIENCE_MS);
    const stop = store.subscribe(({ cluster }) => {
      if (cluster.nodes.size === 0) return;
      stop();
      // A timer set during an animation frame fires after that frame has been painted.
      requestAnimationFrame(() => setTimeout(resolve));
    });
  });
}
