/** Runs slow jobs such as saving a video, one at a time, with progress and a way to stop them. */
import { useEffect, useState } from "react";
import { shareText } from "./export.text.ts";
import { usePage } from "../ui/page/index.ts";

export interface JobControl {
  /** Aborted when the viewer stops the job, or closes the panel. */
  readonly signal: AbortSignal;
  /** Reports the job's progress, from 0 to 1. */
  readonly onProgress: (part: number) => void;
}

interface RunningJob {
  readonly title: string;
  readonly stopLabel: string;
  readonly part: number | undefined;
  readonly stop: () => void;
}

export interface Jobs {
  readonly running: RunningJob | undefined;
  /** No other job can start now, which the buttons that start one must show. */
  readonly isBusy: boolean;
  /** Why the last job failed, if it did. */
  readonly failure: string | undefined;
  /**
   * Starts a job, unless one is running. `work` returns the notice to show on success, or undefined
   * if it was stopped. Without `texts`, the job starts without a progress bar.
   */
  run(
    work: (control: JobControl) => Promise<string | undefined>,
    texts?: { readonly title: string; readonly stopLabel?: string },
  ): void;
}

/**
 * Returns a job runner. A job's notice of success goes to `onDone`, or by default to the line above
 * the timeline.
 */
export function useJobs(onDone?: (sentence: string) => void): Jobs {
  const { store } = usePage();
  const [running, setRunning] = useState<RunningJob | undefined>(undefined);
  const [failure, setFailure] = useState<string | undefined>(undefined);
  const report = onDone ?? ((sentence: string): void => store.getState().showNotice(sentence));
  const stop = running?.stop;
  useEffect(() => stop, [stop]);
  const isBusy = running !== undefined;

  return {
    running,
    isBusy,
    failure,
    run(work, texts) {
      if (isBusy) return;
      setFailure(undefined);
      const controller = new AbortController();

      const job: RunningJob = {
        title: texts?.title ?? "",
        stopLabel: texts?.stopLabel ?? shareText.stop,
        part: undefined,
        stop: () => controller.abort(),
      };
      if (texts !== undefined) setRunning(job);
      const onProgress = (part: number): void => setRunning({ ...job, part });

      void work({ signal: controller.signal, onProgress })
        .then(
          (sentence) => {
            if (sentence !== undefined) report(sentence);
          },
          (error: unknown) => {
            // A job with its own way to stop, such as "Stop and save", still owes its result.
            if (controller.signal.aborted && texts?.stopLabel === undefined) return;
            setFailure(error instanceof Error ? error.message : shareText.failed);
          },
        )
        .then(() => setRunning(undefined));
    },
  };
}
