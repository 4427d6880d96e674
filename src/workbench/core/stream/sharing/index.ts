export { CutNames } from "./cut-names.ts";
export { shareKind } from "./shared-details.ts";
export { eventLogWithoutTexts } from "./shared-event-log.ts";
export { shareRecording } from "./shared-recording.ts";
export {
  explanationWithoutQuotes,
  isLeftOut,
  problemWithoutQuotes,
  statusWithoutQuotes,
  warningWithoutText,
  withoutQuotes,
} from "./without-quotes.ts";
