/** The dialog with two recordings side by side; once closed, the page shows the first one again. */
import { type RefObject, useEffect, useRef, useState } from "react";
import { requireValue } from "../../../core/base/index.ts";
import { actionOf } from "../../keys/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";
import { RecordingPair } from "../pair/index.ts";
import type { PaneApp } from "../../store/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { addStyles } from "../../parts/lazy/lazy-styles.ts";
import { passFocusOn } from "../../parts/lazy/pass-focus-on.ts";
import { lazyPart } from "../../parts/lazy/lazy-part.tsx";
import { usePage } from "../../parts/page/index.ts";
import { ComparedRecordings } from "./ComparedRecordings.tsx";
import { usePairTimeControls } from "./pair-time-controls.ts";
import timeCss from "./side-time.css?inline";
import css from "./side.css?inline";

addStyles(css);
addStyles(timeCss);

const HelpDialog = lazyPart(async () => (await import("../../help/HelpDialog.tsx")).HelpDialog);

export function SideBySide({ panes }: { panes: readonly [PaneApp, PaneApp] }) {
  const { view, actions } = usePage();
  const all = useRef<HTMLDivElement>(null);
  const [pair] = useState(
    () => new RecordingPair(panes, requireValue(view.getState().session, "a recording is shown")),
  );
  useEffect(() => {
    pair.open();
    return () => {
      pair.close();
      // A dialog that a link opened has no button to return the focus to.
      if (document.activeElement === document.body) passFocusOn();
    };
  }, [pair]);
  const time = usePairTimeControls(all, pair);
  const [help, setHelp] = useState(false);
  useHelpKey(all, setHelp);
  const leave = (): void => {
    const [{ at }] = pair.state.getState().spots;
    view.setState({ sideBySide: undefined });
    void actions.seek(at);
  };
  return (
    <>
      <Dialog title={sideBySideText.title} className="side-dialog" onClose={leave}>
        <div ref={all} className="side">
          <ComparedRecordings pair={pair} panes={panes} time={time} />
        </div>
      </Dialog>
      {help && <HelpDialog beside onClose={() => setHelp(false)} />}
    </>
  );
}

function useHelpKey(all: RefObject<HTMLElement | null>, show: (help: boolean) => void): void {
  useEffect(() => {
    const dialog = all.current?.closest("dialog");
    const pressed = (event: KeyboardEvent): void => {
      const isTyping =
        event.target instanceof Element &&
        event.target.matches("input:not([type=range]), textarea");
      if (actionOf(PAGE_KEYS, event) === "openHelp" && !isTyping) show(true);
    };
    dialog?.addEventListener("keydown", pressed);
    return () => dialog?.removeEventListener("keydown", pressed);
  }, [all, show]);
}
