/** Loki's answer with the labels of each stream behind its lines. */
import { expect, it } from "vitest";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";

const LOGS = Object.values(sampleLogs("nats"));

function answerOf(logs: readonly (readonly string[])[], indent: number): readonly string[] {
  const result = logs.map((lines, at) => ({
    values: lines.map((line) => [`176760720${at}000000000`, line]),
    stream: { pod: `p${at}` },
  }));
  return JSON.stringify({ data: { result } }, undefined, indent).split("\n");
}
const sourcesOf = (loki: readonly string[]) => [
  ...new Set(readLines({ loki }).facts.map(({ source }) => /[\w-]+$/.exec(source)?.[0])),
];

it.each([0, 2])("each line has its pod, with an indent of %i", (indent) => {
  expect(sourcesOf(answerOf(LOGS, indent))).toEqual(["p0", "p1", "p2"]);
});

it("lines keep their numbers, also if the answer ends before the labels", () => {
  const whole = answerOf(LOGS.slice(0, 2), 2);
  const loki = [
    ...whole.slice(
      0,
      whole.findLastIndex((text) => text.includes("[INF]")),
    ),
    '"[1',
  ];
  for (const { line } of readLines({ loki }).facts) expect(loki[line - 1]).toContain("[INF]");
  expect(sourcesOf(loki)).toEqual(["p0", "stream-1767607201000000000"]);
});

it("a stream that is too long to wait for its labels stays one member's", () => {
  const filler = Array.from({ length: 2_500 }, () => "all is well".padEnd(10_000, "."));
  const loki = answerOf(LOGS.with(1, LOGS[1]!.toSpliced(2, 0, ...filler)), 2);
  expect(sourcesOf(loki)).toEqual(["p0", "stream-1767607201000000000", "p2"]);
  expect(readLines({ loki }).assumed.join()).toContain("may hold 24 MB");
});
