/** What a viewer sees of `raftglass pfsd` with the quirks of pfsd's own exporter. */
import { describe, expect, it } from "vitest";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { addressIn, startCommand } from "#tests/support/server/run-command.ts";
import { type TestViewer, tryToWatch, watch } from "#tests/support/server/test-viewer.ts";
import { takeOverSystemClock } from "#tests/support/server/manual-clock.ts";

async function startPfsd(...options: readonly string[]): Promise<string> {
  takeOverSystemClock().run();
  const running = startCommand(["pfsd", "-enable-export", "-export-port", "0", ...options]);
  return addressIn(await running.firstOutput, "ws");
}

function messagesOf({ texts }: TestViewer): readonly Message[] {
  return texts.flatMap((text) => decode(text)).flatMap((read) => (read.ok ? [read.value] : []));
}

describe("raftglass pfsd", () => {
  it("sends no first state with -no-first-state", async () => {
    const viewer = await watch(await startPfsd("-no-first-state"));
    await viewer.received(1);
    expect(messagesOf(viewer).map(({ type }) => type)).not.toContain("state");
  });

  it("starts with a state without nodes with -empty-first-state", async () => {
    const url = await startPfsd("-empty-first-state", "-go-dialect");
    for (const viewer of [await watch(url), await watch(url)]) {
      await viewer.received(2);
      const [first, second] = messagesOf(viewer);
      expect(first).toMatchObject({ type: "state", nodes: [] });
      expect(second?.type).not.toBe("state");
    }
  });

  it("tells no node's state with -unknown-states", async () => {
    const viewer = await watch(await startPfsd("-unknown-states"));
    await viewer.received(1);
    const [first] = messagesOf(viewer);
    const states = first?.type === "state" ? first.nodes.map(({ state }) => state) : [];
    expect(states).toEqual(Array.from({ length: 5 }, () => "unknown"));
  });

  it("serves the newest viewer with -one-viewer, and no other when that leaves", async () => {
    const url = await startPfsd("-one-viewer");
    const first = await watch(url);
    await first.received(2);
    const second = await watch(url);

    // By then all that was sent to the first has arrived.
    await second.received(2);
    const before = first.texts.length;
    await second.received(second.texts.length + 2);
    second.socket.close();
    await second.closed;
    const third = await watch(url);
    await third.received(3);
    expect([first.texts.length, first.socket.readyState]).toEqual([before, first.socket.OPEN]);
  });

  it("sends nothing with -send-nothing, which the doctor does not call bad", async () => {
    const url = await startPfsd("-send-nothing", "-empty-first-state");
    // On the daemon's clock, longer than the first election takes.
    const doctor = startCommand(["doctor", url, "--wait", "0.5"]);
    expect(await doctor.code).toBe(0);
    expect(doctor.out).toContainEqual(
      expect.stringMatching(/^noted +first frame +Received nothing/),
    );
  });

  it.each([
    [["-close-normally"], { code: 1000, words: "" }],
    [[], { code: 1001, words: "the exporter was stopped" }],
  ])("with %j closes with %j", async (options, expected) => {
    const running = startCommand(["pfsd", "-enable-export", "-export-port", "0", ...options]);
    const viewer = await watch(addressIn(await running.firstOutput, "ws"));
    running.stop();
    expect(await viewer.closed).toEqual(expected);
  });

  it("refuses a client without an Origin with -require-origin", async () => {
    const url = await startPfsd("-require-origin");
    expect(await tryToWatch(url)).toMatchObject({ status: 403 });
    const viewer = await watch(url, { origin: "http://localhost" });
    await viewer.received(1);
  });

  it.each([
    [["-no-pong"], 0],
    [[], 1],
  ])("with %j answers %i pings", async (options, expected) => {
    const viewer = await watch(await startPfsd(...options));
    let pongs = 0;
    viewer.socket.on("pong", () => {
      pongs += 1;
    });
    viewer.socket.ping();
    // A later message has overtaken no pong.
    for (let round = 0; round < 3; round += 1) await viewer.received(viewer.texts.length + 1);
    expect(pongs).toBe(expected);
  });
});
