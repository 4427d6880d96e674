/** After a reload, names the files that were open, and offers to choose them again. */
import { useState } from "react";
import { displayText } from "../../core/base/index.ts";
import { readNote, writeNote } from "../browser/index.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { Button } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { RecordingPicker } from "./SourceForm.tsx";
import { startText } from "./start.text.ts";

const text = startText.closedFiles;
const SHOWN_NAMES = 8;
const NAME_LENGTH = 120;

export function ClosedFiles() {
  const [names, setNames] = useState(readNames);
  // Dropped files open too, while the dialog is there.
  const hasFiles = useAppStore(
    ({ session }) => session?.name.type === "recording" && session.name.files !== undefined,
  );
  if (hasFiles && names.length > 0) setNames([]);
  if (names.length === 0) return null;

  const close = (): void => {
    writeNote("closedFiles", undefined);
    setNames([]);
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
      <p className="muted">{text.why}</p>
      <div className="buttons">
        <RecordingPicker isMain onOpened={close} />
        <Button className="button quiet" onClick={close}>
          {startText.link.decline}
        </Button>
      </div>
    </Dialog>
  );
}

function readNames(): readonly string[] {
  const note = readNote("closedFiles");
  const names: readonly unknown[] = Array.isArray(note) ? note : [];
  return [...new Set(names.filter((name) => typeof name === "string"))];
}
