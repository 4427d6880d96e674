/** Makes a list of buttons one stop for Tab; the arrow keys, Home and End move inside it. */
import { type KeyboardEvent, useState } from "react";

const STEPS: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index) => index + 1,
  ArrowUp: (index) => index - 1,
  Home: () => 0,
  End: (_, count) => count - 1,
};

/** `keys`: one for each button, which is in an `h3` of an `ol`, in the order of the list. */
export function useRovingTabIndex(keys: readonly string[]) {
  const [focused, setFocused] = useState<string | undefined>(undefined);
  const stop = focused !== undefined && keys.includes(focused) ? focused : keys[0];
  return (key: string) => ({
    tabIndex: key === stop ? 0 : -1,
    onFocus: () => setFocused(key),
    onKeyDown: moveFocus,
  });
}

function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const step = Object.hasOwn(STEPS, event.key) ? STEPS[event.key] : undefined;
  if (step === undefined) return;
  const buttons = [
    ...(event.currentTarget.closest("ol")?.querySelectorAll<HTMLElement>("h3 button") ?? []),
  ];
  event.preventDefault();
  buttons[step(buttons.indexOf(event.currentTarget), buttons.length)]?.focus();
}
