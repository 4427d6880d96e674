import { describe, expect, it } from "vitest";
import { LogReader, type ReadLogs } from "../log-reader.ts";
import { frequentWarnings } from "../../causes/unexplained.ts";

const START = Date.UTC(2026, 0, 5, 10);
const stamp = (second: number): string => new Date(START + second * 1_000).toISOString();
const warn = (second: number, text: string): string => `${stamp(second)} [WARN] ${text}`;
const span = (from: number, to: number) => ({ from: START + from * 1_000, to: START + to * 1_000 });
const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

function read(...logs: readonly (readonly string[])[]): ReadLogs {
  const reader = new LogReader(2026);
  for (const [index, lines] of logs.entries()) {
    const file = reader.open(`${index}.log`);
    for (let at = 0; at < lines.length; at += 1_000) {
      file.add(`${lines.slice(at, at + 1_000).join("\n")}\n`);
    }
    file.end();
  }
  return reader.result;
}

describe("a level is read", () => {
  const json = { level: "warn", ts: stamp(0), msg: "no luck" };
  it.each([
    JSON.stringify(json),
    JSON.stringify({ log: `${JSON.stringify(json)}\n`, stream: "stderr", time: stamp(0) }),
    JSON.stringify({ "@level": "error", "@message": "no luck", "@timestamp": stamp(0) }),
    "2026-01-05 10:00:00.000000 W | etcdserver: no luck",
    "2026-01-05T10:00:00.000Z\twarn\tetcdserver/util.go:1\tno luck",
    "[7] 2026/01/05 10:00:00.000000 [ERR] no luck",
    "2026-01-05 10:00:00.000000+00:00 [warning] no luck",
    "[2026-01-05 10:00:00,000] WARN no luck",
    "2026-01-05T10:00:00.000Z|00001|raft|WARN|no luck",
    '[2026/01/05 10:00:00.000 +00:00] [ERROR] [peer.rs:1] ["no luck"] [id=1]',
    "Jan 05 10:00:00 host k3s[1]: E0105 10:00:00.000000 1 main.go:1] no luck",
    "Jan 05 10:00:00 host app[1]: time=now level=warning msg=no luck",
  ])("in %s", (line) => {
    const found = frequentWarnings(read([line]));
    expect(found).toMatchObject([{ text: "no luck", at: START, isFatal: false }]);
  });

  it.each([
    JSON.stringify({ level: "info", ts: stamp(0), msg: "retrying", error: "fatal error: EOF" }),
    `${stamp(0)} [INFO] the last ERROR is gone`,
    `${stamp(0)} no error, and no panic`,
    warn(0, "simple token is not cryptographically signed"),
  ])("and %s is skipped", (line) => {
    expect(read([line]).warnings).toEqual([]);
  });
});

it("groups lines that differ in numbers, ids, addresses and durations", () => {
  const lines = [
    warn(0, "peer 8e9e05c52164694d at 10.0.0.1:2380: accept4 failed; retrying in 5ms"),
    warn(1, "peer 1a2b3c4d5e6f7081 at db-2.local:2380: accept4 failed; retrying in 1m2.5s"),
  ];
  expect(frequentWarnings(read(lines, lines))).toMatchObject([
    { text: "peer … at …: accept4 failed; retrying in …", count: 4, files: 2, line: 1 },
  ]);
});

it("tells lines in JSON apart by their errors, and not by their other fields", () => {
  const line = (error: string, key: string): string =>
    JSON.stringify({ level: "warn", ts: stamp(0), msg: "no luck", key, error });

  const lines = [
    line('Get "x": refused', "p"),
    line('Get "x": refused', "q"),
    line('Get "x": timeout', "p"),
  ];

  expect(frequentWarnings(read(lines)).map(({ text, count }) => [text, count])).toEqual([
    ['no luck … Get "x": refused', 2],
    ['no luck … Get "x": timeout', 1],
  ]);
});

it("puts a fatal line first, then what is new, and counts only the time asked for", () => {
  const lines = [
    ...times(4_000, (second) => warn(second, "old news")),
    ...times(3, (index) => warn(4_000 + index, "too many open files")),
    "panic: index 7 out of range",
    warn(5_000, "much later"),
  ];

  expect(frequentWarnings(read(lines), span(3_990, 4_010))).toMatchObject([
    { text: "panic: index 7 out of range", line: 4_004, isFatal: true, at: START + 4_002_000 },
    { text: "too many open files", line: 4_001, count: 3, isNew: true },
    { text: "old news", line: 3_991, count: 10, isNew: false, isRough: false },
  ]);
});

it("keeps the end of a long error, and no advice to delete", () => {
  const lines = [warn(0, `${"long ".repeat(500)}disk full`), warn(0, "stale; please delete /data")];
  const [long, advice] = frequentWarnings(read(lines));
  expect(long?.text).toMatch(/^long .{300,400} disk full$/);
  expect(advice?.text).toBe("stale; …");
});

describe("memory is bounded", () => {
  it("for many shapes, and the late ones are still found", () => {
    const word = (index: number): string =>
      `${index}`.replace(/\d/g, (d) => "ghijklmnop"[+d] ?? "");
    const noise = times(5_000, (index) => warn(0, `odd ${word(index)}`));
    const logs = read(["panic: early", ...noise, warn(1, "late"), warn(2, "late")]);
    expect(logs.warnings.length).toBeLessThanOrEqual(2_000);
    expect(frequentWarnings(logs).slice(0, 2)).toMatchObject([{ isFatal: true }, { text: "late" }]);
  });

  it("for a long time, and a count that is no longer exact says so", () => {
    const logs = read(times(50_000, (second) => warn(second, "again")));
    expect(logs.warnings[0]?.bursts.length).toBeLessThanOrEqual(40_000);
    expect(frequentWarnings(logs)).toMatchObject([{ count: 50_000, isRough: false }]);
    expect(frequentWarnings(logs, span(101, 199))).toMatchObject([{ count: 100, isRough: true }]);
  });
});
