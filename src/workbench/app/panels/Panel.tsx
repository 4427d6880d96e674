/** The panel beside the picture, with its tabs. */
import { type KeyboardEvent, type ReactNode, useId, useRef } from "react";
import { flushSync } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { ErrorBoundary } from "../ui/ErrorBoundary.tsx";
import type { PanelTab } from "../store/index.ts";
import { pageText } from "../ui/page.text.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { Button, IconButton } from "../ui/controls/index.ts";
import { tabAfter } from "./tab-after.ts";

const text = pageText.panels;
const TABS = ["incidents", "nodes", "events", "protocol"] as const satisfies readonly PanelTab[];
/** The tabs for opened log files, which have a tab of log lines instead of the protocol tab. */
const TABS_OF_LOGS = ["incidents", "nodes", "events", "logs"] as const;

export function Panel(props: { tab: PanelTab; children: ReactNode }) {
  // The inspector has no tab of its own: it opens inside the tab of the nodes.
  const tab = props.tab === "inspector" ? "nodes" : props.tab;
  const hasLogs = useAppStore((state) => state.session?.logs !== undefined);
  const tabs = hasLogs ? TABS_OF_LOGS : TABS;
  const actions = useActions();
  const prefix = useId();
  const list = useRef<HTMLDivElement>(null);

  const onKeyDown = (event: KeyboardEvent): void => {
    const next = tabAfter(tabs, tab, event.key);
    if (next === undefined) return;
    event.preventDefault();
    actions.setTab(next);
    moveFocus(list.current?.querySelector<HTMLElement>(`[data-tab="${next}"]`));
  };

  const fold = (): void => {
    flushSync(() => actions.setPanelOpen(false));
    moveFocus(document.querySelector<HTMLElement>(".to-incidents"));
    if (tab === "events") moveFocus(document.querySelector<HTMLElement>(".to-messages"));
  };

  return (
    <aside className="panel" aria-label={text.name}>
      <h2 className="hidden">{text.name}</h2>
      <div className="panel-head line">
        <div ref={list} className="tabs" role="tablist" aria-label={text.name}>
          {tabs.map((name) => (
            <Button
              key={name}
              role="tab"
              data-tab={name}
              data-title={text.titles[name]}
              id={`${prefix}-${name}`}
              className="tab muted"
              aria-selected={name === tab}
              aria-controls={`${prefix}-panel`}
              tabIndex={name === tab ? 0 : -1}
              onClick={() => actions.setTab(name)}
              onKeyDown={onKeyDown}
            >
              {text.titles[name]}
            </Button>
          ))}
        </div>
        <IconButton icon="close" label={text.hide} onClick={fold} />
      </div>
      <div
        role="tabpanel"
        id={`${prefix}-panel`}
        className="tabpanel"
        aria-labelledby={`${prefix}-${tab}`}
      >
        <ErrorBoundary key={tab}>{props.children}</ErrorBoundary>
      </div>
    </aside>
  );
}
