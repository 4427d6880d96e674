/** The switch between graph, sequence and both; the diagram is loaded on first use. */
import { useEffect, useRef } from "react";
import { shortcutOf } from "../../keys/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";
import { diagramText } from "../diagram.text.ts";
import { usePageKey, useView } from "../../parts/page/index.ts";
import { lazyPart } from "../../parts/lazy/lazy-part.tsx";
import {
  VIEW_MODES,
  diagramSettings,
  setViewMode,
  useDiagramSettings,
} from "./diagram-settings.ts";
import { Button } from "../../parts/controls/index.ts";

const DiagramView = lazyPart(async () => (await import("./DiagramView.tsx")).DiagramView);

export function ViewSwitch() {
  const viewMode = useDiagramSettings((state) => state.viewMode);
  const stageOnly = useView((view) => view.stageOnly);
  const group = useRef<HTMLDivElement>(null);
  usePageKey("nextViewMode", () => {
    const index = VIEW_MODES.indexOf(diagramSettings.getState().viewMode);
    setViewMode(VIEW_MODES[(index + 1) % VIEW_MODES.length] ?? "graph");
  });
  useEffect(() => {
    // The style sheet divides the room between graph and diagram.
    const main = group.current?.parentElement;
    if (main === null || main === undefined) return undefined;
    main.dataset["view"] = viewMode;
    return () => void delete main.dataset["view"];
  }, [viewMode]);
  return (
    <>
      {viewMode !== "graph" && <DiagramView />}
      <div
        ref={group}
        className="view-switch switch"
        role="group"
        aria-label={diagramText.view}
        hidden={stageOnly}
      >
        {VIEW_MODES.map((mode) => (
          <Button
            key={mode}
            aria-pressed={viewMode === mode}
            aria-keyshortcuts={shortcutOf(PAGE_KEYS, "nextViewMode")}
            onClick={() => setViewMode(mode)}
          >
            {diagramText.viewModes[mode]}
          </Button>
        ))}
      </div>
    </>
  );
}
