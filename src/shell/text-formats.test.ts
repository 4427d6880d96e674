import { expect, it } from "vitest";
import { textsIn } from "#workbench/core/inputs/index.ts";
import { TEXT_FORMATS } from "./text-formats.ts";

const TIME = "2027-01-02T10:00:06.000Z";
const CANDIDATE = { node: "Node at 127.0.0.1:8201 [Candidate]", term: 2 };
const HCLOG = {
  "@level": "info",
  "@message": "entering candidate state",
  "@timestamp": TIME,
  ...CANDIDATE,
};
const ZAP = { level: "info", ts: TIME, msg: "entering candidate state", ...CANDIDATE };
const OWN = { node: "S1", role: "leader", term: 3 };

it.each([
  ["hashicorp/raft with hclog's keys", [HCLOG], false],
  ["hashicorp/raft through zap", [ZAP], false],
  ["a student's Raft", [OWN], true],
  ["a student's Raft through a logger", [{ level: "info", time: TIME, msg: "role", ...OWN }], true],
  ["printed lines beside a library's log", [HCLOG, OWN], true],
])("tells printed lines from a JSON log: %s", (_, records, isPrinted) => {
  const text = records.map((record) => JSON.stringify(record)).join("\n");
  expect(TEXT_FORMATS.printed?.recognises(text)).toBe(isPrinted);
});

it("tells a student who has printed one indented list to write one object a line", async () => {
  const bytes = new Blob([JSON.stringify([OWN, OWN], undefined, 2)]).stream();
  const texts = textsIn({ name: "run.json", bytes }, TEXT_FORMATS);
  await expect(texts.next()).rejects.toThrow("Write one JSON object a line");
});
