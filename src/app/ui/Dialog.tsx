/** A modal dialog, made of the browser's own element. */
import { type ReactNode, useId, useLayoutEffect, useRef } from "react";
import { pageText } from "./page.text.ts";
import { IconButton } from "./controls/index.ts";

export function Dialog(props: {
  title: string;
  className?: string;
  /** Beside the title. */
  head?: ReactNode;
  onClose: () => void;
  children: ReactNode;
}) {
  const element = useRef<HTMLDialogElement>(null);
  const title = useId();
  // Closed before React removes it: otherwise the focus would not return to where it was.
  useLayoutEffect(() => {
    const dialog = element.current;
    if (dialog === null) return undefined;
    dialog.showModal();
    // Not the first button: whoever opens a form wants to fill it in.
    dialog.querySelector<HTMLElement>("input[type=text], [data-focus-first]")?.focus();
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
        onClose();
      }}
      // A click outside closes it, in browsers that support this.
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
