import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import type { Bridge } from "../bridge.ts";
import type { ClusterFacts, MemberFacts } from "../cluster-facts.ts";
import type { CredentialFlags } from "../client/credentials.ts";
import {
  type FakeMember,
  LOGIN,
  MEMBER_LIST as LIST,
  STATUS,
  fakeMember,
  fakeStatus,
  fakeVars,
  joinFakes,
} from "#tests/support/bridge/fake-etcd.ts";
import { openEtcd } from "./open-etcd.ts";
import { createEtcdSession } from "./session.ts";
import { createEtcdClient } from "./etcd-client.ts";
import { systemClock } from "../../../shared/clock.ts";

// More than 2^53: no JavaScript number has them.
const IDS = [0xbdae9bbc11dd3901n, 0x2943212f5e2cf02n, 0x3760a4ec3b84f703n];

async function fakes(): Promise<readonly [FakeMember, FakeMember, FakeMember]> {
  const [a, b, c] = await Promise.all(IDS.map(fakeMember));
  const members = [a!, b!, c!] as const;
  joinFakes(members);
  return members;
}

type Environment = Readonly<Record<string, string>>;

function opening(
  urls: readonly string[],
  flags: CredentialFlags = {},
  environment: Environment = {},
): ReturnType<typeof openEtcd> {
  const clocks = { clock: systemClock, wallClock: () => Date.now() };
  return openEtcd({ urls, flags: { every: 20, ...flags }, environment, ...clocks });
}

async function opened(...all: Parameters<typeof opening>): Promise<Bridge> {
  const bridge = await opening(...all);
  if (!bridge.ok) throw new Error(bridge.error);
  onTestFinished(() => bridge.value.close());
  return bridge.value;
}

interface Watch {
  /** Resolves with the facts for which that holds first. */
  readonly until: (holds: (facts: ClusterFacts) => boolean) => Promise<ClusterFacts>;
}

function watch(bridge: Bridge): Watch {
  let look = (_facts: ClusterFacts): void => {};
  bridge.watch((facts) => look(facts));

  return {
    until: (holds) =>
      new Promise((resolve) => {
        look = (facts) => {
          if (holds(facts)) resolve(facts);
        };
      }),
  };
}

function named(name: string): (facts: ClusterFacts) => MemberFacts | undefined {
  return ({ members }) => members.find((member) => member.name === name);
}

/** Its long answer passes the allowance, and says that 9 entries are committed; its status: 11. */
async function longWinded(): Promise<FakeMember> {
  const member = await fakeMember(7n);
  joinFakes([member]);
  const json = { ...fakeVars(7n, 7n), memstats: "x".repeat(30_000) };
  member.answers.set("/debug/vars", () => ({ json }));
  const short = { ...fakeStatus(7n, 7n), raftIndex: "11", raftAppliedIndex: "11" };
  member.answers.set(STATUS, () => ({ json: short }));
  return member;
}

describe("an etcd cluster", () => {
  it("is found from one endpoint, with ids as etcd's logs write them", async () => {
    const [, second] = await fakes();
    const { facts, origin, title, complaints } = await opened([second.url]);
    expect(origin).toEqual({ kind: "etcd", name: "1", version: "3.4.23" });
    expect(title).toBe("etcd 3.4.23, 3 members");
    expect(complaints).toEqual([]);

    expect(facts.members).toMatchObject([
      { id: "bdae9bbc11dd3901", name: "n1", role: "leader", term: 5 },
      { id: "2943212f5e2cf02", name: "n2", role: "follower", votedFor: "bdae9bbc11dd3901" },
      { id: "3760a4ec3b84f703", name: "n3", role: "follower", commitIndex: 9 },
    ]);
  });

  it("is found though some of the endpoints are down, which is said", async () => {
    const [first, second] = await fakes();
    await second.close();
    const { complaints, facts } = await opened([second.url, first.url]);
    expect(complaints).toEqual([`Can't use ${second.url}: connection refused.`]);
    const silent = facts.members.filter((member) => member.silent !== undefined);
    expect(silent).toMatchObject([{ name: "n2", silent: "connection refused" }]);
  });
});

describe("no cluster is found", () => {
  it.each([
    ["nobody listens", (member: FakeMember) => void member.close(), "connection refused"],
    ["it is another server", ({ answers }: FakeMember) => answers.clear(), "HTTP status 404"],
    [
      "the members are not served",
      ({ answers }: FakeMember) => void answers.delete(LIST),
      "asked for the members, it returned HTTP status 404",
    ],
    [
      "a password is wanted",
      ({ answers }: FakeMember) => void answers.set(LIST, () => ({ status: 401, json: {} })),
      "it requires a user name and password",
    ],
    [
      "it wants TLS",
      ({ answers }: FakeMember) => {
        const json = "Client sent an HTTP request to an HTTPS server.\n";
        answers.set("/debug/vars", () => ({ status: 400, json }));
      },
      "it requires https",
    ],
  ])("when %s", async (_what, change, why) => {
    const [member] = await fakes();
    change(member);
    const failed = await opening([member.url]);
    expect(failed.ok ? "" : failed.error).toContain(`Can't use ${member.url}: `);
    expect(failed.ok ? "" : failed.error).toContain(why);
  });

  it("when the endpoint is a learner's, which says whom to name", async () => {
    const [member] = await fakes();
    const message = "etcdserver: rpc not supported for learner";
    member.answers.set(LIST, () => ({ status: 503, json: { code: 14, message } }));
    const error =
      `No etcd cluster was found. Can't use ${member.url}: it is a learner and can't list the ` +
      "members. Give the URL of a voting member.";
    expect(await opening([member.url])).toEqual({ ok: false, error });
  });

  it("when the endpoints belong to two", async () => {
    const [one] = await fakes();
    const other = await fakeMember(7n);
    joinFakes([other], 2n);
    const failed = await opening([one.url, other.url]);
    expect(failed.ok ? "" : failed.error).toContain("different clusters");
  });
});

describe("a member", () => {
  it(
    "that hangs has one question open at most, and is silent with the reason",
    { tags: "long" },
    async () => {
      const [first, second] = await fakes();
      const bridge = await opened([first.url]);
      second.answers.set("/debug/vars", () => "never");
      const { until } = watch(bridge);
      await until((facts) => named("n2")(facts)?.silent === "no answer in time");
      expect(second.mostOpen).toBe(1);
      expect(second.open).toBe(1);
      await second.close();
      await until((facts) => named("n2")(facts)?.silent === "connection refused");
    },
  );

  it("whose full status is too long is asked for the short one, and other facts stay", async () => {
    const member = await longWinded();
    const { until } = watch(await opened([member.url]));
    const { members } = await until((facts) => named("n1")(facts)?.commitIndex === 11);
    expect(members).toMatchObject([{ role: "leader", votedFor: "7", term: 5, lastApplied: 11 }]);
  });

  it("that hangs at the short question has that one open at most", { tags: "long" }, async () => {
    const member = await longWinded();
    const { until } = watch(await opened([member.url]));
    await until((facts) => named("n1")(facts)?.commitIndex === 11);
    member.answers.set(STATUS, () => "never");
    const before = member.grpc.asked.length;
    const { members } = await until((facts) => named("n1")(facts)?.silent !== undefined);
    expect(members).toMatchObject([{ silent: "no answer in time", role: "leader" }]);
    expect(member.grpc.asked.length - before).toBe(1);
  });

  it("whose address leads to another is silent", async () => {
    const [first, second, third] = await fakes();
    third.answers.set("/debug/vars", () => ({ json: fakeVars(second.id, first.id) }));
    const bridge = await opened([first.url]);
    const lost = bridge.facts.members.filter(({ silent }) => silent !== undefined);
    expect(lost).toMatchObject([{ silent: "another member answers at its address" }]);
  });

  it("without /debug/vars is known from its status, but for its vote", async () => {
    const [first, second, third] = await fakes();
    for (const { answers } of [first, second, third]) answers.delete("/debug/vars");
    const { facts } = await opened([first.url]);
    const leader = facts.members.find(({ role }) => role === "leader");
    expect(leader).toMatchObject({ id: first.id.toString(16), term: 5, commitIndex: 9 });
    expect(facts.members.filter(({ role }) => role === "follower")).toHaveLength(2);
    for (const member of facts.members) expect(member).not.toHaveProperty("votedFor");
  });

  it("with a port for gRPC alone is known from its status", async () => {
    const member = await fakeMember(7n);
    joinFakes([member]);
    await member.closeHttp();
    const { until } = watch(await opened([member.url]));
    const json = { ...fakeStatus(7n, 7n), raftIndex: "11", raftAppliedIndex: "11" };
    member.answers.set(STATUS, () => ({ json }));
    const { members } = await until((facts) => named("n1")(facts)?.commitIndex === 11);
    expect(members).toMatchObject([{ role: "leader", term: 5 }]);
  });

  it("that leads tells at once who left", async () => {
    const members = await fakes();
    const [first, second] = members;
    const bridge = await opened([first.url]);
    const { until } = watch(bridge);
    await until(({ members }) => members.length === 3);
    joinFakes([first, second]);
    const vars = fakeVars(first.id, first.id) as { "raft.status": object };
    const progress = Object.fromEntries(
      [first, second].map(({ id }) => [id.toString(16), { match: 9 }]),
    );
    const json = { "raft.status": { ...vars["raft.status"], progress } };
    first.answers.set("/debug/vars", () => ({ json }));
    await until(({ members }) => members.length === 2);
  });
});

describe("user and password", () => {
  interface Guarded {
    readonly member: FakeMember;
    /** From now on it wants another token, which it gives to whoever logs in. */
    readonly expire: () => void;
  }

  async function guarded(): Promise<Guarded> {
    const member = await fakeMember(7n);
    joinFakes([member]);
    const list = member.answers.get(LIST)!;
    let token = "first.1";

    member.answers.set(LOGIN, (_request, body) =>
      body === '{"name":"me","password":"secret"}'
        ? { json: { token } }
        : { status: 400, json: { code: 3, message: "etcdserver: authentication failed" } },
    );

    member.answers.set(LIST, (request, body) =>
      request.headers.authorization === token
        ? list(request, body)
        : { status: 400, json: { code: 3, message: "etcdserver: user name is empty" } },
    );

    const expire = (): void => {
      token = "second.2";
    };
    return { member, expire };
  }

  it("give a token for what wants one, and no other question carries the password", async () => {
    const { member } = await guarded();
    const folder = await folderOf({ secret: "me:secret\n" });
    const { facts } = await opened([member.url], { passwordFile: join(folder, "secret") });
    expect(facts.members).toHaveLength(1);
    const listed = member.asked.filter(({ path }) => path === LIST);
    expect(listed.map(({ token }) => token).slice(0, 2)).toEqual([undefined, "first.1"]);
    expect(member.asked.map(({ path }) => path).join(" ")).not.toContain("secret");
  });

  it("that are wrong are not tried again and again", async () => {
    const { member } = await guarded();
    const environment = { RAFTGLASS_ETCD_USER: "me", RAFTGLASS_ETCD_PASSWORD: "guess" };
    const failed = await opening([member.url], {}, environment);
    expect(failed.ok ? "" : failed.error).toContain("rejected the user name or password");
    const tries = member.asked.filter(({ path }) => path === LOGIN);
    expect(tries).toHaveLength(1);
  });

  it("that are missing are missed in etcd's own words", async () => {
    const { member } = await guarded();
    const failed = await opening([member.url]);
    expect(failed.ok ? "" : failed.error).toContain("etcdserver: user name is empty");
  });

  it("give a new token when the old one has run out, but not at every question", async () => {
    const { member, expire } = await guarded();
    const clock = createManualClock();
    const session = createEtcdSession(clock, { name: "me", password: "secret" });
    const client = createEtcdClient(member.url, {}, [member.url]);
    onTestFinished(() => client.close());
    const isAnswered = async (): Promise<boolean> => (await session.call(client, "MemberList")).ok;
    expect(await isAnswered()).toBe(true);
    expire();
    expect(await isAnswered()).toBe(false);
    clock.advance(5_000);
    expect(await isAnswered()).toBe(true);
    const tries = member.asked.filter(({ path }) => path === LOGIN);
    expect(tries).toHaveLength(2);
  });
});
