/** Everything that can be opened: a cluster, a recording, a simulation, a lesson. */
import { type ReactNode, useRef, useState } from "react";
import { openedFiles } from "../files/DropTarget.tsx";
import { openFileText } from "../files/open-file.text.ts";
import { Button, Icon, MarkedText } from "../ui/controls/index.ts";
import { useActions } from "../ui/page/index.ts";
import type { OpenedFile } from "../store/index.ts";
import { ConnectForm } from "./ConnectForm.tsx";
import { startText } from "./start.text.ts";
import { LastSession } from "../capture/LastSession.tsx";

const { recording, simulation, lesson } = startText;
/** False in a page that was saved as a single file, whose security policy forbids connections. */
const mayConnect = document.querySelector("style[data-file]") === null;

export function SourceForm({ onOpened }: { onOpened: () => void }) {
  const actions = useActions();
  // While something opens, the buttons ignore clicks but are not `disabled`. A disabled button
  // would lose the focus, which it has to pass on to the opened source.
  const [isOpening, setOpening] = useState(false);

  const open = async (action: () => Promise<void>): Promise<void> => {
    if (isOpening) return;
    setOpening(true);
    await action();
    setOpening(false);
    onOpened();
  };

  const openFirstLesson = (): void => {
    if (isOpening) return;
    actions.setLesson({ id: "election", step: "" });
    onOpened();
  };

  const listLessons = (): void => {
    actions.setListingLessons(true);
    onOpened();
  };

  const busy = { className: "button", "aria-busy": isOpening, "aria-disabled": isOpening };
  return (
    <div className="sources">
      {mayConnect && (
        <div className="source-box wide">
          <ConnectForm onConnected={onOpened} />
        </div>
      )}
      <SourceBox isWide choice={recording}>
        <div className="drop-zone row">
          <Icon name="drop" />
          <p>
            <strong>{recording.drop}</strong>
            <span className="small muted">{recording.paste}</span>
          </p>
          <RecordingPicker onOpened={onOpened} />
        </div>
        <FilesStay />
        <LastSession onOpened={onOpened} />
      </SourceBox>
      <SourceBox choice={simulation}>
        <Button {...busy} onClick={() => void open(() => actions.openPlayground())}>
          {simulation.start}
        </Button>
      </SourceBox>
      <SourceBox choice={lesson}>
        <div className="buttons">
          <Button {...busy} onClick={openFirstLesson}>
            {lesson.start}
          </Button>
          <Button className="button quiet" onClick={listLessons}>
            {startText.lessons}
          </Button>
        </div>
      </SourceBox>
    </div>
  );
}

function SourceBox(props: {
  choice: { readonly title: string; readonly text: string };
  isWide?: boolean;
  children: ReactNode;
}) {
  const { choice, isWide = false, children } = props;
  return (
    <section className={`source-box${isWide ? " wide" : ""}`}>
      <h3>{choice.title}</h3>
      <p className="muted">
        <MarkedText text={choice.text} as="code" />
      </p>
      {children}
    </section>
  );
}

/** Opens the files that the viewer chooses, whatever their names end in. */
export function RecordingPicker({ onOpened, isMain }: { onOpened: () => void; isMain?: true }) {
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
      <Button
        className={isMain ? "button primary" : "button"}
        data-focus-first={isMain}
        onClick={() => input.current?.click()}
      >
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
          // Reset the input, or choosing the same file again would fire no change event.
          event.target.value = "";
        }}
      />
    </>
  );
}

function FilesStay() {
  return (
    <p className="small muted files-stay">
      <Icon name="lock" />
      {recording.stays}
      <span>
        <MarkedText text={recording.terminal} as="code" />
      </span>
    </p>
  );
}
