import { type Server, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { type EtcdClient, createEtcdClient, maySendPassword } from "./etcd-client.ts";
import { type FakeMember, STATUS, fakeMember, joinFakes } from "#tests/support/bridge/fake-etcd.ts";

const ID = 0xbdae9bbc11dd3901n;

async function single(): Promise<FakeMember> {
  const member = await fakeMember(ID);
  joinFakes([member]);
  return member;
}

function clientOf({ url }: { readonly url: string }): EtcdClient {
  const client = createEtcdClient(url, {}, [url]);
  onTestFinished(client.close);
  return client;
}

const statusOf = (client: EtcdClient): ReturnType<EtcdClient["call"]> =>
  client.call("Status", {}, undefined);

/** How many calls went over gRPC, and how many through the gateway. */
function callCounts({ asked, grpc }: FakeMember): {
  readonly grpc: number;
  readonly gateway: number;
} {
  return { grpc: grpc.asked.length, gateway: asked.length - grpc.asked.length };
}

const EXPECTED = {
  ok: true,
  // No JavaScript number has it.
  value: { header: { member_id: `${ID}` }, leader: `${ID}`, raftIndex: "9" },
};

describe("etcd's API is called", () => {
  it("over gRPC, in one connection, and never through the gateway", async () => {
    const member = await single();
    const client = clientOf(member);
    for (let count = 0; count < 5; count += 1) {
      expect(await statusOf(client)).toMatchObject(EXPECTED);
    }
    expect(callCounts(member)).toEqual({ grpc: 5, gateway: 0 });
    expect(member.grpc.connections()).toBe(1);
  });

  it.each<[string, FakeMember["grpc"]["answer"]]>([
    ["is refused", () => ({ code: 12, details: "unknown service" })],
    ["is swallowed", () => "never"],
    ["answers with something else", () => Buffer.from("hello")],
  ])("through the gateway where gRPC %s", async (_how, answer) => {
    const member = await single();
    member.grpc.answer = answer;
    const client = clientOf(member);
    for (let count = 0; count < 3; count += 1) {
      expect(await statusOf(client)).toMatchObject(EXPECTED);
    }
    expect(member.grpc.asked).toHaveLength(1);
    expect(member.asked.filter(({ path }) => path === STATUS)).toHaveLength(3);
  });

  it("through the gateway where only HTTP/1 is spoken", async () => {
    const server: Server = createServer((_request, response) => {
      response.end(JSON.stringify(EXPECTED.value));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect(await statusOf(clientOf({ url }))).toMatchObject(EXPECTED);
  });

  it("over gRPC again after a refusal of etcd's own", async () => {
    const member = await single();
    const client = clientOf(member);
    const answer = member.answers.get(STATUS);
    const message = "etcdserver: no leader";
    member.answers.set(STATUS, () => ({ status: 503, json: { code: 14, message } }));
    const text = "it returned gRPC status 14: etcdserver: no leader";
    expect(await statusOf(client)).toEqual({ ok: false, error: { text, isFromEtcd: true } });
    if (answer !== undefined) member.answers.set(STATUS, answer);
    expect(await statusOf(client)).toMatchObject(EXPECTED);
    expect(callCounts(member).gateway).toBe(0);
  });

  it("until the member is gone, which is said", async () => {
    const member = await single();
    const client = clientOf(member);
    expect(await statusOf(client)).toMatchObject(EXPECTED);
    await member.close();
    const lost = await statusOf(client);
    expect(lost.ok ? "" : lost.error.text).toMatch(/^connection (refused|lost)$/);
  });
});

describe("the password may be sent to an address", () => {
  it.each([
    ["that the user wrote", "http://a:2379", ["https://b:2379", "http://a:2379"]],
    ["with https", "https://c:2379", ["http://a:2379"]],
    ["with http, where the user wrote http", "http://c:2379", ["http://a:2379"]],
  ])("%s", (_what, url, written) => {
    expect(maySendPassword(url, written)).toBe(true);
  });

  it("with http never where the user wrote https, be it of one member only", () => {
    expect(maySendPassword("http://c:2379", ["https://a:2379"])).toBe(false);
    expect(maySendPassword("http://c:2379", ["http://a:2379", "https://b:2379"])).toBe(false);
  });
});
