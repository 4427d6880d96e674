export * from "./election-replay.ts";
