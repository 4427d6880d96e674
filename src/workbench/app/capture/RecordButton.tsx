/**
 * The button that records a live stream to a file. It is mounted for every source, because mounting
 * it also starts the page's `Capture`.
 */
import { useStore } from "zustand";
import type { LiveRecorder } from "./recorder.ts";
import { captureText } from "./capture.text.ts";
import { usePage, useSampled, useAppStore } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";
import { useCapture } from "./LastSession.tsx";
import { mayHoldBackFiles } from "./file-output.ts";
import { showRecordingEnd } from "./recording-end.ts";

/** The Record button, or Stop while recording. If `mayStart` is false, Record is not offered. */
export function RecordButton(props: { className?: string; mayStart?: boolean }) {
  const { className = "button quiet", mayStart = true } = props;
  const { store } = usePage();
  const capture = useCapture();
  const isLive = useAppStore(({ session }) => session?.name.type === "live");
  const { recorder, lastRecording } = useStore(capture.state);

  if (lastRecording?.mayBeHeldBack === true) {
    return (
      <Button
        className={className}
        title={captureText.heldHint}
        onClick={() => showRecordingEnd(store, { type: "finished", recording: lastRecording })}
      >
        {captureText.held}
      </Button>
    );
  }

  if (recorder !== undefined) return <StopButton className={className} />;
  if (!isLive || !mayStart) return null;
  return (
    <Button
      className={className}
      title={`${captureText.recordHint}${mayHoldBackFiles() ? `. ${captureText.mayAsk}` : ""}`}
      onClick={() => void capture.record()}
    >
      <span className="record-dot" aria-hidden="true" />
      {captureText.record}
    </Button>
  );
}

/** Shows that a recording is being written, and stops it. Otherwise it renders nothing. */
export function StopButton({ className }: { className: string }) {
  const capture = useCapture();
  const recorder = useStore(capture.state, (state) => state.recorder);
  if (recorder === undefined) return null;

  return (
    <Button
      className={`${className} recording`}
      title={captureText.stopHint}
      onClick={() => void capture.stop()}
    >
      <span className="record-dot" aria-hidden="true" />
      <StopText recorder={recorder} />
    </Button>
  );
}

function StopText({ recorder }: { recorder: LiveRecorder }) {
  const text = useSampled(() => {
    const seconds = Math.floor((performance.now() - recorder.startedAt) / 1_000);
    return captureText.stop(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`);
  });
  return <span className="record-time">{text}</span>;
}
