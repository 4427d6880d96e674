import { createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { fail, ok } from "#viewer/core/base/index.ts";
import { addressIn } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import type { LocalExporter } from "../exporter/local-exporter.ts";
import { TOKEN_VARIABLE } from "../http/access-guard.ts";
import { listen } from "../http/listen.ts";
import { EXIT } from "../shared/io.ts";
import { type OpenLocalExporter, type PageFlags, servePage } from "./serve-page.ts";
import { factsAt, fetchWithToken } from "#tests/support/server/printed-link.ts";

const HOST = "127.0.0.1";
const FLAGS = { host: HOST, allowHost: [], allowOrigin: [], token: true, port: 0, exportPort: 0 };
/** Nothing connects to this exporter: the page is only told its address. */
const OWN: LocalExporter = { address: "ws://own.test:7", port: 7, close: () => Promise.resolve() };

const opening =
  (more: Partial<LocalExporter> = {}): OpenLocalExporter =>
  () =>
    Promise.resolve(ok({ ...OWN, ...more }));

/** Runs `servePage` until it has printed its address, or has failed. */
async function serve(flags: Partial<PageFlags>, openOwn = opening()) {
  const folder = await folderOf({ "index.html": "<head></head>" });
  const stopping = new AbortController();
  const out: string[] = [];
  const err: string[] = [];
  let onOutput = (): void => {};
  const printed = new Promise<void>((resolve) => {
    onOutput = resolve;
  });

  const io = {
    out(line: string) {
      out.push(line);
      onOutput();
    },
    err: (line: string) => void err.push(line),
    data() {},
    stop: stopping.signal,
  };

  const code = servePage({ ...FLAGS, ...flags }, folder, io, "invented", openOwn);
  onTestFinished(async () => {
    stopping.abort();
    await code;
  });

  await Promise.race([printed, code]);
  return { code, out, err, link: addressIn(out[0] ?? "", "http") };
}

function useToken(token: string): void {
  vi.stubEnv(TOKEN_VARIABLE, token);
  onTestFinished(() => void vi.unstubAllEnvs());
}

it("refuses one port for both the page and the exporter", async () => {
  const { code, err } = await serve({ port: 7, exportPort: 7 });
  expect(await code).toBe(EXIT.usage);
  expect(err).toEqual([expect.stringContaining("can't share a port")]);
});

it("refuses a token that is too short", async () => {
  useToken("short");
  const { code, err } = await serve({});
  expect(await code).toBe(EXIT.usage);
  expect(err).toEqual([expect.stringContaining("must have 16 to 128")]);
});

it("says why its exporter can't be opened", async () => {
  const { code, err } = await serve({}, () => Promise.resolve(fail("No such file.")));
  expect([await code, err]).toEqual([EXIT.failed, ["No such file."]]);
});

it("closes its exporter if the page's port is taken", async () => {
  const server = createServer();
  onTestFinished(() => void server.close());
  const taken = await listen(server, { host: HOST, port: 0, portOption: "" });
  const port = taken.ok ? taken.value : 0;
  const close = vi.fn<LocalExporter["close"]>(OWN.close);

  const { code, err } = await serve({ port }, opening({ close }));
  expect(await code).toBe(EXIT.failed);
  expect(err).toEqual([expect.stringContaining(`Port ${port} on ${HOST} is taken`)]);
  expect(close).toHaveBeenCalledOnce();
});

it("tells the page a named exporter, and a path through this server", async () => {
  expect(await factsAt((await serve({ exporter: "ws://other.test:7" })).link)).toEqual({
    exporter: "ws://other.test:7",
    isOwn: false,
    pages: [],
    needsToken: true,
    viewerToken: expect.stringMatching(/^[0-9a-f]{32}$/) as string,
    through: [{ path: "through/1/other.test%3A7", isOnlyWay: false }],
  });
});

it("with --host, tells the page the exporter under the host name that it asked for", async () => {
  const { link } = await serve({ host: "0.0.0.0" }, opening({ query: "/?past" }));
  expect(await factsAt(link)).toMatchObject({ exporter: `ws://${HOST}:7/?past`, isOwn: true });
});

it("behind a proxy, tells the page the public exporter and gives it no buttons", async () => {
  const demo = { choices: vi.fn<() => never>(), perform: vi.fn<() => never>() };
  expect((await factsAt((await serve({}, opening({ demo }))).link)).demo).toBe("/demo/");

  const { link } = await serve({ publicExporter: "wss://proxy.test" }, opening({ demo }));
  const facts = await factsAt(link);
  expect([facts.exporter, facts.demo]).toEqual(["wss://proxy.test", undefined]);
});

it("serves the log that its exporter reads", async () => {
  const folder = await folderOf({ "a.log": "a line" });
  const files = new Map([["/logs/a.log", `${folder}/a.log`]]);
  const { link } = await serve({}, opening({ log: "/logs/a.log", files }));
  expect((await factsAt(link)).log).toBe("/logs/a.log");
  expect(await (await fetchWithToken("logs/a.log", link)).text()).toBe("a line");
});

const USAGE = { lines: ["Try etcdctl."], fields: { endpoints: ["e1"] } };

it("prints how to use the cluster after the address", async () => {
  const { out } = await serve({}, opening({ title: "a demo", usage: USAGE }));
  expect(out).toEqual([
    expect.stringMatching(/^Raftglass shows ws:\/\/own.test:7 \(a demo\) at http:/),
    "Try etcdctl.",
  ]);
});

it("with --json, prints one object that includes how to use the cluster", async () => {
  const { out } = await serve({ json: true }, opening({ usage: USAGE }));
  expect(out.map((line): unknown => JSON.parse(line))).toEqual([
    {
      page: expect.stringMatching(/^http:/) as unknown,
      exporter: OWN.address,
      title: null,
      endpoints: ["e1"],
    },
  ]);
});
