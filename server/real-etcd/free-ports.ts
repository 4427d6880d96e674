/** Finds loopback ports for the members to listen on. */
import { randomInt } from "node:crypto";
import { createServer } from "node:net";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { listen } from "../http/listen.ts";
import { LOOPBACK } from "./peer-proxy.ts";

/**
 * The members' ports lie below the range that systems use for outgoing connections. Otherwise such
 * a connection could take a crashed member's port, and the member couldn't restart.
 */
const PORTS = { first: 12_000, end: 20_000 };
const ATTEMPTS = 1_000;

export async function freePorts(count: number): Promise<Result<readonly number[], string>> {
  const ports = new Set<number>();
  for (let attempt = 0; attempt < ATTEMPTS && ports.size < count; attempt += 1) {
    const server = createServer((socket) => socket.destroy());
    const port = randomInt(PORTS.first, PORTS.end);
    const opened = await listen(server, { host: LOOPBACK, port, portOption: "" });
    if (!opened.ok) continue;
    await new Promise((resolve) => server.close(resolve));
    ports.add(port);
  }

  if (ports.size === count) return ok([...ports]);
  const range = `${PORTS.first} to ${PORTS.end - 1}`;
  return fail(`etcd needs ${count} free ports from ${range} on ${LOOPBACK}: free or allow some.`);
}
