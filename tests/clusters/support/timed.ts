/**
 * Set by `npm run verify -- cost`, which runs one test at a time on an idle machine. Anywhere else,
 * a measured time says more about the machine than about Raftglass.
 */
export const IS_TIMED = process.env["RAFTGLASS_HOLD_PROCESSOR"] === "1";
