/** A modal dialog, built on the browser's `<dialog>` element. */
import { type ReactNode, useId, useLayoutEffect, useRef } from "react";
import { moveFocus, showModal } from "#viewer/app/input/focus.ts";
import { isRepeatedClick } from "#viewer/app/input/double-click.ts";
import { pageText } from "./page.text.ts";
import { IconButton } from "./controls/index.ts";

export function Dialog(props: {
  title: string;
  className?: string;
  /** Content to show beside the title. */
  head?: ReactNode;
  onClose: () => void;
  children: ReactNode;
}) {
  const element = useRef<HTMLDialogElement>(null);
  const title = useId();

  // Opens the dialog on mount. A layout effect closes it before React removes the element;
  // otherwise the browser would not return the focus to where it was.
  useLayoutEffect(() => {
    const dialog = element.current;
    if (dialog === null) return undefined;
    showModal(dialog);
    // Focus the first text field, so that the user can type at once. By default the browser would
    // focus the first button.
    moveFocus(dialog.querySelector<HTMLElement>("input[type=text], [data-focus-first]"));
    return () => dialog.close();
  }, []);

  const { onClose } = props;
  return (
    <dialog
      ref={element}
      className={props.className === undefined ? "dialog" : `dialog ${props.className}`}
      aria-labelledby={title}
      onCancel={(event) => {
        event.preventDefault();
        // React would pass the event on to a dialog that this one was opened from.
        event.stopPropagation();
        // The second click of a double click that opened the dialog lands outside it.
        if (!isRepeatedClick()) onClose();
      }}
      // A click outside the dialog closes it, in browsers that support `closedby`.
      closedby="any"
    >
      <div className="dialog-body">
        <div className="dialog-head line">
          <h2 id={title}>{props.title}</h2>
          {props.head}
          <IconButton icon="close" label={pageText.close} onClick={onClose} />
        </div>
        {props.children}
      </div>
    </dialog>
  );
}
