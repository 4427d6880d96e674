/** What the commands do if their default ports are taken. */
import { createServer } from "node:net";
import { afterAll, expect, it, vi } from "vitest";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { createProgram } from "../cli/program.ts";
import { listen } from "../http/listen.ts";
import { factsAt } from "#tests/support/server/printed-link.ts";

const onConnection = vi.fn<() => void>();

async function takenPort(): Promise<number> {
  const server = createServer(onConnection);
  afterAll(() => void server.close());
  const taken = await listen(server, { host: "127.0.0.1", port: 0, portOption: "" });
  return taken.ok ? taken.value : 0;
}

const ports = { port: await takenPort(), exportPort: await takenPort() };

it("`demo` takes free ports, and offers what it found without connecting to it", async () => {
  const pageFolder = await folderOf({ "index.html": "<head></head>" });
  const stopping = new AbortController();
  const said: string[] = [];
  const say = (line: string): void => void said.push(line);
  const io = { out: say, err: say, data: say, stop: stopping.signal };
  const program = createProgram(io, { version: "1", pageFolder }, () => {});
  for (const command of program.commands) {
    for (const [name, port] of Object.entries(ports)) {
      command.setOptionValueWithSource(name, port, "default");
    }
  }

  const running = program.parseAsync(["demo"], { from: "user" });
  await expect.poll(() => said.length, { timeout: 20_000 }).toBe(3);
  const [moved, offer, shown = ""] = said;
  const { offeredPort } = await factsAt(addressIn(shown, "http"));
  stopping.abort();
  await running;
  expect(moved).toContain(`Port ${ports.port} is taken`);
  expect(offer).toContain(`To watch it: raftglass 127.0.0.1:${ports.exportPort}`);
  expect(offeredPort).toBe(ports.exportPort);
  expect(onConnection).not.toHaveBeenCalled();
});

it("`demo HOST` shows that host, and takes no option of the simulation", async () => {
  const host = `127.0.0.1:${ports.exportPort}`;
  expect(await startCommand(["demo", host, "--port=0"]).firstOutput).toContain(`ws://${host} at`);
  const { code, err } = await runCommand(["demo", host, "--nodes=3"]);
  expect([code, err]).toEqual([2, expect.stringContaining("--nodes")]);
});
