/** What names mean: those of rotated files, and those on the command line. */
import { describe, expect, it, onTestFinished } from "vitest";
import { folderOf } from "#tests/support/server/temporary.ts";
import { followTargetOf } from "./follow-files.ts";
import { logsAmong } from "#diagnosis/core/logs/index.ts";

describe("the files of one log", () => {
  it.each([
    ["x.log", "x.log.10.gz x.log.2 x.log.2.gz x.log.1 x.log"],
    ["x.log", "x.log-20251231.gz x.log-20260101 x.log"],
    ["0.log", "0.log.20260101-090000.gz 0.log.20260101-100000 0.log.20260101-100000.tmp 0.log"],
    ["etcd.log", "etcd-2026-01-01T09-00-00.000.log.gz etcd-2026-01-01T10-00-00.000.log etcd.log"],
    ["consul.log", "consul-1769860800000000000.log consul-1769860900000000000.log"],
    ["messages", "messages.2.gz messages.1 messages"],
  ])("%s: %s", (log, names) => {
    expect([...logsAmong(names.split(" ").toReversed())]).toEqual([[log, names.split(" ")]]);
  });

  it("are not those of numbered members", () => {
    const names = ["node.1", "node.2", "10.0.0.1", "10.0.0.2", "n.1.log", "n.2.log", "n-2379.log"];
    expect(logsAmong(names).size).toBe(names.length);
  });
});

describe("what is followed", () => {
  it.each([
    ["host-1:~/x.log", "host-1", "~/x.log"],
    ["me@10.0.0.1:/var/log/a:b", "me@10.0.0.1", "/var/log/a:b"],
    ["[::1]:x.log", "[::1]", "x.log"],
    ["ab:-x $(y)", "ab", "-x $(y)"],
  ])("%s is on a host", (word, host, path) => {
    expect(followTargetOf(word)).toEqual({ ok: true, value: { host, path } });
  });

  it.each(["x.log", "./a:b", String.raw`C:\logs\x.log`, "-oProxyCommand=x:y", "$(x):y", "a b:c"])(
    "%s is a local path",
    (path) => expect(followTargetOf(path)).toEqual({ ok: true, value: { path } }),
  );

  it("is local if such a file exists", async ({ skip }) => {
    skip(process.platform === "win32", "Windows allows no colon in the name of a file");
    const path = "a:b.log";
    const before = process.cwd();
    process.chdir(await folderOf({ [path]: "" }));
    onTestFinished(() => process.chdir(before));
    expect(followTargetOf(path)).toEqual({ ok: true, value: { path } });
  });
});
