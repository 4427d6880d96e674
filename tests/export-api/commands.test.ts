/** What the commands tell the author of an exporter about its fields. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { WebSocketServer } from "ws";
import { START } from "#viewer/core/base/index.ts";
import { MessageHistory } from "#workbench/core/history/intake/index.ts";
import { LOW_NUMBER, decode } from "#viewer/core/protocol/index.ts";
import { runCommand } from "../support/server/run-command.ts";
import { folderOf } from "../support/server/temporary.ts";

function stateWith(raft: object, origin?: object): string {
  const followers = ["b", "c"].map((uuid) => ({ uuid, state: "follower", raft: { term: 2 } }));
  const nodes = [{ uuid: "a", state: "leader", raft }, ...followers];
  return JSON.stringify({ type: "state", data: { nodes, origin } });
}

async function fileOf(wire: string): Promise<string> {
  return join(await folderOf({ "run.ndjson": `[0,${wire}]\n` }), "run.ndjson");
}

it.each(["doctor", "check"])("%s names a live exporter's misspelt field", async (command) => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => server.close());

  server.on("connection", (viewer) => {
    viewer.send(stateWith({ term: 2, commit_index: 1 }));
    viewer.close(1000);
  });

  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { code, out } = await runCommand([command, `ws://127.0.0.1:${port}`]);
  expect([code, out]).toEqual([0, expect.stringContaining("mean `node.raft.commitIndex`?")]);
});

it.each([undefined, { kind: "my-raft" }])(
  "check asks origin %j for the API's fields",
  async (origin) => {
    const file = await fileOf(stateWith({ term: 2, lastLogIndex: 1, lastLogTerm: 2 }, origin));
    const { out } = await runCommand(["check", file]);
    expect(out).toContain("The stream lacks a `request-vote` with `payload.term`.");
    expect(out).not.toContain("Print");
  },
);

it.each([
  ["status", "reports no member as down", 3],
  ["history", LOW_NUMBER, 0],
  ["check", "`node.raft.commitIndex` is below -1, so it counts as unknown.", 0],
])("%s accepts a number below -1, and says: %s", async (command, note, expected) => {
  const file = await fileOf(stateWith({ term: 2, commitIndex: -2 }));
  const { code, out } = await runCommand([command, file]);
  expect([code, out]).toEqual([expected, expect.stringContaining(note)]);
});

it("forgets the number that one below -1 replaces, and notes that once", () => {
  const { intake } = new MessageHistory(() => {});
  const applied = [5, -2, -3].flatMap(
    (commitIndex) => intake.receive(decode(stateWith({ commitIndex })), START).applied,
  );
  expect(intake.streamState.cluster.nodes.get("a")?.raft).toEqual({});
  expect(applied.filter(({ ok }) => !ok)).toMatchObject([{ error: { sentence: LOW_NUMBER } }]);
});

it.each([
  ["the same problem only once", {}, 1],
  ["its own beside one that has ended", { until: 1_773_151_600_500 }, 2],
  ["its own beside a milder one", { effect: "risk" }, 2],
])("history tells %s", async (_, change, count) => {
  const ts = 1_773_151_600_000;
  const nodes = Object.entries({ a: "leader", b: "follower", c: "isolated" }).map(
    ([uuid, state]) => ({ uuid, state }),
  );
  const cutOff = { id: "1", kind: "unreachable", effect: "no-vote", members: ["c"], from: ts };
  const problems = [{ ...cutOff, sentence: "c is unplugged.", ...change }];
  const update = { action: "update", node: { uuid: "c" } };
  const lines = [
    [0, { type: "state", ts, data: { nodes } }],
    [1_000, { type: "nodechange", ts: ts + 1_000, data: update, problems }],
  ].map((line) => `${JSON.stringify(line)}\n`);

  const file = join(await folderOf({ "run.ndjson": lines.join("") }), "run.ndjson");
  const { out } = await runCommand(["history", file, "--json"]);
  const told = (JSON.parse(out) as { problems: { sentence: string }[] }).problems;
  expect(told.map(({ sentence }) => sentence)).toContain("c is unplugged.");
  expect(told).toHaveLength(count);
});
