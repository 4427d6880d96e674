export { replayReturn } from "./replay-return.ts";
export type { ReturnReplay, ReturnView } from "./return-view.ts";
