/** The demo's keys work wherever the focus is, unless a field, a menu or a dialog has it. */
import type { DemoAction } from "../../core/stream/protocol/index.ts";
import { DEMO_KEYS } from "../keys/keys.ts";
import { TEXT_FIELDS, useActions, useKeyDown, useKeys } from "../ui/page/index.ts";

/** Key repeats are ignored: a key that is held down would crash one leader after the other. */
function isInScope(event: KeyboardEvent, target: Element): boolean {
  return !event.repeat && !target.matches(TEXT_FIELDS);
}

export function useDemoKeys(press: (action: DemoAction) => void): void {
  const actions = useActions();
  useKeyDown("last", ({ key }) => {
    if (key !== "Escape") return;
    if (!document.activeElement?.closest(".demo-actions.is-aimed, .request-table")) return;
    actions.select(undefined);
    document.getElementById("graph")?.focus({ preventScroll: true });
  });

  useKeys(DEMO_KEYS, isInScope, (action) => {
    if (action === undefined) return false;
    press(action);
    return true;
  });
}
