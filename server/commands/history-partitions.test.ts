/** The partitions in the history of recordings. */
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { encode } from "#viewer/core/protocol/index.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { runCommand } from "#tests/support/server/run-command.ts";

async function historyOf(text: string) {
  const input = Readable.from([Buffer.from(text)]);
  const { out } = await runCommand(["history", "-", "--json"], { input });
  return JSON.parse(out) as { status: object; problems: Record<string, unknown>[] };
}

it("lost messages make one problem with its sides, which ends with the losses", async () => {
  const ids = ["a", "b", "c", "d", "e"];
  const nodes = ids.map((uuid) => ({ uuid, commonName: uuid.toUpperCase(), state: "follower" }));
  const lines = [`[0,${encode({ type: "state", nodes })}]`];
  for (let second = 1; second <= 25; second += 1) {
    const events = ids.flatMap((source) =>
      ids.map((target) => {
        const isLost = second > 5 && second < 20 && source < "c" !== target < "c";
        const outcome = isLost ? "dropped" : "delivered";
        return encode({ type: "event", source, target, details: "request-vote", outcome });
      }),
    );
    lines.push(...events.map((event) => `[${second * 1_000},${event}]`));
  }

  const { problems } = await historyOf(lines.join("\n"));
  const sides = [
    ["A", "B"],
    ["C", "D", "E"],
  ];

  expect(problems).toMatchObject([{ sides, fromMs: 6_000, untilMs: 21_000 }]);
});

it("a restart that an earlier bridge called a cut is none", async () => {
  const { problems } = await historyOf(
    readRun("../../support/bridge/recordings/nats-restarts").text,
  );
  expect(problems.map(({ sentence }) => /was down/.test(String(sentence)))).toEqual([
    true,
    true,
    true,
  ]);
});

it("the cut that an earlier bridge saw outlasts the leader", async () => {
  const { status, problems } = await historyOf(
    readRun("../../support/bridge/recordings/split-then-leader-dies").text,
  );
  expect(status).toMatchObject({ state: "no-leader" });

  expect(problems[0]).toMatchObject({
    sides: [
      ["m1", "m2"],
      ["m3", "m4", "m5"],
    ],
  });

  expect(problems.filter(({ until }) => until !== undefined)).toEqual([]);
});
