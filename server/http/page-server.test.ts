import { request } from "node:http";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { createAccessGuard } from "./access-guard.ts";
import { openPageServer, indexPage } from "./page-server.ts";
import { contentSecurityPolicy } from "./content-security-policy.ts";
import { folderOf, opened } from "#tests/support/server/temporary.ts";

const FILES = {
  "page/index.html": "<html><head></head><body>the page</body></html>",
  "page/assets/index-abc123.js": "export {};",
  "page/icon.svg": "<svg/>",
  "page/.hidden": "secret",
  "page/recordings/a.ndjson": '[0,{"type":"state"}]\n',
  "server/cli.js": "secret",
  "secret.txt": "secret",
};

interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: string;
}

interface Asked {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Not `fetch`: that would tidy the path and refuse to set a Host. */
function ask(
  port: number,
  path: string,
  { method = "GET", headers = {} }: Asked = {},
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asking = request({ host: "127.0.0.1", port, path, method, headers, agent: false });
    asking.on("error", reject);

    asking.on("response", (response) => {
      let body = "";
      response.on("data", (part: Buffer) => {
        body += part.toString("utf8");
      });
      response.on("end", () =>
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body }),
      );
    });

    asking.end();
  });
}

async function open(embedFrom?: readonly string[]): Promise<{ port: number; folder: string }> {
  const folder = join(await folderOf(FILES), "page");
  const server = await opened(
    openPageServer({
      listenOn: { host: "127.0.0.1", port: 0, portOption: "--port" },
      guard: createAccessGuard({ host: "127.0.0.1", hosts: [], origins: [] }),
      folder,
      factsFor: (host) => ({ exporter: `ws://${host}:10100` }),
      ...(embedFrom && { embedFrom }),
    }),
  );

  return { port: server.port, folder };
}

describe("the page server", () => {
  it.each(["/", "/index.html", "/?exporter=host#part"])(
    "says in %s that it has served the page",
    async (path) => {
      const { port } = await open();
      const headers = { host: "localhost:1", "sec-fetch-site": "none" };
      const { status, headers: said, body } = await ask(port, path, { headers });
      expect(status).toBe(200);
      expect(said["cache-control"]).toBe("no-store");
      expect(said["content-type"]).toBe("text/html; charset=utf-8");
      expect(body).toContain('<meta name="raftglass-server" content="command" />');
      expect(body).toContain('<meta name="raftglass-opened" content="none" />');
    },
  );

  it("tells the page what to show, for the host name that it used", async () => {
    const { port } = await open();
    const { headers, body } = await ask(port, "/?facts", { headers: { host: "localhost:1" } });
    expect(headers["cache-control"]).toBe("no-store");
    expect(JSON.parse(body)).toEqual({
      exporter: "ws://localhost:10100",
      needsToken: false,
      pages: [],
    });
  });

  it.each([
    ["/assets/index-abc123.js", "text/javascript", "public, max-age=31536000, immutable"],
    ["/icon.svg", "image/svg+xml", "no-cache"],
    ["/recordings/a.ndjson", "application/x-ndjson", "no-cache"],
  ])("serves %s as %s, to be kept %s", async (path, type, caching) => {
    const { port } = await open();
    const { status, headers, body } = await ask(port, path);
    expect(status).toBe(200);
    expect(headers["content-type"]).toBe(type);
    expect(headers["cache-control"]).toBe(caching);
    expect(body).toBe(FILES[`page${path}` as keyof typeof FILES]);
  });

  it.each(["/", "/assets/index-abc123.js", "/nothing"])("protects %s", async (path) => {
    const { headers } = await ask((await open()).port, path);
    expect(headers["content-security-policy"]).toBe(contentSecurityPolicy({ inPage: false }));
    expect(headers["content-security-policy"]).toContain("default-src 'none'");
    expect(headers["x-content-type-options"]).toBe("nosniff");
    expect(headers["cross-origin-opener-policy"]).toBe("same-origin");
    expect(headers["cross-origin-resource-policy"]).toBe("same-origin");
    expect(headers["permissions-policy"]).not.toContain("local");
  });

  it("allows WebAssembly only in the worker that reads files", async () => {
    const { port } = await open();
    const policyOf = async (path: string) =>
      (await ask(port, path)).headers["content-security-policy"];
    expect(await policyOf("/assets/worker-abc123.js")).not.toContain("wasm");
    expect(await policyOf("/assets/reading-worker-abc123.js")).toBe(
      "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src data:",
    );
  });

  it("may be embedded by nobody, or by the origins of --embed-from", async () => {
    const framed = async (embedFrom?: readonly string[]) => {
      const { headers, body } = await ask((await open(embedFrom)).port, "/");
      const rules = String(headers["content-security-policy"]).split("; ");
      const ancestors = rules.find((rule) => rule.startsWith("frame-ancestors"));
      return [ancestors, /raftglass-embed-from" content="([^"]*)"/.exec(body)?.[1]];
    };
    expect(await framed()).toEqual(["frame-ancestors 'none'", undefined]);
    const named = "https://a.example http://b.example:81";
    expect(await framed(named.split(" "))).toEqual([`frame-ancestors ${named}`, named]);
  });

  it.each([
    "/../secret.txt",
    "/assets/../../secret.txt",
    "/..%2fsecret.txt",
    "/%2e%2e/secret.txt",
    "/%2e%2e%2fserver/cli.js",
    "/..\\secret.txt",
    "/..%5csecret.txt",
    "/.hidden",
    "/%2ehidden",
    "//secret.txt",
    "/assets/",
    "/assets",
    "/index",
    "/index.html/",
    "/./index.html",
    "/icon.svg%00.js",
    "/%",
    "http://127.0.0.1/../secret.txt",
    "*",
  ])("finds nothing at %s", async (path) => {
    const { status, body } = await ask((await open()).port, path);
    expect(status).toBe(404);
    expect(body).toBe("There is nothing here. The page is at /.\n");
  });

  it.each([")", ").", ",", "]", ">"])("leads to the page from its link with %s", async (sign) => {
    const page = `http://127.0.0.1:${(await open()).port}/`;
    expect(await fetch(page + sign)).toMatchObject({ status: 200, url: page });
  });

  it.each(["evil.example", "evil.example:10101", "localhost.evil.example"])(
    "does not answer to the name %s",
    async (host) => {
      const { port } = await open();
      for (const path of ["/", "/icon.svg", "/nothing"]) {
        const { status, body } = await ask(port, path, { headers: { host } });
        expect(status).toBe(403);
        expect(body).toContain("--allow-host");
      }
    },
  );

  it("answers HEAD without a body, and no other method", async () => {
    const { port } = await open();
    expect(await ask(port, "/icon.svg", { method: "HEAD" })).toMatchObject({
      status: 200,
      body: "",
    });
    const posted = await ask(port, "/", { method: "POST" });
    expect(posted).toMatchObject({ status: 405, headers: { allow: "GET, HEAD" } });
  });

  it("sends a file gzipped to whoever accepts that", async () => {
    const { port } = await open();
    const packed = gzipSync("export {};");
    const path = "/assets/index-abc123.js";
    const { headers } = await ask(port, path, { headers: { "accept-encoding": "br, gzip" } });
    expect(headers["content-encoding"]).toBe("gzip");
    expect(headers["content-type"]).toBe("text/javascript");
    expect(headers["content-length"]).toBe(`${packed.length}`);
    expect(await (await fetch(`http://127.0.0.1:${port}${path}`)).text()).toBe("export {};");
    expect((await fetch(`http://127.0.0.1:${port}/assets/missing.js`)).status).toBe(404);
    const plain = await ask(port, path);
    expect(plain.headers["content-encoding"]).toBeUndefined();
    expect(plain.headers["vary"]).toBe("Accept-Encoding");
    expect(plain.body).toBe("export {};");
  });

  it("survives a range that ends before it begins", async () => {
    const { port } = await open();
    const headers = { range: "bytes=5-2" };
    expect(await ask(port, "/icon.svg", { headers })).toMatchObject({
      status: 200,
      body: "<svg/>",
    });
  });

  it("serves a page that was built anew", async () => {
    const { port, folder } = await open();
    await writeFile(join(folder, "assets", "index-new.js"), "export const fresh = 1;");
    expect((await ask(port, "/assets/index-new.js")).body).toBe("export const fresh = 1;");
  });
});

const HTML = "<!doctype html><html><head><title>T</title></head><body></body></html>";

describe("the page's first document", () => {
  it("names its server and where the visit came from", () => {
    const html = indexPage(HTML, { fetchSite: "cross-site" });
    expect(html).toBe(
      "<!doctype html><html><head><title>T</title>" +
        '<meta name="raftglass-server" content="command" />' +
        '<meta name="raftglass-opened" content="cross-site" />' +
        "</head><body></body></html>",
    );
  });

  it.each([undefined, "", "None", 'none"><script>'])("keeps %j out", (fetchSite) => {
    expect(indexPage(HTML, { fetchSite })).not.toContain("raftglass-opened");
  });

  it("names who may frame it, where somebody may", () => {
    const facts = { fetchSite: undefined };
    const embedFrom = ["https://a.example", "http://b.example:8080"];
    expect(indexPage(HTML, { ...facts, embedFrom })).toContain(
      '<meta name="raftglass-embed-from" content="https://a.example http://b.example:8080" />',
    );
    expect(indexPage(HTML, facts)).not.toContain("embed-from");
  });

  it("lets an address say nothing but itself", () => {
    const html = indexPage(HTML, { embedFrom: [`ws://a/"><b>'&$&`], fetchSite: undefined });
    expect(html).toContain('content="ws://a/&#34;&#62;&#60;b&#62;&#39;&#38;$&#38;"');
  });
});
