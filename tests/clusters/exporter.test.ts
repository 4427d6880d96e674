/** The Go exporter: its own checks, and three real hashicorp/raft processes under faults. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, expect, it } from "vitest";
import { readPast } from "#viewer/core/relay/index.ts";
import { ExportedRaft, type RaftMember, runGo } from "../support/exporter/exported-raft.ts";
import { runCommand } from "../support/server/run-command.ts";
import { watch } from "../support/server/test-viewer.ts";

const cluster = new ExportedRaft();
afterEach(() => cluster.stop());
afterAll(() => cluster.remove());

const SOURCE = "clients/go-exporter";
/** An unwatched exporter is asleep this long after an election. Looking would wake it. */
const ASLEEP_MS = 6_000;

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
          if (data.action === "delete") {
            states.delete(uuid);
          } else {
            states.set(uuid, `${state.replace("current|", "")} ${raft?.term ?? ""}`.trim());
          }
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

it("is a module that passes go vet and go test", async () => {
  const env = { ...process.env, GOPROXY: "off", GOFLAGS: "-modfile=debian.mod" };
  const options = { cwd: SOURCE, env };
  await runGo(["vet", "./..."], options);
  expect(await runGo(["test", "./..."], options)).toMatch(/^ok/);
});

it("passes gofmt, go vet and the race detector with the adapter for hashicorp/raft", async () => {
  const folders = [SOURCE, "dist/exporter", "tests/support/exporter"];
  expect(execFileSync("gofmt", ["-l", ...folders], { encoding: "utf8" })).toBe("");
  cluster.copy(`${SOURCE}/exportapi`, "exportapi");
  cluster.copy(`${SOURCE}/_adapters/hashicorp`, "exportapi");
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
  await agrees(viewer);
  await expect.poll(askLeader("write 200ms")).toMatch(/^\d\d+$/);
  await expect.poll(askLeader("snapshot")).toBe("ok");
  for (const member of cluster.members) await member.ask("snapshot");
  const plain = await cluster.launch("dogwood", { exports: false });
  await expect.poll(askLeader(`add dogwood ${plain.address}`)).toBe("ok");
  await agrees(viewer, { dogwood: "running" });
  const kinds = ["heartbeat", "append-entries", "install-snapshot"];
  await expect
    .poll(viewer.kinds)
    .toEqual(expect.arrayContaining(kinds.flatMap((kind) => [kind, `${kind}-reply`])));
  await expect.poll(askLeader("remove dogwood")).toBe("ok");
  await agrees(viewer, { dogwood: "removed" });
  expect(viewer.texts.join()).toMatch(/"lastEntries":\[\{"index":\d+,"term":\d+,"kind":"write"\}/);
  expect(viewer.texts.join()).toMatch(/"lastLogIndex":0,"success":false/);
  expect(viewer.texts.join()).toMatch(/"logTerms":"1:1 2:\d/);
  await expect.poll(() => viewer.texts.join()).toMatch(/"snapshotIndex":[1-9]/);
  expect(viewer.texts.join()).not.toMatch(new RegExp(`secret|${btoa("top-secre")}`));
});

it("keeps an unwatched election on every survivor, for viewers that ask", async () => {
  await cluster.start();
  await sleep(ASLEEP_MS);
  const first = await cluster.leader();
  await cluster.kill(first);
  const next = await cluster.leader();
  const term = (await next.ask("status")).split(" ")[1];
  for (const member of cluster.members) {
    const plain = await view(member);
    await agrees(plain);
    expect(plain.texts[0]).toMatch(/^\{"type":"state"/);
    expect(plain.texts.join()).not.toContain("abridged");

    const { texts } = await watch(`ws://${member.exporter}/?past`);
    await expect.poll(() => texts[1]).toMatch(/^\{"type":"state"/);
    const past = readPast(texts[0]!)!.frames.map(({ wire }) => wire);

    const story = [
      `^\\{"type":"state".*"abridged":true`,
      `"uuid":"${first.id}"[^}]*"inactive"`,
      `"target":"${next.id}"[^}]*"granted":true,"term":${term}`,
      `"uuid":"${next.id}"[^}]*leader","raft":\\{"term":${term}`,
    ];

    expect(past.join()).toMatch(new RegExp(story.join(".*")));
    expect(past.join()).not.toContain("heartbeat");
    const ids = past.join().match(/"id":"[^"]+"/g)!;
    expect(ids).toEqual([...new Set(ids)]);
  }
});

it("works beside members of the previous release, and compiles over their files", async () => {
  await cluster.buildPrevious();
  const old = await cluster.launch("ash", { program: "previous" });
  const current = await cluster.launch("birch");
  const leaving = await cluster.launch("cedar");
  await current.ask("bootstrap");
  await cluster.leader();
  const viewers = [await view(old), await view(current)];
  for (const viewer of viewers) await agrees(viewer);
  await expect.poll(askLeader("commit")).toMatch(/^\d+$/);
  for (const viewer of viewers) await expect.poll(viewer.kinds).toContain("append-entries");

  const own = await view(leaving);
  await agrees(own);
  await leaving.ask("shutdown");
  await expect.poll(() => own.states()["cedar"]).toMatch(/^inactive/);
  await cluster.kill(leaving);
  for (const viewer of viewers) await expect.poll(() => viewer.states()["cedar"]).toBe("inactive");

  cluster.copy("dist/exporter/pfsd/exportapi", "previous/vendor/exportapi");
  cluster.copy("dist/exporter/hashicorp", "previous/vendor/exportapi");
  await cluster.go("build", "-o", "upgraded", "previous");
});
