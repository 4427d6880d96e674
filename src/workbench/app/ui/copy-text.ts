/** Copies a text to the clipboard. */
import { moveFocus } from "#viewer/app/input/focus.ts";

/** Returns false if the browser refuses. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Only https and localhost have `navigator.clipboard`; the old command works everywhere.
    return copyBySelection(text);
  }
}

function copyBySelection(text: string): boolean {
  const area = document.createElement("textarea");
  area.value = text;
  area.className = "hidden";
  const focused = document.activeElement;

  // Put the textarea inside an open dialog, if any: nothing outside it can be selected.
  (document.querySelector("dialog[open]") ?? document.body).append(area);
  area.select();

  // oxlint-disable-next-line typescript/no-deprecated -- the only way without https
  const copied = document.execCommand("copy");
  area.remove();
  if (focused instanceof HTMLElement) moveFocus(focused);
  return copied;
}
