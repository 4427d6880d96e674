/** The problems that only etcd's API shows. The responses are those of 3.4.23 and 3.5.30. */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { NOW, member } from "#tests/support/bridge/etcd-member-report-fixture.ts";
import {
  type FakeMember,
  MEMBER_LIST,
  STATUS,
  fakeMember,
  fakeStatus,
  fakeVars,
  joinFakes,
} from "#tests/support/bridge/fake-etcd.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import type { ClusterFacts, MemberFacts, Symptom } from "../../cluster-facts.ts";
import { areMetricsDue } from "../metrics-reader.ts";
import { openEtcd } from "../open-etcd.ts";
import { flawOf } from "./shut-out.ts";
import { askPeerPort } from "./peer-port.ts";
import { createDiskWatch } from "./slow-disks.ts";

async function fakes(): Promise<readonly [FakeMember, FakeMember, FakeMember]> {
  const members = [await fakeMember(10n), await fakeMember(11n), await fakeMember(12n)] as const;
  joinFakes(members);
  return members;
}

/** The clock moves half a second whenever a round is over. */
async function watched(...members: readonly FakeMember[]) {
  const clock = createManualClock();
  const urls = members.map(({ url }) => url);

  const options = {
    urls,
    flags: { every: 500 },
    environment: {},
    clock,
    wallClock: () => clock.now(),
  };

  const opened = await openEtcd(options);
  if (!opened.ok) throw new Error(opened.error);

  onTestFinished(opened.value.close);
  let look = (_facts: ClusterFacts): void => {};
  let step: NodeJS.Timeout | undefined;
  onTestFinished(() => clearTimeout(step));

  opened.value.watch((facts) => {
    look(facts);
    clearTimeout(step);
    step = setTimeout(() => clock.advance(500));
  });

  const until = (holds: (facts: ClusterFacts) => boolean): Promise<ClusterFacts> =>
    new Promise((resolve) => {
      look = (facts) => {
        if (holds(facts)) resolve(facts);
      };
    });

  const find = (facts: ClusterFacts, kind: string): Symptom | undefined =>
    facts.symptoms?.find((each) => each.kind === kind);
  const symptom = async (kind: string): Promise<Symptom | undefined> =>
    find(await until((facts) => find(facts, kind) !== undefined), kind);

  /** They fail until that has been seen, and then answer as `then` says. */
  const restart = async (some: readonly FakeMember[], then: () => void): Promise<void> => {
    for (const { answers } of some) answers.clear();
    const hasFailed = ({ silent, fault }: MemberFacts): boolean =>
      silent !== undefined && fault !== "timed out";
    await until(({ members }) => members.filter(hasFailed).length >= some.length);
    then();
  };

  return { first: opened.value.facts, until, symptom, restart };
}

describe("an alarm", () => {
  it.each([
    ["memberID:3456148229829457719 alarm:NOSPACE ", { kind: "quota", members: [] }],
    ["memberID:11 alarm:CORRUPT ", { kind: "corrupt", members: ["b"] }],
  ])("%s stops writes until it is disarmed", async (error, expected) => {
    const [leader] = await fakes();
    leader.answers.set(STATUS, () => ({ json: { ...fakeStatus(10n, 10n), errors: [error] } }));
    const { first, until } = await watched(leader);
    expect(first.symptoms).toMatchObject([{ ...expected, effect: "no-writes" }]);
    leader.answers.set(STATUS, () => ({ json: fakeStatus(10n, 10n) }));
    await until(({ symptoms }) => symptoms?.length === 0);
  });

  it("is read from /health by a user who may not see the status", async () => {
    const [leader] = await fakes();
    const denied = { code: 7, message: "etcdserver: permission denied" };
    leader.answers.set(STATUS, () => ({ status: 403, json: denied }));
    const json = '{"health":"false","reason":"ALARM NOSPACE"}';
    leader.answers.set("/health?serializable=true", () => ({ status: 503, json }));
    expect((await watched(leader)).first.symptoms).toMatchObject([{ kind: "quota" }]);
  });
});

it("a forced cluster shows, and so do the others when they go on without it", async () => {
  const [a, b, c] = await fakes();
  const { restart, symptom, until } = await watched(b);
  await restart([a, b, c], () => joinFakes([a]));
  expect(await symptom("forced-cluster")).toMatchObject({ members: ["a"], others: ["b", "c"] });
  await until(({ members }) => members.length === 1);
  joinFakes([c, b]);
  await until(({ members }) => members.length === 3);
  expect(await symptom("split-brain")).toMatchObject({ members: ["a", "c"] });
});

it("a member that is forced while the others run does not push them out of view", async () => {
  const [a, b, c] = await fakes();
  const { restart, symptom, until } = await watched(a);
  await restart([c], () => {
    joinFakes([c]);
    c.answers.set("/debug/vars", () => ({ json: fakeVars(12n, 12n, 6) }));
  });
  expect(await symptom("forced-cluster")).toMatchObject({ members: ["c"] });
  const { members } = await until(() => true);
  expect(members.map(({ id }) => id)).toEqual([a, b, c].map(({ id }) => id.toString(16)));
});

describe("a restored cluster shows", () => {
  it("by its lower terms", async () => {
    const members = await fakes();
    const { restart, symptom } = await watched(members[0]);
    await restart(members, () => {
      joinFakes(members);
      for (const { id, answers } of members) {
        answers.set("/debug/vars", () => ({ json: fakeVars(id, 10n, 2) }));
      }
    });
    expect(await symptom("restored")).toMatchObject({ detail: "terms" });
  });

  it("by its new ids, which the bridge follows", async () => {
    const members = await fakes();
    const { symptom, until } = await watched(members[0]);
    joinFakes(
      members.map((each) => ({ ...each, id: each.id + 16n })),
      2n,
    );
    expect(await symptom("restored")).toMatchObject({ detail: "id" });
    const facts = await until((now) => now.members.every(({ silent }) => silent === undefined));
    expect(facts.members.map(({ id }) => id)).toEqual(["1a", "1b", "1c"]);
  });
});

it("without a majority, members that can't be listed come from the metrics", async () => {
  const [left] = await fakes();
  const timeout = { code: 14, message: "etcdserver: request timed out" };
  const sent = (id: string): string => `etcd_network_peer_sent_bytes_total{To="${id}"} 1464\n`;
  left.answers.set(MEMBER_LIST, () => ({ status: 503, json: timeout }));
  left.answers.set("/debug/vars", () => ({ json: fakeVars(10n, 0n) }));
  left.answers.set("/metrics", () => ({ json: `${sent("b")}${sent("c")}` }));
  const { first, until } = await watched(left);
  expect(first.members.map(({ name }) => name)).toEqual(["a", "b", "c"]);
  joinFakes([left]);
  expect((await until(({ members }) => members[0]?.name === "n1")).symptoms).toEqual([]);
});

describe("a member that serves no client", () => {
  async function peerPort(clusterId: string): Promise<string> {
    const server = createServer((_, response) =>
      response.writeHead(200, { "X-Etcd-Cluster-ID": clusterId }).end("[]"),
    );
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  it.each([
    ["601d234199a3cc8c", ["other-cluster"]],
    ["1", []],
  ])("runs if its peer port answers, here for cluster %s", async (clusterId, kinds) => {
    const leader = await fakeMember(10n);
    joinFakes([leader]);

    const members = [
      { ID: "10", name: "n1", clientURLs: [leader.url] },
      { ID: "11", name: "n2", peerURLs: [await peerPort(clusterId)], isLearner: true },
    ];

    leader.answers.set(MEMBER_LIST, () => ({ json: { header: { cluster_id: "1" }, members } }));
    leader.answers.set("/metrics", () => ({ json: "" }));
    const { until } = await watched(leader);
    const { symptoms } = await until((facts) => facts.members[1]?.condition === "isolated");
    expect(symptoms?.map(({ kind }) => kind)).toEqual(kinds);
  });

  it.each(["unix://peer:2380", "no url", ""])("is not asked at %j", async (url) => {
    expect(await askPeerPort(url, new AbortController().signal)).toBeUndefined();
  });
});

describe("a peer certificate", () => {
  const dates = { validFrom: "Dec 26 10:00:00 2026 GMT", validTo: "Dec 28 10:00:00 2026 GMT" };
  const names = { coversHost: true, names: "IP Address:127.0.0.1" };
  const works = { issuer: "CN=ca", issuerKey: "9a1d", isSelfSigned: false, ...dates, ...names };
  const at = Date.parse("2026-12-27");

  it.each([
    [{}, undefined],
    [{ validTo: "Dec 26 11:00:00 2026 GMT" }, "expired"],
    [{ validFrom: "Dec 28 11:00:00 2026 GMT" }, "early"],
    [{ issuer: "CN=other" }, "authority"],
    [{ issuerKey: "4a82" }, "authority"],
    [{ coversHost: false }, "name"],
  ])("that differs from the leader's in %j is %s", (change, detail) => {
    expect(flawOf({ ...works, ...change }, works, at)?.detail).toBe(detail);
  });

  it("is not blamed where all sign their own", () => {
    const own = { ...works, isSelfSigned: true };
    expect(flawOf({ ...own, issuerKey: "4a82" }, own, at)).toBeUndefined();
  });
});

it("a follower's metrics are read sooner while it lags", () => {
  const follower = { ...member("b", { term: 2, role: "follower" }), metricsAskedAt: 0 };
  const isDue = (match: number): boolean => {
    const leader = member("a", { term: 2, contacts: "b", progress: new Map([["b", { match }]]) });
    return areMetricsDue(follower, [leader, follower], NOW + 1_000);
  };
  expect([isDue(9), isDue(8)]).toEqual([false, true]);
});

it("a disk is slow when many of its writes are, not when a few are", () => {
  let watch = createDiskWatch();
  const after = (
    diskWrites: number,
    slowDiskWrites: number,
    stalledWrites = 0,
  ): readonly Symptom[] => {
    const { metrics, ...report } = member("a", { term: 2, contacts: "" });
    const reading = {
      ...metrics!,
      diskWrites,
      stalledWrites,
      slowness: { slowDiskWrites },
      readAt: NOW,
    };
    return watch([{ ...report, metrics: reading }], NOW);
  };

  expect([after(100, 90), after(1_100, 100), after(1_104, 103)]).toEqual([[], [], []]);
  expect(after(1_108, 107)).toMatchObject([{ kind: "slow-disk", members: ["a"], count: 7 }]);
  watch = createDiskWatch();

  expect([after(100, 0), after(900, 1, 1), after(1_700, 2, 2)]).toMatchObject([
    [],
    [],
    [{ count: 2 }],
  ]);
});
