import { expect, test } from "vitest";
import { FactLog } from "./fact-log.ts";
import type { LogFact } from "./log-fact.ts";
import { MARK } from "./search/line-block.ts";
import { SYSTEMS } from "./systems/index.ts";
import { startUnwrapping } from "./unwrapped-line.ts";

const TIME = { at: 0, precisionMs: 1, hasZone: true };
const PLACE = { file: "a.log", line: 1, time: TIME, source: "a.log\n" };

test("a cut line keeps a sign that names no peer", () => {
  const log = new FactLog();
  const fact: LogFact = { type: "trouble", trouble: "slow-disk" };
  const found = SYSTEMS[0] && { system: SYSTEMS[0], facts: [{ fact }] };
  log.add(PLACE, { text: "", marks: 0, prefix: "", line: startUnwrapping(""), found }, true);
  expect(log.signs.map(({ sign }) => sign.kind)).toEqual(["slow-disk"]);
});

test.each([
  ["c-25aa429b", ["c-25aa429b"]],
  ["c-25aa>", []],
])("a cut line about the peer %s gives signs about %j", (peer, peers) => {
  const log = new FactLog();
  const text = `Learner ${peer} stalled at RaftAppliedIndex=0 for`;
  const line = startUnwrapping(text);
  log.add(PLACE, { text, marks: MARK.sign, prefix: "", line, found: undefined }, true);
  expect(log.signs.map(({ sign }) => sign.peer)).toEqual(peers);
});
