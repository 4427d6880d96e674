import { describe, expect, test } from "vitest";
import { CONTRACT, type SourceFixture } from "#tests/support/app/source-contract.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { liveSource } from "#viewer/app/socket/live.ts";

const STAGES: Record<string, () => SourceFixture> = {
  live() {
    const environment = new FakeEnvironment();
    return {
      environment,
      source: liveSource("ws://127.0.0.1:10100/", environment),
      sendFrames() {
        environment.pass(1);
        for (const socket of environment.alive) {
          socket.accept();
          socket.send("{}");
          environment.pass(10);
          socket.send("[]");
        }
      },
    };
  },
};

describe.each(Object.entries(STAGES))("a source that is %s", (_, stage) => {
  test.each(CONTRACT)("$sentence", ({ check }) => {
    // The promise itself asserts, and throws what it found.
    expect(() => check(stage())).not.toThrow();
  });
});
