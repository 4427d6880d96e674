/** Logs that take long to read: other threads share the work, and the answer is the same. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import type { TestInfo } from "@playwright/test";
import { openFileText } from "#workbench/app/files/open-file.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { expect, test } from "../support/fixtures.ts";

const SERVER = new URL("../../dist/server/", import.meta.url);
const MEMBERS = ["a1000000000000a1", "b2000000000000b2", "c3000000000000c3"];
const ELECTIONS = 1_000;

test.describe.configure({ timeout: 120_000 });

/** The members take turns. */
function electionText(id: string, turn: number): string {
  const winner = MEMBERS[turn % 3];
  const term = `at term ${turn + 2}`;
  const ts = new Date(Date.UTC(2026, 0, 5) + turn * 60_000).toISOString();
  const roles = id === winner ? ["candidate", "leader"] : ["follower"];
  const messages = roles.map((role) => `${id} became ${role} ${term}`);
  return [...messages, `raft.node: ${id} elected leader ${winner} ${term}`]
    .map((msg) => `${JSON.stringify({ level: "info", ts, logger: "raft", msg })}\n`)
    .join("");
}

/** The first is slow to read and the last is large, so that a thread pays on fast machines too. */
function writeLogs(info: TestInfo): readonly string[] {
  return MEMBERS.map((name, member) => {
    const lines = Array.from({ length: ELECTIONS }, (_, turn) => electionText(name, turn));
    const chatter = '{"level":"info","ts":"2026-01-04T23:59:00Z","msg":"a leader is welcome"}\n';
    const padding = [chatter.repeat(500_000), "", `${"-".repeat(199)}\n`.repeat(1e6)][member];
    const path = info.outputPath(`${name}.log`);
    writeFileSync(path, member === 0 ? padding + lines.join("") : lines.join("") + padding);
    return path;
  });
}

test("the page reads them in several workers", async ({ page, plain }, info) => {
  const paths = writeLogs(info);
  let workers = 0;
  page.on("worker", (worker) => {
    workers += Number(worker.url().includes("reading-worker"));
  });
  await plain.open();
  await page.getByLabel(startText.recording.input).setInputFiles(paths);
  await expect(plain.health).toContainText(/a1.* leads/, { timeout: 100_000 });
  expect(workers).toBeGreaterThanOrEqual(Math.min(2, availableParallelism()));
});

test("the page shows how much it has read", async ({ page, plain }, info) => {
  const paths = writeLogs(info);
  // However fast the worker is, all that it says after its first progress waits for the test.
  await page.addInitScript(() => {
    const released = new Promise((resolve) => addEventListener("release", resolve));
    globalThis.Worker = class extends globalThis.Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        // The worker that keeps time for the alarms sends messages without data.
        if (!String(url).includes("reading-worker")) return;

        let isHeld = false;
        this.addEventListener("message", (event: MessageEvent<{ type?: string }>) => {
          const { data, isTrusted } = event;
          if (isHeld && isTrusted) {
            event.stopImmediatePropagation();
            void released.then(() => this.dispatchEvent(new MessageEvent("message", { data })));
          }
          isHeld ||= data.type === "progress";
        });
      }
    };
  });

  await plain.open();
  await page.getByLabel(startText.recording.input).setInputFiles(paths);
  const bar = page.getByRole("progressbar", { name: openFileText.progress });
  const share = () => bar.evaluate((element: HTMLProgressElement) => element.position);
  await expect(bar).toBeVisible();
  await expect.poll(share).toBeGreaterThan(0);
  expect(await share()).toBeLessThan(1);
  await page.evaluate(() => dispatchEvent(new Event("release")));
  await expect(plain.health).toContainText(/a1.* leads/, { timeout: 100_000 });
  await expect(bar).toBeHidden();
});

// oxlint-disable-next-line no-empty-pattern -- Playwright wants a pattern here
test("the command's threads read them, and it finds every election", async ({}, info) => {
  const paths = writeLogs(info);
  const thread = new Worker(new URL("reading-thread.js", SERVER));

  // It has given its pages away with the first file, and needs new ones for the second.
  for (const name of ["a.log", "b.log"]) {
    thread.postMessage({ path: paths[1], name, room: 1e6 }, []);
    const event = await new Promise((resolve, reject) => {
      thread.on("message", (each: { type: string }) => each.type === "progress" || resolve(each));
      thread.on("error", reject);
    });
    expect(event).toMatchObject({ type: "read", log: { sections: [{ file: name }] } });
  }

  await thread.terminate();

  const words = [fileURLToPath(new URL("cli.js", SERVER)), "history", "--json", ...paths];
  const out = execFileSync(process.execPath, words, { encoding: "utf8", maxBuffer: 1e8 });
  const { status, elections } = JSON.parse(out) as { status: object; elections: object[] };
  expect(status).toMatchObject({ leaders: [MEMBERS[0]] });
  expect(elections).toHaveLength(ELECTIONS);
});
