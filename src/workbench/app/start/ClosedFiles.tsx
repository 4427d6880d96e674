/** After a reload, names the files that were open, and offers to choose them again. */
import { useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import { readNote, writeNote } from "../browser/index.ts";
import { openFileText } from "../files/open-file.text.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { Button } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { RecordingPicker } from "./SourceForm.tsx";
import { startText } from "./start.text.ts";

const text = startText.closedFiles;
const SHOWN_NAMES = 8;
const NAME_LENGTH = 120;

/** The files of the source, and those of the recording that it was compared with. */
type Closed = Readonly<Record<"own" | "beside", readonly string[]>>;

const NONE: Closed = { own: [], beside: [] };

export function ClosedFiles() {
  const [{ own, beside }, setClosed] = useState(readClosed);
  // Dropped files open too, while the dialog is there.
  const hasFiles = useAppStore(
    ({ session }) => session?.name.type === "recording" && session.name.files !== undefined,
  );
  const names = [...new Set([...own, ...beside])];
  if (hasFiles && names.length > 0) setClosed(NONE);
  if (names.length === 0) return null;

  const close = (): void => {
    writeNote("closedFiles", undefined);
    writeNote("closedBeside", undefined);
    setClosed(NONE);
  };

  return (
    <Dialog title={text.title(names.length)} className="closed-files" onClose={close}>
      <ul>
        {names.slice(0, SHOWN_NAMES).map((name) => (
          <li key={name} translate="no" className="mono wrap">
            <bdi>{displayText(name, NAME_LENGTH)}</bdi>
          </li>
        ))}
        {names.length > SHOWN_NAMES && <li>{text.more(names.length - SHOWN_NAMES)}</li>}
      </ul>
      {own.length > 0 && <p className="muted">{text.why}</p>}
      {beside[0] !== undefined && (
        <p className="muted wrap">
          {text.beside(openFileText.titleOf(displayText(beside[0], NAME_LENGTH), beside.length))}
        </p>
      )}
      <div className="buttons">
        {own.length > 0 && <RecordingPicker isMain onOpened={close} />}
        <Button className="button quiet" onClick={close}>
          {startText.link.decline}
        </Button>
      </div>
    </Dialog>
  );
}

function readClosed(): Closed {
  return { own: namesIn(readNote("closedFiles")), beside: namesIn(readNote("closedBeside")) };
}

function namesIn(note: unknown): readonly string[] {
  const names: readonly unknown[] = Array.isArray(note) ? note : [];
  return names.filter((name) => typeof name === "string");
}
