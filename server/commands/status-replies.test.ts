/** What `status --json` says of an exporter that reports only roles, calls and replies. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { headerLine } from "#workbench/core/stream/recording/index.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const FOLLOWERS = ["b", "c", "d", "e"];

function event(source: string, target: string, details: string): object {
  return { type: "event", data: { source, target, details } };
}

/** `a` calls its followers each second for 20 s, and their replies take 600 ms. */
async function statusIf(
  replies: (uuid: string, second: number) => boolean,
  { isListed = true, extensions = {} } = {},
): Promise<object> {
  const followers = FOLLOWERS.map((uuid) => ({ uuid, state: "follower" }));
  const nodes = [{ uuid: "a", state: "current|leader" }, ...followers];
  const lines: unknown[] = [JSON.parse(headerLine({}))];
  let now = 0;

  const send = (at: number, message: object): void => {
    lines.push([at - now, "f", JSON.stringify(message)]);
    now = at;
  };

  send(0, { type: "state", data: { nodes: isListed ? nodes : [] }, ...extensions });
  for (const node of isListed ? [] : nodes) {
    send(0, { type: "nodechange", data: { action: "add", node } });
  }

  for (let second = 1; second <= 20; second++) {
    for (const uuid of FOLLOWERS) send(1_000 * second, event("a", uuid, "heartbeat"));
    for (const uuid of FOLLOWERS.filter((each) => replies(each, second))) {
      send(1_000 * second + 600, event(uuid, "a", "heartbeat-reply"));
    }
  }

  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
  const file = join(await folderOf({ "run.ndjson": text }), "run.ndjson");
  const { code, out } = await runCommand(["status", "--json", file]);
  return { code, ...(JSON.parse(out) as object) };
}

it("exits with 0 if a majority answers, and lists what is unchecked", async () => {
  expect(await statusIf(() => true)).toMatchObject({
    code: 0,
    verdict: "healthy",
    unchecked: ["logs", "commits"],
  });
});

it.each([
  ["no reply is reported", () => false],
  ["all fall silent after two replies", (_: string, second: number) => second <= 2],
])("stays calm, exits with 3 and says what helps if %s", async (_, replies) => {
  expect(await statusIf(replies)).toMatchObject({
    code: 3,
    verdict: "unknown",
    status: {
      state: "unknown",
      leaders: ["a"],
      sentence: expect.stringMatching(
        /^(Seen from a: )?a has led .* Nothing shows that a majority/,
      ) as string,
    },
    problems: [],
    next: { check: expect.stringContaining("report each reply") as string },
    unchecked: ["majority", "replies", "logs", "commits"],
  });
});

it("takes a sample of the replies for answers, but not those of long ago", async () => {
  expect(await statusIf((_, second) => second % 3 === 2)).toMatchObject({ code: 0 });
  expect(await statusIf((_, second) => second <= 3 && second % 3 === 2)).toMatchObject({ code: 3 });
});

const DISK = { id: "d", kind: "disk-full", members: ["c"], from: 0, sentence: "c's disk is full." };
const VERDICT = { state: "healthy", headline: "All is well", sentence: "Healthy.", leaders: ["a"] };

it.each([
  ...["etcd", "NATS", "replicated logs", "etcd logs", "simulation", "printed lines"].map(
    (kind) => ({ origin: { kind, name: "c1" } }),
  ),
  { origin: { status: VERDICT } },
  { ts: 0, problems: [] },
  { ts: 0, problems: [DISK] },
])("finds a lost majority in spite of %j", async (extensions) => {
  const status = await statusIf((_, second) => second <= 8, { extensions });
  expect(status).toMatchObject({ code: 4, status: { state: "no-writes" } });
});

it("adds an exporter's problems to its own findings", async () => {
  const extensions = { ts: 0, problems: [DISK] };
  expect(
    await statusIf((uuid, second) => uuid !== "b" || second <= 8, { extensions }),
  ).toMatchObject({
    problems: expect.arrayContaining([
      expect.objectContaining({ kind: "disk-full", members: ["c"] }),
      expect.objectContaining({ kind: "unreachable", members: ["b"] }),
    ]) as unknown,
  });
});

it("says that writes fail when slow replies stop", async () => {
  const status = await statusIf((_, second) => second <= 8);
  expect(status).toMatchObject({ code: 4, status: { state: "no-writes" } });
  expect(status).not.toHaveProperty("unchecked");
});

it("names a majority that was silent from the start", async () => {
  const sentence: unknown = expect.stringContaining("from c, d or e (3 of 5 voters, a majority)");
  expect(await statusIf((uuid) => uuid === "b")).toMatchObject({ code: 3, status: { sentence } });
});

it("says that it lacks a list if the members were only added one by one", async () => {
  const sentence: unknown = expect.stringContaining("no list of all members has come");
  expect(await statusIf(() => true, { isListed: false })).toMatchObject({
    code: 3,
    status: { sentence },
  });
});
