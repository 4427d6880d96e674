import { expect, it, vi } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant, requireValue } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type BallotEvidence, readBallots } from "./ballots.ts";

it("finds each term's reported vote in a long outage, and reads each report once", () => {
  const nodes = reportsOf("a:follower:1 b:follower:1 c:follower:1");
  const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, START);
  const voter = requireValue(cluster.nodes.get("a"), "a is listed");
  const terms = Array.from({ length: 100 }, (_, round) => round + 2);
  const choiceIn = (term: number): string => (term % 3 === 0 ? "b" : "c");
  const readReport = vi.fn((term: number) => ({
    ...voter,
    raft: { term, votedFor: choiceIn(term) },
  }));

  const changes = terms.map((term) => ({
    record: term,
    at: instant(term),
    node: "a",
    get after() {
      return readReport(term);
    },
  }));
  const evidence: BallotEvidence = {
    cluster,
    eventLog: createEventLog(),
    changes: new Map([["a", changes]]),
    problems: [],
    trustsReports: true,
    cast: [],
  };

  expect(terms.map((term) => readBallots([], term, evidence).ballots.get("a"))).toEqual(
    terms.map((term) => ({ type: "voted", candidate: choiceIn(term) })),
  );
  expect(readReport).toHaveBeenCalledTimes(terms.length);
});
