/** Large clusters get an answer, or a refusal that names the limit. */
import { expect, it } from "vitest";
import { etcdLine } from "#tests/support/app/logs-fixture.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const SLOW = { timeout: 240_000 };
const idOf = (member: number): string => `a1${member.toString(16).padStart(14, "0")}`;

/** The first member leads, and each can't reach the next `peers`. */
async function historyOf(members: number, peers: number) {
  const logs = Array.from({ length: members }, (_, own) => {
    const complaints = Array.from({ length: peers }, (_, at) => {
      const line = JSON.parse(etcdLine(60 + at / 10, "prober detected unhealthy status")) as object;
      const peer = idOf((own + at + 1) % members);
      return JSON.stringify({
        ...line,
        level: "warn",
        "remote-peer-id": peer,
        error: "i/o timeout",
      });
    });

    const elected = etcdLine(1, `raft.node: ${idOf(own)} elected leader ${idOf(0)} at term 2`);
    return [`m${own}.log`, elected + complaints.join("\n")] as const;
  });

  return runCommand(["history", await folderOf(Object.fromEntries(logs)), "--json"]);
}

it("answers for 200 members with 20,000 failing links", SLOW, async () => {
  const answer: unknown = JSON.parse((await historyOf(200, 100)).out);
  expect(answer).toHaveProperty("members.length", 200);
  expect(answer).toHaveProperty(
    "problems",
    expect.arrayContaining([expect.objectContaining({ kind: "unreachable" })]),
  );
});

it.each([
  [2_001, 0, "limit of 2,000 members"],
  [400, 251, "limit of 100,000 failing links"],
])("refuses %i members that miss %i peers each", SLOW, async (members, peers, limit) => {
  const { code, err } = await historyOf(members, peers);
  expect([code, err]).toEqual([1, expect.stringContaining(limit)]);
});
