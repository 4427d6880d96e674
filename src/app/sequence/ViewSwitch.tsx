/** The switch between graph, sequence and both; the sequence is loaded on first use. */
import { Fragment, type ReactNode, useEffect, useRef } from "react";
import { shortcutOf } from "../keys/key-table.ts";
import { PAGE_KEYS } from "../keys/keys.ts";
import { sequenceText } from "./sequence.text.ts";
import { useAppStore, usePageKey } from "../ui/page/index.ts";
import { sourceKey } from "../store/index.ts";
import { lazyPart } from "../ui/lazy-part.tsx";
import {
  VIEW_MODES,
  sequenceSettings,
  setViewMode,
  useSequenceSettings,
} from "./sequence-settings.ts";
import { Button } from "../ui/controls/index.ts";

const SequenceView = lazyPart(async () => (await import("./SequenceView.tsx")).SequenceView);

interface ViewSwitchProps {
  /** Whether “Both” gets a button. Links and the keyboard can choose that view either way. */
  readonly offersBoth: boolean;
  readonly isHidden: boolean;
  /** The button of another view that can take the graph's place. */
  readonly afterGraph: ReactNode;
  readonly isGraphReplaced: boolean;
  /** Called when the viewer chooses the graph, the sequence or both. */
  readonly onSwitch: () => void;
  readonly children: ReactNode;
}

export function ViewSwitch(props: ViewSwitchProps) {
  const viewMode = useSequenceSettings((state) => state.viewMode);
  const source = useAppStore(sourceKey);
  const group = useRef<HTMLDivElement>(null);

  const switchTo = (mode: typeof viewMode): void => {
    props.onSwitch();
    setViewMode(mode);
  };

  usePageKey("nextViewMode", () => {
    const index = VIEW_MODES.indexOf(sequenceSettings.getState().viewMode);
    switchTo(VIEW_MODES[(index + 1) % VIEW_MODES.length] ?? "graph");
  });

  useEffect(() => {
    // Put the view mode on the parent element, so that CSS can lay out the graph and the sequence.
    const main = group.current?.parentElement;
    if (main === null || main === undefined) return undefined;
    main.dataset["view"] = viewMode;
    return () => void delete main.dataset["view"];
  }, [viewMode]);

  return (
    <>
      {viewMode !== "graph" && <SequenceView key={source} />}
      <div
        ref={group}
        className="view-switch switch"
        role="group"
        aria-label={sequenceText.view}
        hidden={props.isHidden}
      >
        {VIEW_MODES.filter((mode) => mode !== "both" || mode === viewMode || props.offersBoth).map(
          (mode) => (
            <Fragment key={mode}>
              <Button
                aria-pressed={viewMode === mode && !props.isGraphReplaced}
                aria-keyshortcuts={shortcutOf(PAGE_KEYS, "nextViewMode")}
                onClick={() => switchTo(mode)}
              >
                {sequenceText.viewModes[mode]}
              </Button>
              {mode === "graph" && props.afterGraph}
            </Fragment>
          ),
        )}
        {props.children}
      </div>
    </>
  );
}
