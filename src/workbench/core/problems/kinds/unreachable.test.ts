import { describe, expect, it } from "vitest";
import type { Occurrence, Setup } from "../finding.ts";
import { problemOf } from "../problems.ts";

const SETUP: Setup = {
  program: "etcd",
  members: ["n1", "n2", "n3"],
  voters: 3,
  nameOf: String,
  isLearner: () => false,
  lacksLog: () => false,
  settingsOf: () => ({}),
  time: (at) => `${at / 1_000} s`,
};
const FOUND = { members: ["n1"], from: 10_000, count: 1, confidence: "proven" } as const;

/** The problem that n1 is unreachable from second 10 on. */
function problem(found: Partial<Occurrence>, setup: Partial<Setup> = {}) {
  return problemOf(
    { ...FOUND, kind: "unreachable", evidence: [], ...found },
    { ...SETUP, ...setup },
  );
}

const ranAt = (at: number): Partial<Occurrence> => ({ lastSigns: [{ member: "n1", at }] });
const REFUSED: Partial<Occurrence> = { links: [{ from: "n2", to: "n1", fault: "refused" }] };

describe("the sentence", () => {
  it.each<[string, Partial<Occurrence>, string]>([
    ["tells of a shutdown", { detail: "shutdown" }, "n1 was shut down at 10 s."],
    [
      "says that a shutdown began if the member ran for more than 5 s after it",
      { detail: "shutdown", ...ranAt(15_001) },
      "n1 began to shut down at 10 s.",
    ],
    [
      "suspects a hang if the member ran for more than a minute after a shutdown",
      { detail: "shutdown", ...ranAt(71_000) },
      "n1 was told to stop at 10 s, but ran at 71 s: it hangs, or its next start is not in these lines.",
    ],
    [
      "says when the member was back",
      { detail: "shutdown", until: 20_000 },
      "n1 was shut down at 10 s. It was back at 20 s.",
    ],
    [
      "says by when the member was dropped, if the exact time is unknown",
      {
        detail: "stopped",
        until: 20_000,
        hasLeft: true,
        ended: { earliest: 15_000, latest: 20_000 },
      },
      "n1 probably stopped at 10 s: its log broke off. It was dropped from the member list by 20 s.",
    ],
    [
      "has only the end of the log to go by if nobody misses the member",
      { detail: "stopped" },
      "n1 probably stopped at 10 s: its log ends.",
    ],
    [
      "names who lost a stopped member",
      { detail: "stopped", others: ["n2", "n3"] },
      "n1 probably stopped at 10 s: its log ends, and n2 and n3 have lost it.",
    ],
    [
      "assumes that a stopped leader is missed",
      { detail: "stopped", wasLeader: true },
      "n1, the leader, probably stopped at 10 s: its log ends, and another member has lost it.",
    ],
    [
      "prefers refused connections as the sign of a stop",
      { detail: "stopped", others: ["n2"], ...REFUSED },
      "n1 probably stopped at 10 s: its log ends, and it refuses connections.",
    ],
    [
      "uses the plural for several members",
      { detail: "timed out", members: ["n1", "n3"] },
      "n1 and n3 have been unreachable since 10 s: connections to them time out.",
    ],
  ])("%s", (_, found, sentence) => {
    expect(problem(found).sentence).toBe(sentence);
  });
});

it("the brief says who can't reach a member only if the member may still vote", () => {
  expect(problem({ others: ["n2"], effect: "risk" }).brief).toBe("n1 is unreachable from n2");
  expect(problem({ others: ["n2"] }).brief).toBe("n1 is unreachable");
});

describe("the next step", () => {
  const TRY_PORT = "From n2, try the peer port of n1, and see that it still has that address.";

  it.each<[string, Partial<Occurrence>, string]>([
    [
      "asks whether a member that has been silent for two hours still exists",
      { detail: "refused", forMs: 7_200_000 },
      "See if n1 still exists, and if it is on the member list. One that is gone for good counts as a failed voter until it is taken off.",
    ],
    [
      "asks what shut a member down, once it is back",
      { detail: "shutdown", until: 20_000 },
      "If nobody meant to stop n1, see there what did.",
    ],
    [
      "looks at the network and the load after a higher term",
      { detail: "higher term" },
      "Look at the network between n2 and n1, and at the load of both.",
    ],
    [
      "considers both a stop and a cut for a leader that was lost without a trace",
      { detail: "reported", wasLeader: true, until: 20_000 },
      "On n1, see if the server stopped, and why. If it ran on, try its peer port from n2.",
    ],
    [
      "tries the port of a lost leader if a link to it failed",
      { wasLeader: true, until: 20_000, ...REFUSED },
      TRY_PORT,
    ],
    [
      "looks up a name that doesn't resolve",
      { detail: "unknown host" },
      "On n2, see if the name resolves.",
    ],
    [
      "suspects a one-way firewall if the member's own requests arrive",
      { detail: "disrupts" },
      `${TRY_PORT} Its own requests arrive, so a firewall may block only the way to it.`,
    ],
    ["tries only the first of several members", { members: ["n1", "n3"] }, TRY_PORT],
    ["does not ask whether etcd is sealed", { detail: "turned away" }, TRY_PORT],
  ])("%s", (_, found, check) => {
    // The command may add a sentence of its own.
    expect(problem({ others: ["n2"], ...found }).next.check).toContain(check);
  });

  it("asks whether a Vault that turns connections away is sealed", () => {
    expect(problem({ detail: "turned away" }, { program: "vault" }).next.check).toBe(
      "On n1, see if it is sealed, or has not finished joining.",
    );
  });

  it("points out a loopback address only if the member that dials it has a routable one", () => {
    const found = { others: ["n2"], address: "127.0.0.1:2380" };
    const routable = { settingsOf: () => ({ peerAddress: "10.0.0.2:2380" }) };
    expect(problem(found, routable).next.check).toMatch(/^The member list has n1 at a loopback/);
    expect(problem(found).next.check).toContain(TRY_PORT);
  });
});
