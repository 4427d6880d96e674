export { shareRecording } from "./shared-recording.ts";
export {
  explanationWithoutQuotes,
  isLeftOut,
  problemWithoutQuotes,
  statusWithoutQuotes,
  warningWithoutText,
  withoutQuotes,
} from "./without-quotes.ts";
