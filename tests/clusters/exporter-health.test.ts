/** `status` on real hashicorp/raft processes: it exits with 0 only if a write reaches every member. */
import { execFile } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type TestContext, afterAll, describe, it, vi } from "vitest";
import { ExportedRaft, type RaftMember } from "../support/exporter/exported-raft.ts";
import { watch } from "../support/server/test-viewer.ts";

const HEALTHY = 0;
const SOMETHING_IS_WRONG = 4;
/** The cut heals after an exporter's probe has timed out, but while its reports can still connect. */
const CUT_MS = 3_600;

vi.setConfig({ maxConcurrency: 6 });
const builder = new ExportedRaft();
afterAll(() => builder.remove());

async function startCluster({ expect, onTestFinished }: TestContext, size = 3) {
  const cluster = new ExportedRaft(builder);
  onTestFinished(() => cluster.stop());
  await cluster.start({ size });
  await expect.poll(() => copiesOfAWrite(cluster)).toBe(size);
  const leader = await cluster.leader();
  return { cluster, leader, followers: cluster.others(leader) };
}

const copiesOfAWrite = async (cluster: ExportedRaft) => (await cluster.write()).length;

/** Runs the built command with its default options, and records the stream meanwhile. */
async function askStatus({ id, exporter }: RaftMember) {
  const { socket, texts } = await watch(`ws://${exporter}/`);
  const answer = await new Promise<{ code: number | null; said: string }>((resolve) => {
    const words = ["dist/server/cli.js", "status", exporter];
    const child = execFile(process.execPath, words, (_error, out, err) =>
      resolve({ code: child.exitCode, said: out + err }),
    );
  });
  socket.terminate();
  return { id, texts, ...answer };
}

/** Asks every living member, and describes each answer with another exit code. */
async function answersOtherThan(expected: number, cluster: ExportedRaft): Promise<string[]> {
  const answers = await Promise.all(cluster.members.map(askStatus));
  return answers
    .filter(({ code }) => code !== expected)
    .map(({ id, code, said, texts }) => {
      const file = join(mkdtempSync(join(tmpdir(), "raftglass-health-")), `${id}.ndjson`);
      writeFileSync(file, texts.join("\n"));
      return `Exit code ${code} for the stream in ${file}: ${said}`;
    });
}

/** Writes before and after `status` show that the fault lasted throughout. */
async function expectFault({ expect }: TestContext, cluster: ExportedRaft, copies: number) {
  await expect.poll(() => copiesOfAWrite(cluster)).toBe(copies);
  expect(await answersOtherThan(SOMETHING_IS_WRONG, cluster)).toEqual([]);
  expect(await copiesOfAWrite(cluster)).toBeLessThanOrEqual(copies);
}

async function expectHealth({ expect }: TestContext, cluster: ExportedRaft) {
  expect(await answersOtherThan(HEALTHY, cluster)).toEqual([]);
  expect(await copiesOfAWrite(cluster)).toBe(cluster.members.length);
}

describe.concurrent("status, judged by a real write", () => {
  it("calls an idle cluster healthy", async (test) => {
    const { cluster } = await startCluster(test);
    await expectHealth(test, cluster);
  });

  it("calls a busy cluster healthy", async (test) => {
    const { cluster, leader } = await startCluster(test);
    await leader.ask("load");
    await test.expect.poll(async () => Number(await leader.ask("applied"))).toBeGreaterThan(200);
    await expectHealth(test, cluster);
  });

  it("finds that the followers' stores fail", async (test) => {
    const { cluster, followers } = await startCluster(test);
    for (const follower of followers) await follower.ask("store fails");
    await expectFault(test, cluster, 0);
  });

  it("finds that the leader's store hangs", async (test) => {
    const { cluster, leader } = await startCluster(test);
    await leader.ask("store hangs");
    await expectFault(test, cluster, 0);
  });

  it("finds that one follower is stuck", async (test) => {
    const { cluster, followers } = await startCluster(test);
    await followers[0]!.ask("store hangs");
    await expectFault(test, cluster, 2);
  });

  it("finds that one link is cut", async (test) => {
    const { cluster, leader, followers } = await startCluster(test);
    await cluster.cut([leader], [followers[0]!]);
    await expectFault(test, cluster, 2);
  });

  it("finds that members died after a healed cut", async (test) => {
    const { cluster, followers } = await startCluster(test, 5);
    const watched = followers[0]!;
    const victims = followers.slice(1);
    const { texts } = await watch(`ws://${watched.exporter}/`);
    const lastStateOf = ({ id }: RaftMember) =>
      new RegExp(`^.*"uuid":"${id}"[^}]*"state":"(\\w+)`, "s").exec(texts.join())?.[1];

    const shownAs = (state: RegExp) =>
      test.expect
        .poll(() => victims.map(lastStateOf))
        .toEqual(victims.map((): unknown => test.expect.stringMatching(state)));

    await shownAs(/follower|leader/);
    await cluster.cut([watched], victims);
    await Promise.all([sleep(CUT_MS), shownAs(/unreachable|running/)]);
    await cluster.heal();
    await shownAs(/follower|leader/);
    for (const victim of victims) await cluster.kill(victim);
    await expectFault(test, cluster, 0);
    await shownAs(/inactive/);
  });
});
