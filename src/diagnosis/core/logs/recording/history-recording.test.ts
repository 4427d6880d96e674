import { expect, test } from "vitest";
import { historyOf } from "../analyse.ts";
import { recordingText } from "./history-recording.ts";
import { LogReader } from "../read/log-reader.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

test("a recording lasts until the logs end, though they say nothing of Raft any more", () => {
  const reader = new LogReader(2026);
  const file = reader.open("a.log");
  file.add("2026-01-05 10:00:00.000000 I | raft: a1000000000000a1 became leader at term 2\n");
  file.add("2026-01-05 10:30:00.000000 I | mvcc: finished scheduled compaction\n  more of it\n");
  file.end();
  const logs = reader.result;
  const last = recordingText(historyOf(logs), logs).trimEnd().split("\n").at(-1) ?? "";
  expect(last).toMatch(/^\[1800000,"f",.*\\"state\\":\\"leader\\"/);
});

const A = "a1000000000000a1";
const B = "b2000000000000b2";

/** The markers of a's log. `lines`: a second, and what a says then. */
function markersOf(...lines: readonly (readonly [number, string])[]): readonly string[] {
  const reader = new LogReader(2026);
  const file = reader.open("a.log");
  for (const [second, text] of lines) {
    const time = new Date(Date.UTC(2026, 0, 5, 10, 0, second)).toISOString().slice(11, 19);
    const prefix = text.startsWith("elected") ? "raft.node: " : "";
    file.add(`2026-01-05 ${time}.000000 I | raft: ${prefix}${A} ${text}\n`);
  }

  file.end();
  const recording = parseRecording(recordingText(historyOf(reader.result), reader.result));
  return recording.ok ? recording.value.markers.map(({ at, text }) => `${at} ${text}`) : [];
}

test("consecutive failed elections share one marker, until somebody wins", () => {
  const failing = (from: number, count: number) =>
    Array.from({ length: count }, (_, i) => {
      return [from + i, `became candidate at term ${from + i}`] as const;
    });

  const markers = markersOf(
    [0, "became follower at term 1"],
    ...failing(10, 6),
    [15, "became leader at term 15"],
    [19, "became follower at term 15"],
    ...failing(20, 3),
  );

  expect(markers.filter((marker) => marker.includes("failed"))).toEqual([
    "10000 5 failed elections",
    "20000 2 failed elections",
  ]);
});

test("leader changes in quick succession share one marker", () => {
  const changes = [2, 4, 6].flatMap((term) => [
    [term * 10, `became candidate at term ${term}`] as const,
    [term * 10, `became leader at term ${term}`] as const,
    [term * 10 + 10, `became follower at term ${term + 1}`] as const,
    [term * 10 + 10, `elected leader ${B} at term ${term + 1}`] as const,
  ]);
  expect(markersOf([0, "became follower at term 1"], ...changes)).toEqual([
    expect.stringMatching(/^\d+ 5 elections$/),
  ]);
});
