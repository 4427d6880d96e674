/** Moves the focus through a list's rows with ↑ and ↓, so that the list is a single tab stop. */
import type { KeyboardEvent } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";

export function onRowKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>(".feed-open")];
  const focused = buttons.findIndex((button) => button === event.target);
  const { top } = event.currentTarget.getBoundingClientRect();

  const next =
    focused < 0
      ? buttons.find((button) => button.getBoundingClientRect().top >= top)
      : buttons[focused + (event.key === "ArrowDown" ? 1 : -1)];
  if (next === undefined) return;

  event.preventDefault();
  moveFocus(next);
}
