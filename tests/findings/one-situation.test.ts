/** The header and `status` word the same situation. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { describeSituation, assessSituation } from "#workbench/core/stream/analysis/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { type StateMessage, encode } from "#viewer/core/protocol/index.ts";
import { watchRun } from "../support/app/exporter-runs.ts";
import { fakePage } from "../support/app/fake-session.ts";
import { readRun } from "../support/server/exporter-runs.ts";
import { verdictAt } from "../support/verdicts.ts";
import { pageViewOf } from "../verification/laws/page-view.ts";
import { originOf } from "../support/core/origins.ts";

/** Members a, b, c and so on, each as “STATE:TERM”. Their logs end in term 2. */
function stateOf(members: string, kind = "hashicorp/raft"): StateMessage {
  const nodes = members.split(" ").map((member, index) => {
    const [state = "", term] = member.split(":");
    return { uuid: "abcde".charAt(index), state, raft: { term: Number(term), lastLogTerm: 2 } };
  });
  return { type: "state", nodes, origin: originOf(kind) };
}

it.each([
  ["17:11:19", false],
  ["17:11:20.750", true],
])("waits for a leftover candidate's new term: at %s it asks for votes: %s", (until, isAsking) => {
  const run = "pfsd-leftover-candidate";
  const asking = "host-1 is asking for votes";
  expect(verdictAt(readRun(run, until).text)?.sentence.includes(asking)).toBe(isAsking);

  // Its new campaign is refused at once, and the header follows the graph's “not elected”.
  expect(watchRun(run, until).header).not.toContain(asking);
});

it.each([
  ["pfsd", "c is asking for votes"],
  ["hashicorp/raft", "b and c are asking for votes"],
])("knows from the logs that a term was won, unless it may be a pre-vote: %s", (kind, outlook) => {
  const cluster = reduce(
    EMPTY_CLUSTER,
    stateOf("inactive:2 candidate:2 candidate:3", kind),
    instant(0),
  );
  expect(describeSituation(assessSituation(cluster)).outlook).toBe(outlook);
});

it("names both claimants, and the same one as the leader", () => {
  const text = encode(stateOf("leader:2 leader:3 follower:3 follower:3 inactive:3"));
  const page = fakePage();
  page.advance(0, text);
  expect(pageViewOf(page.store.getState()).header.text).toMatch(
    /^Two leaders: a, b .* only b can commit$/,
  );
  expect(verdictAt([{ type: "frame", at: instant(0), text }])?.sentence).toMatch(
    /^b leads, but .* a is still reported as leader too, but can't commit\.$/,
  );
});

it("tolerates no failures while a split in three comes to light", () => {
  const run = "pfsd-split-in-three";
  const until = new Date(readRun(run).start + 8_500).toISOString().slice(11, 23);
  const { header, sentence } = pageViewOf(watchRun(run, until).store.getState());
  expect(sentence.text).toContain("The cluster has split");
  expect(header.text).toMatch(/not all voters connected$/);
  expect(verdictAt(readRun(run, until).text)?.sentence).not.toContain("tolerates");
});

it("takes back health and tolerance for a split that no problem tells yet", () => {
  const cluster = reduce(EMPTY_CLUSTER, stateOf("leader:2 follower:2 follower:2"), instant(0));
  const sides = [
    { members: ["a", "b"], voters: 2, share: "majority" },
    { members: ["c"], voters: 1, share: "minority" },
  ] as const;

  const split = {
    sides,
    voters: 3,
    evidence: "losses",
    since: instant(0),
    beganUnseen: false,
  } as const;

  expect(assessSituation(cluster)).toMatchObject({ state: "healthy", spare: 1 });
  expect(assessSituation(cluster, { partition: split })).toMatchObject({
    state: "degraded",
    spare: undefined,
  });
});

it("gives one state to a daemon that reaches no majority", () => {
  const run = "../own-views/view-taken-for-cluster";
  const until = new Date(readRun(run).start + 25_000).toISOString().slice(11, 23);
  expect(pageViewOf(watchRun(run, until).store.getState()).header.state).toBe("no-leader");
  expect(verdictAt(readRun(run, until).text)?.state).toBe("no-leader");
});
