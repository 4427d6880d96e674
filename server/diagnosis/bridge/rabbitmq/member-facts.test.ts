import { describe, expect, it } from "vitest";
import { nodeOf } from "../bridge-messages.ts";
import type { MemberFacts } from "../cluster-facts.ts";
import { firstLeaderTerm, nextLeaderTerm } from "./leadership.ts";
import { type MemberSources, buildRabbitMemberFacts } from "./member-facts.ts";
import type { ReadFigures } from "./node-metrics.ts";
import type { QueueView } from "./queue-client.ts";
import type { ClusterView } from "./cluster-view.ts";

const NOW = 100_000;

function queueView(more: Partial<QueueView> = {}): QueueView {
  const members = ["a", "b", "c"];
  const online = more.online ?? new Set(members);
  const lost = members.filter((node) => !online.has(node));
  const lostSince = new Map(lost.map((node) => [node, NOW]));
  const times = { askedAt: NOW, answeredAt: NOW, leaderSince: 0 };
  return { members, leader: "a", online, lostSince, ...times, ...more };
}

function viewed(more: Partial<QueueView> = {}, rest: Partial<ClusterView> = {}): ClusterView {
  return {
    view: queueView(more),
    hasMajority: true,
    isDisputed: false,
    isolated: new Set(),
    ...rest,
  };
}

function figuresAt(term: number, at = NOW): ReadFigures {
  return { term, commitIndex: 7, lastApplied: 7, lastLogIndex: 8, askedAt: at, answeredAt: at };
}

interface Speech {
  readonly word?: ReadFigures;
  readonly silentSince?: number;
  readonly spokeAt?: number;
}

function facts(speech: Speech = {}, more: Partial<MemberSources> = {}): MemberFacts {
  const { word, silentSince, spokeAt } = speech;
  const silence =
    silentSince === undefined ? undefined : { why: { text: "refused" }, since: silentSince };

  return buildRabbitMemberFacts({
    node: "b",
    cluster: viewed(),
    queueFailure: undefined,
    metrics: { figures: () => word, failure: () => silence, answeredAt: () => spokeAt },
    leaderTerm: firstLeaderTerm("a", 0),
    isLeaderRecordStale: false,
    isPartitioned: false,
    address: { clients: "amqp://b:5672" },
    hasStatisticsOff: false,
    now: NOW,
    ...more,
  });
}

describe("a member's role", () => {
  it("comes from the cluster, and says so", () => {
    expect(facts()).toEqual({
      id: "b",
      name: "b",
      addr: "amqp://b:5672",
      learner: false,
      role: "follower",
      remark: "role reported by the cluster",
    });
    expect(facts({}, { node: "a" })).toMatchObject({ role: "leader" });
  });

  it("is not known without a leader, when nobody tells it, or when it is not online", () => {
    const { leader: _leader, ...leaderless } = queueView();
    const alone = viewed({ online: new Set(["b"]) }, { hasMajority: false });

    const unknown = [
      facts({}, { cluster: { ...viewed(), view: leaderless } }),
      facts({ spokeAt: NOW }, { queueFailure: "refused" }),
      facts({ word: figuresAt(1, NOW + 1), spokeAt: NOW + 1 }, { cluster: ONLY_A }),
      facts({}, { isLeaderRecordStale: true }),
      facts({}, { isPartitioned: true }),
      facts({}, { cluster: viewed({}, { isDisputed: true }) }),
      facts({}, { cluster: alone }),
    ];
    for (const member of unknown) expect(member).not.toHaveProperty("role");

    expect(unknown.map(({ remark }) => remark)).toEqual([
      "no leader reported by the cluster",
      "role not reported",
      "role not reported",
      "the cluster's record of the leader is stale",
      "the cluster was partitioned, and its records may differ",
      "nodes of the cluster name different leaders",
      "no leader known: only 1 of 3 are online",
    ]);
  });

  it("comes without a term when the statistics are off, and says so", () => {
    expect(facts({}, { hasStatisticsOff: true })).toMatchObject({
      role: "follower",
      remark: "role reported by the cluster; no term: statistics are off",
    });
  });
});

/** The others are lost to a majority, or to a node that may be cut off itself. */
const LOST = viewed({ online: new Set(["a", "c"]) });
const ONLY_A = viewed({ online: new Set(["a"]) }, { hasMajority: false });

const FOLLOWER = "follower|role reported by the cluster";

describe("the state of a member", () => {
  it.each<[string, string, Speech, Partial<MemberSources>]>([
    ["it is not online", "inactive|not online", {}, { cluster: LOST }],
    ["it does not answer either", "inactive|refused", { silentSince: 1 }, { cluster: LOST }],
    [
      "its node answers, without the queue",
      "inactive|the queue is not running on this node",
      { spokeAt: NOW + 1 },
      { cluster: LOST },
    ],
    ["only a minority misses it", "unreachable|not online", {}, { cluster: ONLY_A }],
    [
      "it runs and is cut off",
      "isolated|it is running, but cut off from the others",
      { spokeAt: NOW + 1 },
      { cluster: { ...LOST, isolated: new Set(["b"]) } },
    ],
    ["nobody tells anything", "unreachable|lost", {}, { queueFailure: "lost" }],
    [
      "nobody tells anything, itself neither",
      "unreachable|refused",
      { silentSince: 1 },
      { queueFailure: "lost" },
    ],
    ["it fell silent after the last view", "unreachable|refused", { silentSince: NOW }, {}],
    ["it fell silent just before", "unreachable|refused", { silentSince: NOW - 250 }, {}],
    ["only its figures are off", FOLLOWER, { silentSince: NOW - 251 }, {}],
    ["it alone answers", "running|role not reported", { spokeAt: 1 }, { queueFailure: "lost" }],
  ])("when %s", (_when, state, speech, more) => {
    expect(nodeOf(facts(speech, more)).state).toBe(state);
  });
});

describe("a member's own word", () => {
  it("are its term and indexes, without the times of the request", () => {
    const { term, commitIndex, lastApplied, lastLogIndex, ...rest } = facts({ word: figuresAt(5) });
    expect([term, commitIndex, lastApplied, lastLogIndex]).toEqual([5, 7, 7, 8]);
    expect(rest).not.toHaveProperty("askedAt");
    expect(rest).not.toHaveProperty("heardAt");
  });

  it("is not known of now when it is old, but stays beside its silence", () => {
    const word = figuresAt(5, NOW - 10_001);
    expect(facts({ word })).not.toHaveProperty("term");
    expect(facts({ word })).toMatchObject({ commitIndex: 7 });
    expect(facts({ word, silentSince: NOW })).toMatchObject({ silent: "refused", term: 5 });
  });

  it("says nothing of a new leader's term before it is one in which nobody else led", () => {
    const leaderTerm = nextLeaderTerm(firstLeaderTerm("a", 0), "b", NOW, [5, 4]);
    const leading = { leaderTerm, cluster: viewed({ leader: "b" }) };
    expect(facts({ word: figuresAt(5) }, leading)).not.toHaveProperty("term");
    expect(facts({ word: figuresAt(6) }, leading)).toMatchObject({ role: "leader", term: 6 });
    // A follower's word of the new term came before the leader's name.
    const later = NOW + 6_000;
    const word = figuresAt(5, later);
    expect(facts({ word }, { ...leading, now: later })).toMatchObject({ term: 5 });
  });

  it("have no term just after it became leader, or became leader again", () => {
    const first = firstLeaderTerm("b", NOW);
    expect(facts({ word: figuresAt(5) }, { leaderTerm: first })).not.toHaveProperty("term");
    const later = NOW + 6_000;
    expect(facts({ word: figuresAt(5, later) }, { leaderTerm: first, now: later })).toHaveProperty(
      "term",
    );
    const gap = nextLeaderTerm(firstLeaderTerm("b", 0), undefined, NOW - 1, [5]);
    const leaderTerm = nextLeaderTerm(gap, "b", NOW, [5]);
    const leading = { leaderTerm, cluster: viewed({ leader: "b" }) };
    expect(facts({ word: figuresAt(5) }, leading)).not.toHaveProperty("term");
    expect(nextLeaderTerm(leaderTerm, "b", NOW + 1, [9])).toBe(leaderTerm);
  });
});
