import { expect, it } from "vitest";
import { ORIGIN_FRAME, decode } from "#viewer/core/protocol/index.ts";
import { shareRecording } from "../sharing/index.ts";
import { linesWithMakers, withMaker } from "./earlier-origins.ts";
import { headerLine } from "./recording-line.ts";
import { RecordingReader, readRecording } from "./recording.ts";

const EARLIER_HEADER = '{"format":"raftglass-recording","version":1}\n';

function frameOf(origin: object, state = "leader"): string {
  return JSON.stringify({ type: "state", data: { nodes: [{ uuid: "a", state }], origin } });
}

function makerIn(wire: string) {
  const [read] = decode(wire);
  return read?.ok && read.value.type === "state" ? read.value.origin?.madeBy : "no state";
}

function makersIn(recording: string) {
  return [...readRecording(recording)].flatMap((each) =>
    each.type === "frame" ? [makerIn(each.text)] : [],
  );
}

const LOGS_LINE = `${JSON.stringify([1, "f", frameOf({ kind: "etcd logs" })])}\n`;

it.each([
  [{ kind: "etcd", name: "48a978c647af9266" }, "leader", "bridge"],
  [{ kind: "etcd", name: "48a978c647af9266" }, "current|leader", undefined],
  [{ kind: "etcd", name: "48a978c647af9266", exporters: [] }, "leader", undefined],
  [{ kind: "etcd" }, "leader", undefined],
  [{ kind: "NATS", name: "orders" }, "leader", undefined],
  [{ kind: "etcd and hashicorp/raft logs" }, "leader", "logs"],
  [{ kind: "replicated logs" }, "leader", undefined],
  [{ kind: "simulation" }, "leader", "simulation"],
  [{ kind: "real etcd" }, "leader", "etcd demo"],
  [{ kind: "Raft program" }, "leader", "program"],
])("the earlier origin %j, with a node that is %s, was made by %s", (origin, state, maker) => {
  expect(makerIn(withMaker(frameOf(origin, state)))).toBe(maker);
});

it("makes today's mark of printed lines from the earlier one", () => {
  const earlier = '{"type":"state","data":{"nodes":[],"origin":{"kind":"printed lines"}}}';
  expect(withMaker(earlier)).toBe(ORIGIN_FRAME);
});

it("migrates a recording only if its header lacks the mark, also as it is shared", () => {
  const joined = EARLIER_HEADER + LOGS_LINE + headerLine({}) + LOGS_LINE;
  expect(makersIn(joined)).toEqual(["logs", undefined]);
  expect(makersIn(LOGS_LINE)).toEqual(["logs"]);

  for (const keepsTexts of [true, false]) {
    expect(makersIn([...shareRecording([joined], keepsTexts)].join(""))).toEqual([
      "logs",
      undefined,
    ]);
  }
});

it("remembers the mark where reading goes on from a position", () => {
  const first = new RecordingReader();
  first.feed(headerLine({}));
  first.next();

  const second = new RecordingReader(first.position);
  second.feed(LOGS_LINE);
  expect(second.next()).toMatchObject({ text: frameOf({ kind: "etcd logs" }) });
});

it("migrates the lines of a saved session, and leaves the others as they are", () => {
  const marker = `${JSON.stringify([2, "m", '"origin": {'])}\n`;
  const lines = linesWithMakers(LOGS_LINE + marker);
  expect(makersIn(headerLine({}) + lines)).toEqual(["logs"]);
  expect(lines.endsWith(marker)).toBe(true);
});

it("reads a header whose version is in quotes", () => {
  const [header] = readRecording('{"format":"raftglass-recording","version":"1","start":5}\n');
  expect(header).toEqual({ type: "header", header: { start: 5 } });
});
