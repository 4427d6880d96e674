/** In a heap of 256 MB, the built command names the limit that it reaches, and does not crash. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";

const CLI = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));
const MEGABYTE = Buffer.alloc(1_000_000, "x");
const leads = (node: string): string => `${JSON.stringify({ node, role: "leader", term: 1 })}\n`;

const stops: (() => void)[] = [];
test.afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

function start(...words: readonly string[]) {
  const child = spawn(process.execPath, ["--max-old-space-size=256", CLI, ...words]);
  stops.push(() => child.kill("SIGKILL"));
  let text = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (part: string) => {
      text += part;
    });
  }
  return { child, ended: once(child, "close"), said: () => text.replaceAll(/\s+/g, " ") };
}

test("check skips a line of 1 GB, and reads the next", async () => {
  const { child, ended, said } = start("check", "-");
  const long = Array.from({ length: 1_000 }, () => MEGABYTE);
  await pipeline([leads("S1"), ...long, "\n", leads("S2")], child.stdin);
  expect(await ended, said()).toEqual([4, null]);
  expect(said()).toContain("Skipped 1 line longer than the limit of 1 MB.");
  expect(said()).toMatch(/S1 and S2/);
});

test("--listen outlasts 1,000 connections with 1 MB each and no line end", async () => {
  const { child, ended, said } = start("--listen", "0", "--port", "0", "--export-port", "0");
  await expect.poll(said).toMatch(/^(?=.*http:).*lines to port \d+\./);
  const port = Number(/lines to port (\d+)/.exec(said())?.[1]);
  const sockets = [];

  // One at a time, so that none overflows the queue of those that are not accepted yet.
  while (sockets.length < 1_000) {
    const socket = connect(port, "127.0.0.1");
    stops.push(() => socket.destroy());
    sockets.push(socket);
    await new Promise((resolve) => socket.write(MEGABYTE, resolve));
  }

  await expect.poll(said).toContain("all connections reached the limit of 32 MB");
  await once(connect(port, "127.0.0.1").resume(), "close");
  await expect.poll(said).toContain("at most 1,000 may be open at once");

  // The command closes its side once it has read everything.
  await Promise.all(sockets.map((socket) => once(socket.end().resume(), "close")));
  expect((await fetch(/http:\S+/.exec(said())?.[0] ?? "")).status).toBe(200);
  child.kill("SIGINT");
  expect(await ended, said()).toEqual([0, null]);
});

function* elections(count: number): Generator<string> {
  for (let term = 1; term <= count; term += 1) {
    const ts = new Date(Date.UTC(2026, 0, 5) + term * 1_000).toISOString();
    yield ["follower", "candidate", "leader"]
      .map((role) => `a1000000000000a1 became ${role} at term ${term}`)
      .map((msg) => `${JSON.stringify({ level: "info", ts, logger: "raft", msg })}\n`)
      .join("");
  }
}

function* regions(count: number): Generator<string> {
  for (let id = 1; id <= count; id += 1) {
    yield (
      `[2026/01/05 00:00:37.898 +00:00] [INFO] [raft.rs:1] ["[logterm: 6] cast vote for ` +
      `${id}1 [logterm: 6] at term 6"] [raft_id=${id}0] [region_id=${id}]\n`
    );
  }
}

const TOO_MANY = { elections: () => elections(300_000), regions: () => regions(124_000) };

for (const [what, lines] of Object.entries(TOO_MANY)) {
  test(`history refuses too many ${what}`, async () => {
    const { child, ended, said } = start("history", "-");
    // It stops reading when it refuses.
    await pipeline(lines(), child.stdin).catch(() => {});
    expect(await ended, said()).toEqual([1, null]);
    expect(said()).toMatch(/more than [\d,]+ events of Raft\. Open a shorter period/);
  });
}
