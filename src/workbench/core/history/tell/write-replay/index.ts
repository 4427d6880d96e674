export { replayWrite } from "./replay-write.ts";
export type { WonElection } from "./write-elections.ts";
export { findCall, findMessage, kindOf, textOf } from "./write-messages.ts";
