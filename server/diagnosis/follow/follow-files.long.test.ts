/** Follows real files and folders of this machine. */
import * as fs from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { needsSymlinks } from "#tests/support/server/platform.ts";
import { LogWriter } from "#tests/support/server/log-writer.ts";
import { RecordingSink } from "#tests/support/server/recording-sink.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { BLOCK_BYTES } from "./files/file-content.ts";
import { LOGS_LIMIT } from "./files/file-watch.ts";
import { followFiles } from "./follow-files.ts";
import { ENTRIES_LIMIT } from "./files/log-finder.ts";

const LINE = "2026/01/31 12:00:00 [INFO]  raft: Starting new election\n";
const DATABASE = Buffer.from(Array.from({ length: 8_192 }, (_, index) => index % 7));

async function follow(...paths: readonly string[]): Promise<RecordingSink> {
  const sink = new RecordingSink();
  const targets = paths.map((path) => ({ path }));
  expect(await sink.follow((say) => followFiles(targets, say))).toMatchObject({ ok: true });
  return sink;
}

describe.each(["file", "folder"])("a log whose %s is followed", (named) => {
  async function start(): Promise<{
    log: LogWriter;
    sink: RecordingSink;
    isRead: () => Promise<void>;
  }> {
    const folder = await folderOf({});
    const log = new LogWriter(join(folder, "x.log"));
    log.write(3);
    const sink = await follow(named === "file" ? log.path : folder);
    expect(sink.logs).toEqual({ [log.path]: log.text });
    return { log, sink, isRead: () => sink.holds({ [log.path]: log.text }) };
  }

  it("is finished in its old file, to which the writer writes until it reopens", async () => {
    const { log, sink, isRead } = await start();
    log.write();
    log.renameAndCreate();
    await isRead();
    log.write();
    await isRead();
    log.write();
    log.reopen();
    log.write();
    await isRead();
    log.compress();
    log.write();
    await isRead();
    expect(sink.notes).toEqual([]);
  });

  it("is still read in its old file while two processes write", async () => {
    const { log, sink, isRead } = await start();
    log.write();
    log.rotate();
    log.write();
    await isRead();
    fs.appendFileSync(`${log.path}.1`, "late\n");
    await sink.holds({ [log.path]: `${log.text}late\n` });
    expect(sink.notes).toEqual([]);
  });

  it("loses nothing in several rotations and compressions between two polls", async () => {
    const { log, isRead } = await start();
    for (let round = 0; round < 12; round += 1) {
      log.write(200);
      log.rotate();
      log.compress();
    }
    log.write();
    await isRead();
  });

  it("gets from the copy what was truncated before it was read", async () => {
    const { log, isRead } = await start();
    log.write();
    log.copyAndTruncate();
    log.write(50);
    await isRead();
  });

  it.each([1, 3, 50])("begins again after truncation and %i of 3 lines", async (count) => {
    const { log, isRead } = await start();
    fs.truncateSync(log.path);
    log.write(count);
    await isRead();
  });

  it("skips the hole that truncation leaves if the writer does not append", async () => {
    const { log, sink } = await start();
    fs.writeFileSync(log.path, Buffer.concat([Buffer.alloc(log.text.length), Buffer.from(LINE)]));
    await sink.holds({ [log.path]: log.text + LINE });
  });

  it("is finished even if its file is deleted", async () => {
    const { log, isRead } = await start();
    log.write();
    fs.rmSync(log.path);
    await isRead();
    log.write();
    log.reopen();
    log.write();
    await isRead();
  });

  it("is not read again under any other name", async () => {
    const { log, sink } = await start();
    const moved = join(log.path, "../yesterday.log");
    const marker = join(log.path, "../z.log");
    const inFolder = (logs: Record<string, string>): object => (named === "folder" ? logs : {});
    log.write();
    fs.renameSync(log.path, moved);
    log.reopen();
    log.write();

    // A log that is found after the others shows that they have been looked at.
    fs.writeFileSync(marker, LINE);
    await sink.holds({ [log.path]: log.text, ...inFolder({ [marker]: LINE }) });
    fs.mkdirSync(join(log.path, "../old"));
    fs.writeFileSync(join(log.path, "../old/x.log.1.gz"), gzipSync(fs.readFileSync(moved)));
    const late = join(log.path, "../old/z.log");
    fs.writeFileSync(late, LINE);
    await sink.holds({ [log.path]: log.text, ...inFolder({ [marker]: LINE, [late]: LINE }) });
  });
});

describe("following", () => {
  it("delivers each new line without waiting for the next", async () => {
    const log = new LogWriter(join(await folderOf({}), "x.log"));
    log.write();
    const sink = await follow(log.path);
    for (let count = 0; count < 3; count += 1) {
      log.write();
      await new Promise((resolve) => {
        sink.onAdd = resolve;
      });
      expect(sink.logs).toEqual({ [log.path]: log.text });
    }
  });

  it("reads rotated files first, oldest first, and once, however they are named", async () => {
    const folder = await folderOf({ "x.log": "now\n", "x.log.1": "one", "x.log.10": "10\n" });
    fs.writeFileSync(join(folder, "x.log.2.gz"), gzipSync("2\n"));
    const sink = await follow(...fs.readdirSync(folder).map((name) => join(folder, name)), folder);
    expect(sink.logs).toEqual({ [join(folder, "x.log")]: "10\n2\none\nnow\n" });
  });

  it("keeps apart two members that log the same lines", async () => {
    const folder = await folderOf({ "a/x.log": LINE, "b/x.log": LINE, "b/x.log.1": "old\n" });
    const sink = await follow(folder);
    expect(Object.values(sink.logs)).toEqual([LINE, `old\n${LINE}`]);
  });

  it("waits for files and folders that appear later, and says so", async () => {
    const root = await folderOf({});
    const file = join(root, "x.log");
    const folder = join(root, "logs");
    const sink = await follow(file, folder);
    expect(sink.notes).toEqual(
      [file, folder].map((path) => `${path} does not exist yet. Waiting for it.`),
    );
    fs.writeFileSync(file, "x\n");
    fs.mkdirSync(join(folder, "a"), { recursive: true });
    fs.writeFileSync(join(folder, "a/messages"), LINE.slice(0, 3));
    await sink.holds({ [file]: "x\n" });
    fs.appendFileSync(join(folder, "a/messages"), LINE.slice(3));
    await sink.holds({ [file]: "x\n", [join(folder, "a/messages")]: LINE });
  });

  it("follows links through the rotation of their files, and reads no file twice", async (test) => {
    needsSymlinks(test);
    const root = await folderOf({ "pods/.keep": "", "containers/.keep": "" });
    const log = new LogWriter(join(root, "pods/0.log"));
    const link = join(root, "containers/etcd.log");
    fs.symlinkSync(log.path, link);
    fs.symlinkSync(root, join(root, "containers/loop"));
    log.write();
    const sink = await follow(root);
    for (let round = 0; round < 3; round += 1) {
      log.write();
      log.rotate();
      log.write();
      await sink.holds({ [link]: log.text });
    }
  });

  it("skips what is no log in a folder, in one sentence", async () => {
    const folder = await folderOf({
      "meta/logs/pfsd.log": LINE,
      "meta/uuid": "6f1c",
      "contents/1": "Dear diary\n",
      "contents/2": "{}\n",
    });

    fs.writeFileSync(join(folder, "000003.log"), DATABASE);
    const sink = await follow(folder);
    expect(sink.logs).toEqual({ [join(folder, "meta/logs/pfsd.log")]: LINE });

    expect(sink.notes).toEqual([
      `Skipped in ${folder}, not recognised as logs: ` +
        `000003.log, ${join("contents", "1")}, ${join("contents", "2")} and 1 more.`,
    ]);
  });

  it("names what it can't read, with the cause, and follows the rest", async (test) => {
    needsSymlinks(test);
    const folder = await folderOf({ "x.log": LINE });
    const at = (name: string): string => join(folder, name);

    fs.writeFileSync(
      at("x.log.1.gz"),
      Buffer.concat([gzipSync("a").subarray(0, 10), Buffer.alloc(9, 255)]),
    );

    fs.writeFileSync(at("raft.db"), DATABASE);
    fs.symlinkSync(at("loop"), at("loop"));
    const sink = await follow(at("loop"), at("raft.db"), at("x.log"));
    expect(sink.logs).toEqual({ [at("x.log")]: LINE });

    expect(sink.notes).toEqual([
      `Can't read ${at("loop")}: too many symbolic links encountered.`,
      `Can't read ${at("raft.db")}: not a text file.`,
      `Can't read ${at("x.log.1.gz")}: corrupt gzip data.`,
    ]);
  });

  it.each([
    ["UTF-8 with a mark", (text: string) => Buffer.from(`\u{feff}${text}`)],
    ["UTF-16 with a mark", (text: string) => Buffer.from(`\u{feff}${text}`, "utf16le")],
  ])("decodes %s, and joins what is cut within a character", async (_name, encode) => {
    const path = join(await folderOf({}), "x.log");
    const bytes = encode("first line\r\nsecond 😀\r\n");
    const cut = encode("first line\r\nsecond 😀").length - 1;
    fs.writeFileSync(path, bytes.subarray(0, cut));
    const sink = await follow(join(path, ".."));
    expect(sink.logs[path]).toBe("first line\n");
    fs.appendFileSync(path, bytes.subarray(cut));
    await sink.holds({ [path]: "first line\nsecond 😀\n" });
  });

  it("names an encoding that it can't read", async () => {
    const folder = await folderOf({ "x.log": LINE });
    const path = join(folder, "y.log");
    fs.writeFileSync(path, Buffer.from(LINE, "utf16le"));
    const { notes } = await follow(folder);
    expect(notes).toEqual([`Can't read ${path}: it is in UTF-16 without a byte order mark.`]);
  });

  it("reads large files in blocks, compressed ones too", async () => {
    const log = new LogWriter(join(await folderOf({}), "x.log"));
    log.write(30_000);
    log.rotate();
    log.compress();
    log.write(30_000);
    const sink = new RecordingSink();
    let longest = 0;
    sink.onAdd = (lines) => {
      longest = Math.max(longest, lines.length);
    };
    await sink.follow((say) => followFiles([{ path: log.path }], say));
    expect(sink.logs[log.path] === log.text).toBe(true);
    expect(longest).toBeLessThan(BLOCK_BYTES + 100);
  });

  it("refuses a folder with too many files, by name", async () => {
    const folder = await folderOf({});
    for (let count = 0; count <= ENTRIES_LIMIT; count += 1) {
      fs.writeFileSync(join(folder, `${count}`), "");
    }

    expect(await new RecordingSink().follow((say) => followFiles([{ path: folder }], say))).toEqual(
      {
        ok: false,
        error: `${folder} has more than 5000 files. Name the logs in it.`,
      },
    );
  });

  it("says which log is the first beyond the limit", async () => {
    const folder = await folderOf({});
    for (let count = 1_000; count < 1_002 + LOGS_LIMIT; count += 1) {
      fs.writeFileSync(join(folder, `${count}.log`), LINE);
    }
    const sink = await follow(folder);
    expect(Object.keys(sink.logs)).toHaveLength(LOGS_LIMIT);
    expect(sink.notes).toEqual([
      `Reached the limit of 500 logs: skipping ${join(folder, "1500.log")} and later ones.`,
    ]);
  });
});
