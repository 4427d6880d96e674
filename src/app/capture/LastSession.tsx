/** Opens or deletes the live sessions that the browser has saved. */
import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { duration, displayText } from "../../core/base/index.ts";
import { type Capture, captureOf } from "./capture.ts";
import { KEPT_BYTES } from "./closed-sessions.ts";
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

/** Offers to reopen the saved sessions, and has the checkbox that turns saving on or off. */
export function LastSession({ onOpened }: { onOpened: () => void }) {
  const capture = useCapture();
  const { sessions, savesSessions } = useStore(capture.state);
  const [last, ...older] = sessions;

  useEffect(() => {
    const list = (): void => void capture.listSessions();
    list();
    // A tab that was closed meanwhile has left a session, and could not tell of it.
    window.addEventListener("focus", list);
    return () => window.removeEventListener("focus", list);
  }, [capture]);

  if (capture.savedSessions.isBlocked) return <p className="muted small">{text.blocked}</p>;

  return (
    <div className="keep-last muted small">
      {last !== undefined && <SessionOffers last={last} older={older} onOpened={onOpened} />}
      <label>
        <input
          type="checkbox"
          checked={savesSessions}
          onChange={(event) => void capture.setSavesSessions(event.target.checked)}
        />{" "}
        {text.save}
      </label>
      {last !== undefined && <span>{text.room(KEPT_BYTES)}</span>}
    </div>
  );
}

function SessionOffers(props: {
  last: SavedSession;
  older: readonly SavedSession[];
  onOpened: () => void;
}) {
  const { last, older } = props;
  const capture = useCapture();
  const { actions } = usePage();
  const offers = useRef<HTMLDivElement>(null);
  const [showsOlder, setShowsOlder] = useState(false);

  // Pass the focus on, because these buttons disappear before the opened session is shown.
  usePassFocusOn(offers);
  const open = async (session: SavedSession): Promise<void> => {
    await capture.openSession(session, (title, data) => actions.openRecording(title, data));
    props.onOpened();
  };

  return (
    <div ref={offers} className="session-offers">
      <p>
        {text.title}
        <SessionName {...last} />
      </p>
      <div className="buttons">
        <Button onClick={() => void open(last)}>{text.open}</Button>
        <Button
          className="button small quiet"
          onClick={({ currentTarget }) => {
            // This button is about to disappear, so move the focus to the checkbox. The usual
            // target, the play button, doesn't exist on the start page.
            currentTarget.closest(".keep-last")?.querySelector("input")?.focus();
            void capture.deleteSessions();
          }}
        >
          {older.length === 0 ? text.forget : text.forgetAll}
        </Button>
      </div>
      {older.length > 0 && (
        <details onToggle={({ currentTarget }) => setShowsOlder(currentTarget.open)}>
          <summary>{text.older(older.length)}</summary>
          <ul className="older-sessions">
            {/* There may be thousands, so they are rendered only on demand. */}
            {showsOlder &&
              older.map((session) => (
                <li key={session.id}>
                  <p id={`session-${session.id}`}>
                    <SessionName {...session} />
                  </p>
                  <Button
                    aria-describedby={`session-${session.id}`}
                    onClick={() => void open(session)}
                  >
                    {text.open}
                  </Button>
                </li>
              ))}
          </ul>
        </details>
      )}
    </div>
  );
}

function SessionName({ source, from, until }: SavedSession) {
  const when = new Date(until);
  return (
    <>
      <bdi translate="no" className="mono">
        {displayText(hostAndPort(source), HOST_LENGTH)}
      </bdi>
      {text.until(duration(until - from))}
      <time dateTime={when.toISOString()}>
        {when.toLocaleString([], { dateStyle: "medium", timeStyle: "short" })}
      </time>
    </>
  );
}
