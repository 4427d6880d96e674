/** An exporter that refuses the page can be reached through the command that serves the page. */
import { expect, it } from "vitest";
import { FakeEnvironment, FakeSocket } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import { LOOPBACK, retryDelay } from "#tests/support/app/live-fixture.ts";
import type { PageAccess } from "#viewer/core/relay/index.ts";
import type { StreamProxy } from "./environment.ts";
import { liveSource } from "./live.ts";

const COMMAND = "ws://127.0.0.1:10101/";

class ServedPage extends FakeEnvironment {
  /** What the command finds when it tests the exporter. */
  access: PageAccess = "through";

  findProxy(): StreamProxy {
    return {
      ask: (answer) => this.timer(1, () => answer(this.access)),
      open: (handlers) => {
        const socket = new FakeSocket(COMMAND, handlers);
        this.sockets.push(socket);
        return () => socket.drop();
      },
    };
  }

  /** Breaks the newest socket, and lets the command and the probes answer. */
  breakSocket(): void {
    this.socket.close();
    this.pass(10);
  }
}

function openPage() {
  const page = new ServedPage();
  const sink = createFakeSink();
  const source = liveSource(LOOPBACK, page).open(sink);
  page.pass(0);
  return { page, sink, source };
}

function connectThrough() {
  const opened = openPage();
  opened.page.breakSocket();
  opened.page.socket.accept();
  opened.page.socket.send("frame");
  return opened;
}

it("goes through the command without reporting a failure", () => {
  const { page, sink } = connectThrough();
  expect(page.alive).toMatchObject([{ url: COMMAND }]);
  expect(sink.statuses).toMatchObject([{ type: "connecting" }, { type: "open" }]);
  expect(sink.frames).toMatchObject([{ wire: "frame" }]);
});

it("reports a refusal if the command can't reach the exporter either", () => {
  const { page, sink } = openPage();
  page.access = "none";
  page.breakSocket();
  expect(page.sockets).toHaveLength(1);
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "refused" });
});

it("ends the attempt if the way through the command fails too", () => {
  const { page, sink } = openPage();
  page.breakSocket();
  page.breakSocket();
  expect(page.sockets).toMatchObject([{ url: LOOPBACK }, { url: COMMAND }]);
  expect(sink.lastStatus?.type).toBe("offline");
});

it("opens nothing if the user leaves before the command answers", () => {
  const { page, source } = openPage();
  page.socket.close();
  source.close();
  page.pass(60_000);
  expect(page.sockets).toHaveLength(1);
});

it("reconnects the same way, until the exporter accepts the page", () => {
  const { page, sink } = connectThrough();
  page.breakSocket();
  page.pass(retryDelay(sink));
  expect(page.alive).toMatchObject([{ url: COMMAND }]);
  page.access = "direct";
  page.breakSocket();
  page.pass(3_000);
  expect(page.alive).toMatchObject([{ url: LOOPBACK }]);
});

it("notices the restart of an exporter that said goodbye and answers no HTTP", () => {
  const { page, sink } = connectThrough();
  page.pass(60_000);
  page.access = "none";
  page.socket.close(1_000, "done");
  page.pass(10_000);
  expect(sink.lastStatus?.type).toBe("ended");
  expect(page.sockets).toHaveLength(2);
  page.access = "through";
  page.pass(60_000);
  expect(page.sockets[2]?.url).toBe(COMMAND);
});
