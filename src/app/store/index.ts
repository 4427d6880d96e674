export type {
  Actions,
  MountedStage,
  OpenedFile,
  PlaygroundStart,
  StageControls,
} from "./actions.ts";
export type { LessonPlace, PanelTab, Theme, TimeFormat } from "./view-choices.ts";
export { connectionOf, describeConnection } from "./connection.ts";
export type { Connection, ConnectionState } from "./connection-state.ts";
export { confirmedTime, idleSince, lastConfirmation, outdatedAt } from "./confirmation.ts";
export { type ViewHealth, leadershipSentence, viewHealth } from "./view-health.ts";
export { allProblems, lastingProblems } from "./view-problems.ts";
export { type StatusLine, statusLineOf } from "./status-line.ts";
export { type FormatInstant, instantFormat } from "./instant-format.ts";
export { createAnnouncer } from "./announcer.ts";
export { type PageVisit, type VisitDecision, decideVisit, trustedExporters } from "./page-visit.ts";
export { Inbox, type MessageListener } from "./inbox.ts";
export {
  type NumberedRefusal,
  NO_COUNTS,
  type ProtocolCounts,
  REFUSALS_LIMIT,
} from "../../core/stream/observer/index.ts";
export type {
  JobEvent,
  JobListener,
  PastView,
  PlaybackControls,
  RunRecording,
  SavedRun,
  SimulationPlayback,
} from "./simulation-view.ts";
export type { TimeMarker, Playhead, TimeView } from "./time-view.ts";
export {
  type SideBySide,
  INITIAL_STATE,
  type LoadingState,
  type Session,
  type TestFault,
  testFaultAt,
  type PaneApp,
  type SlowMotion,
  type SourceName,
  type AppState,
  type AppStore,
  createAppStore,
} from "./app-state.ts";
export { SourceClock } from "./source-clock.ts";
