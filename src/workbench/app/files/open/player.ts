/** Plays a recording as the page's source, as soon as its first frame has been read. */
import { type Instant, displayText, instant } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import type { Source } from "../../sources/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import type { SourceName, AppStore, SourceExtras } from "../../store/index.ts";
import { openPlayhead } from "../../playback/index.ts";
import type { SessionLogs } from "../../store/session-logs.ts";
import type { LoadingTask } from "./loading-progress.ts";
import { EntryReader, type EntrySource } from "../reading/entry-reader.ts";
import { recordingSource } from "./recording-source.ts";
import { StoredRecording } from "../reading/stored-recordings.ts";

/** Finds the test runs in a recording that was made from a student's Raft program's output. */
export interface RunsReader {
  readonly addFrame: (frame: Frame) => void;
  finish(store: AppStore): void;
}

export interface RecordingPlayerDeps {
  readonly loadRunsReader: () => Promise<RunsReader | undefined>;
  readonly store: AppStore;
  readonly environment: BrowserEnvironment;
  readonly controller: {
    open(name: SourceName, source: Source, extras: SourceExtras): void;
  };
}

export interface RecordingInput {
  readonly entries: EntrySource;
  readonly stored: StoredRecording;
  /** The progress of loading. Absent for a text, which is already complete. */
  readonly loading?: LoadingTask;
  /** The log files that the recording was converted from, if any. */
  readonly logs?: SessionLogs;
  /** The names of its files, if they are from the viewer's computer. */
  readonly files?: readonly string[];
  /** False once the viewer has opened something else. */
  readonly isWanted: () => boolean;
}

/** The text is copied into a blob only once it has been read, so that its first picture doesn't wait. */
export function inputFromText(text: string, isWanted: () => boolean): RecordingInput {
  let kept: string | Blob = text;
  const keepAsBlob = (): Blob => {
    if (typeof kept === "string") kept = new Blob([kept]);
    return kept;
  };

  const stored = new StoredRecording(keepAsBlob);
  return { entries: new EntryReader(text, stored, keepAsBlob), stored, isWanted };
}

const TOO_LARGE =
  "It needs more memory than this page uses for a recording: its beginning is not shown.";

/**
 * Plays a recording, in a loop from `start` if that is given. Resolves with false if it was
 * cancelled or failed; after a failure `AppState.errorMessage` says why.
 */
type PlayRecording = (title: string, input: RecordingInput, start?: number) => Promise<boolean>;

export function createRecordingPlayer({
  store,
  environment,
  controller,
  loadRunsReader,
}: RecordingPlayerDeps): PlayRecording {
  const { showError } = store.getState();
  return async (title, input, start) => {
    const { entries, stored, loading, isWanted } = input;
    const safeTitle = displayText(title, 80);
    loading?.signal.addEventListener("abort", () => entries.stop());
    if (loading?.signal.aborted === true) entries.close();
    const firstFrame = await entries.begin();
    const runs = firstFrame.ok && stored.isPrinted ? await loadRunsReader() : undefined;
    if (!firstFrame.ok || !isWanted() || loading?.signal.aborted === true) {
      entries.close();
      loading?.end();
      if (!firstFrame.ok && isWanted() && loading?.signal.aborted !== true) {
        showError(`${safeTitle} ${firstFrame.error}`);
      }
      return false;
    }

    const isLogged = input.logs !== undefined && { isLogged: true };
    const name: SourceName = {
      type: "recording",
      title,
      ...(input.files && { files: input.files }),
      ...isLogged,
      ...(runs && { isPrinted: true }),
    };

    const source = recordingSource(() => entries, environment, {
      startedAt: () => stored.startedAt,
      onFrame: runs?.addFrame,
      onMarker: (marker) => store.getState().addMarker(marker),
      onEnd(ended) {
        loading?.end();
        const { skippedText } = entries;
        const { session } = store.getState();
        if (!ended || session?.name !== name) return;
        runs?.finish(store);
        const { fullEventLog } = session;
        const lostText = fullEventLog.from > fullEventLog.begin ? TOO_LARGE : "";
        const text = [skippedText, lostText].filter((sentence) => sentence !== "").join(" ");
        if (text !== "") showError(`${safeTitle}: ${text}`);
      },
    });

    controller.open(name, source, { recording: stored, logs: input.logs });
    loading?.markFirstPart();

    // The recording is read faster than it plays, so open a playhead at `start`. Without one, the
    // page would show the newest instant that has been read.
    const playhead = openPlayhead(store, environment);
    if (start !== undefined || stored.loops) {
      playhead?.setLoop({ from: instant(start ?? 0), to: Infinity as Instant });
    }

    playhead?.seek(instant(start ?? 0));
    playhead?.play();
    return true;
  };
}
