/** The commands against servers that are stricter than ours. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import {
  addressIn,
  runCommand,
  startCommand,
  unwrapped,
} from "#tests/support/server/run-command.ts";
import {
  REFUSALS,
  type StrictOptions,
  hasNoQuery,
  hasOwnOrigin,
  startStrictExporter,
} from "#tests/support/server/strict-exporter.ts";
import { watch } from "#tests/support/server/test-viewer.ts";

async function start(options: StrictOptions) {
  const exporter = await startStrictExporter(options);
  onTestFinished(() => exporter.stop());
  return exporter;
}

const relayOf = (address: string) =>
  startCommand(["relay", address, "--port", "0", "--export-port", "0"]);

it.each(REFUSALS)("status, doctor and relay drop a query that gets %s", async (refusal) => {
  const { address } = await start({ admits: hasNoQuery, refusal });
  const viewer = await watch(addressIn(await relayOf(address).firstOutput, "ws"));
  const [status, doctor] = await Promise.all([
    runCommand(["status", address]),
    runCommand(["doctor", address, "--wait", "2"]),
  ]);
  expect(status).toMatchObject({ code: 3, out: expect.stringContaining("node-a") as string });
  expect(doctor.out).toMatch(/Raftglass can show it\.$/);
  await expect.poll(() => viewer.texts.join("")).toContain("node-a");
});

it("doctor names a refused Origin, and the command that works", async () => {
  const { address } = await start({ admits: hasOwnOrigin });
  const { code, out } = await runCommand(["doctor", address, "--wait", "1"]);
  expect(code).toBe(0);
  expect(out).toMatch(/noted +page .* refuses the page's Origin.*\n.*CheckOrigin/);
  expect(out).toContain(`Run raftglass ${address},`);
  expect(out).not.toContain("can show it");
});

it.each([true, false])(
  "doctor names text that is not UTF-8 (after a state: %s)",
  async (isLate) => {
    const { address, viewers } = await start({ admits: () => isLate, refusal: "silence" });
    const doctor = runCommand(["doctor", address, "--wait", "30"]);
    await expect.poll(() => viewers.size, { timeout: 20_000 }).toBe(1);
    const frame = Buffer.from('{"type":"event","data":{"details":"mkdir café"}}', "latin1");
    for (const viewer of viewers) viewer.send(frame, { binary: false });
    const { code, out } = await doctor;
    expect(code).toBe(4);
    expect(out).toContain("A text frame is not valid UTF-8");
  },
);

it.each(["status", "doctor"])("%s quotes why it was turned away", async (command) => {
  const { address } = await start({ admits: () => false, refusal: "1008" });
  const { out, err } = await runCommand([command, address]);
  expect(unwrapped(out + err)).toMatch(/code 1008: “token expired”.* Check the token/);
});

it("a relay that is turned away again and again has lost its exporter once", async () => {
  const { address } = await start({ admits: () => false, refusal: "1008" });
  const { err } = relayOf(address);
  const count = (text: string): number => err.filter((line) => line.includes(text)).length;
  await expect.poll(() => count("token expired"), { timeout: 20_000 }).toBeGreaterThan(2);
  expect([count("exporter lost"), count("Check the token")]).toEqual([1, 1]);
});

it("a redirect is named, and not followed", async () => {
  const { address, requests } = await start({ admits: () => true });
  const location = `http://${address}/export?key=secret`;
  const server = createServer((_request, response) => response.writeHead(301, { location }).end());
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");

  const { out } = await runCommand([
    "doctor",
    `127.0.0.1:${(server.address() as AddressInfo).port}`,
  ]);

  expect(out).toContain(`ws://${address}/export\n`);
  expect(requests).toEqual([]);
});

it("relay takes two hosts in one argument", async () => {
  const one = await start({ admits: () => true });
  const two = await start({ admits: () => true });
  const line = await relayOf(`${one.address} ${two.address}`).firstOutput;
  expect(line).toContain(`ws://${one.address},ws://${two.address}`);
});
