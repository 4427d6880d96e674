/** The commands tell members with equal names apart. */
import { Readable } from "node:stream";
import { describe, expect, it } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";

function nodesOf(...states: string[]): object[] {
  return states.map((state, n) => ({
    uuid: `u${n}`,
    commonName: "desktop",
    addr: `127.0.0.1:${7001 + n}`,
    state,
    raft: { term: 1 },
  }));
}

async function printed(command: string, messages: readonly object[]): Promise<string> {
  const input = Readable.from(messages.map((message) => `${JSON.stringify(message)}\n`));
  return (await runCommand([command, "-"], { input })).out;
}

const together = (nodes: object[]): object[] => [{ type: "state", data: { nodes } }];
const singly = (nodes: object[]): object[] =>
  nodes.map((node) => ({ type: "nodechange", data: { action: "add", node } }));

describe.each([
  ["listed together", together],
  ["added one by one", singly],
])("members that are %s", (_, messagesOf) => {
  it.each([
    ["status", "inactive"],
    ["history", "inactive"],
    ["check", "leader"],
  ])("have different names in %s", async (command, third) => {
    const out = await printed(command, messagesOf(nodesOf("leader", "follower", third)));
    expect(out).toContain("desktop:7001");
    expect(out).toContain("desktop:7003");
    expect(out).not.toMatch(/desktop[^:"]/);
  });
});
