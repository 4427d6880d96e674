/**
 * Creates and downloads each kind of shared file. Each `save…` function returns the notice to show
 * to the viewer.
 */
import { SECRETS } from "#viewer/core/protocol/index.ts";
import { type Instant, START, instant, rewriteJson } from "#viewer/core/base/index.ts";
import { reportCsv, reportJson } from "#workbench/core/history/tell/report/report.ts";
import type { Layout } from "#viewer/core/picture/layout/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { withParameters } from "../browser/index.ts";
import { type ImageComposer, createImageComposer } from "./image-scene.ts";
import type { TimeRange, TimeRangeName } from "./time-range.ts";
import { exportWithoutQuotes, incidentExportOf } from "./session-report.ts";
import { filmTimeRange } from "./film.ts";
import { type TextChoice, forOthers } from "./for-others.ts";
import { filmSteps } from "./step-film.ts";
import { slowMotionWithoutLabels } from "./without-labels.ts";
import { StoredRecording } from "../files/open/index.ts";
import type { Actions, Session, PlaybackControls, AppState, AppStore } from "../store/index.ts";
import { copyLater } from "./copy-later.ts";
import { shareText } from "./export.text.ts";
import { type ReplayRecording, createReplayPage } from "./page-file.ts";
import { pageFileLoader, recordedRun, saveFile } from "./saving.ts";
import { openingParameters, sharedExcerpt } from "./shared-excerpt.ts";
import type { JobControl } from "./use-job.ts";

/** Everything that is needed to create a shared file: the session, and the viewer's choices. */
export interface ShareInput extends TextChoice {
  readonly store: AppStore;
  readonly actions: Actions;
  /** Returns the app's state at the instant that an image shows. */
  readonly imageState: () => AppState;
  /** The layout of the graph on the page. */
  readonly pageLayout: () => Layout | undefined;
  readonly composer: ImageComposer;
  readonly session: Session;
  readonly title: string;
  readonly theme: ThemeName;
  readonly name: TimeRangeName;
  readonly timeRange: TimeRange;
  /** When the election was won, if the time range was chosen for one. */
  readonly wonAt: Instant | undefined;
  /** Whether the time range follows the live view, and so ends now. */
  readonly goesOn: boolean;
}

/**
 * Returns the time range to save. One that follows the live view is updated only once a second, so
 * it is extended to the moment of the click.
 */
function timeRangeOf({ session, timeRange, goesOn }: ShareInput): TimeRange {
  return goesOn ? { ...timeRange, to: session.liveTime() } : timeRange;
}

export function saveReport(shared: ShareInput, format: "csv" | "json"): string {
  const whole = incidentExportOf(shared.session, timeRangeOf(shared));
  const report = rewriteJson(shared.keepsTexts ? whole : exportWithoutQuotes(whole), SECRETS);
  if (format === "csv") return saveFile("raftglass-episodes.csv", reportCsv(report), "text/csv");
  return saveFile("raftglass-episodes.json", reportJson(report), "application/json");
}

export async function saveVideo(shared: ShareInput, control: JobControl): Promise<string> {
  const { store, actions, title, theme, timeRange, keepsTexts } = shared;
  const { onProgress, signal } = control;
  const { slowMotion } = store.getState();

  // Give the video its own composer. It must see every change, and the preview runs meanwhile.
  const isFilm = slowMotion === undefined;
  const composer = createImageComposer(shared.pageLayout, { isFilm, keepsTexts });
  const deps = { store, actions, title, theme, composer, onProgress };
  const film = await (slowMotion === undefined
    ? filmTimeRange(timeRange, deps, signal)
    : filmSteps(keepsTexts ? slowMotion : slowMotionWithoutLabels(slowMotion), deps, signal));

  return saveFile(`raftglass.${film.type.replace("video/", "")}`, film, film.type);
}

export async function saveReplay(
  shared: ShareInput,
  control: JobControl,
): Promise<string | undefined> {
  const state = shared.store.getState();
  const recording = await recordingOf(shared, control, true);
  if (recording === undefined || control.signal.aborted) return undefined;

  const parameters = openingParameters(
    state,
    { ...timeRangeOf(shared), from: recording.from },
    shared.wonAt,
  );
  const query = new URL(withParameters("file:///", parameters)).search;
  const page = await createReplayPage({ ...recording, query }, pageFileLoader(control.signal));
  return control.signal.aborted ? undefined : saveFile("raftglass-replay.html", page, "text/html");
}

export async function saveRecording(
  shared: ShareInput,
  control: JobControl,
): Promise<string | undefined> {
  const recording = await recordingOf(shared, control, false);
  if (recording === undefined || control.signal.aborted) return undefined;
  return saveFile("raftglass-stretch.ndjson", recording.text, "application/x-ndjson");
}

/** Copies the Markdown report, or downloads it as a file if the browser refuses to copy. */
export async function copyReport(
  shared: ShareInput,
  control: JobControl,
): Promise<string | undefined> {
  const coming = writeReport(shared, control);
  const [isCopied, report] = await Promise.all([copyLater(coming), coming]);
  if (report === undefined) return undefined;
  return isCopied
    ? shareText.report.copied
    : saveFile("raftglass-report.md", report, "text/markdown");
}

/** Writes the Markdown report. It covers the whole source, whichever time range is chosen. */
async function writeReport(shared: ShareInput, control: JobControl): Promise<string | undefined> {
  const { markdownOfLogs, markdownOfRecording } = await shared.actions.loadReportWriter();
  const { session, keepsTexts } = shared;
  const { logs } = session;
  const timeRange = { from: START, to: session.liveTime() };
  const recording = logs
    ? undefined
    : await recordingOf({ ...shared, name: "all", timeRange }, control, false);
  if (control.signal.aborted) return undefined;
  return logs
    ? markdownOfLogs(logs, keepsTexts)
    : markdownOfRecording(recording?.text ?? "", keepsTexts);
}

/**
 * Returns the chosen time range as a recording. With "All", a recording or a simulation run is
 * copied line for line. A live cluster gives only the frames that are still in memory.
 */
async function recordingOf(
  shared: ShareInput,
  control: JobControl,
  loops: boolean,
): Promise<(ReplayRecording & { readonly from: number }) | undefined> {
  const { session, title, name } = shared;
  const timeRange = timeRangeOf(shared);
  const run = session.controls && (await storedRun(session.controls, control));
  if (control.signal.aborted) return undefined;

  const stored = run ?? session.recording;
  if (name === "all" && stored !== undefined) {
    const from = 0 - (run?.first ?? 0);
    return forOthers({ title, from, text: await stored.text() }, shared, control.signal);
  }

  const excerpt = await sharedExcerpt({ ...shared, timeRange }, loops, run);
  if (excerpt === undefined) throw new Error(shareText.nothing);

  return forOthers(excerpt, shared, control.signal);
}

async function storedRun(
  controls: PlaybackControls,
  control: JobControl,
): Promise<StoredRecording | undefined> {
  const run = await recordedRun(controls, control);
  if (run === undefined) return undefined;
  const stored = new StoredRecording(() => run.file);
  // A long run's file leaves out its beginning, so shift its instants to match the page's.
  stored.first = instant(0 - run.from);
  return stored;
}
