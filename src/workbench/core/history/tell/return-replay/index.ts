export { replayReturn } from "./replay-return.ts";
export type { ReturnReplay, ReturnView } from "../election-replay/index.ts";
