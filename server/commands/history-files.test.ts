import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { needsSymlinks } from "#tests/support/server/platform.ts";
import { runCommand, unwrapped } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const LOGS = fileURLToPath(new URL("../../tests/fixtures/logs", import.meta.url));
const ETCD = join(LOGS, "etcd-3.5-json");

describe("a folder", () => {
  const jsonOf = async (folder: string) =>
    JSON.parse((await runCommand(["history", folder, "--json"])).out) as {
      readonly leaders: unknown;
      readonly members: readonly { readonly files: readonly string[] }[];
      readonly skipped?: readonly string[];
    };

  const linksTo = async (logs: string): Promise<string> => {
    const folder = await folderOf({});
    for (const name of readdirSync(logs)) symlinkSync(join(logs, name), join(folder, name));
    return folder;
  };

  it("of links is read, and each file once", async (test) => {
    needsSymlinks(test);
    const folder = await linksTo(ETCD);
    symlinkSync(ETCD, join(folder, "again"));
    symlinkSync(".", join(folder, "self"));
    const { leaders, members, skipped } = await jsonOf(folder);
    expect([leaders, skipped]).toEqual([(await jsonOf(ETCD)).leaders, undefined]);
    expect(members.map(({ files }) => files.length)).toEqual([1, 1, 1]);
  });

  it(
    "has its loops, broken links and pipes named in every form of the answer",
    { tags: "long" },
    async (test) => {
      needsSymlinks(test);
      const folder = await linksTo(ETCD);
      symlinkSync("loop", join(folder, "loop"));
      symlinkSync("nowhere", join(folder, "gone.log"));
      symlinkSync("..", join(folder, "up"));
      execFileSync("mkfifo", [join(folder, "pipe")]);

      expect((await jsonOf(folder)).skipped).toEqual([
        `${folder}/gone.log was skipped. It is a link to no file.`,
        `${folder}/loop was skipped. It is a link to no file.`,
        `${folder}/pipe was skipped. It is a pipe, a socket or a device.`,
        `${folder}/up was skipped. It is a link to a folder around this one.`,
      ]);

      expect(unwrapped((await runCommand(["history", folder])).out)).toContain(
        "gone.log was skipped.",
      );
      expect((await runCommand(["check", folder, "--json"])).out).toContain(
        '"notes":["gone.log was',
      );
      const { out } = await runCommand(["history", folder, "--markdown"]);

      expect([out.includes("It is a link to no file."), out.includes(folder)]).toEqual([
        true,
        false,
      ]);
    },
  );

  it("has a skipped file named once if stdout and stderr go to one place", async (test) => {
    needsSymlinks(test);
    const folder = await linksTo(ETCD);
    symlinkSync("nowhere", join(folder, "gone.log"));
    expect((await runCommand(["history", folder])).err).toContain("gone.log was skipped.");
    const { out, err } = await runCommand(["history", folder], { isMerged: true });
    expect([out.includes("gone.log"), err]).toEqual([true, ""]);
  });

  it("without lines about Raft still has its skipped files named", async () => {
    const folder = await folderOf({ "a.log": "hello\n", "b.log.bz2": "BZh91AY&SY" });
    const { code, err } = await runCommand(["history", folder]);
    expect([code, err]).toEqual([1, expect.stringContaining("b.log.bz2 was skipped.")]);
  });
});

describe("the recording that history writes", () => {
  it("remembers that the logs had no zone", async () => {
    const file = join(await folderOf({}), "nats.jsonl");
    await runCommand(["history", join(LOGS, "nats"), "--output", file]);
    const { out } = await runCommand(["history", file]);
    expect(out).toMatch(/time zone unknown[^]*had no zone/);
    expect(out).not.toContain("UTC");
  });

  it("remembers that a year was assumed, and that lines could not be read", async () => {
    const folder = await folderOf({
      "a.log":
        "Jan  5 10:00:00 a etcd[7]: a1000000000000a1 did something new at term 1\n" +
        "Jan  5 10:00:01 a etcd[7]: a1000000000000a1 became leader at term 2\n",
    });

    const file = join(folder, "a.jsonl");
    await runCommand(["history", join(folder, "a.log"), "--output", file]);
    const { out } = await runCommand(["history", file]);
    expect(out).toMatch(/The times in the logs have no year: \d{4} was assumed\./);
    expect(out).toContain("1 line about Raft could not be read.");
  });

  const COLLECTIONS = new Set([
    "explained",
    "faults",
    "outages",
    "rabbitmq-changes",
    "repaired",
    "stories",
    "truths",
  ]);

  const foldersIn = (folder: string): readonly string[] =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) =>
        COLLECTIONS.has(name) ? foldersIn(join(folder, name)) : [join(folder, name)],
      );

  /** These clusters did break Raft's rules: they were restored, emptied or forced. */
  const BROKEN = new Set([
    "outages/consul-1.7.3-cuts",
    "outages/empty-data-folder-a",
    "outages/etcd-3.5.30-cuts",
    "outages/force-new-cluster-two-leaders-a",
    "outages/restore-terms-begin-again-a",
    "outages/restore-terms-begin-again-b",
    "repaired/etcd-other-cluster",
    "repaired/etcd-split-brain-alone",
  ]);

  const names = foldersIn(LOGS).map((folder) => relative(LOGS, folder).replaceAll("\\", "/"));

  it.each(names)("passes check, and names no folder: %s", { tags: "long" }, async (name) => {
    const output = join(await folderOf({}), "history.ndjson");
    const written = await runCommand(["history", join(LOGS, name), "-o", output]);
    expect(written.code).toBe(0);
    expect(readFileSync(output, "utf8")).not.toContain("tests/fixtures/logs");
    const { findings } = JSON.parse((await runCommand(["check", output, "--json"])).out) as {
      readonly findings: readonly Record<"level" | "kind", string>[];
    };
    const wrong = findings.filter(({ level }) => level === "wrong").map(({ kind }) => kind);
    expect(wrong.filter((kind) => kind !== "raft-rule" && kind !== "two-leaders")).toEqual([]);
    expect(wrong.length > 0).toBe(BROKEN.has(name));
  });
});
