/** Which fields get a remark, and which don't. */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import type { CheckReport } from "#classroom/core/check/index.ts";
import { START } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { FieldFindings } from "../commands/check-fields.ts";
import { checkFields } from "../commands/doctor-fields.ts";
import type { ExporterProbe } from "../exporter/exporter-probe.ts";
import { absentFields } from "./absent-fields.ts";
import { FieldCheck, REMARKS_LIMIT } from "./field-check.ts";

function remarksOn(...frames: readonly (string | object)[]): readonly string[] {
  const check = new FieldCheck();
  return frames
    .flatMap((frame) => check.add(typeof frame === "string" ? frame : JSON.stringify(frame)))
    .map(({ found, advice }) => `${found} ${advice}`);
}

const state = (node: object): object => ({
  type: "state",
  data: { nodes: [{ uuid: "a", ...node }] },
});
const event = (data: object): object => ({
  type: "event",
  data: { source: "a", target: "b", details: "ping", ...data },
});

it.each([
  [state({ term: 2 }), "`node.term` is not a known field. Did you mean `node.raft.term`?"],
  [state({ raft: { currentTerm: 2 } }), "mean `node.raft.term`?"],
  [state({ raft: { commit_index: 2 } }), "mean `node.raft.commitIndex`?"],
  [state({ raft: { comitIndex: 2 } }), "mean `node.raft.commitIndex`?"],
  [state({ raft: { role: "leader" } }), "mean `node.state`?"],
  [state({ staet: "leader" }), "mean `node.state`?"],
  [state({ state: "current|leeder" }), "mean `leader`?"],
  [state({ constructor: 1 }), "`node.constructor` is not a known field. docs/"],
  [state({ raft: { term: "2" } }), "must be a whole number"],
  [state({ raft: { logTerms: "1,2" } }), "`node.raft.logTerms` has an invalid value"],
  [state({ electionTimer: { timeoutMs: 9 } }), "`node.electionTimer.leftMs` is missing"],
  [{ type: "state", data: { members: [] } }, "mean `data.nodes`?"],
  [{ ...state({}), ts: 1_798_736_857 }, "`ts` is no time in milliseconds"],
  [{ ...state({}), problems: [{ id: "p", kind: "k", from: 1 }] }, "[].sentence` is missing"],
  [event({ target: undefined }), "`data.target` is missing"],
  [event({ target: undefined, to: "b" }), "mean `data.target`?"],
  [event({ timestamp: 1 }), "mean `ts`?"],
  [event({ term: 1 }), "mean `data.payload.term`?"],
  [event({ payload: { prev_log_idx: 1, mine: 1 } }), "mean `data.payload.prevLogIndex`?"],
  [event({ outcome: "lost" }), "one of delivered, dropped, refused"],
])("remarks once on %j", (message, words) => {
  expect(remarksOn(message, [message])).toEqual([expect.stringContaining(words)]);
});

it("accepts null, the Go dialect, and whatever our own sources send", () => {
  const messages: readonly Message[] = [
    { type: "state", nodes: [] },
    { type: "nodechange", action: "add", node: { uuid: "a" } },
    { type: "event", source: "a", target: "b", details: "ping" },
  ];
  expect(remarksOn(...messages.map((message) => encode(message, "go")))).toEqual([]);
  expect(remarksOn(state({ addr: null }), "not JSON", "[1]")).toEqual([]);
  const printed = { ...state({}), origin: { madeBy: "printed lines", kind: "printed lines" } };
  expect(remarksOn(printed, event({ payload: { Term: 1 } }))).toEqual([]);
});

it("accepts the fields of other types of message while they are empty", () => {
  const empty = { nodes: null, action: "", node: null, source: "", target: "", details: "" };
  const node = { uuid: "a" };

  const messages = [
    { type: "state", data: { ...empty, nodes: [node] } },
    { type: "nodechange", data: { ...empty, action: "add", node } },
    event({ nodes: [], action: "" }),
  ];

  expect(remarksOn(...messages)).toEqual([]);
  expect(remarksOn(event({ action: "add" }))).toHaveLength(1);
  expect(remarksOn(state({ staet: "" }))).toHaveLength(1);
});

it("misses no optional field in a replayed past", () => {
  const bare: Message = { type: "state", nodes: [{ uuid: "a" }] };
  expect(absentFields([bare])[0]?.found).toBe("No node has `state`.");
  expect(absentFields([{ ...bare, origin: { abridged: true } }])).toEqual([]);
});

it("limits the number and length of remarks, and marks control characters", () => {
  const frames = Array.from({ length: 99 }, (_, n) => state({ [`${n}\u001b`.repeat(999)]: 1 }));
  const remarks = remarksOn(...frames);
  expect(remarks.slice(REMARKS_LIMIT)).toEqual([expect.stringContaining("More fields")]);
  expect(remarks.filter((each) => each.length > 200 || each.includes("\u001b"))).toEqual([]);
});

it("finds only a true mistake in recordings of real exporters", { tags: "long" }, () => {
  const remarks = readdirSync("tests/fixtures/exporter-runs")
    .flatMap((file) => /.+(?=\.ndjson\.gz$)/.exec(file)?.[0] ?? [])
    .flatMap((name) => {
      const texts = readRun(name).entries.flatMap(({ text }) => text ?? []);
      return remarksOn(...texts);
    });

  // An early exporter for pfsd sent the number of entries there, which is not read.
  expect([...new Set(remarks)]).toEqual([
    "`data.payload.entries` has an invalid value. It must be an array.",
  ]);
});

it.each([
  ["has only stateless nodes", [undefined, undefined], 1],
  ["lists no follower", ["leader", "inactive"], 1],
  ["evidently leaves out blanks", ["leader", undefined], 0],
  ["names its followers", ["leader", "follower"], 0],
])("names a missing state only where it leaves doubt: the exporter %s", (_, states, count) => {
  const whole = { commonName: "n", addr: "n:7000" };
  const nodes = states.map((each, index) => ({ uuid: `u${index}`, ...whole, state: each }));
  const node = { uuid: "u0", ...whole };
  const update = { type: "nodechange", data: { action: "update", node } };
  const frames = [{ type: "state", data: { nodes } }, update].map((each) => JSON.stringify(each));
  const check = new FieldFindings();
  for (const wire of frames) check.add({ at: START, wire });
  const { findings } = check.addedTo({ findings: [], noted: 0 } as unknown as CheckReport);
  const steps = checkFields({ frames } as unknown as ExporterProbe);
  for (const said of [findings.map(({ sentence }) => sentence), steps.map(({ found }) => found)]) {
    expect(said.filter((each) => each.startsWith("`node.state` is missing"))).toHaveLength(count);
  }
});
