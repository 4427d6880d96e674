/** The dialog with the JSON of the message whose row was clicked. */
import { memo } from "react";
import { SlowMotionButton, watchRequest } from "../../slow-motion/index.ts";
import { CopyButton } from "../../ui/CopyButton.tsx";
import { Dialog } from "../../ui/Dialog.tsx";
import { useAppStore, usePage, useReturnFocus } from "../../ui/page/index.ts";
import { passFocusOn } from "../../ui/pass-focus-on.ts";
import { eventsText } from "./events.text.ts";
import { indented } from "./json-text.ts";

const text = eventsText.json;
/** The most characters that are shown, because laying out more would stall the page. */
const SHOWN_LIMIT = 50_000;

export const MessageDialog = memo(function MessageDialog() {
  const { store, actions } = usePage();
  const opened = useAppStore((state) => state.openedMessage);
  useReturnFocus(opened !== undefined, passFocusOn);
  if (opened === undefined) return null;

  const { json, remarks, request } = opened;
  const shown = indented(json ?? "");
  const watch = (): void => {
    actions.openMessage(undefined);
    watchRequest(store, request);
  };

  return (
    <Dialog
      title={text.title}
      className="message-dialog"
      head={json !== undefined && <CopyButton label={text.copy} text={() => json} />}
      onClose={() => actions.openMessage(undefined)}
    >
      <p>
        {remarks.join(" ")} {shown.length > SHOWN_LIMIT && text.shortened}
      </p>
      {request !== undefined && (
        <p>
          <SlowMotionButton onClick={watch} />
        </p>
      )}
      {json !== undefined && (
        <pre className="wrap" translate="no" dir="ltr" tabIndex={0} role="region" aria-label="JSON">
          {shown.slice(0, SHOWN_LIMIT)}
        </pre>
      )}
    </Dialog>
  );
});
