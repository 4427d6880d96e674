export {
  LECTURE_RUN,
  type StepLink,
  SAMPLE_ELECTION,
  SAMPLE_PARTITION,
  withParameters,
  asksForOperatorView,
  asksForRecording,
  dropPunctuation,
  forgetOperatorView,
  readAddress,
  setHash,
  updateAddress,
  withSavedPlace,
  withSource,
} from "./page-address.ts";
export {
  keepForBack,
  readNote,
  showAddress,
  trackScreenHistory,
  writeNote,
} from "./screen-history.ts";
export { type Preferences, announcesAlarms, createPreferences } from "./preferences.ts";
export { type Storages, followStored, readStored, readStoredJson, writeStored } from "./storage.ts";
export { createStoredValue } from "./stored-value.ts";
export { exporterTokenStorage, takeLinkToken, tokenStorage } from "./stored-token.ts";
export { withoutAliases } from "./exporter-aliases.ts";
export { readMetaTag } from "../sources/meta-tag.ts";
export { describeFailure, reportFailure } from "./failure.ts";
export { keepScreenAwake } from "./wake-lock.ts";
export { onCanvasReset } from "./canvas-reset.ts";
export { awaitFirstSight, markSeen, useIsSeen, whenSeen } from "./first-sight.ts";
