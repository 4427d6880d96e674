/** Opens the files that the viewer chooses, whatever their names end in. */
import { useRef } from "react";
import type { OpenedFile } from "../store/index.ts";
import { openFileText } from "../files/open-file.text.ts";
import { startText } from "./start.text.ts";
import { openedFiles } from "../files/drop/index.ts";
import { useActions } from "../parts/page/index.ts";
import { Button } from "../parts/controls/index.ts";

export function RecordingPicker({ onOpened }: { onOpened: () => void }) {
  const input = useRef<HTMLInputElement>(null);
  const actions = useActions();
  const open = async (files: readonly OpenedFile[]): Promise<void> => {
    const [first] = files;
    if (first === undefined) return;
    await actions.openRecording(openFileText.titleOf(first.name, files.length), files);
    onOpened();
  };
  return (
    <>
      <Button className="button" onClick={() => input.current?.click()}>
        {startText.recording.choose}
      </Button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={startText.recording.input}
        onChange={(event) => {
          void open(openedFiles(event.target.files ?? []));
          // Otherwise choosing the same file again would be no change.
          event.target.value = "";
        }}
      />
    </>
  );
}
