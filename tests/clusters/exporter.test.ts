/** The Go exporter: its own checks, and three real hashicorp/raft processes under faults. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, expect, it } from "vitest";
import { ExportedRaft, type RaftMember } from "../support/exporter/exported-raft.ts";
import { runCommand } from "../support/server/run-command.ts";
import { watch } from "../support/server/test-viewer.ts";

const cluster = new ExportedRaft();
afterEach(() => cluster.stop());
afterAll(() => cluster.remove());

interface Node {
  uuid: string;
  state: string;
  raft?: { term: number };
}
interface Message {
  seq: number;
  data: { nodes?: Node[]; node?: Node; action?: string; details?: string };
}

async function view(member: RaftMember) {
  const { texts } = await watch(`ws://${member.exporter}/`);
  const messages = () => texts.map((text) => JSON.parse(text) as Message);
  return {
    texts,
    messages,
    kinds: () => [...new Set(messages().map(({ data }) => data.details))],
    /** Each node's state and term, in the words of the command "status". */
    states() {
      const states = new Map<string, string>();
      for (const { data } of messages()) {
        for (const { uuid, state, raft } of data.nodes ?? (data.node ? [data.node] : [])) {
          if (data.action === "delete") states.delete(uuid);
          else states.set(uuid, `${state.replace("current|", "")} ${raft?.term ?? ""}`.trim());
        }
      }
      return Object.fromEntries(states);
    },
  };
}

/** Waits until the viewer agrees with what each member says of itself, or with `others`. */
async function agrees(
  viewer: Awaited<ReturnType<typeof view>>,
  others: Record<string, string> = {},
) {
  const differences = async () => {
    const found = [];
    for (const member of cluster.members) {
      const truth = others[member.id] ?? (await member.ask("status"));
      const shown = viewer.states()[member.id] ?? "removed";
      if (shown !== truth) found.push(`${member.id} is ${truth}, not ${shown}`);
    }
    return found;
  };
  await expect.poll(differences).toEqual([]);
}

/** On a busy machine the leader may change at any time. */
const askLeader = (command: string) => async () => (await cluster.leader()).ask(command);

it("passes gofmt, go vet, and its tests with the race detector", async () => {
  const folders = ["clients/go-exporter", "dist/exporter", "tests/support/exporter"];
  expect(execFileSync("gofmt", ["-l", ...folders], { encoding: "utf8" })).toBe("");
  cluster.copy("clients/go-exporter/exportapi", "exportapi");
  cluster.copy("clients/go-exporter/hashicorp", "exportapi");
  await cluster.go("vet", "exportapi", "member");
  expect(await cluster.go("test", "-race", "exportapi")).toMatch(/^ok/);
});

it("shows on a follower what each member says of itself, through a freeze and a kill", async () => {
  const first = await cluster.start();
  const watched = cluster.members.find((member) => member !== first)!;
  const viewer = await view(watched);
  await agrees(viewer);

  first.process.kill("SIGSTOP");
  await cluster.leader(first);
  await agrees(viewer, { [first.id]: "unreachable" });
  first.process.kill("SIGCONT");
  await agrees(viewer);
  first.process.kill("SIGKILL");
  await agrees(viewer, { [first.id]: "inactive" });

  expect(viewer.texts.join()).toContain('"granted":true');
  const numbers = viewer.messages().map(({ seq }, index) => seq - index);
  expect(new Set(numbers).size).toBe(1);
  const file = join(cluster.folder, "stream.ndjson");
  writeFileSync(file, viewer.texts.join("\n"));
  expect(await runCommand(["check", file])).toMatchObject({ code: 0 });
});

it("shows entries, snapshots and changes of members, but no content", async () => {
  const viewer = await view(await cluster.start());
  await expect.poll(askLeader("write 200ms")).toMatch(/^\d\d+$/);
  await expect.poll(askLeader("snapshot")).toBe("ok");
  for (const member of cluster.members) await member.ask("snapshot");
  const plain = await cluster.launch("dogwood", { exports: false });
  await expect.poll(askLeader(`add dogwood ${plain.address}`)).toBe("ok");
  await agrees(viewer, { dogwood: "unknown" });
  const kinds = ["heartbeat", "append-entries", "install-snapshot"];
  await expect
    .poll(viewer.kinds)
    .toEqual(expect.arrayContaining(kinds.flatMap((kind) => [kind, `${kind}-reply`])));
  await expect.poll(askLeader("remove dogwood")).toBe("ok");
  await agrees(viewer, { dogwood: "removed" });
  expect(viewer.texts.join()).not.toMatch(new RegExp(`secret|${btoa("top-secre")}`));
});
