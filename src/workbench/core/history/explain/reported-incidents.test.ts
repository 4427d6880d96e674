import { expect, it } from "vitest";
import { leaderless } from "#tests/support/core/rule-examples/example.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { instant } from "#viewer/core/base/index.ts";
import { kindOf } from "../detect/incidents/index.ts";
import type { Violation } from "../detect/violation.ts";
import { withReported } from "./reported-incidents.ts";

it("attaches an election to the outage that only rounding parts from it", () => {
  const election = {
    id: "1",
    type: "election",
    at: 9_000.001,
    candidates: [],
    voters: [],
    confidence: "proven",
    evidence: [],
  } as const;

  expect(withReported([leaderless(5, 9)], [election], [])).toMatchObject([
    { type: "leaderless", explanations: [election] },
  ]);
});

it("ends failed elections at the next win, and not at an old leader's return", () => {
  const at = instant(5_000);
  const proof = Array.from({ length: 10 }, () => ({ at, message: { uuid: "a" } }));

  const words = {
    title: "Elections without end",
    sentence: "Nobody won.",
    advice: "",
    section: "",
  };

  const violation: Violation = {
    kind: "endless-elections",
    level: "wrong",
    at,
    nodes: [],
    proof,
    ...words,
  };

  const old = [
    { uuid: "a", term: 1, begin: instant(0) },
    { uuid: "a", term: 1, begin: instant(6_000), hasReturned: true },
  ] as const;

  expect(withReported([], [], [violation], [], old)[0]).not.toHaveProperty("endedBy");
  const won = { uuid: "b", term: 30, begin: instant(9_000) };
  const incident = withReported([], [], [violation], [], [...old, won])[0]!;
  const group = { incidents: [incident], begin: at, end: incident.end };
  expect(incident.end).toBe(9_000);
  expect(kindOf(incident).sentence(incident, { now: won.begin, nameOf: String, group })).toBe(
    `At least 10 elections in a row failed, though most nodes answered. Then ${toldWin("b", { term: 30 })}.`,
  );
});
