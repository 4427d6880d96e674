/** Why something could not be done, in one line; what does not fit there opens in a dialog. */
import { useLayoutEffect, useRef, useState } from "react";
import { pageText } from "../page.text.ts";
import { Dialog } from "../Dialog.tsx";
import { usePassFocusOn } from "../lazy/pass-focus-on.ts";
import { useActions } from "../page/index.ts";
import { Button, IconButton } from "../controls/index.ts";

export function ComplaintText({ text }: { text: string }) {
  const actions = useActions();
  const all = useRef<HTMLDivElement>(null);
  const line = useRef<HTMLParagraphElement>(null);
  const [isCut, setCut] = useState(false);
  const [isOpen, setOpen] = useState(false);
  usePassFocusOn(all);
  useLayoutEffect(() => {
    const element = line.current;
    if (element === null) return undefined;
    // An observer calls back once at the start, too.
    const observer = new ResizeObserver(() => setCut(element.scrollWidth > element.clientWidth));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={all} className="complaint-line line">
      <p ref={line} className="ellipsis" role="alert">
        {text}
      </p>
      {isCut && <Button onClick={() => setOpen(true)}>{pageText.more}</Button>}
      <IconButton
        icon="close"
        label={pageText.dismiss}
        onClick={() => actions.dismissComplaint()}
      />
      {isOpen && (
        <Dialog title={pageText.complaint} onClose={() => setOpen(false)}>
          <p className="wrap">{text}</p>
        </Dialog>
      )}
    </div>
  );
}
