/**
 * The line of text above the timeline. Hints, notices and errors appear here rather than in
 * pop-ups, so that they cover no data.
 */
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { AppState } from "../store/index.ts";
import { Dialog } from "./Dialog.tsx";
import { Button, IconButton } from "./controls/index.ts";
import { usePassFocusOn } from "./pass-focus-on.ts";
import { pageText } from "./page.text.ts";
import { useActions, useAppStore } from "./page/index.ts";

export function ReadingLine(props: {
  /** The text to show while there is no hint, notice or error. */
  text: string | undefined;
  /** Shown if there is no text and no advice either. */
  fallback: string;
  /** Buttons that belong to the text. */
  children?: ReactNode;
  /** Controls at the right end of the line. */
  tools?: ReactNode;
}) {
  const pointed = useAppStore((state) => state.hint?.text);
  const notice = useAppStore((state) => state.notice);
  const errorMessage = useAppStore((state) => state.errorMessage);
  const offer = useAppStore((state) => state.offer);
  const advice = useAppStore((state) => state.advice);
  const text = pointed ?? props.text;
  const look = text === undefined && advice !== undefined ? " is-advice" : "";
  const isFree = notice === undefined && errorMessage === undefined;

  return (
    <div className="reading-line small">
      <p className="notice ellipsis" role="status">
        {notice}
      </p>
      {errorMessage !== undefined && <ErrorText key={errorMessage} text={errorMessage} />}
      {isFree && offer !== undefined && <OfferText {...offer} />}
      {isFree && offer === undefined && (
        <p className={`reading-text ellipsis${look}`} aria-hidden={pointed !== undefined}>
          {text ?? advice ?? props.fallback}
        </p>
      )}
      {props.children}
      <div className="reading-tools line">{props.tools}</div>
    </div>
  );
}

function OfferText({ text, label, accept }: NonNullable<AppState["offer"]>) {
  const actions = useActions();
  const all = useRef<HTMLDivElement>(null);
  usePassFocusOn(all);

  return (
    <div ref={all} className="error-line line">
      <p className="ellipsis" role="alert">
        {text}
      </p>
      <Button onClick={accept}>{label}</Button>
      <IconButton
        icon="close"
        label={pageText.dismiss}
        onClick={() => actions.setOffer(undefined)}
      />
    </div>
  );
}

/** Shows an error in one line. If it doesn't fit, a button opens the full text in a dialog. */
function ErrorText({ text }: { text: string }) {
  const actions = useActions();
  const all = useRef<HTMLDivElement>(null);
  const line = useRef<HTMLParagraphElement>(null);
  const [isCut, setCut] = useState(false);
  const [isOpen, setOpen] = useState(false);
  usePassFocusOn(all);

  useLayoutEffect(() => {
    const element = line.current;
    if (element === null) return undefined;
    // A ResizeObserver also calls back once at the start, which gives the first measurement.
    const observer = new ResizeObserver(() => setCut(element.scrollWidth > element.clientWidth));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  return (
    <div ref={all} className="error-line line">
      <p ref={line} className="ellipsis" role="alert">
        {text}
      </p>
      {isCut && <Button onClick={() => setOpen(true)}>{pageText.more}</Button>}
      <IconButton icon="close" label={pageText.dismiss} onClick={() => actions.dismissError()} />
      {isOpen && (
        <Dialog title={pageText.errorMessage} onClose={() => setOpen(false)}>
          <p className="wrap">{text}</p>
        </Dialog>
      )}
    </div>
  );
}
