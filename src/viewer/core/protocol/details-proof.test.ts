import * as fc from "fast-check";
import { expect, it } from "vitest";
import { kindOfDetails } from "./details-kind.ts";
import { provenKind } from "./details-proof.ts";
import { withoutUnread } from "./kinds.ts";

const kindOf = (sent: unknown) => provenKind(kindOfDetails(sent), sent);

it.each<[unknown, string]>([
  ["heartbeat term=2 commit=39", "heartbeat"],
  ["heartbeat to beta", "heartbeat"],
  ["append-entries prev=40/1 entries=[put x, put y]", "append-entries"],
  ["AppendEntriesArgs{Term: 2, LeaderId: oak, PrevLogIndex: 40}", "AppendEntriesArgs"],
  [{ type: "heartbeat", term: 2, leader: "oak" }, "heartbeat"],
  [{ type: "heartbeat", shard: 3 }, "heartbeat"],
  [{ type: "heartbeat", shard: 0, queued: 1 }, "heartbeat"],
  ['{"type":"heartbeat","shard":3}', "heartbeat"],
  ["RequestVote from oak for term 2", "RequestVote"],
  ["request-vote term=2 preVote=false", "request-vote"],
  [{ type: "request-vote", term: 1, shard: 3 }, "request-vote"],
  ["vote-granted term=3", "vote-granted"],
  [{ type: "vote-refused", term: 1, shard: 3 }, "vote-refused"],
  [{ type: "vote-granted", term: 2, timestamp: "2027-01-03T10:00:00Z" }, "vote-granted"],
  [{ type: "RequestVote", term: 2, sender: "oak", receiver: "elm" }, "RequestVote"],
  ["heartbeat src=oak dest=elm", "heartbeat"],
  ["vote-granted by elm", "vote-granted"],
  ["heartbeat from raft@oak", "heartbeat"],
  ["append-entries nextIndex=4", "append-entries"],
  ["vote-granted term=2 reason=up-to-date", "vote-granted"],
  [{ type: "vote-granted", cluster: "prod", shard: 1 }, "vote-granted"],
  ["vote-denied reason=stale-log term=2", "vote-denied"],
  [{ type: "vote-denied", reason: "no newer log" }, "vote-denied"],
  ["vote-granted reject=false err=<nil>", "vote-granted"],
  ["vote-granted leader=false", "vote-granted"],
  ["vote-granted term=3 is_voter=false raft_is_leader=no", "vote-granted"],
  [{ type: "vote-granted", term: 2, isLeader: false }, "vote-granted"],
  [{ type: "vote-granted", reason: "log up to date", error: "" }, "vote-granted"],
  // These names prove no role and no vote anyway.
  ["heartbeat-reply busy compacting 3 files", "heartbeat-reply"],
  ["request-vote-reply granted=false because of the log", "request-vote-reply"],
  ["write-request mkdir /a", "write-request"],
])("understands %j", (sent, kind) => {
  expect(kindOf(sent)).toBe(kind);
});

it.each<[unknown, string]>([
  ["heartbeat overdue by 300ms", "heartbeat …"],
  ["heartbeat from n1 is 450ms late", "heartbeat …"],
  ["heartbeat to n3 failed: EOF", "heartbeat …"],
  [{ type: "heartbeat", status: "missed", since_ms: 900 }, "heartbeat …"],
  ["append-entries from n1: log mismatch at 40", "append-entries …"],
  ["RequestVote term=2 result=granted", "RequestVote …"],
  ["request-vote term=2 granted=true", "request-vote …"],
  ["request-vote 2 ✓", "request-vote …"],
  ["request-vote n2->granted", "request-vote …"],
  [{ rpc: "request-vote", voteGranted: false }, "request-vote …"],
  [{ rpc: "request-vote", granted: 1 }, "request-vote …"],
  ["pre-vote term=2 ok=true", "pre-vote …"],
  ["VoteGranted(false)", "VoteGranted …"],
  ["vote granted false", "vote granted …"],
  ["vote granted: 0", "vote granted …"],
  ["vote_granted: no", "vote_granted …"],
  [{ type: "vote_granted", value: false }, "vote_granted …"],
  [{ type: "vote_granted", value: 0 }, "vote_granted …"],
  ["vote-granted rejected=true", "vote-granted …"],
  ["vote-granted success=0", "vote-granted …"],
  ["vote-granted error=EOF", "vote-granted …"],
  ["vote-refused reject=false", "vote-refused …"],
  [{ type: "vote-granted", status: "not granted" }, "vote-granted …"],
  [{ type: "vote-granted", result: "was denied" }, "vote-granted …"],
  ["vote-granted result=denied term=2", "vote-granted …"],
  ["vote-granted status=unreachable", "vote-granted …"],
  ["vote-granted outcome=undelivered", "vote-granted …"],
  ["vote-granted result=abstain", "vote-granted …"],
  ["vote-granted voted_for_candidate=false", "vote-granted …"],
  ["vote-granted term=3 for candidate: no", "vote-granted …"],
  ["vote-granted term=3 error: peer: no leader", "vote-granted …"],
  ["vote-granted valid=0", "vote-granted …"],
  ["vote-granted valid=stale", "vote-granted …"],
  ["vote-granted granted=no term=2", "vote-granted …"],
  [{ type: "vote-granted", error: "connection refused" }, "vote-granted …"],
  [{ type: "vote-granted", delivered: false }, "vote-granted …"],
])("lets %j prove nothing", (sent, kind) => {
  expect(kindOf(sent)).toBe(kind);
});

it.each(["droplet-2", "failover-1", "denis", "errol", "no-1", "raft-drop"])(
  "takes the member %s for no denial",
  (member) => {
    expect(kindOf(`vote-granted term=2 candidate=${member}`)).toBe("vote-granted");
    expect(kindOf(`vote-denied term=2 candidate=${member}`)).toBe("vote-denied");
    expect(kindOf({ type: "VoteGranted", term: 3, candidateId: member })).toBe("VoteGranted");
  },
);

it.each([
  "vote-granted candidate=droplet-2 result=denied",
  "vote-granted to denis: failed",
  "vote-granted candidate= error=EOF",
  "vote-granted valid=false",
  "vote-granted valid=no",
])("finds the denial beside what looks like a member in %j", (sent) => {
  expect(kindOf(sent)).toBe("vote-granted …");
});

it("never changes the name, whatever follows it", async () => {
  const name = fc.constantFrom("heartbeat", "RequestVote", "vote-granted");
  await fc.assert(
    fc.property(name, fc.jsonValue(), (type, rest) => {
      for (const sent of [{ type, rest }, `${type} 1 ${JSON.stringify(rest)}`]) {
        expect(withoutUnread(kindOf(sent))).toBe(kindOfDetails(sent));
      }
    }),
  );
});
