import { afterEach, describe, expect, it, vi } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";
import { stoppedServer } from "#tests/support/server/stopped-server.ts";

describe("record --bridge", () => {
  it("has the options of every bridge, and of a recording", async () => {
    const { out } = await runCommand(["record", "--help"]);
    for (const option of ["--bridge <kind>", "--every", "--queue", "--stream", "--output"]) {
      expect(out).toContain(option);
    }
  });

  it.each([
    ["--bridge nonsense", 2, "etcd, nats, rabbitmq"],
    ["--bridge etcd --queue orders", 2, "--queue is not for etcd"],
    ["--cacert ca.pem", 2, "--cacert needs --bridge"],
    ["ftp://a", 2, "A URL must begin with ws://"],
    ["--bridge=rabbitmq", 1, "Name a quorum queue of RabbitMQ with --queue."],
  ])("says what is wrong with %s", async (words, status, sentence) => {
    const { code, err } = await runCommand(["record", await stoppedServer(), ...words.split(" ")]);
    expect([code, err]).toEqual([status, expect.stringContaining(sentence)]);
  });

  it("says when no member answers, and leaves no file", async () => {
    const host = await stoppedServer();
    const { code, err, out } = await runCommand(["record", "--bridge", "etcd", `http://${host}`]);
    expect([code, out]).toEqual([1, ""]);
    expect(err).toMatch(new RegExp(`^Looking for the cluster\\.\\n.*${host}`));
  });

  describe("in the environment", () => {
    afterEach(() => vi.unstubAllEnvs());

    it("is taken from there", async () => {
      vi.stubEnv("RAFTGLASS_BRIDGE", "etcd");
      const { code, err } = await runCommand(["record", `http://${await stoppedServer()}`]);
      expect([code, err]).toEqual([1, expect.stringContaining("Looking for the cluster.")]);
    });
  });
});
