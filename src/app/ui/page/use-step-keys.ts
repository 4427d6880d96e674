/** The keys of lessons and slow motion, wherever the focus is, so that a clicker works. */
import { useEffectEvent, useLayoutEffect } from "react";
import { type KeyAction, type KeyTable, actionOf } from "../../keys/key-table.ts";

const TYPED_IN =
  "textarea, input:not([type=checkbox], [type=radio], [type=range]), .caption-editor *";

type StepKeys<Table extends KeyTable> = Readonly<
  Partial<Record<KeyAction<Table> & string, ((key: string) => void) | undefined>>
>;

/** `only`: the keys to take, where the others have a use of their own. */
export function useStepKeys<Table extends KeyTable>(
  table: Table,
  actions: StepKeys<Table>,
  only?: readonly string[],
): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (only?.includes(event.key) === false) return;
    const name = actionOf(table, event);
    const act = typeof name === "string" ? actions[name] : undefined;
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    if (document.querySelector("dialog[open], [role=menu]") !== null) return;
    if (document.activeElement?.matches(TYPED_IN) === true) return;
    // Space presses the focused control, but for the button that has just started the step.
    const control = document.activeElement?.matches("button:not(.lesson-onward), select");
    if (event.key === " " && control === true) return;
    act(event.key);
    event.preventDefault();
    event.stopPropagation();
  });
  // Before the browser draws: a key pressed as soon as the buttons are there counts.
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    // On the window, it comes before the playground's keys.
    window.addEventListener("keydown", listener, { capture: true });
    return () => window.removeEventListener("keydown", listener, { capture: true });
  }, []);
}
