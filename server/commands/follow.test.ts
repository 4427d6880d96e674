/** The command lines that follow logs. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runCommand, startCommand } from "../../tests/support/server/run-command.ts";
import { folderOf } from "../../tests/support/server/temporary.ts";

const PORTS = ["--port", "0", "--export-port", "0"];

describe("raftglass --follow", () => {
  it.each(["--follow PATH", "PATH -f", "show -f PATH", "show PATH --follow", "later -f PATH"])(
    "is understood as: %s",
    async (line) => {
      const folder = await folderOf({ "index.html": "<head></head>" });
      const path = join(folder, "x.log");
      const words = line.split(" ").map((word) => (word === "PATH" ? path : word));
      const running = startCommand([...words, ...PORTS], folder);
      await running.firstOutput;
      await expect.poll(() => running.err).toContain(`${path} does not exist yet. Waiting for it.`);
      running.stop();
      expect(await running.code).toBe(0);
    },
  );

  it.each([
    ["--follow", "Name what to follow"],
    ["--follow -", "Leave out --follow"],
    ["--follow 127.0.0.1:10100", "127.0.0.1:10100 is an address"],
    ["--follow ws://127.0.0.1", "is an address"],
    ["--follow 127.0.0.1:", "has no path"],
    ["--kubectl app=etcd x.log", "files or --kubectl, not both"],
    ["--kubectl=", "It can't be empty"],
    ["-n db", "--namespace needs --kubectl"],
    ["history x.log --context test", "--context needs --kubectl"],
    ["history", "Name logs, a recording, an exporter, or --kubectl SELECTOR"],
  ])("refuses: %s", async (line, sentence) => {
    const { code, err } = await runCommand(line.split(" "));
    expect([code, err]).toEqual([2, expect.stringContaining(sentence)]);
  });
});
