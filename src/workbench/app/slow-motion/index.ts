export { type OwnKeys, StepDock } from "./StepDock.tsx";
export { SlowMotionBadge, StepSentence } from "./StepSentence.tsx";
export {
  SampleButtons,
  SlowMotionButton,
  WatchButton,
  latestElection,
  sharedElection,
} from "./WatchButton.tsx";
export {
  followReplayLinks,
  isRead,
  openLinksEarly,
  sharedReplayParameters,
  whenRead,
} from "./replay-links.ts";
export { findDrawnWrite, findLastWrite, findLogNews, findWritesToName } from "./log-news.ts";
export {
  findLastRequest,
  findRecentBurst,
  findReplayedRequest,
  requestReplayOf,
} from "./requests.ts";
export { watchReturn } from "./returns.ts";
export { LECTURE_NAME, isLecture, linkedSample } from "./samples.ts";
export { type UncommittedWrite, findUncommittedWrite, isClientWrite } from "./uncommitted-write.ts";
export {
  leaveSlowMotion,
  replayOf,
  sessionElections,
  watchElection,
  watchRequest,
  watchWrite,
  withWrites,
} from "./slow-motion.ts";
export { useFocusAfterReplay } from "./use-focus-after-replay.ts";
