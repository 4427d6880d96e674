/** Hands out ports for real servers, in tests and outside them. */
import { type Server, createServer } from "node:net";

/**
 * Servers get ports below the range from which the kernel picks. A port from that range could go to
 * another test's connection before its server has started, or while the server is down.
 */
const PORTS = { first: 20_000, blocks: 50, perBlock: 100 };
const reservedPorts: number[] = [];

/** Unused ports that no other test gets, not even one in another process. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = reservedPorts.shift();
    if (port === undefined) {
      await reserveBlock();
    } else if (await isUnused(port)) {
      ports.push(port);
    }
  }

  return ports;
}

/** A process owns a block of ports for as long as it listens on the first of them. */
async function reserveBlock(): Promise<void> {
  const { first, blocks, perBlock } = PORTS;
  for (let start = first; start < first + blocks * perBlock; start += perBlock) {
    const lock = await listenOn(start);
    if (lock === undefined) continue;
    lock.unref();
    for (let port = start + 1; port < start + perBlock; port += 1) reservedPorts.push(port);
    return;
  }
  throw new Error("All blocks of ports for test servers are taken.");
}

async function isUnused(port: number): Promise<boolean> {
  const server = await listenOn(port);
  if (server !== undefined) await new Promise((resolve) => server.close(resolve));
  return server !== undefined;
}

/** Undefined if the port is taken. */
function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(undefined));
    server.listen(port, "127.0.0.1", () => resolve(server));
  });
}
