import { type RequestListener, createServer } from "node:http";
import { type AddressInfo, createServer as createRawServer } from "node:net";
import { gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { type HttpClient, createHttpClient } from "./http-client.ts";
import { startRefusingServer } from "#tests/support/server/refusing-server.ts";
import { CONNECTION_REFUSED, failureOf } from "./failure.ts";

interface Served {
  readonly client: HttpClient;
  readonly connections: () => number;
}

async function served(listener: RequestListener): Promise<Served> {
  const server = createServer(listener);
  let count = 0;
  server.on("connection", () => {
    count += 1;
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const client = createHttpClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);

  onTestFinished(() => {
    client.close();
    server.closeAllConnections();
    server.close();
  });

  return { client, connections: () => count };
}

describe("an HTTP client", () => {
  it("asks many questions over one connection, in order, and counts its bytes", async () => {
    const { client, connections } = await served((request, response) => response.end(request.url));
    const paths = ["/a", "/b", "/c"];
    const answers = await Promise.all(paths.map((path) => client.request({ path })));
    expect(answers).toEqual(paths.map((text) => ({ ok: true, value: { status: 200, text } })));
    expect(connections()).toBe(1);
    expect(client.bytes()).toBeGreaterThan(300);
    expect(client.bytes()).toBeLessThan(2_000);
  });

  it("posts a body with its headers, and takes a long answer compressed", async () => {
    const { client } = await served((request, response) => {
      response.setHeader("Content-Encoding", "gzip");
      const { method, headers } = request;
      const words = [method, headers["content-type"], headers["accept-encoding"], headers["x-y"]];
      response.end(gzipSync(words.join(" ")));
    });

    const answer = await client.request({
      path: "/",
      body: "{}",
      headers: { "x-y": "z" },
      isLong: true,
    });

    expect(answer).toMatchObject({ value: { text: "POST application/json gzip z" } });
  });

  it("tries again when the server has closed the idle connection", async () => {
    const { client, connections } = await served((request, response) => {
      response.end("here");
      // Closed behind its back, once the answer is out.
      if (request.url === "/first") response.on("close", () => request.socket.destroy());
    });
    await client.request({ path: "/first" });
    expect(await client.request({ path: "/second" })).toMatchObject({ value: { text: "here" } });
    expect(connections()).toBe(2);
  });
});

describe("a question without an answer says why", () => {
  it.each<[string, RequestListener, string]>([
    ["the answer is cut off", (_, response) => void response.destroy(), "connection lost"],
    [
      "the answer is endless",
      (_, response) => {
        const more = (error?: Error | null): void => {
          if (!(error instanceof Error)) response.write("x".repeat(1_000_000), more);
        };
        more();
      },
      "its response is too large",
    ],
    [
      "the answer is small and unpacks to something huge",
      (_, response) => {
        response.setHeader("Content-Encoding", "gzip");
        response.end(gzipSync(Buffer.alloc(20_000_000)));
      },
      "its response is too large",
    ],
    [
      "the answer claims to be compressed",
      (_, response) => {
        response.setHeader("Content-Encoding", "gzip");
        response.end("plain");
      },
      "Z_DATA_ERROR",
    ],
  ])("%s", async (_what, listener, why) => {
    const { client } = await served(listener);
    expect(await client.request({ path: "/" })).toMatchObject({ ok: false, error: { text: why } });
  });

  it.each([
    ["http", "it does not speak HTTP"],
    ["https", "it does not speak TLS"],
  ])("another protocol answers to %s", async (scheme, why) => {
    const server = createRawServer((socket) => {
      socket.on("error", () => {});
      socket.end("220 mail.example ESMTP\r\n");
    });

    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const client = createHttpClient(
      `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    );

    onTestFinished(() => {
      client.close();
      server.close();
    });

    expect(await client.request({ path: "/" })).toMatchObject({ ok: false, error: { text: why } });
  });

  it("nobody listens, or the name is nobody's", async () => {
    const closed = await startRefusingServer(500);
    await closed.close();
    const nobody = createHttpClient(closed.url.replace("ws", "http"));
    expect(await nobody.request({ path: "/" })).toEqual({ ok: false, error: CONNECTION_REFUSED });
    const notFound = Object.assign(new Error("getaddrinfo"), { code: "ENOTFOUND" });
    expect(failureOf(notFound)).toEqual({ text: "unknown host name", kind: "unknown-host" });
  });

  it("the client was closed meanwhile", async () => {
    const { client } = await served(() => {});
    const asking = client.request({ path: "/" });
    client.close();
    expect(await asking).toMatchObject({ ok: false });
  });
});
