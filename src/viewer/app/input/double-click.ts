/**
 * Makes a double click on any control one press. The first click often puts something else under
 * the pointer: the opposite action, a menu's item, a dialog's backdrop or the graph.
 */
const CONTROLS =
  "button, a[href], summary, [role^=menuitem], [type=checkbox], label:has([type=checkbox])";

/** Props for a button that steps, zooms or writes. Each of its clicks counts, however fast they come. */
export const STEPPER = { "data-stepper": "" };

interface Press {
  readonly control: Element | null;
  readonly label: string;
}

/** The press of the mouse that is going on. Pointer events don't count clicks themselves. */
let down: { readonly isRepeated: boolean; readonly counts: boolean } | undefined;

/** Whether the mouse is down for the second click of a double click, or a later one. */
export function isRepeatedClick(): boolean {
  return down?.isRepeated === true;
}

/** Whether that click doesn't count, because the double click involves a control. */
export function isExtraClick(): boolean {
  return down?.counts === false;
}

export function mergeDoubleClicks(): void {
  let first: Press = { control: null, label: "" };
  let counts = true;

  const listen = <Type extends keyof WindowEventMap>(
    type: Type,
    listener: (event: WindowEventMap[Type]) => void,
  ): void => window.addEventListener(type, listener, { capture: true });

  listen("mousedown", (event) => {
    const press = pressOf(event);
    const isRepeated = event.detail > 1;
    if (!isRepeated) first = press;
    counts = !isRepeated || isMeant(first, press, event.detail);
    down = { isRepeated, counts };
    // This keeps the focus where the first click has put it.
    if (!counts) event.preventDefault();
  });

  listen("mouseup", () => {
    // The press lasts until its click is over, with which a browser may dismiss a dialog.
    const released = down;
    setTimeout(() => {
      if (down === released) down = undefined;
    });
  });

  for (const type of ["click", "dblclick"] as const) {
    listen(type, (event) => {
      if (counts || event.detail < 2) return;
      event.preventDefault();
      event.stopPropagation();
    });
  }

  // A browser clicks the focused button again and again while Enter is held down.
  listen("keydown", (event) => {
    if (event.key !== "Enter" || !event.repeat) return;
    if (pressOf(event).control?.matches("[data-stepper]") === false) event.preventDefault();
  });
}

function pressOf({ target }: Event): Press {
  const control = target instanceof Element ? target.closest(CONTROLS) : null;
  return { control, label: `${control?.getAttribute("aria-label")} ${control?.textContent}` };
}

/**
 * Whether a later click of a quick series counts. Whoever goes on after the second one means it, as
 * long as the button still says the same.
 */
function isMeant(first: Press, { control, label }: Press, count: number): boolean {
  if (control !== first.control) return false;
  if (control === null || control.matches("[data-stepper]")) return true;
  return count > 2 && label === first.label;
}
