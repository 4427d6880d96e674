import { describe, expect, it } from "vitest";
import { EMPTY_CLUSTER, leadersOf, nameOf, reduce } from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { type Run, leaderOf, replay, seconds, setupOf } from "#classroom/core/simulation/index.ts";
import { autopilotFor } from "#classroom/core/simulation/inputs/setup.ts";
import type { RunRecording } from "#workbench/app/store/index.ts";
import { FILE_LIMITS, recordRun } from "./recorded-run.ts";
import { type Recording, parseRecording } from "#tests/support/core/parse-recording.ts";

const SETUP = setupOf({ seed: 7, voters: 3 });
const CRASH: Run = {
  setup: SETUP,
  actions: [{ at: seconds(1), action: { type: "crash", node: 1 } }],
  until: seconds(3),
};
/** A cluster whose leaders fail all the time. */
const LONG: Run = {
  setup: setupOf({ seed: 3, autopilot: autopilotFor(SETUP.pace) }),
  actions: [],
  until: seconds(10),
};
const LIMITS = { ...FILE_LIMITS, slice: 300 };
const WHOLE = written(LONG);

function written(run: Run, limits = LIMITS): { parts: number[]; outcome: RunRecording } {
  const parts: number[] = [];
  return { parts, outcome: recordRun(run, (part) => parts.push(part), limits) };
}

async function read({ file }: RunRecording): Promise<Recording> {
  const recording = parseRecording(await file.text());
  if (!recording.ok) throw new Error(recording.error);
  return recording.value;
}

/** The leader after all these messages, as the page would show it. */
function leadersAfter({ frames }: Recording): readonly string[] {
  let cluster = EMPTY_CLUSTER;
  for (const { at, wire } of frames) {
    for (const result of decode(wire)) {
      if (result.ok) cluster = reduce(cluster, result.value, at);
    }
  }
  return leadersOf(cluster).map(nameOf);
}

describe("a recorded run", () => {
  it("is a valid recording", async () => {
    const { parts, outcome } = written(CRASH);
    const { header, frames, complaints } = await read(outcome);
    expect([header.title, complaints]).toEqual(["3 nodes, seed 7", []]);
    expect(frames.length).toBeGreaterThan(20);
    expect(frames.at(-1)?.at).toBeGreaterThan(2_500);
    expect(frames.at(-1)?.at).toBeLessThanOrEqual(3_000);
    const decoded = frames.flatMap(({ wire }) => decode(wire));
    expect(decoded.every(({ ok }) => ok)).toBe(true);
    expect(decoded[0]?.ok === true && decoded[0].value.type).toBe("state");
    expect([outcome.from, outcome.until, outcome.messages]).toEqual([0, 3_000, frames.length]);
    expect(parts.at(-1)).toBe(1);
  });

  it("ends with the leader of the run, whatever its length, and reports progress", async () => {
    const { parts, outcome } = WHOLE;
    const recording = await read(outcome);
    expect(leadersAfter(recording)).toContain(leaderOf(replay(LONG).world)?.name);
    expect(recording.frames).toHaveLength(outcome.messages);
    expect(parts.length).toBeGreaterThan(2);
    expect(parts).toEqual(parts.toSorted((a, b) => a - b));
  });

  it.each([
    ["messages", { ...LIMITS, messages: 1_000 }],
    ["bytes", { ...LIMITS, bytes: 300_000 }],
  ])("keeps its end when it has more %s than a file may hold", async (what, limits) => {
    const whole = await read(WHOLE.outcome);
    const { outcome } = written(LONG, limits);
    const { frames, complaints } = await read(outcome);
    expect(complaints).toEqual([]);
    const size = what === "bytes" ? outcome.file.size : outcome.messages;

    // Without the header and the initial state.
    expect(size).toBeLessThan(what === "bytes" ? limits.bytes + 200 : limits.messages + 2);
    // The state of the whole cluster first, then every message to the end.
    expect(outcome.from).toBeGreaterThan(0);
    expect(frames[0]?.wire).toMatch(/^\{"type":"state"/);
    expect(frames.slice(1).map(({ wire }) => wire)).toEqual(
      whole.frames.slice(1 - frames.length).map(({ wire }) => wire),
    );
    expect(leadersAfter({ ...whole, frames })).toEqual(leadersAfter(whole));
  });

  it("is marked as modified Raft wherever the file begins", async () => {
    const rule = {
      at: seconds(8),
      action: { type: "break-rules", faults: ["votes-twice"] },
    } as const;
    const { outcome } = written({ ...LONG, actions: [rule] }, { ...LIMITS, messages: 1_000 });
    const { frames } = await read(outcome);
    expect(outcome.from).toBeGreaterThan(0);
    expect(frames[0]?.wire).toContain('"name":"Raftglass, modified Raft"');
    expect((await read(WHOLE.outcome)).frames[0]?.wire).toContain('"name":"Raftglass"');
  });

  it("of no length has the initial cluster", async () => {
    const { outcome } = written({ ...CRASH, actions: [], until: 0 });
    expect((await read(outcome)).frames.length).toBeGreaterThan(0);
  });
});
