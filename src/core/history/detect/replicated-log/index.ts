export { BURST_PAUSE_MS } from "./bursts.ts";
export { JournalLogHistory } from "./log-history.ts";
