/** What the commands make for others has no text that they didn't understand. Their own files do. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fakeExporter } from "../support/server/fake-exporter.ts";
import { runCommand, startCommand, unwrapped } from "../support/server/run-command.ts";
import { folderOf } from "../support/server/temporary.ts";
import { LOG_WITH_SECRETS, WRITES_WITH_SECRETS } from "../support/core/unknown-secrets.ts";

const HAS_MODES = process.platform !== "win32";

async function fileWith(text: string, name = "input"): Promise<string> {
  return join(await folderOf({ [name]: text }), name);
}

async function written(command: string, input: string, ...flags: string[]) {
  const path = join(await folderOf({}), "out.ndjson");
  const { err } = await runCommand([command, input, "--output", path, ...flags]);
  return { path, err, text: await readFile(path, "utf8") };
}

async function modeOf(path: string): Promise<number> {
  return (await stat(path)).mode & 0o777;
}

/** Records the frames with `raftglass record`, into `path` if that is given. */
async function recorded(frames: readonly string[], path?: string): Promise<string> {
  const file = path ?? join(await folderOf({}), "run.ndjson");
  const exporter = await fakeExporter({ greeting: frames });
  const running = startCommand(["record", exporter.url, "--output", file, "--force"]);
  await exporter.connected();
  exporter.close(1000, "over");
  expect(await running.code).toBe(0);
  return file;
}

describe.each(["history", "status"])("%s of logs", (command) => {
  it("reports the diagnosis and where to read, but no line", async () => {
    const { out } = await runCommand([
      command,
      await fileWith(LOG_WITH_SECRETS, "consul.log"),
      "--markdown",
    ]);
    expect(out).not.toContain("FAKE");
    expect(unwrapped(out)).toMatch(/no leader.*consul\.log:6.* \(warning, text left out\)/s);
  });

  it("quotes the lines in the terminal, and with --verbatim", async () => {
    const log = await fileWith(LOG_WITH_SECRETS);
    for (const flags of [[], ["--markdown", "--verbatim"]]) {
      expect((await runCommand([command, log, ...flags])).out).toContain("Check is now critical");
    }
  });

  it("writes a recording with each warning's place, level and count", async () => {
    const log = await fileWith(LOG_WITH_SECRETS, "consul.log");
    const { text } = await written(command, log);
    expect(text).not.toContain("FAKE");
    expect(text.replaceAll("\\", "")).toContain(
      '{"file":"consul.log","line":6,"text":"(warning, text left out)","level":"warning","count":1}',
    );
    expect((await written(command, log, "--verbatim")).text).toContain("FAKE-curl");
  });

  it.each([
    ["a crash", `${LOG_WITH_SECRETS}panic: bad "FAKE". FAKE\n`, /crashed/],
    [
      "an unread line",
      `${LOG_WITH_SECRETS}2026-01-05T10:00:40.000Z [INFO] raft: 8e9e05c52164694d became leader at FAKE\n`,
      /could not be read(?:: input:16\.| \(see)/,
    ],
    ["no line about Raft", "2026-01-05T10:00:00Z [ERROR] no FAKE today\n", /input:1/],
    ["a broken recording", '{"format":"raftglass-recording","version":1}\nFAKE\n', /^$|Line 2/],
  ])("quotes nothing of %s", async (_, text, kept) => {
    const input = await fileWith(text);
    const own = await runCommand(["history", input]);
    expect(own.out + own.err).toContain("FAKE");

    const { out, code } = await runCommand([command, input, "--markdown"]);
    expect(out).not.toContain("FAKE");
    expect(unwrapped(out).replaceAll("`", "")).toMatch(kept);
    expect(code).toBe((await runCommand([command, input])).code);
  });
});

describe("a stream", () => {
  it("is recorded with its texts, and shared without them", async () => {
    const own = await recorded(WRITES_WITH_SECRETS);
    expect(await readFile(own, "utf8")).toMatch(/FAKE-details.*FAKE-payload/s);

    const { text } = await written("history", own);
    expect(text).not.toContain("FAKE");
    expect(text).toMatch(/write-request ….*append-entries/s);
    expect((await written("history", own, "--verbatim")).text).toBe(await readFile(own, "utf8"));
  });

  it("is shared without the values in its kinds and states, and the sender is told", async () => {
    const more = [
      { type: "event", data: { source: "birch", target: "ash", details: "auth FAKE" } },
      { type: "event", data: { source: "birch", target: "ash", details: "lease-renewal" } },
      {
        type: "nodechange",
        data: { action: "update", node: { uuid: "cedar", state: "inactive|FAKE refused" } },
      },
    ];
    const own = await recorded([
      ...WRITES_WITH_SECRETS,
      ...more.map((each) => JSON.stringify(each)),
    ]);

    const { text, err } = await written("history", own);
    expect(text).not.toContain("FAKE");
    expect(text).toMatch(/auth α.*lease-renewal.*inactive\|α… refused/s);
    expect(unwrapped(err)).toMatch(
      /in "FAKE refused" and "auth FAKE"\. .* hyphenated .* --verbatim/,
    );
    expect((await written("history", own, "--verbatim")).err).not.toContain("placeholders");
    expect((await runCommand(["history", own, "--markdown"])).out).not.toContain("FAKE");
  });

  it("is shared without them by status, while it runs", async () => {
    const { url } = await fakeExporter({ greeting: WRITES_WITH_SECRETS });
    const { text } = await written("status", url, "--for", "0.2");
    expect(text).not.toContain("FAKE");
    expect(text).toContain("write-request …");
  });

  it.runIf(HAS_MODES)("is kept from other accounts while it has its texts", async () => {
    const own = await recorded(WRITES_WITH_SECRETS);
    const overwritten = await recorded(WRITES_WITH_SECRETS, await fileWith("old"));
    const verbatim = await written("history", own, "--verbatim");
    const modes = await Promise.all([own, overwritten, verbatim.path].map(modeOf));
    expect(modes).toEqual([0o600, 0o600, 0o600]);
  });
});

describe("check", () => {
  const applied = (command: unknown, index: number) => ({ node: `S${index}`, applied: 1, command });
  const printed = (commands: readonly unknown[]): Promise<string> => {
    const lines = [{ members: ["S0", "S1", "S2"] }, { node: "S0", role: "leader", term: 1 }];
    return fileWith(
      [...lines, ...commands.map(applied)].map((line) => `${JSON.stringify(line)}\n`).join(""),
    );
  };
  const codeOf = async (path: string): Promise<number> => (await runCommand(["check", path])).code;

  it.each([
    [["put token=1", "put token=171"], 4],
    [["put token=1", "put token=1"], 0],
    [["put token=1", "put x"], 4],
    [[{ op: "a" }, { op: "b" }], 4],
    [[101, "101"], 4],
    [[101, 101], 0],
  ])("gives the same verdict on %j and on each copy", async (commands, code) => {
    const source = await printed(commands);
    const masked = await written("history", source, "--verbatim");
    const shared = await written("history", source);
    const twice = [await written("history", masked.path), await written("history", shared.path)];

    const paths = [source, ...[masked, shared, ...twice].map(({ path }) => path)];
    expect(await Promise.all(paths.map(codeOf))).toEqual(paths.map(() => code));
    expect([shared, ...twice].map(({ text }) => text).join()).not.toMatch(/put|op\\/);
  });

  const hashed = (hash: string, key: string, masked?: string) => ({
    masked,
    hash: hash.repeat(16),
    hashedBy: key.repeat(8),
  });

  it.each([
    ["two keys", [hashed("1", "a"), hashed("2", "b")], 0],
    ["two keys of masked commands", [hashed("1", "a", "***"), hashed("2", "b", "***")], 0],
    ["a hash and a text", [hashed("1", "a"), "put x"], 0],
    ["one key after another", [hashed("1", "a"), hashed("2", "b"), hashed("3", "b")], 4],
    ["the one-byte hashes of older recordings", [7, 8].map((hash) => ({ masked: "***", hash })), 4],
  ])("compares only what has the same key: %s", async (_, commands, code) => {
    const source = await printed(commands);
    const copy = await written("history", source);
    expect([await codeOf(source), await codeOf(copy.path)]).toEqual([code, code]);
  });
});
