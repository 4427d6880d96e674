/** The past and the other side of a partition, in the commands and through the relay. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { WebSocketServer } from "ws";
import { instant } from "#viewer/core/base/index.ts";
import { type Origin, encode } from "#viewer/core/protocol/index.ts";
import { readPast, writePast } from "#viewer/core/relay/index.ts";
import { startRefusingServer } from "#tests/support/server/refusing-server.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { watch } from "#tests/support/server/test-viewer.ts";
import { originOf } from "#tests/support/core/origins.ts";

const stateOf = (states: readonly string[], term: number, origin: Partial<Origin> = {}): string =>
  encode({
    type: "state",
    nodes: states.map((state, i) => ({ uuid: `n${i}`, state, raft: { term } })),
    origin: { kind: "pfsd", ...origin },
  });
const VOTE = encode({
  type: "event",
  source: "n1",
  target: "n2",
  details: "request-vote",
  id: "v",
});
const PRESENT = stateOf(["follower", "current|leader", "follower"], 2);
const FRAMES = [
  stateOf(["leader", "current|follower", "follower"], 1, { abridged: true }),
  stateOf(["follower", "current|candidate", "follower"], 2, { abridged: true }),
  VOTE,
  stateOf(["follower", "current|leader", "follower"], 2, { abridged: true }),
].map((wire, i) => ({ at: instant(100 * i), wire }));
const WEEK = instant(7 * 86_400_000);
const PAST = writePast({ start: 0, now: WEEK, frames: FRAMES });

/** Without a `past`, it refuses any query. */
async function exporterOf(state: string, past?: string): Promise<string> {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  server.shouldHandle = ({ url }) => past !== undefined || url === "/";
  onTestFinished(() => server.close());
  server.on("connection", (viewer, { url }) => {
    if (past !== undefined && url !== "/") viewer.send(past);
    viewer.send(state);
  });
  await once(server, "listening");
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Returns the address of a relay that knows the cluster. */
async function relayOf(url: string): Promise<string> {
  const page = await folderOf({ "index.html": "<head></head>" });
  const running = startCommand(["relay", url, "--port", "0", "--export-port", "0"], page);
  onTestFinished(() => running.stop());
  const address = addressIn(await running.firstOutput, "ws");
  await (await watch(address)).received(1);
  return address;
}

it("dates last week's election in history", { tags: "long" }, async () => {
  const { out } = await runCommand([
    "history",
    await exporterOf(PRESENT, PAST),
    "--for=1",
    "--json",
  ]);

  const ages = Array.from(
    out.matchAll(/\d{4}-[\d-]+T[\d:.]+Z/g),
    ([time]) => Date.now() - Date.parse(time),
  );

  expect(Math.abs(Math.max(...ages) - WEEK)).toBeLessThan(60_000);
  expect(out).toMatch(/"winner": ?"n1"/);
});

it("relays the past only to those who ask", async () => {
  const relay = await relayOf(await exporterOf(PRESENT, PAST));
  const plain = await watch(relay);
  const late = await watch(`${relay}&past`);
  await Promise.all([plain.received(1), late.received(2)]);
  const past = readPast(late.texts[0] ?? "");
  expect(past?.frames.map(({ wire }) => wire)).toContain(VOTE);
  expect(past?.now).toBeGreaterThanOrEqual(WEEK);
  expect(plain.texts).toEqual([expect.stringMatching(/^\{"relay":(?!.*abridged)/)]);
});

it.each([
  ["refuses a query", undefined],
  [
    "answers with the past of logs",
    writePast({ start: 0, now: WEEK, frames: [{ at: WEEK, wire: PRESENT }] }),
  ],
])("watches an exporter that %s", { tags: "long" }, async (_, past) => {
  const url = await exporterOf(PRESENT, past);
  for (const address of [url, await relayOf(url)]) {
    expect((await runCommand(["status", address, "--for=1"])).out).toMatch(/^n1 has led since/);
  }
});

it("asks whether the exporter runs when a tunnel hangs up", { tags: "long" }, async () => {
  const tunnel = createServer((socket) => socket.once("data", () => socket.end()));
  onTestFinished(() => void tunnel.close());
  await once(tunnel.listen(0, "127.0.0.1"), "listening");
  const { port } = tunnel.address() as AddressInfo;
  const { out, err } = await runCommand(["status", `ws://127.0.0.1:${port}`, "--for=1"]);
  expect(out + err).toMatch(/Is\s+the\s+exporter\s+running\?\s+A\s+tunnel/);
});

it("offers the other side, and records it once it is named", { tags: "long" }, async () => {
  const far = await exporterOf(stateOf(["unreachable", "current|leader", "follower"], 2), PAST);
  const near = await exporterOf(
    stateOf(["current|leader", "unreachable", "unreachable"], 1, { exporters: [far] }),
    PAST,
  );
  const { out } = await runCommand(["status", near, "--for=1"]);
  expect(out.replaceAll(/\s+/g, " ")).toContain(`add ${far}.`);
  expect((await runCommand(["record", near, far, "--for=1"])).out).toContain("misses");
});

it("offers exporters behind one proxy with their paths", { tags: "long" }, async () => {
  const exporters = ["n1", "n2", "n3;reboot"].map((path) => `ws://proxy.example/${path}`);
  const near = await exporterOf(
    stateOf(["current|leader", "unreachable", "unreachable", "unreachable"], 1, { exporters }),
  );
  const { out } = await runCommand(["status", near, "--for=1", "--json"]);
  expect(out).toContain("add ws://proxy.example/n1 ws://proxy.example/n2.");
});

it("names only the streams that were merged", { tags: "long" }, async () => {
  const viewOf = async (kind: string) => {
    const state = stateOf(["leader", "follower", "follower"], 1, originOf(kind));
    const urls = [await exporterOf(state), await exporterOf(state)];
    const { out } = await runCommand(["status", ...urls, "--for=1", "--json"]);
    return urls.map((url) => /the view from [^"]*/.exec(out)?.[0].includes(url));
  };

  expect(await Promise.all([viewOf("myraft"), viewOf("etcd")])).toEqual([
    [true, true],
    [true, false],
  ]);
});

it("says that a removed host is no member", { tags: "long" }, async () => {
  const exporters = [0, 1, 2].map((i) => `ws://n${i}.example/`);
  const removed = await exporterOf(stateOf(["leader", "follower", "follower"], 1, { exporters }));
  const { out } = await runCommand(["status", removed, "--for=1", "--json"]);
  expect(out).toContain(`The node at ${removed} is no member of this cluster.`);
});

it.each([
  ["", "It needs a token"],
  ["/?token=not-the-right-one", "It refused the token"],
])("says which token an exporter at %j needs", async (query, words) => {
  const { url } = await startRefusingServer(401);
  const { out } = await runCommand(["status", url + query, "--json"]);
  expect(out).toContain(words);
  expect(out).toContain("PFSD_EXPORT_TOKEN");
  expect(out).not.toMatch(/\*|not-the-right-one/);
});

it("says that the other side refused the viewer", { tags: "long" }, async () => {
  const { url: far } = await startRefusingServer(401);
  const near = await exporterOf(stateOf(["current|leader", "unreachable", "unreachable"], 1), PAST);
  const { out } = await runCommand(["status", near, far, "--for=1", "--json"]);
  expect(out).toContain(`${far} answered HTTP 401`);
});
