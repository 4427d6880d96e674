/** Opens or deletes the last live session, which the browser has saved. */
import { useMemo, useRef } from "react";
import { useStore } from "zustand";
import { duration, displayText } from "../../core/base/index.ts";
import { type Capture, captureOf } from "./capture.ts";
import type { SavedSession } from "./session-storage.ts";
import { hostAndPort } from "../sources/index.ts";
import { captureText } from "./capture.text.ts";
import { usePassFocusOn } from "../ui/pass-focus-on.ts";
import { usePage } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";

const text = captureText.lastSession;
const HOST_LENGTH = 80;

export function useCapture(): Capture {
  const { store } = usePage();
  return useMemo(() => captureOf(store), [store]);
}

/** Offers to reopen the last session, and has the checkbox that turns saving sessions on or off. */
export function LastSession({ onOpened }: { onOpened: () => void }) {
  const capture = useCapture();
  const { lastSession, savesSessions } = useStore(capture.state);
  return (
    <div className="keep-last muted small">
      {lastSession !== undefined && <LastSessionOffer session={lastSession} onOpened={onOpened} />}
      <label>
        <input
          type="checkbox"
          checked={savesSessions}
          onChange={(event) => void capture.setSavesSessions(event.target.checked)}
        />{" "}
        {text.save}
      </label>
    </div>
  );
}

function LastSessionOffer(props: { session: SavedSession; onOpened: () => void }) {
  const capture = useCapture();
  const { actions } = usePage();
  const buttons = useRef<HTMLDivElement>(null);
  // Pass the focus on, because these buttons disappear before the opened session is shown.
  usePassFocusOn(buttons);
  const open = async (): Promise<void> => {
    const recording = await capture.openLastSession();
    if (recording !== undefined) await actions.openRecording(recording.title, recording.text);
    props.onOpened();
  };
  const { source, from, until } = props.session;
  const when = new Date(until);
  const time = when.toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" });
  return (
    <>
      <p>
        {text.title}
        <bdi translate="no" className="mono">
          {displayText(hostAndPort(source), HOST_LENGTH)}
        </bdi>
        {text.until(duration(until - from))}
        <time dateTime={when.toISOString()} title={when.toLocaleString()}>
          {time}
        </time>
      </p>
      <div ref={buttons} className="buttons">
        <Button onClick={() => void open()}>{text.open}</Button>
        <Button
          className="button small quiet"
          onClick={({ currentTarget }) => {
            // This button is about to disappear, so move the focus to the checkbox. The usual
            // target, the play button, doesn't exist on the start page.
            currentTarget.closest(".keep-last")?.querySelector("input")?.focus();
            void capture.forgetLastSession();
          }}
        >
          {text.forget}
        </Button>
      </div>
    </>
  );
}
