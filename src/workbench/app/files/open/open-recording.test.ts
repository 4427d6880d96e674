/** A recording in the page: what becomes of any that is opened. */
import { deflateRawSync, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { CAPTURE } from "#tests/support/core/index.ts";
import { startApp } from "#tests/support/app/app-fixture.ts";

describe("a recording", () => {
  it.each([
    ["[0,{}]\nnot a line\n[1,{}]\n", "1 line was skipped. Line 2 is no frame: “not a line”"],
    ["[0,{}]\nx\ny\n", "2 lines were skipped. Line 2 is no frame: “x”. Line 3 is no frame: “y”"],
    ["[0,{}]\n[1,{", "It is cut off in its last line; it plays up to there."],
  ])("tells which lines of %j were skipped", async (text, sentence) => {
    const { app, environment, state } = startApp({ visit: { servedExporter: undefined } });
    await app.actions.openRecording("a.ndjson", text);
    environment.pass(300);
    expect([state().session?.name.type, state().errorMessage]).toEqual([
      "recording",
      `a.ndjson: ${sentence}`,
    ]);
  });

  it("may be a gzipped file", async () => {
    const { app, environment, state } = startApp({ visit: { servedExporter: undefined } });
    await app.actions.openRecording("a.ndjson.gz", new Blob([gzipSync(CAPTURE)]));
    await expect
      .poll(() => {
        environment.pass(100);
        return [state().cluster.nodes.size, state().errorMessage];
      })
      .toEqual([5, undefined]);
  });

  it("that a link holds connects to nothing, even where the page has an exporter", async () => {
    const text = headerLine({ title: "one second" }) + '[0,"f","{}"]\n';
    const compressed = deflateRawSync(text).toString("base64url");
    const recording = `http://127.0.0.1:10101/?exporter=10.0.0.1#recording=${compressed}`;
    const { environment, state, addresses } = startApp({ recording });

    await expect
      .poll(() => state().session?.name)
      .toEqual({
        type: "recording",
        title: "one second",
      });

    environment.pass(60_000);
    expect([environment.sockets.length, environment.probes.length]).toEqual([0, 0]);

    // The link stays in the address, so that a reload shows the same.
    expect(addresses).toEqual([]);
  });

  it(
    "is remembered whole, from its first frame, however long it is",
    { tags: "long" },
    async () => {
      const SECONDS = 36_000;
      const write = createLineWriter();
      const lines = [headerLine({ title: "ten quiet hours" })];

      const nodeAt = (uuid: string, second: number) => ({
        uuid,
        commonName: uuid,
        state: uuid === (second < 600 ? "a" : "b") ? "leader" : "follower",
        raft: { term: second < 600 ? 3 : 4, commitIndex: second },
      });

      const uuids = ["a", "b", "c"];
      const first = { type: "state", nodes: uuids.map((uuid) => nodeAt(uuid, 0)) } as const;
      lines.push(write(instant(0), "f", encode(first)));

      for (let second = 1; second < SECONDS; second += 1) {
        for (const uuid of uuids) {
          const node = nodeAt(uuid, second);
          const message = encode({ type: "nodechange", action: "update", node });
          lines.push(write(instant(second * 1_000), "f", message));
        }
      }

      const { app, environment, state } = startApp({ visit: { servedExporter: undefined } });
      await app.actions.openRecording("a.ndjson", lines.join(""));
      environment.pass(300);
      expect([state().errorMessage, state().time?.from]).toEqual([undefined, 0]);

      for (const [second, leader] of [
        [599, "a"],
        [601, "b"],
        [20_000, "b"],
      ] as const) {
        app.actions.seek(instant(second * 1_000));
        expect(state().cluster.nodes.get(leader)).toMatchObject({
          role: "leader",
          raft: { commitIndex: second },
        });
      }
    },
  );
});
