/** Draws the picture in its place before React and the rest of the page are loaded. */
import type { RunningApp } from "./create-app.ts";
import { readStored } from "../browser/index.ts";

/** The rest of the page waits so long for the exporter's first nodes. */
const PATIENCE_MS = 150;

/** Returns the function that moves this picture into the page, or mounts another one. */
export function drawFirstPicture(root: Element, app: RunningApp): RunningApp["mountStage"] {
  const { theme, panelOpen } = app.store.getState();
  if (theme !== "system") document.documentElement.dataset["theme"] = theme;
  const add = (place: Element, name: string): HTMLElement => {
    const part = document.createElement("div");
    part.className = name;
    place.append(part);
    return part;
  };
  // As the page will be, so that nothing moves when it comes.
  const workbench = add(add(root, "page"), "workbench");
  const main = add(workbench, "main");
  add(workbench, readStored("timeline") === "unfolded" ? "time-bar will-unfold" : "time-bar");
  add(workbench, "header");
  add(workbench, "summary");
  if (panelOpen) add(workbench, "panel");
  let first: ReturnType<RunningApp["mountStage"]> | undefined = app.mountStage(
    add(add(main, "stage"), "stage-host"),
  );
  return (host) => {
    const stage = first;
    first = undefined;
    stage?.moveTo(host);
    return stage ?? app.mountStage(host);
  };
}

/** Resolves when the first nodes are drawn: what is loaded and run before that holds them up. */
export function firstNodesDrawn({ store }: RunningApp): Promise<void> {
  return new Promise((resolve) => {
    // Also in a hidden page, which has no frames.
    setTimeout(resolve, PATIENCE_MS);
    const stop = store.subscribe(({ cluster }) => {
      if (cluster.nodes.size === 0) return;
      stop();
      // They are on the screen when the frame is over.
      requestAnimationFrame(() => setTimeout(resolve));
    });
  });
}
