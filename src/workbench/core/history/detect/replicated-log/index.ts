export { BURST_PAUSE_MS, LONGEST_BURST_MS } from "./bursts.ts";
export { JournalLogHistory } from "./log-history.ts";
export { parseLogTerms } from "./runs.ts";
