/** The demo's keys work wherever the focus is, unless a field, a menu or a dialog has it. */
import { useEffect, useEffectEvent } from "react";
import type { DemoAction } from "../../core/stream/protocol/index.ts";
import { actionOf } from "../keys/key-table.ts";
import { DEMO_KEYS } from "../keys/keys.ts";
import { useActions } from "../ui/page/index.ts";

const TYPED_IN = "textarea, select, input:not([type=checkbox], [type=radio], [type=range])";

export function useDemoKeys(press: (action: DemoAction) => void): void {
  const actions = useActions();
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (
      event.key === "Escape" &&
      document.activeElement?.closest(".demo-actions.is-aimed, .request-table")
    ) {
      actions.select(undefined);
      document.getElementById("graph")?.focus({ preventScroll: true });
    }
    const action = actionOf(DEMO_KEYS, event);
    // Ignore key repeats: a key that is held down would crash one leader after the other.
    if (action === undefined || event.repeat) return;
    if (document.querySelector("dialog[open], [role=menu]") !== null) return;
    if (document.activeElement?.matches(TYPED_IN) === true) return;
    event.preventDefault();
    press(action);
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener("keydown", listener);
    return () => window.removeEventListener("keydown", listener);
  }, []);
}
