/** For tests: checks a stream of frames that come at given instants. */
import { RecordingCheck } from "#server/commands/check.ts";
import { type Result, fail, instant, ok } from "#viewer/core/base/index.ts";
import type { CheckReport } from "#classroom/core/check/index.ts";
import {
  LINE,
  createLineWriter,
  headerLine,
  readRecording,
} from "#workbench/core/stream/recording/index.ts";

type Node = readonly [name: string, state: string, raft?: object];

const nodeOf = ([name, state, raft]: Node): object => ({
  uuid: `id-${name}`,
  commonName: name,
  state,
  ...(raft && { raft }),
});
export const state = (...nodes: readonly Node[]): string =>
  JSON.stringify({ type: "state", data: { nodes: nodes.map(nodeOf) } });
export const update = (...node: Node): string =>
  JSON.stringify({ type: "nodechange", data: { action: "update", node: nodeOf(node) } });
export const event = (seq?: number): string =>
  JSON.stringify({ type: "event", seq, data: { source: "id-a", target: "id-b", details: "ping" } });

export type At = readonly [at: number, wire: string];
/** Checks frames that come at these milliseconds. */
export function checked(...frames: readonly At[]): CheckReport {
  const line = createLineWriter();
  const lines = frames.map(([at, wire]) =>
    wire === "lost" || wire === "open"
      ? line(instant(at), LINE.gap, wire)
      : line(instant(at), LINE.frame, wire),
  );
  const result = checkText(headerLine({}) + lines.join(""));
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
export const findingsIn = (...frames: readonly At[]): readonly string[] =>
  checked(...frames).findings.map(({ level, kind, sentence }) => `${level} ${kind}: ${sentence}`);

export const START_STATE = state(["a", "leader"], ["b", "follower"], ["c", "follower"]);

/** Checks a recording that is not in a file. */
export function checkText(text: string): Result<CheckReport, string> {
  const check = new RecordingCheck();
  for (const entry of readRecording(text)) {
    if (entry.type === "unreadable") return fail(entry.sentence);
    check.add(entry);
  }
  return ok(check.finish());
}
