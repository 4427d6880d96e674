/**
 * Says on any screen that a recording has ended without “Stop”, or that the browser may have
 * blocked its download, and offers to save it again.
 */
import { useEffect, useState } from "react";
import { useStore } from "zustand";
import { Dialog } from "../ui/Dialog.tsx";
import { Button } from "../ui/controls/index.ts";
import { usePage } from "../ui/page/index.ts";
import { captureText } from "./capture.text.ts";
import { download, downloadRecording } from "./file-output.ts";
import { useCapture } from "./LastSession.tsx";
import type { FinishedRecording } from "./recorder.ts";
import { type InterruptedRecording, recordingEndOf, showRecordingEnd } from "./recording-end.ts";

const text = captureText.end;

export function RecordingEndDialog() {
  const { store } = usePage();
  const end = useStore(recordingEndOf(store));
  const close = (): void => showRecordingEnd(store, undefined);
  if (end === undefined) return null;

  return end.type === "finished" ? (
    <Finished recording={end.recording} onClose={close} />
  ) : (
    <Interrupted recording={end.recording} onClose={close} />
  );
}

function Finished({ recording, onClose }: { recording: FinishedRecording; onClose: () => void }) {
  const { name, bytes, frames, endedBy, copy, mayBeHeldBack } = recording;
  const capture = useCapture();

  const drop = (): void => {
    capture.dropLastRecording();
    onClose();
  };

  return (
    <Dialog title={endedBy === undefined ? text.checkDownloads : text.title} onClose={onClose}>
      {endedBy !== undefined && <p>{endedBy}</p>}
      <p className="wrap">
        {copy === undefined ? text.onDisk(name) : text.sent(name, frames, bytes)}
      </p>
      {mayBeHeldBack && <p>{text.heldBack}</p>}
      {copy !== undefined && (
        <div className="buttons">
          <Button className="button primary" onClick={() => download(name, copy)}>
            {text.again}
          </Button>
          {mayBeHeldBack && (
            <Button className="button" onClick={drop}>
              {text.drop}
            </Button>
          )}
        </div>
      )}
    </Dialog>
  );
}

function Interrupted(props: { recording: InterruptedRecording; onClose: () => void }) {
  const { name, where, sessionId } = props.recording;
  const capture = useCapture();
  const [isSaved, setSaved] = useState<boolean | undefined>(undefined);
  const [isSent, setSent] = useState(false);

  useEffect(() => {
    void capture.findSession(sessionId).then((session) => setSaved(session !== undefined));
  }, [capture, sessionId]);

  const save = async (): Promise<void> => {
    const session = await capture.findSession(sessionId);
    const recording = session && (await capture.savedSessions.read(session));
    if (recording === undefined) return setSaved(false);
    downloadRecording(name, [recording.text]);
    setSent(true);
  };

  if (isSaved === undefined) return null;
  return (
    <Dialog title={text.title} onClose={props.onClose}>
      <p>{text.pageLeft}</p>
      <p className="wrap">{where === "disk" ? text.mostOnDisk(name) : text.notWritten}</p>
      <p className="wrap" role="status">
        {isSent ? text.sessionSent(name) : isSaved ? text.inSession : text.noSession}
      </p>
      {isSaved && (
        <div className="buttons">
          <Button className="button primary" onClick={() => void save()}>
            {text.saveSession}
          </Button>
        </div>
      )}
    </Dialog>
  );
}
