/** Asks whether a link may open something from another server. */
import { useEffect, useId, useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { displayText, splitAddresses } from "#viewer/core/base/index.ts";
import { withoutToken } from "#viewer/app/socket/index.ts";
import { startText } from "./start.text.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { useActions } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";

const { link } = startText;
const URL_LENGTH = 200;

/** Shows the question in a dialog, for when a source is already open. */
export function LinkQuestionDialog({ url }: { url: string }) {
  const actions = useActions();
  return (
    <Dialog title={link.dialog} onClose={() => actions.confirmUrl(false)}>
      <LinkQuestion url={url} />
    </Dialog>
  );
}

export function LinkQuestion({ url }: { url: string }) {
  const actions = useActions();
  const title = useId();
  const isRecording = url.startsWith("http");

  // Shorten each address separately, so that a long one can't hide the next.
  const addresses = isRecording ? [url] : splitAddresses(withoutToken(url));
  const shown = addresses.map((address) => displayText(address, URL_LENGTH)).join(", ");
  const { action, warning, accept } = isRecording ? link.recording : link.exporter;
  const decline = useRef<HTMLButtonElement>(null);

  // Focus “Not now”, so that pressing Enter by mistake connects to nothing.
  useEffect(() => moveFocus(decline.current), []);
  return (
    <section className="question" aria-labelledby={title}>
      <h2 id={title}>
        {`${link.question} ${action} `}
        <bdi translate="no" className="mono">
          {shown}
        </bdi>
      </h2>
      <p>{warning}</p>
      <div className="buttons">
        <Button className="button primary" onClick={() => actions.confirmUrl(true)}>
          {accept}
        </Button>
        <Button ref={decline} className="button" onClick={() => actions.confirmUrl(false)}>
          {link.decline}
        </Button>
      </div>
    </section>
  );
}
