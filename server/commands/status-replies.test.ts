/** What `status --json` says of an exporter that reports only roles, calls and replies. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { runCommand } from "../../tests/support/server/run-command.ts";
import { folderOf } from "../../tests/support/server/temporary.ts";

const FOLLOWERS = ["b", "c", "d", "e"];

function event(source: string, target: string, details: string): object {
  return { type: "event", data: { source, target, details } };
}

/** `a` calls its followers each second for 20 s, and their replies take 600 ms. */
async function statusIf(
  replies: (uuid: string, second: number) => boolean,
  isListed = true,
): Promise<object> {
  const followers = FOLLOWERS.map((uuid) => ({ uuid, state: "follower" }));
  const nodes = [{ uuid: "a", state: "current|leader" }, ...followers];
  const lines: unknown[] = [{ format: "raftglass-recording", version: 1 }];
  let now = 0;

  const send = (at: number, message: object): void => {
    lines.push([at - now, "f", JSON.stringify(message)]);
    now = at;
  };

  send(0, { type: "state", data: { nodes: isListed ? nodes : [] } });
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

it.each([
  [true, ["logs", "commits"]],
  [false, ["majority", "replies", "logs", "commits"]],
])(
  "lists what is unchecked if it is %s that replies are reported",
  async (areReported, unchecked) => {
    expect(await statusIf(() => areReported)).toMatchObject({
      code: 0,
      verdict: "healthy",
      unchecked,
    });
  },
);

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
  expect(await statusIf(() => true, false)).toMatchObject({ code: 3, status: { sentence } });
});
