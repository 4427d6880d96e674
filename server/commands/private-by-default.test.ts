/** What somebody without the printed link gets from each command, even on the same machine. */
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { fakeMember, joinFakes } from "#tests/support/bridge/fake-etcd.ts";
import { factsAt, fetchWithToken, tokenIn } from "#tests/support/server/printed-link.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { startStrictExporter } from "#tests/support/server/strict-exporter.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { tryToWatch, watch } from "#tests/support/server/test-viewer.ts";

const PORTS = ["--port=0", "--export-port=0"];
const CAPTURE = "recordings/five-nodes-three-crashes.ndjson";
const FIXED = "a-fixed-token-0123456789";
const EXPORTERS_TOKEN = "the-exporters-token-0123";
const LINE = '{"ts":"2026-01-05T10:00:00.000Z","msg":"a1 became leader at term 2"}\n';

function setVariable(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** In `words`, LOG stands for a log file and CAPTURE for a recording. */
async function start(...words: readonly string[]) {
  const folder = await folderOf({
    "index.html": "<head></head>",
    "private.log": LINE,
    [CAPTURE]: readFileSync(`public/${CAPTURE}`, "utf8"),
  });
  const paths: Record<string, string> = {
    LOG: join(folder, "private.log"),
    CAPTURE: join(folder, CAPTURE),
  };

  const input = new PassThrough();
  input.write(LINE);
  const command = startCommand(
    words.map((word) => paths[word] ?? word),
    folder,
    { input },
  );
  const line = await command.firstOutput;
  return {
    ...command,
    line,
    file: paths["LOG"] ?? "",
    page: addressIn(line, "http"),
    stream: addressIn(line, "ws"),
  };
}

async function startExporter(token?: string) {
  const exporter = await startStrictExporter({
    admits: ({ url = "" }) => token === undefined || url.includes(`token=${token}`),
    refusal: "401",
  });
  onTestFinished(() => exporter.stop());
  return exporter;
}

const statusOf = async (path: string, link: string): Promise<number> =>
  (await fetch(new URL(path, link))).status;

async function expectPrivate(stream: string): Promise<void> {
  expect(await tryToWatch(new URL(stream).origin)).toMatchObject({ status: 401 });
  await (await watch(stream)).received(1);
}

describe("on loopback", () => {
  it("opened files need the token, and a stranger can't even guess their names", async () => {
    const { page } = await start("LOG", ...PORTS);
    expect(await (await fetchWithToken("/opened/1/private.log", page)).text()).toBe(LINE);
    for (const path of ["/opened/1/private.log", "/opened/1/other.log", "/?facts"]) {
      expect(await statusOf(path, page), path).toBe(401);
    }
  });

  it.each([
    ["--follow", "LOG"],
    ["show", "-"],
  ])("the stream and the lines of %s %s need the token", { tags: "long" }, async (...words) => {
    const { page, stream, file } = await start(...words, ...PORTS);
    await expectPrivate(stream);
    const { log = "" } = await factsAt(page);
    const path = log.endsWith("/") ? log + encodeURIComponent(file) : log;
    expect(await (await fetchWithToken(path, page)).text()).toBe(LINE);
    expect(await statusOf(path, page)).toBe(401);
  });

  it("a bridge needs the token", { tags: "long" }, async () => {
    const member = await fakeMember(1n);
    joinFakes([member]);
    await expectPrivate((await start("bridge", "etcd", member.url, ...PORTS)).stream);
  });

  it("playback needs the token", async () => {
    await expectPrivate((await start("play", "CAPTURE", "--export-port=0")).stream);
  });

  it("a relay needs the token, except for its health", async () => {
    const { stream } = await start("relay", (await startExporter()).address, ...PORTS);
    await expectPrivate(stream);
    const base = stream.replace("ws", "http");
    expect([await statusOf("/metrics", base), await statusOf("/events", base)]).toEqual([401, 401]);
    expect((await fetchWithToken("/metrics", base)).status).toBe(200);

    for (const path of ["/healthz", "/readyz"]) {
      const answer = await fetch(new URL(path, base));
      expect([answer.status, await answer.text()]).toEqual([200, ""]);
    }
  });

  it.each(["", FIXED])("so does a relay behind a proxy (fixed token: %j)", async (fixed) => {
    setVariable("RAFTGLASS_TOKEN", fixed);
    const host = "class.example.org";
    const proxy = ["--allow-host", host, "--public-exporter", `wss://${host}/stream`];
    const { stream } = await start("relay", (await startExporter()).address, ...proxy, ...PORTS);
    const { origin } = new URL(stream);
    expect(await tryToWatch(origin, { host })).toMatchObject({ status: 401 });
    await (await watch(`${origin}/?token=${fixed || tokenIn(stream)}`, { host })).received(1);
  });

  it.each([["demo"], ["serve", "--exporter"]])(
    "%s with a host prints a token",
    async (...words) => {
      const { page } = await start(...words, "pfsd.example", "--port=0");
      expect(tokenIn(page)).toMatch(/^[0-9a-f]{32}$/);
      expect(await statusOf("/?facts", page)).toBe(401);
    },
  );

  it.each([
    ["demo", ...PORTS],
    ["serve", ...PORTS],
    ["pfsd", "-enable-export", "--export-port=0"],
  ])("the invented cluster of %s needs none", async (...words) => {
    const { line, stream, err } = await start(...words);
    expect([line.includes("token"), err]).toEqual([false, []]);
    await (await watch(stream)).received(1);
  });

  it("a demo needs the token with --require-token, or its variable", async () => {
    await expectPrivate((await start("demo", "--require-token", ...PORTS)).stream);
    setVariable("RAFTGLASS_REQUIRE_TOKEN", "1");
    await expectPrivate((await start("demo", ...PORTS)).stream);
  });

  it("--no-token opens the user's data, and warns of that", async () => {
    const { page, err } = await start("LOG", "--no-token", ...PORTS);
    expect(await statusOf("/opened/1/private.log", page)).toBe(200);
    expect(err).toEqual([expect.stringContaining("everyone who can reach 127.0.0.1")]);
  });
});

describe("the viewer's token", () => {
  async function viewersLink(printed: string, address = printed): Promise<string> {
    const link = new URL(address);
    link.searchParams.set("token", (await factsAt(printed)).viewerToken ?? "");
    return link.href;
  }

  it.each([
    ["--follow", "LOG"],
    ["show", "-"],
  ])("opens the facts and the stream of %s %s, but no log", { tags: "long" }, async (...words) => {
    const { page, stream, file } = await start(...words, ...PORTS);
    const { log = "", ...others } = await factsAt(page);
    const link = await viewersLink(page);
    expect(await factsAt(link)).toEqual(others);
    expect(JSON.stringify(others)).not.toContain(tokenIn(page));
    await (await watch(await viewersLink(page, stream))).received(1);

    const path = log.endsWith("/") ? log + encodeURIComponent(file) : log;
    expect((await fetchWithToken(path, link)).status).toBe(401);
    expect(await statusOf(`${path}?token=${tokenIn(link)}`, link)).toBe(401);
    expect((await fetchWithToken(path, page)).status).toBe(200);
  });

  it("opens no file, and doesn't reveal its name", async () => {
    const link = await viewersLink((await start("LOG", ...PORTS)).page);
    expect(JSON.stringify(await factsAt(link))).not.toContain("private.log");
    for (const path of ["/opened/1/private.log", "/opened/1/other.log"]) {
      expect((await fetchWithToken(path, link)).status, path).toBe(401);
    }
  });

  it("gets none of a demo's actions", async () => {
    const { page } = await start("demo", "--require-token", ...PORTS);
    const link = await viewersLink(page);
    expect([(await factsAt(page)).demo, (await factsAt(link)).demo]).toEqual(["/demo/", undefined]);
    expect((await fetchWithToken("/demo/", page)).status).toBe(200);
    expect((await fetchWithToken("/demo/", link)).status).toBe(401);
  });

  it("lets another command watch a relay by the live link", { tags: "long" }, async () => {
    const { page } = await start("relay", (await startExporter()).address, ...PORTS);
    const { out } = await runCommand(["status", await viewersLink(page), "--for=1"]);
    expect(out).toContain("node-a");
  });

  it("is the same at each start with RAFTGLASS_TOKEN, and in each release", async () => {
    setVariable("RAFTGLASS_TOKEN", FIXED);
    const { page } = await start("demo", ...PORTS);
    expect((await factsAt(`${page}?token=${FIXED}`)).viewerToken).toBe(
      "902a825ce84851dc0927f69a18e9cabc",
    );
  });

  it("doesn't exist with --no-token", async () => {
    const facts = await factsAt((await start("LOG", "--no-token", ...PORTS)).page);
    expect([facts.viewerToken, facts.query]).toEqual([
      undefined,
      expect.stringContaining("private"),
    ]);
  });
});

it("the page's own files hold no token, address or file name", async () => {
  const { address } = await startExporter(EXPORTERS_TOKEN);
  for (const what of ["LOG", `${address}?token=${EXPORTERS_TOKEN}`]) {
    const { page } = await start(what, ...PORTS);
    for (const link of [page, new URL(page).origin]) {
      const answer = await fetch(link);
      expect(answer.headers.get("set-cookie")).toBeNull();
      expect(await answer.text()).toBe(
        '<head><meta name="raftglass-server" content="command" /></head>',
      );
    }
  }
});

it("the printed address of the stream works in other commands", { tags: "long" }, async () => {
  const { stream } = await start("relay", (await startExporter()).address, ...PORTS);
  expect((await runCommand(["status", stream, "--for=1"])).out).toContain("node-a");
  expect((await runCommand(["record", stream, "--for=1"])).out).toContain("node-a");
  const viewer = await watch((await start("relay", stream, ...PORTS)).stream);
  await expect.poll(() => viewer.texts.join()).toContain("node-a");
  expect(viewer.texts.join()).not.toContain(tokenIn(stream));
});

describe("RAFTGLASS_TOKEN", () => {
  it.each([
    [["demo"], "?token="],
    [["demo", "--no-token"], "?token="],
    [["LOG"], "&token="],
  ])("takes effect in %j, which says to append %s", async (words, suffix) => {
    setVariable("RAFTGLASS_TOKEN", FIXED);
    const { page, out, err } = await start(...words, ...PORTS);
    expect(err.at(-1)).toBe(`Append ${suffix} and the value of RAFTGLASS_TOKEN to the link.`);
    expect(err.join().includes("--no-token is ignored")).toBe(words.includes("--no-token"));
    expect([...out, ...err].join()).not.toContain(FIXED);
    expect(await statusOf("/?facts", page)).toBe(401);
    expect(await factsAt(page + suffix + FIXED)).toMatchObject({ needsToken: true });
  });

  it("is named to a command that got only the printed address", { tags: "long" }, async () => {
    setVariable("RAFTGLASS_TOKEN", FIXED);
    const { stream } = await start("relay", (await startExporter()).address, ...PORTS);
    const status = async (): Promise<string> =>
      (await runCommand(["status", stream, "--for=1"])).out.replaceAll(/\s+/g, " ");

    expect(await status()).toMatch(/into RAFTGLASS_EXPORTER_TOKEN\..* has it in RAFTGLASS_TOKEN,/);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", FIXED);
    expect(await status()).toContain("node-a");
  });
});

describe("an exporter's token", () => {
  it.each([
    ["status", "--for=1"],
    ["history", "--for=1"],
    ["record", "--for=1"],
    ["check", "--for=1"],
    ["doctor", "--wait=1"],
  ])("comes from its variable in %s", { tags: "long" }, async (command, option) => {
    const { address, requests } = await startExporter(EXPORTERS_TOKEN);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", EXPORTERS_TOKEN);
    const { out, err } = await runCommand([command, `ws://${address}`, option]);
    expect(requests).not.toEqual([]);
    for (const { url } of requests) expect(url).toContain(`token=${EXPORTERS_TOKEN}`);
    expect(out + err).not.toMatch(new RegExp(`HTTP 401|${EXPORTERS_TOKEN}`));
  });

  it("goes to each named exporter, and to none that a stream lists", { tags: "long" }, async () => {
    const [first, second, listed] = await Promise.all([1, 2, 3].map(() => startExporter()));
    setVariable("RAFTGLASS_EXPORTER_TOKEN", EXPORTERS_TOKEN);
    const status = runCommand([
      "status",
      `ws://${first!.address}`,
      `ws://${second!.address}`,
      "--for=2",
    ]);
    await expect.poll(() => first!.viewers.size).toBe(1);

    const nodes = [
      { uuid: "a", state: "current|leader" },
      { uuid: "b", state: "unreachable" },
    ];
    const origin = { kind: "pfsd", exporters: [`ws://${listed!.address}/`] };
    for (const viewer of first!.viewers) {
      viewer.send(JSON.stringify({ type: "state", data: { nodes, origin } }));
    }

    await status;
    expect(second!.requests[0]?.url).toContain(EXPORTERS_TOKEN);
    expect(listed!.requests).toEqual([]);
  });

  it("gives way to the token in an address", async () => {
    const { address, requests } = await startExporter(FIXED);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", EXPORTERS_TOKEN);
    const relay = await start("relay", `${address}?token=${FIXED}`, ...PORTS);
    await (await watch(relay.stream)).received(1);
    expect(requests.map(({ url }) => url).join()).not.toContain(EXPORTERS_TOKEN);
  });

  it.each([
    ["", "Put the exporter's token into RAFTGLASS_EXPORTER_TOKEN"],
    [FIXED, "It refused the token in RAFTGLASS_EXPORTER_TOKEN"],
  ])("is asked for by its variable, if that is %j", async (value, advice) => {
    const { address } = await startExporter(EXPORTERS_TOKEN);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", value);
    expect((await runCommand(["doctor", address])).out.replaceAll(/\s+/g, " ")).toContain(advice);
  });

  it.each([
    [EXPORTERS_TOKEN, "/?cluster=2"],
    ["", `/?cluster=2&token=${EXPORTERS_TOKEN}`],
  ])("stays in the command, which passes the stream on (%j, %s)", async (variable, query) => {
    const { address } = await startExporter(EXPORTERS_TOKEN);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", variable);
    const { page, line } = await start(`ws://${address}${query}`, "--port=0");
    const facts = await factsAt(page);
    const path = `through/1/${encodeURIComponent(address)}`;
    expect(facts.exporter).toBe(`ws://${address}/?cluster=2`);
    expect(facts.through).toEqual([{ path, isOnlyWay: true }]);
    expect(line + JSON.stringify(facts)).not.toContain(EXPORTERS_TOKEN);

    const through = `ws://${new URL(page).host}/${path}`;
    await expectPrivate(`${through}?token=${tokenIn(page)}`);
    expect(await tryToWatch(through)).toMatchObject({ status: 401 });
  });

  it("is said to be wrong in the terminal, once", async () => {
    const { address } = await startExporter(EXPORTERS_TOKEN);
    setVariable("RAFTGLASS_EXPORTER_TOKEN", FIXED);
    const { page, err } = await start(address, "--port=0");
    const through = `ws://${new URL(page).host}/through/1/${encodeURIComponent(address)}`;
    await tryToWatch(`${through}?token=${tokenIn(page)}`);
    await tryToWatch(`${through}?token=${tokenIn(page)}`);
    expect(err).toEqual([expect.stringContaining("It refused the token in RAFTGLASS_EXPORTER")]);
  });
});

describe("--listen", () => {
  const canConnect = (host: string, err: readonly string[]): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect(Number(/port (\d+)/.exec(err.join())?.[1]), host);
      onTestFinished(() => void socket.destroy());
      socket.on("connect", () => resolve(true)).on("error", () => resolve(false));
    });

  // Only Linux has more than one address on loopback.
  const hasSecondAddress = process.platform === "linux";

  it.runIf(hasSecondAddress)("stays on 127.0.0.1, whatever --host admits", async () => {
    const { err } = await start("--listen=0", "--host=0.0.0.0", ...PORTS);
    expect(await canConnect("127.0.0.2", err)).toBe(false);
    expect(await canConnect("127.0.0.1", err)).toBe(true);
  });

  it.runIf(hasSecondAddress)("takes a host of its own, and warns of it", async () => {
    const { err } = await start("--listen=0.0.0.0:0", ...PORTS);
    expect(await canConnect("127.0.0.2", err)).toBe(true);
    expect(err[1]).toContain("everyone who can reach 0.0.0.0 can write");
  });

  it.each(["host", ":1", "a:b", "a:70000"])("can't be %s", async (value) => {
    expect((await runCommand(["--listen", value])).code).toBe(2);
  });
});
