/** A refusal is put down to a candidate's log only if the voter has compared the logs. */
import { expect, it } from "vitest";
import { replaysIn } from "../support/app/exporter-runs.ts";
import { ALL, plainStream } from "../support/plain-stream.ts";

/** elm asks in term 3 with a short log. The voters have `role` in `before`, and answer in `after`. */
function explanationsOf(kind: string, role: string, before: number, after: number): string {
  const stream = plainStream({ hasTerms: true }).lists(1, ["ash"], ALL, { kind, exporters: [] });
  const reports = (at: number, uuid: string, state: string, term: number) => {
    const raft = { term, lastLogIndex: uuid === "elm" ? 3 : 5, lastLogTerm: 1 };
    stream.adds(at, { type: "nodechange", action: "update", node: { uuid, state, raft } });
  };
  const asks = (at: number, source: string, target: string, payload: object, answer: object) => {
    const request = { source, target, details: "request-vote", payload };
    const reply = {
      source: target,
      target: source,
      details: "request-vote-reply",
      payload: answer,
    };
    stream.writes(at, { type: "event", data: request });
    stream.writes(at + 1, { type: "event", data: reply });
  };

  for (const uuid of ALL) reports(2, uuid, uuid === "ash" ? "leader" : "follower", 1);
  stream.leads("ash", 100, 3_000, ALL, [500]).says(3_000, "ash", "inactive", 1);

  const voters = ["birch", "cedar", "douglas"];
  for (const uuid of voters) reports(5_000, uuid, role, before);
  reports(6_000, "elm", "candidate", 3);
  for (const uuid of voters) {
    const request = { term: 3, lastLogIndex: 3, lastLogTerm: 1 };
    asks(6_001, "elm", uuid, request, { term: after, granted: false });
  }

  reports(9_000, "birch", "candidate", 5);
  for (const uuid of ["cedar", "douglas"]) {
    const request = { term: 5, lastLogIndex: 5, lastLogTerm: 1 };
    asks(9_001, "birch", uuid, request, { term: 5, granted: true });
  }
  reports(9_010, "birch", "leader", 5);

  const { folded = [], steps = [] } = replaysIn(stream.page().live).at(-1)?.replay ?? {};
  return [...folded, ...steps].map(({ explanation }) => explanation).join("\n");
}

it.each([
  ["pfsd", "candidate", 2],
  ["hashicorp/raft", "follower", 2],
  ["hashicorp/raft", "follower", 3],
])("blames the log on %s if a %s of term %i answers in the candidate's", (kind, role, before) => {
  expect(explanationsOf(kind, role, before, 3)).toContain("has a longer log");
});

it("names pfsd's habit, and no log, if the voters stay in their term", () => {
  const told = explanationsOf("pfsd", "follower", 2, 2);
  expect(told).toContain("pfsd’s followers refuse until they time out");
  expect(told).not.toMatch(/\blog\b/);
});

it("gives no reason if pfsd's voters already follow in the candidate's term", () => {
  const told = explanationsOf("pfsd", "follower", 3, 3);
  expect(told).toContain("No reason is given.");
  expect(told).not.toMatch(/\blog\b/);
});

it.each([2, 4])("blames no log on another system if the voters answer in term %i", (after) => {
  const told = explanationsOf("hashicorp/raft", "follower", 2, after);
  expect(told).toContain(`in term ${after}`);
  expect(told).not.toMatch(/\blog\b/);
});
