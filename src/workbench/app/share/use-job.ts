/** Runs slow jobs such as saving a video, one at a time, with progress and a way to stop them. */
import { useEffect, useState } from "react";
import { type StoreApi, createStore, useStore } from "zustand";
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

/** Returns the notice to show on success, or undefined if it was stopped. */
type Work = (control: JobControl) => Promise<string | undefined>;

interface JobTexts {
  readonly title: string;
  readonly stopLabel?: string;
}

interface JobState {
  /** The running job, if it has a progress bar. */
  readonly running: RunningJob | undefined;
  /** No other job can start now, which the buttons that start one must show. */
  readonly isBusy: boolean;
  /** Why the last job failed, if it did. */
  readonly failure: string | undefined;
}

export interface Jobs extends JobState {
  /** Starts a job, unless one is running. Without `texts`, the job has no progress bar. */
  run(work: Work, texts?: JobTexts): void;
}

/**
 * Returns a job runner. A job's notice of success goes to `onDone`, or by default to the line above
 * the timeline.
 */
export function useJobs(onDone?: (sentence: string) => void): Jobs {
  const { store } = usePage();
  const [jobs] = useState(createJobStore);
  const state = useStore(jobs);
  const report = onDone ?? ((sentence: string): void => store.getState().showNotice(sentence));
  const stop = state.running?.stop;
  useEffect(() => stop, [stop]);

  return { ...state, run: (work, texts) => void runJob(jobs, report, work, texts) };
}

export function createJobStore(): StoreApi<JobState> {
  return createStore<JobState>(() => ({ running: undefined, isBusy: false, failure: undefined }));
}

/** Resolves when the job is over, or at once if another one is running. */
export async function runJob(
  jobs: StoreApi<JobState>,
  report: (sentence: string) => void,
  work: Work,
  texts?: JobTexts,
): Promise<void> {
  if (jobs.getState().isBusy) return;

  const controller = new AbortController();
  const running = texts && {
    title: texts.title,
    stopLabel: texts.stopLabel ?? shareText.stop,
    part: undefined,
    stop: () => controller.abort(),
  };
  jobs.setState({ running, isBusy: true, failure: undefined });
  const onProgress = (part: number): void =>
    jobs.setState({ running: running && { ...running, part } });

  try {
    const sentence = await work({ signal: controller.signal, onProgress });
    if (sentence !== undefined) report(sentence);
  } catch (error) {
    // A job with its own way to stop, such as "Stop and save", still owes its result.
    if (controller.signal.aborted && texts?.stopLabel === undefined) return;
    jobs.setState({ failure: error instanceof Error ? error.message : shareText.failed });
  } finally {
    jobs.setState({ running: undefined, isBusy: false });
  }
}
