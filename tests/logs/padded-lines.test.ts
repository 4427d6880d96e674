/** Spaces at the ends of lines change no answer, unless a line was folded there. */
import { describe, expect, test } from "vitest";
import { LogReader } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  changeLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs));
const factsOf = (some: LogLines) => readLines(some).facts.map(({ fact, term }) => [fact, term]);
const withTwoSpaces = (logs: LogLines): LogLines => changeLines(logs, (line) => `${line}  `);

/** Fills each line up to the width of a terminal in which the longest one fits. */
function filled(logs: LogLines): LogLines {
  const lengths = Object.values(logs).flatMap((lines) => lines.map(({ length }) => length));
  const width = Math.max(...lengths) + 5;
  return changeLines(logs, (line) => line.padEnd(width));
}

const rabbit = (time: string, text: string): string =>
  `2026-05-11 ${time}.000000+00:00 [info] <0.9.0> ${text}`;
const WIN = rabbit("09:00:00", "queue 'jobs' in vhost '/': candidate -> leader in term: 3");
const LOSS = rabbit("09:10:00", "node rabbit@b down: connection_closed");
const RETURN = rabbit("09:10:26", "node rabbit@b up");
const TRAFFIC = rabbit("09:20:00", "accepting AMQP connection 10.0.9.4:50925 -> 10.0.0.1:5672");

describe.each([withTwoSpaces, filled])("padded by %o", (pad) => {
  test.each([
    "consul",
    "consul-json",
    "etcd-3.4-default",
    "nats",
    "outages/nomad-shut-down",
    "outages/kafka4-no-quorum",
    "outages/ovsdb-pre-vote",
    "outages/rabbitmq4-metadata-store",
  ])("%s gives the same answer", (folder) => {
    const logs = sampleLogs(folder);
    expect(textOf(pad(logs))).toBe(textOf(logs));
  });

  test("the headers of tail still name the members", () => {
    const parts = Object.entries(sampleLogs("rabbitmq"));
    const logs = { "all.txt": parts.flatMap(([file, lines]) => [`==> ${file} <==`].concat(lines)) };
    expect(textOf(pad(logs))).toBe(textOf(logs));
  });
});

test.each([1, 2, 40])("a line with %d spaces is found deep in a large file", (spaces) => {
  const filler = Array.from({ length: 1_500 }, () => rabbit("09:05:00", "x".repeat(20)));
  const lines = [WIN, ...filler, LOSS, RETURN + " ".repeat(spaces), TRAFFIC];
  const reader = new LogReader(2026);
  const file = reader.open("rabbit@a.log", true);
  file.add(new TextEncoder().encode(`${lines.join("\n")}\n`));
  file.end();

  expect(reader.result.facts.at(-1)?.fact).toMatchObject({ type: "reconnected" });
});

describe("a terminal's copy", () => {
  const logs = sampleLogs("rabbitmq");

  test.each([60, 61, 62, 63, 64, 65, 66, 67])("keeps a space at a fold in column %d", (width) => {
    const folded = changeLines(logs, (line) => line.match(new RegExp(`.{1,${width}}`, "g")) ?? "");
    expect(factsOf(folded)).toEqual(factsOf(logs));
    expect(factsOf(withTwoSpaces(folded))).toEqual(factsOf(logs));
  });

  test("keeps a space at its only fold if its short lines are padded", () => {
    const consul = sampleLogs("consul");
    const folded = changeLines(consul, (line) => line.match(/.{1,160}/g) ?? "");
    expect(textOf(changeLines(folded, (line) => line.padEnd(160)))).toBe(textOf(folded));
  });

  test("is still known to be cut off if its short lines are padded", () => {
    const cut = changeLines(sampleLogs("consul"), (line) => line.slice(0, 100).padEnd(100));
    expect(textOf(cut)).toContain("cut off");
  });
});

describe.each(["etcd-3.4-json", "faults/etcd-leader-cut-off"])("the JSON of %s", (folder) => {
  const logs = sampleLogs(folder);
  const brokenBy = (piece: RegExp): LogLines =>
    changeLines(logs, (line) => line.match(piece) ?? "");

  test.each([80, 100, 120, 160])("keeps a space at a fold in column %d", (width) => {
    const folded = brokenBy(new RegExp(`.{1,${width}}`, "g"));
    expect(factsOf(folded)).toEqual(factsOf(logs));
    expect(factsOf(withTwoSpaces(folded))).toEqual(factsOf(logs));
  });

  test.each([withTwoSpaces, filled])("may be wrapped at spaces, and padded by %o", (pad) => {
    const wrapped = brokenBy(/\S.{0,119}(?= |$)|\S+/g);
    expect(factsOf(pad(wrapped))).toEqual(factsOf(logs));
  });
});

test.each([90, 140])("JSON may be folded after spaces, and in words longer than %d", (width) => {
  const logs = sampleLogs("faults/etcd-leader-cut-off");
  const piece = new RegExp(`.{1,${width}}$|.{0,${width - 1}} |.{${width}}`, "g");
  const folded = changeLines(logs, (line) => line.match(piece) ?? "");
  expect(factsOf(folded)).toEqual(factsOf(logs));
});

test.each([76, 120])("JSON that is wrapped between words at %d may end in a prompt", (width) => {
  const piece = new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S+`, "g");
  const wrapped = changeLines(sampleLogs("etcd-3.4-json"), (line) => line.match(piece) ?? "");
  const prompted = Object.fromEntries(
    Object.entries(wrapped).map(([name, lines]) => [name, [...lines, "user@host:~$ "]]),
  );
  expect(factsOf(prompted)).toEqual(factsOf(wrapped));
});
