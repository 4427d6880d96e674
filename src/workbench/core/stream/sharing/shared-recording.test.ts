import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ORIGIN_FRAME, RaftFields, decode } from "#viewer/core/protocol/index.ts";
import { readRecording } from "../recording/index.ts";
import { SharedFrames } from "./shared-frames.ts";
import { shareRecording } from "./shared-recording.ts";
import { withoutQuotes } from "./without-quotes.ts";

function share(message: unknown): unknown {
  return JSON.parse(new SharedFrames().share(JSON.stringify(message)));
}

function sharedPayload(payload: object, details = "append-entries", source = "a") {
  const event = share({ type: "event", data: { source, target: source && "b", details, payload } });
  return (event as { data: { payload: Record<string, unknown> } }).data.payload;
}

describe("a payload", () => {
  it("keeps Raft's fields and the names of entries, and marks the rest", () => {
    const entry = { term: 2, kind: "write", label: "x = 1" };
    const entries = [{ ...entry, command: ["put", "FAKE"], value: 4711, pin: 4711 }, "FAKE"];
    expect(sharedPayload({ term: 2, success: true, data: [70, 65], FAKE: 1, entries })).toEqual({
      term: 2,
      success: true,
      data: "…",
      "…": "…",
      entries: [{ ...entry, command: "…", value: "…", "…": "…" }, "…"],
    });
  });

  it("is read the same in any spelling", () => {
    const payload = {
      args: { CurrTerm: "3", note: "FAKE" },
      prevlog: { idx: 4, term: 2 },
      leader_commit: null,
      isok: "True",
      Ents: [{ ReceivedInTerm: 3, Cmd: "FAKE" }],
    };
    const [source, copy] = [payload, sharedPayload(payload)].map((each) => {
      const { term, entries, leaderCommit, isSuccess } = new RaftFields({ payload: each });
      return { term, entries, leaderCommit, isSuccess };
    });

    expect(source).toMatchObject({ term: 3, entries: [{ index: 4 }, { index: 5, term: 3 }] });
    expect(copy).toEqual(source);
    expect(JSON.stringify(sharedPayload(payload))).not.toContain("FAKE");
  });

  it("still says which entries have the same id", () => {
    const entries = ["FAKE-a", "FAKE-b", "FAKE-a"].map((id) => ({ id }));
    expect(sharedPayload({ entries })).toEqual({
      entries: [{ id: "α…" }, { id: "β…" }, { id: "α…" }],
    });
  });

  it("has no text but under the names that are shown", async () => {
    const key = fc.constantFrom("term", "entries", "args", "id", "data", "command", "from", "zQ");
    const { json } = fc.letrec((tie) => ({
      json: fc.oneof(
        { maxDepth: 6 },
        fc.constantFrom("zQ", "zQ 7", 3, true, null),
        fc.array(tie("json"), { maxLength: 3 }),
        fc.dictionary(key, tie("json")),
      ),
    }));

    await fc.assert(
      fc.property(fc.dictionary(key, json), (payload) => {
        expect(JSON.stringify(sharedPayload(payload))).not.toContain("zQ");
      }),
    );
  });
});

describe("a test's line", () => {
  it.each([
    { test: "TestBackup", members: ["S1", "S2"] },
    { step: "S1 is cut off", passed: true },
    { failed: "no agreement" },
    { network: [["S1"], ["S2", 3]] },
    { node: "S1", applied: 3, command: 101, instance: 2 },
    { node: "S1", call: 7, received: false },
  ])("stays: %j", (line) => {
    expect(sharedPayload(line, "test", "")).toEqual(line);
  });

  it("has a hash for a command, whose key is new for each recording", () => {
    const line = { node: "S1", applied: 3, command: "put FAKE" };
    const [first, second] = [line, line].map((each) => sharedPayload(each, "test", "")["command"]);
    expect(Object.keys(first ?? {})).toEqual(["hash", "hashedBy"]);
    expect(first).not.toEqual(second);
    expect(sharedPayload({ ...line, command: first }, "test", "")["command"]).toEqual(first);
  });
});

describe("a frame", () => {
  it("loses the fields that the schema doesn't have", () => {
    const node = { uuid: "a", state: "leader", raft: { term: 2, stored: "x = 1" } };
    const requests = [{ id: 1, kind: "write", key: "x", value: "1" }];
    const sent = { ...node, requests, env: "FAKE", raft: { ...node.raft, config: "FAKE" } };
    expect(share({ type: "state", data: { nodes: [sent], note: "FAKE" }, by: "FAKE" })).toEqual({
      type: "state",
      data: { nodes: [{ ...node, requests }] },
    });
  });

  it("keeps the sentences of problems and explanations, without their quotes", () => {
    const place = { file: "a.log", line: 7 };
    const problem = { id: "p", kind: "crash", from: 1, sentence: 'a crashed: "FAKE".' };
    const warnings = [{ ...place, text: "FAKE", level: "error", count: 3 }];
    const shared = share({
      type: "state",
      data: { nodes: [] },
      problems: [
        { ...problem, evidence: [{ ...place, text: "FAKE", quote: "FAKE" }] },
        { id: "q" },
      ],
      explanations: [{ id: "e", type: "election", at: 1, reason: "a stopped.", warnings }],
    });

    expect(JSON.stringify(shared)).not.toContain("FAKE");
    expect(shared).toMatchObject({
      problems: [{ sentence: "a crashed.", evidence: [place] }, { id: "q" }],
      explanations: [{ reason: "a stopped.", warnings: [{ ...place, level: "error", count: 3 }] }],
    });
  });

  it.each([
    "FAKE",
    '{"type":"FAKE","data":{}}',
    '[{"type":"state","data":{"nodes":[{"uuid":"a","addr":["FAKE"]},{"FAKE":1}]}},7]',
    '{"type":"nodechange","data":{"action":"add","node":{"uuid":"a","raft":{"term":-7}}}}',
    '{"type":"event","data":{"source":18446744073709551615,"target":"b","details":"ping"}}\n{"FAKE',
    "[]",
  ])("has the same messages and as many refusals as %s", (wire) => {
    const read = (text: string) => decode(text).map((each) => (each.ok ? each : "refused"));
    const shared = new SharedFrames().share(wire);
    expect(shared).not.toContain("FAKE");
    expect(read(shared)).toEqual(read(wire));
  });

  it("that marks printed lines is still recognised", () => {
    expect(new SharedFrames().share(ORIGIN_FRAME)).toBe(ORIGIN_FRAME);
  });
});

describe("a recording", () => {
  const event = '{"type":"event","data":{"source":"a","target":"b","details":"mkdir /FAKE"}}';
  const lines = [
    { format: "raftglass-recording", version: 1, source: "ws://FAKE@h:1/?k=FAKE", by: "FAKE" },
    [1, "k", event],
    [2, "b", btoa("\0FAKE")],
    [3, "b", btoa(event)],
    [4, "x", "FAKE"],
    [5, "m", "my marker"],
    [6, "g", "lost"],
    [99, JSON.parse(event)],
  ].map((line) => `${JSON.stringify(line)}\n`);
  const text = `${lines.join("")}\nFAKE\n[7,"f","FAKE`;

  it("keeps its times, markers, gaps and damage, and nothing else", () => {
    const shared = [...shareRecording([text], false)].join("");
    const entries = (recording: string) =>
      [...readRecording(recording)].map((entry) => [entry.type, "at" in entry && entry.at]);

    expect(shared).not.toMatch(/FAKE|RkFL|AEZBS0U/);
    expect(shared).toMatch(/"ws:\/\/h:1\/".*my marker.*lost/s);
    expect(entries(shared)).toEqual(entries(text));
  });

  it("has its texts if asked to, with recognised secrets masked", () => {
    const line = `${JSON.stringify([0, "f", event.replace("/FAKE", "/FAKE password=abcdef")])}\n`;
    expect([...shareRecording([line], true)]).toEqual([line.replace("abcdef", "***")]);
  });
});

it.each([
  ['a crashed at 10:00: "FAKE".', "a crashed at 10:00."],
  ['a crashed: "open "FAKE". FAKE". This is about b.', "a crashed. This is about b."],
  ['a crashed: "open "FAKE". FAKE was cu…', "a crashed."],
  ['a crashed: "FAKE.', "a crashed."],
  ['a has given up ("FAKE"): try Restart.', "a has given up: try Restart."],
  ["It closed the connection: “FAKE”. Try again.", "It closed the connection. Try again."],
  ['No leader for "orders".', 'No leader for "orders".'],
  ['5 streams have none: "a", "b" and 3 more.', '5 streams have none: "a", "b" and 3 more.'],
])("the sentence %s is shared as %s", (sentence, expected) => {
  expect(withoutQuotes(sentence)).toBe(expected);
});
