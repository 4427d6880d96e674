/** Commands take the link that another command has printed. */
import { expect, it, onTestFinished, vi } from "vitest";
import {
  addressIn,
  runCommand,
  startCommand,
  unwrapped,
} from "#tests/support/server/run-command.ts";
import { startStrictExporter } from "#tests/support/server/strict-exporter.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { watch } from "#tests/support/server/test-viewer.ts";

const PORTS = ["--port=0", "--export-port=0"];
const FIXED = "a-fixed-token-0123456789";

async function start(...words: readonly string[]) {
  const folder = await folderOf({ "index.html": "<head></head>" });
  const ports = words.includes("--exporter") ? ["--port=0"] : PORTS;
  const line = await startCommand([...words, ...ports], folder).firstOutput;
  return { page: addressIn(line, "http"), stream: addressIn(line, "ws") };
}

/** `asked` gets the path and query of each handshake. */
async function startExporter(secret = "") {
  const asked: string[] = [];
  const exporter = await startStrictExporter({
    admits: ({ url = "" }) => asked.push(url) > 0 && url.includes(secret),
  });
  onTestFinished(() => exporter.stop());
  return { address: exporter.address, asked };
}

async function statusOf(link: string): Promise<string> {
  return unwrapped((await runCommand(["status", link, "--for=0.2"])).out);
}

it.each([["status"], ["history"], ["check"]])("%s takes a relay's link", async (command) => {
  const { page } = await start("relay", (await startExporter()).address);
  const { out, err } = await runCommand([command, page, "--for=0.2"]);
  expect(out).toMatch(/node-a|1 leader/);
  expect(out + err).not.toContain(new URL(page).searchParams.get("token"));
});

it.each([["relay"], ["serve", "--exporter"]])("%s takes it too", async (...words) => {
  const first = await start("relay", (await startExporter()).address);
  const { page, stream } = await start(...words, first.page);
  expect(await statusOf(page)).toContain("node-a");
  if (words[0] === "relay") await (await watch(stream)).received(1);
});

it("takes a demo's link, which has no token", async () => {
  expect(await statusOf((await start("demo", "--no-chaos")).page)).toContain("node-1");
});

it("takes the link of a command that passes a stream on", async () => {
  const { address } = await startExporter("secret");
  expect(await statusOf((await start(`${address}?token=secret`)).page)).toContain("node-a");
});

it("sends a fixed token to the link's server, but not to the exporter that it names", async () => {
  const { address, asked } = await startExporter();
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("RAFTGLASS_TOKEN", FIXED);
  const [relay, named] = [await start("relay", address), await start(address)];

  await expect.poll(() => asked.length).toBeGreaterThan(0);
  vi.stubEnv("RAFTGLASS_EXPORTER_TOKEN", FIXED);
  expect(await statusOf(named.page)).toContain("node-a");
  expect(await statusOf(relay.page)).toContain("node-a");
  expect(asked.join()).not.toContain(FIXED);
});

it("says that an earlier start's link has the wrong token", async () => {
  const { page } = await start("relay", (await startExporter()).address);
  expect(await statusOf(`${page}0`)).toContain("It refused the token");
});

it("says that a link to files has no stream", async () => {
  const { code, err } = await runCommand(["status", (await start("samples/election")).page]);
  expect([code, err]).toEqual([2, expect.stringContaining("that link shows files")]);
});
