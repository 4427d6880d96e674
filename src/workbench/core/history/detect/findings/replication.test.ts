/** When the health rule's findings begin and end. `tests/findings` has its verdicts. */
import { expect, it } from "vitest";
import { instant, ok } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import type { Message, Origin, RaftFacts } from "#viewer/core/protocol/index.ts";
import { Intake } from "../../intake/index.ts";

const OURS = { kind: "hashicorp/raft", exporters: [] };

/** a leads b and c in term 1. */
function watch(origin: Origin = OURS) {
  const intake = new Intake(createEventLog(), {});
  const { replication } = intake.findings.detectors;
  let at = 0;

  const send = (message: Message): void => void intake.receive([ok(message)], instant(at));
  const report = (uuid: string, state: string, raft: RaftFacts): void =>
    send({ type: "nodechange", action: "update", node: { uuid, state, raft } });

  /** Each second, a sends heartbeats, which these members answer. */
  const run = (seconds: number, answering: readonly string[]): void => {
    for (let second = 0; second < seconds; second++) {
      at += 1_000;
      for (const target of ["b", "c"]) {
        send({ type: "event", source: "a", target, details: "heartbeat" });
      }
      for (const source of answering) {
        send({ type: "event", source, target: "a", details: "heartbeat-reply" });
      }
    }
  };

  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft: { term: 1 },
  }));
  send({ type: "state", nodes, origin });

  const findings = (kind: string) => replication.findings.filter((each) => each.kind === kind);
  return { report, run, findings };
}

it.each([
  [4_000, []],
  [1_000, [{ members: ["c"], amount: 4_000 }]],
])("finds at once for a matchIndex of %i of 5000: %j", (matchIndex, found) => {
  const { report, run, findings } = watch();
  run(2, ["b", "c"]);
  report("a", "leader", { term: 1, commitIndex: 5_000 });
  report("c", "follower", { term: 1, matchIndex });
  run(1, ["b", "c"]);
  expect(findings("behind")).toMatchObject(found);
});

it("resumes a leader's lack of a majority once its successor is gone", () => {
  const { report, run, findings } = watch();
  run(2, ["b", "c"]);
  run(10, []);
  report("b", "leader", { term: 2 });
  run(1, []);
  report("b", "follower", { term: 1 });
  run(10, []);
  expect(findings("no-majority")).toMatchObject([
    { others: ["a"], until: 12_000, ended: { earliest: 11_999, latest: 12_000 } },
    { others: ["a"], isResumed: true, began: { earliest: -Infinity } },
  ]);
});

it("leaves the end of a silence open if merged local views lose their leader", () => {
  const { report, run, findings } = watch({
    ...OURS,
    witnesses: { own: ["a"], heard: ["a", "b"] },
  });
  run(2, ["b", "c"]);
  run(10, ["b"]);
  report("a", "follower", { term: 1 });
  expect(findings("unreachable")).toMatchObject([
    { members: ["c"], until: 12_000, ended: { earliest: 12_000, latest: Infinity } },
  ]);
});
