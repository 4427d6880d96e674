export type { OpenedFile, PlaygroundStart } from "./actions.ts";
export type { Connection, ConnectionState } from "./connection-view.ts";
export {
  confirmedTime,
  idleSince,
  lastConfirmation,
  outdatedAt,
  readUntil,
  timedUntil,
} from "./confirmation.ts";
export {
  allProblems,
  ongoingDoubt,
  ongoingProblems,
  sessionProblems,
  sessionSetup,
} from "./problems.ts";
export { reportedIn, sessionHistory, sharedHistory } from "./shared-history.ts";
export { newestSituation, situationInView } from "./situation.ts";
export { sourceKey } from "./source-key.ts";
export { partitionInView } from "./partition-in-view.ts";
export { type FormatInstant, instantFormat } from "./instant-format.ts";
export { createAnnouncer } from "./announcer.ts";
export { type PageVisit, decideVisit, trustedExporters } from "./page-visit.ts";
export type { NumberedRefusal, ProtocolCounts } from "#workbench/core/stream/stream-state/index.ts";
export type {
  JobEvent,
  JobListener,
  PastView,
  PlaybackControls,
  RunRecording,
  SavedRun,
  SimulationPlayback,
} from "./simulation-view.ts";
export type { TimeMarker, Playhead, TimeView } from "./playhead.ts";
export {
  type AppState,
  type AppStore,
  type PaneApp,
  createAppStore,
  type Actions,
} from "./app-store.ts";
export { Attachments } from "./attachments.ts";
export {
  type Session,
  type SourceExtras,
  type SourceName,
  type TestFault,
  testFaultAt,
  watchedUrl,
} from "./session.ts";
export { type FeedChoice, type OpenedMessage, SELECTED_NODE } from "./slices/feed.ts";
export type { PanelTab } from "./slices/panel.ts";
export {
  type SlowMotion,
  isAsking,
  wordedReplay,
  stepInView,
  writeInView,
} from "./slices/playback.ts";
export {
  type PreferenceStorage,
  RECENT_LIMIT,
  type Theme,
  type TimeFormat,
} from "./slices/preferences.ts";
export type { LessonPlace } from "./slices/screen.ts";
export type { LoadingState } from "./slices/source.ts";
export { type DemoRemote, linkCommand } from "./slices/demo.ts";
export { hasSelection } from "./slices/selection.ts";
export { exporterUrls } from "./exporter-urls.ts";
