export { replayWrite } from "./replay-write.ts";
export type { WonElection } from "./write-elections.ts";
