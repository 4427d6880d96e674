import { expect, it } from "vitest";
import { daemonExporters } from "./daemon-exporters.ts";

const SERVED = "ws://one:10100/,ws://two:10100/";

it.each([
  ["http://one:10100/?projector#x", SERVED],
  ["http://one:10100/index.html", SERVED],
  ["http://one:10100/raft/", "ws://one:10100/raft/"],
  ["https://one:10100/", "wss://one:10100/"],
  ["https://ops.example.org/raft/index.html", "wss://ops.example.org/raft/"],
  ["http://proxy//a,b/", "ws://proxy//a%2Cb/"],
])("the page at %s connects to %s", (href, expected) => {
  expect(daemonExporters(SERVED, href)).toBe(expected);
});
