/** Follows logs through the real ssh and sshd. */
import * as fs from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { followFiles, followTargetOf } from "#server/diagnosis/follow/follow-files.ts";
import { LogWriter } from "../support/server/log-writer.ts";
import { RecordingSink } from "../support/server/recording-sink.ts";
import { freeFolder, startServer } from "./support/servers.ts";
import { startSshd } from "./support/sshd.ts";

async function follow(...words: readonly string[]): Promise<RecordingSink> {
  const sink = new RecordingSink();
  const targets = words.map(followTargetOf).flatMap((target) => (target.ok ? [target.value] : []));
  expect(await sink.follow((say) => followFiles(targets, say))).toMatchObject({ ok: true });
  return sink;
}

describe.each([
  ["GNU tools", {}],
  ["busybox, and tcsh as its login shell", { isBusybox: true, loginShell: "tcsh" }],
])("a host with %s", (_name, options) => {
  it("has its folders followed like local ones, and keeps no process", async () => {
    const { home, processes } = await startSshd(options);
    fs.mkdirSync(join(home, ".pfs/logs"), { recursive: true });
    fs.writeFileSync(join(home, ".pfs/raft.db"), Buffer.alloc(9_000, 1));
    const log = new LogWriter(join(home, ".pfs/logs/pfsd.log"));
    log.write(20_000);
    log.rotate();
    log.compress();
    log.write(20_000);
    const sink = await follow("steady:~/.pfs", "steady:later.log");
    const name = "steady:~/.pfs/logs/pfsd.log";
    expect(sink.logs[name] === log.text).toBe(true);
    expect(sink.places).toEqual({ [name]: "steady" });

    expect(sink.notes).toEqual([
      "Skipped in steady:~/.pfs, not recognised as logs: raft.db.",
      "steady:later.log does not exist yet. Waiting for it.",
    ]);

    const later = new LogWriter(join(home, "0.log"));
    fs.symlinkSync("0.log", join(home, "later.log"));

    for (const rotation of ["rotate", "copyAndTruncate"] as const) {
      for (const writer of [log, later]) {
        writer.write();
        writer[rotation]();
        writer.write();
      }
      await sink.holds({ [name]: log.text, "steady:later.log": later.text });
    }

    expect(sink.events).toEqual([]);
    expect(processes().length).toBeGreaterThanOrEqual(2);
    sink.stop();
    await expect.poll(processes).toEqual([]);
  });

  it("takes paths as text, and names what it can't read", async () => {
    const { home } = await startSshd(options);
    const names = ["-n.log", `it's "$(echo x>ran)" \`echo x>ran\`;*!\\.log`, "größe\n.log"];
    for (const name of names) fs.writeFileSync(join(home, name), "a line\n");
    fs.symlinkSync("loop", join(home, "loop"));
    const words = names.map((name) => `steady:${name}`);
    const sink = await follow(...words, "steady:loop");
    expect(sink.logs).toEqual(Object.fromEntries(words.map((word) => [word, "a line\n"])));
    expect(sink.notes).toEqual(["Can't read steady:loop: too many levels of symbolic links."]);
    expect(fs.readdirSync(home)).not.toContain("ran");
  });
});

describe("a host that is out of reach", () => {
  it("loses and repeats no line, although its log is rotated and truncated meanwhile", async () => {
    const { home, setNetwork } = await startSshd();
    const log = new LogWriter(join(home, "x.log"));
    log.write(3);
    const sink = await follow("flaky:x.log");
    setNetwork("down");
    await expect.poll(() => sink.events).toEqual([expect.stringMatching(/^lost flaky: \w/)]);

    for (const change of ["rotate", "compress", "copyAndTruncate", "rotate"] as const) {
      log.write(100);
      log[change]();
    }

    log.write();
    setNetwork("up");
    await expect.poll(() => sink.events.slice(1)).toEqual(["regained flaky"]);
    expect(sink.logs).toEqual({ "flaky:x.log": log.text });
  });

  it("is noticed when the connection hangs", async () => {
    const { home, setNetwork } = await startSshd();
    const log = new LogWriter(join(home, "x.log"));
    const sink = await follow("flaky:x.log");
    setNetwork("frozen");
    log.write();
    await expect
      .poll(() => sink.events)
      .toEqual(["lost flaky: Timeout, server 127.0.0.1 not responding"]);
    setNetwork("up");
    await sink.holds({ "flaky:x.log": log.text });
  });

  it("costs no other log, and never waits for a password", async () => {
    const { home, processes } = await startSshd();
    const path = join(home, "x.log");
    fs.writeFileSync(path, "a line\n");
    const sink = await follow("absent:x.log", "locked:x.log", "steady:x.log", path);
    expect(sink.logs).toEqual({ [path]: "a line\n", "steady:x.log": "a line\n" });

    expect(sink.events.toSorted()).toEqual([
      expect.stringMatching(
        /^lost absent: connect to host 127.0.0.1 port \d+: Connection refused$/,
      ),
      expect.stringMatching(/^lost locked: .*Permission denied \(publickey,password/),
    ]);

    expect(sink.notes).toEqual([
      `Raftglass can't answer ssh's prompts. Make "ssh locked" work without one.`,
    ]);

    // The user opens a shared connection, as the manual advises.
    const words = ["-M", "-N", "-o", "PubkeyAuthentication=yes", "locked"];
    startServer({ program: "ssh", words, logFile: join(home, "ssh.txt") });
    await expect.poll(() => sink.logs["locked:x.log"]).toBe("a line\n");
    sink.stop();
    await expect.poll(processes).toEqual([expect.stringContaining("-M -N")]);
  });
});

it("says that ssh is missing", async () => {
  vi.stubEnv("PATH", await freeFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  const targets = [{ host: "steady", path: "x.log" }];
  expect(await new RecordingSink().follow((say) => followFiles(targets, say))).toEqual({
    ok: false,
    error: "Following HOST:PATH needs ssh, which is not in PATH. Install OpenSSH.",
  });
});
