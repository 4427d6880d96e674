export { JournalLogHistory } from "./log-history.ts";
