/** Opens or deletes the live sessions that the browser has saved. */
import { useEffect, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { duration, displayText } from "#viewer/core/base/index.ts";
import { type Capture, captureOf } from "./capture.ts";
import { KEPT_BYTES } from "./closed-sessions.ts";
import type { SavedSession } from "./session-storage.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import { captureText } from "./capture.text.ts";
import { usePassFocusOn } from "../ui/pass-focus-on.ts";
import { usePage } from "../ui/page/index.ts";
import { Dialog } from "../ui/Dialog.tsx";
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
  const checkbox = useRef<HTMLInputElement>(null);
  const [asked, setAsked] = useState<"delete" | "turnOff" | undefined>(undefined);

  useEffect(() => {
    const list = (): void => void capture.listSessions();
    list();
    // A tab that was closed meanwhile has left a session, and could not tell of it.
    window.addEventListener("focus", list);
    return () => window.removeEventListener("focus", list);
  }, [capture]);

  if (capture.savedSessions.isBlocked) return <p className="muted small">{text.blocked}</p>;

  const choose = (isOn: boolean): void => {
    if (!isOn && last !== undefined) return setAsked("turnOff");
    void capture.setSavesSessions(isOn);
  };

  const deleteAll = (): void => {
    // The Delete button is about to disappear, so move the focus to the checkbox, once the dialog
    // lets it go. The usual target, the play button, doesn't exist on the start page.
    flushSync(() => setAsked(undefined));
    moveFocus(checkbox.current);
    void (asked === "turnOff" ? capture.setSavesSessions(false) : capture.deleteSessions());
  };

  return (
    <>
      <div className="keep-last muted small">
        {last !== undefined && (
          <SessionOffers
            last={last}
            older={older}
            onOpened={onOpened}
            onDelete={() => setAsked("delete")}
          />
        )}
        <label>
          <input
            ref={checkbox}
            type="checkbox"
            checked={savesSessions}
            onChange={(event) => choose(event.target.checked)}
          />{" "}
          {text.save}
        </label>
        {last !== undefined && <span>{text.room(KEPT_BYTES)}</span>}
      </div>
      {asked !== undefined && (
        <DeleteQuestion
          count={sessions.length}
          onDelete={deleteAll}
          onKeep={() => setAsked(undefined)}
        />
      )}
    </>
  );
}

function DeleteQuestion(props: { count: number; onDelete: () => void; onKeep: () => void }) {
  const { count, onDelete, onKeep } = props;
  return (
    <Dialog title={text.ask(count)} onClose={onKeep}>
      <p>{text.noUndo}</p>
      <div className="buttons">
        <Button className="button primary" data-focus-first onClick={onKeep}>
          {text.keep}
        </Button>
        <Button className="button" onClick={onDelete}>
          {text.confirm}
        </Button>
      </div>
    </Dialog>
  );
}

function SessionOffers(props: {
  last: SavedSession;
  older: readonly SavedSession[];
  onOpened: () => void;
  onDelete: () => void;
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
        <Button className="button small quiet" onClick={props.onDelete}>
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
