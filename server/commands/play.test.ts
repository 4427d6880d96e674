import { Readable } from "node:stream";
import { describe, expect, it } from "vitest";
import { startCommand } from "#tests/support/server/run-command.ts";

describe("raftglass play -", () => {
  it("plays what stdin brings", async () => {
    const input = Readable.from([Buffer.from('[0,{"a":1}]\n[20'), Buffer.from('0,{"a":2}]\n')]);
    const running = startCommand(["play", "-", "--export-port", "0"], undefined, { input });
    const line = await running.firstOutput;
    expect(line).toMatch(/^Raftglass plays stdin \(2 frames, 0\.2 s\) at ws:/);
    expect(running.err).toEqual(["Reading the recording from stdin until it ends."]);
    expect(await running.code).toBe(0);
  });

  it("is stopped while stdin brings nothing", async () => {
    const running = startCommand(["play", "-"], undefined, { input: new Readable({ read() {} }) });
    await running.firstError;
    running.stop();
    expect(await running.code).toBe(1);
    expect(running.err.at(-1)).toBe("Stopped while reading stdin.");
  });
});
