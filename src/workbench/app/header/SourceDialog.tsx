/** Changes to another source, compares with another recording, or closes the source. */
import { OpeningNotice } from "../files/LoadingBar.tsx";
import { startText } from "../start/start.text.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { usePage, useAppStore } from "../ui/page/index.ts";
import { Button, ChoiceButton } from "../ui/controls/index.ts";
import { SampleButtons } from "../slow-motion/index.ts";
import { SourceForm } from "../start/index.ts";

const { change } = startText;

export function SourceDialog({ onClose }: { onClose: () => void }) {
  const { store, actions } = usePage();
  const isRecording = useAppStore(({ session }) => session?.name.type === "recording");
  const canSimulate = useAppStore(
    ({ session, cluster }) => session?.name.type !== "simulation" && cluster.nodes.size > 0,
  );

  const closeAnd = (action: () => void) => (): void => {
    onClose();
    action();
  };

  return (
    <Dialog className="source-dialog" title={change.title} onClose={onClose}>
      {/* The dialog stays until a file has opened, and covers the page's own notice. */}
      <OpeningNotice />
      <SourceForm onOpened={onClose} />
      <SampleButtons onOpen={onClose} />
      {isRecording && (
        <ChoiceButton
          icon="panel"
          choice={change.compare}
          onClick={closeAnd(() => store.getState().openSideBySide())}
        />
      )}
      <div className="dialog-foot">
        {canSimulate && (
          <Button
            className="button quiet"
            title={change.playgroundHint}
            onClick={closeAnd(() => void actions.continueInPlayground())}
          >
            {change.playground}
          </Button>
        )}
        <Button className="button quiet" onClick={closeAnd(() => actions.closeSource())}>
          {change.leave}
        </Button>
      </div>
    </Dialog>
  );
}
