/** Makes a double click one press, on buttons whose meaning changes with each press. */
import type { MouseEvent } from "react";

/** Use it as `onClickCapture`, on a button or on an element around several. */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation();
}
