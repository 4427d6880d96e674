import { expect, test } from "vitest";
import { terminalCopyForm } from "./terminal-copy.ts";

const WIDTH = 60;

test("a line that a terminal filled with spaces does not go on in the next", () => {
  const long = [
    "09:00:00 W | store: the request for the key of the first tenant took too long",
    "09:00:01 W | store: 12 of 30 requests (40 %) to [a, b] were dropped without an answer",
    "09:00:02 W | store: a snapshot of 4.5 GB, made at index 77, is being sent to the peer",
  ];

  const short = ["09:00:03 W | wal: a slow write", "a line without a time"];
  const rows = [...long, ...short].flatMap((text) =>
    [text.slice(0, WIDTH), text.slice(WIDTH)].filter(Boolean).map((row) => row.padEnd(WIDTH)),
  );
  const form = terminalCopyForm(rows);
  const records = `${form?.add(rows)}${form?.end()}`.split("\n").map((text) => text.trimEnd());
  expect(records.filter(Boolean)).toEqual([...long, ...short]);
});

test("a stack trace whose tabs became spaces is not wrapped text", () => {
  const folder = "example.org/store/vendor/example.org/consensus";
  const trace = [
    "2026/03/10 09:00:00 the commit index is out of range",
    "goroutine 1 [running]:",
    `${folder}.(*node).load(0xc000120000, 0x1)`,
    `        /src/${folder}/node.go:9 +0x1c`,
    `${folder}.start(0xc000120000, 0xc0001300)`,
    `        /src/${folder}/run.go:21 +0x60`,
    `${folder}.main()`,
  ];

  expect(terminalCopyForm(trace)).toBeUndefined();
});
