import { type AddressInfo, type Socket, createServer } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { type FakeGrpc, fakeGrpc } from "#tests/support/bridge/fake-grpc.ts";
import { type GrpcClient, createGrpcClient } from "./grpc-client.ts";

const PATH = "/package.Service/Method";
const HELLO = Buffer.from("hello");
const CALL = { path: PATH, message: Buffer.from([1, 2]), metadata: {}, timeoutMs: 10_000 };

function fake(answer: FakeGrpc["answer"], port = 0): Promise<FakeGrpc> {
  return fakeGrpc({ paths: [PATH], answer, port });
}

function clientOf({ url }: { readonly url: string }): GrpcClient {
  const client = createGrpcClient(url);
  onTestFinished(client.close);
  return client;
}

describe("a gRPC client", () => {
  it("makes many calls over one connection, with metadata", async () => {
    const server = await fake(() => HELLO);
    const client = clientOf(server);
    for (let count = 0; count < 20; count += 1) {
      const reply = await client.call({ ...CALL, metadata: { token: "me.1" } });
      expect(reply).toEqual({ status: 0, statusText: "", message: HELLO });
    }
    expect(server.connections()).toBe(1);
    expect(server.asked).toHaveLength(20);
    expect(server.asked[0]).toEqual({ path: PATH, message: CALL.message, token: "me.1" });
  });

  it("gives the server's status and text", async () => {
    const details = "etcdserver: no leader …";
    const client = clientOf(await fake(() => ({ code: 14, details })));
    expect(await client.call(CALL)).toMatchObject({ status: 14, statusText: details });
  });

  it("gives up after the time that the call has", async () => {
    const client = clientOf(await fake(() => "never"));
    expect(await client.call({ ...CALL, timeoutMs: 50 })).toMatchObject({ status: 4 });
  });

  it("says why there is no connection, and connects when the server is back", async () => {
    const server = await fake(() => HELLO);
    const client = clientOf(server);
    await client.call(CALL);
    await server.close();
    await expect.poll(async () => (await client.call(CALL)).statusText).toContain("ECONNREFUSED");
    await fake(() => HELLO, Number(new URL(server.url).port));
    await expect.poll(async () => (await client.call(CALL)).status).toBe(0);
  });

  it.each<[string, (socket: Socket) => void]>([
    ["hangs up", (socket) => void socket.end()],
    ["speaks another protocol", (socket) => void socket.end("220 mail.example ESMTP\r\n")],
  ])("fails where a server %s", async (_what, welcome) => {
    const server = createServer((socket) => {
      socket.on("error", () => {});
      welcome(socket);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect((await clientOf({ url }).call(CALL)).status).toBe(14);
  });

  it("calls nobody after it was closed", async () => {
    const server = await fake(() => HELLO);
    const client = clientOf(server);
    client.close();
    expect((await client.call(CALL)).status).not.toBe(0);
    expect(server.asked).toEqual([]);
  });
});
