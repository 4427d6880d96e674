import { describe, expect, it } from "vitest";
import { ACCESS_ROWS, GUARDS } from "#tests/support/server/access-fixture.ts";
import { type DataOwner, guardFromFlags } from "../shared/listen-options.ts";
import { openExporter } from "../exporter/exporter-server.ts";
import type { AccessGuard } from "./access-guard.ts";
import { createHub } from "../exporter/broadcast.ts";
import { openPageServer } from "./page-server.ts";
import { folderOf, opened } from "#tests/support/server/temporary.ts";
import {
  type RawRequest,
  handshake,
  head,
  sendRaw,
  statusIn,
} from "#tests/support/server/raw-request.ts";

const place = { host: "127.0.0.1", port: 0, portOption: "--port" };
const TOKEN = "a-token-that-is-known";

async function openBoth(guard: AccessGuard): Promise<{ page: number; exporter: number }> {
  const folder = await folderOf({ "index.html": "<head></head>", "a.js": "1" });
  const factsFor = () => ({ exporter: "ws://a" });
  const page = await opened(openPageServer({ listenOn: place, guard, folder, factsFor }));
  const exporter = await opened(openExporter({ listenOn: place, guard, hub: createHub() }));
  return { page: page.port, exporter: exporter.port };
}

const ask = async (port: number, asking: RawRequest): Promise<number> =>
  statusIn(await sendRaw(port, head(asking)));
const knock = async (port: number, asking: RawRequest): Promise<number> =>
  statusIn(await sendRaw(port, handshake(asking)));

describe("every server", () => {
  it.each(Object.keys(GUARDS) as (keyof typeof GUARDS)[])(
    "decides by the same table, for requests and handshakes: %s",
    { tags: "long" },
    async (name) => {
      const { page, exporter } = await openBoth(GUARDS[name]);
      for (const row of ACCESS_ROWS.filter(({ guard }) => guard === name)) {
        const refused = row.verdict === "in" ? undefined : 403;
        // Node itself refuses a request that names no host.
        const expected = row.host === undefined ? 400 : refused;
        const what = JSON.stringify(row);
        expect(await ask(page, row), what).toBe(expected ?? 200);
        expect(await ask(page, { ...row, path: "/a.js" }), what).toBe(expected ?? 200);
        expect(await ask(exporter, row), what).toBe(expected ?? 426);
        expect(await knock(exporter, row), what).toBe(refused ?? 101);
      }
    },
  );

  it("refuses two Host headers, because a proxy may have read the other one", async () => {
    const { page, exporter } = await openBoth(GUARDS.local);
    const twice = { host: "localhost", more: ["Host: evil.example"] };
    expect(await ask(page, twice)).toBe(400);
    expect(await knock(exporter, twice)).toBe(400);
  });
});

describe("the token", () => {
  const guard = given({ host: "0.0.0.0" }, "user", TOKEN);
  function given(
    flags: { host: string; token?: boolean },
    data: DataOwner,
    chosen = "",
  ): AccessGuard {
    const options = { allowHost: [], allowOrigin: [], token: true, ...flags };
    const guarded = guardFromFlags(options, data, chosen);
    if (!guarded.ok) throw new Error(guarded.error);
    return guarded.value;
  }

  it.each([
    ["none", {}, 401],
    ["another", { path: "/?token=a-token-that-is-knowN" }, 401],
    ["a part of it", { path: "/?token=a-token-that-is-know" }, 401],
    ["an empty one", { path: "/?token=" }, 401],
    ["one in the path", { path: `/${TOKEN}` }, 401],
    ["one under another name", { path: `/?key=${TOKEN}` }, 401],
    ["a password", { more: [`Authorization: Basic ${TOKEN}`] }, 401],
    ["a cookie", { more: [`Cookie: raftglass-10101=${TOKEN}`] }, 401],
    ["the right one from a strange page", { path: `/?token=${TOKEN}`, origin: "http://e.x" }, 403],
    ["the right one for a strange name", { path: `/?token=${TOKEN}`, host: "evil.example" }, 403],
    ["it in the address", { path: `/?token=${TOKEN}` }, 101],
    ["it among others", { path: `/a/b?since=1&token=x&token=${TOKEN}` }, 101],
    ["it as a bearer", { more: [`authorization: bearer ${TOKEN}`] }, 101],
  ])("is asked for by the exporter: %s", async (_what, asking, expected) => {
    const { exporter } = await openBoth(guard);
    const whole = { host: "localhost", ...asking };
    expect(await knock(exporter, whole)).toBe(expected);
    expect(await ask(exporter, whole)).toBe(expected === 101 ? 426 : expected);
  });

  it("is asked for by everything on the page's port but the page's own files", async () => {
    const { page } = await openBoth(guard);
    const more = [`Authorization: Bearer ${TOKEN}`];
    for (const [path, ofStranger, ofOwner] of [
      ["/", 200, 200],
      ["/index.html", 200, 200],
      ["/a.js", 200, 200],
      ["/?facts", 401, 200],
      ["/index.html?facts", 401, 200],
      ["/nothing", 401, 404],
      ["/no%20thing", 401, 404],
    ] as const) {
      expect(await ask(page, { path, host: "localhost" }), path).toBe(ofStranger);
      expect(await ask(page, { path, host: "localhost", more }), path).toBe(ofOwner);
    }
  });

  it("is not in what is answered to whoever does not know it", async () => {
    const { page, exporter } = await openBoth(guard);
    for (const port of [page, exporter]) {
      const answer = await sendRaw(port, head({ path: "/a?token=wrong", host: "localhost" }));
      expect(answer).toContain("needs the token");
      expect(answer).not.toContain(TOKEN);
      expect(answer).not.toContain("wrong");
    }
  });

  it.each([
    [{ host: "127.0.0.1" }, "invented", false],
    [{ host: "localhost" }, "invented", false],
    [{ host: "0.0.0.0" }, "invented", true],
    [{ host: "192.168.7.1" }, "invented", true],
    [{ host: "127.0.0.1" }, "user", true],
    [{ host: "0.0.0.0", token: false }, "user", false],
  ] as const)("is needed with %j and %s data: %s", (flags, data, isNeeded) => {
    expect(given(flags, data).token !== undefined).toBe(isNeeded);
    expect(given(flags, data, TOKEN).token).toBe(TOKEN);
  });

  it("is long, random, and another each time", () => {
    const tokens = Array.from({ length: 50 }, () => given({ host: "::" }, "user").token);
    expect(new Set(tokens).size).toBe(50);
    for (const token of tokens) expect(token).toMatch(/^[0-9a-f]{32}$/);
  });

  it.each(["short", "x".repeat(129), "sixteen letters & more"])("can't be %j", (chosen) => {
    const options = { host: "::", allowHost: [], allowOrigin: [], token: true };
    const guarded = guardFromFlags(options, "user", chosen);
    expect(!guarded.ok && guarded.error).toContain("RAFTGLASS_TOKEN must have 16 to 128");
    expect(!guarded.ok && guarded.error).not.toContain(chosen);
  });
});
