import { describe, expect, test } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import {
  LOOPBACK,
  REMOTE,
  backoffDelays,
  connectLiveSource,
  openLiveSource,
  retryDelay,
} from "#tests/support/app/live-fixture.ts";
import { liveSource } from "./live.ts";

describe("connecting", () => {
  test("it connects, and emits frames and refusals with their instants", () => {
    const { environment, sink } = openLiveSource();
    expect(environment.socket.url).toBe(LOOPBACK);
    environment.pass(30);
    environment.socket.accept();
    environment.pass(12);
    environment.socket.send("{}");
    environment.socket.sendBytes(0x00, 0xff);

    expect(sink.statuses).toEqual([
      { type: "connecting", at: 0, attempt: 1 },
      { type: "open", at: 30 },
    ]);

    expect(sink.frames).toEqual([{ at: 42, wire: "{}" }]);
    expect(sink.refusals).toMatchObject([{ reason: "not-text", excerpt: "00 ff" }]);
  });

  test("after 10 s without an answer the attempt is given up", () => {
    const { environment, sink } = openLiveSource();
    environment.pass(10_000);
    expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "timeout", attempt: 1 });
    expect(environment.alive).toHaveLength(0);
  });

  test("an address without an answer is reported as refused, and tried again", () => {
    const { environment, sink } = openLiveSource();
    environment.socket.close();
    expect(sink.lastStatus?.type).toBe("connecting");
    environment.pass(5);
    expect(sink.lastStatus).toMatchObject({ reason: "refused", attempt: 1 });
    const delay = retryDelay(sink);
    expect([delay]).toEqual(backoffDelays(1));
    environment.pass(delay);
    expect(sink.lastStatus).toEqual({ type: "connecting", at: 5 + delay, attempt: 2 });
    expect(environment.alive).toHaveLength(1);
  });

  test("an address where something else answers is reported as such", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { answersHttp: true });
    environment.socket.close();
    environment.pass(5);
    environment.socket.close();
    environment.pass(5);
    expect(environment.probes).toEqual([LOOPBACK, LOOPBACK]);
    expect(sink.lastStatus).toMatchObject({ reason: "no-websocket", attempt: 1 });
  });

  test("an exporter that started just after an attempt is reached at once", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { answersHttp: true });
    environment.socket.close();
    environment.pass(5);
    environment.socket.accept();
    expect(sink.statuses.map(({ type }) => type)).toEqual(["connecting", "open"]);
  });

  test("a page that is a file learns why it is refused", () => {
    const page = { protocol: "file:", hostname: "" };
    const { environment, sink } = openLiveSource(LOOPBACK, { answersHttp: true, page });
    environment.socket.close();
    environment.pass(5);
    expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "file-page" });
  });

  test("a browser that never answers why does not hold up the next attempt", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { neverAnswers: true });
    environment.socket.close();
    environment.pass(4_000);
    expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "refused" });
  });

  test("without a network it says so, and tries at once when there is one", () => {
    const { environment, sink } = openLiveSource(REMOTE, { online: false });
    environment.socket.close();
    expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "no-network" });
    environment.connectNetwork(true);
    expect(sink.lastStatus).toMatchObject({ type: "connecting", attempt: 1 });
  });

  test("this machine is reached without a network too", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { online: false });
    environment.socket.close();
    environment.pass(5);
    expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "refused" });
  });
});

describe("a hidden page", () => {
  test("does not connect until someone looks", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { hidden: true });
    environment.pass(60_000);
    expect(sink.statuses).toEqual([{ type: "offline", at: 0, reason: "hidden", attempt: 1 }]);
    environment.show(true);
    expect(sink.lastStatus).toEqual({ type: "connecting", at: 60_000, attempt: 1 });
  });

  test("stops trying, says so, and tries at once when someone looks", () => {
    const { environment, sink } = openLiveSource();
    environment.socket.close();
    environment.pass(5);
    environment.show(false);
    expect(sink.lastStatus).toEqual({ type: "offline", at: 5, reason: "refused", attempt: 1 });
    environment.pass(60_000);
    environment.connectNetwork(false);
    environment.connectNetwork(true);
    expect(environment.sockets).toHaveLength(1);
    environment.show(true);
    expect(sink.lastStatus).toMatchObject({ type: "connecting", attempt: 2 });
  });

  test("connects again if it may not rest", () => {
    const { environment, sink } = openLiveSource(LOOPBACK, { mayRest: false });
    environment.socket.accept();
    environment.pass(60_000);
    environment.show(false);
    environment.socket.close();
    environment.pass(retryDelay(sink));
    expect(environment.sockets).toHaveLength(2);
    environment.socket.close();
    environment.pass(5);
    environment.show(true);
    environment.show(false);
    environment.pass(20_000);
    environment.socket.accept();
    expect(sink.lastStatus?.type).toBe("open");
  });

  test("keeps an open connection", () => {
    const { environment, sink } = connectLiveSource();
    environment.show(false);
    environment.pass(600_000);
    environment.socket.send("{}");
    expect(sink.frames).toHaveLength(1);
    expect(environment.sockets).toHaveLength(1);
  });
});

describe("a network that went away and came back", () => {
  test("replaces the connection of a hidden page only when someone looks", () => {
    const { environment, sink } = connectLiveSource(REMOTE);
    environment.show(false);
    environment.connectNetwork(false);
    environment.pass(10);
    environment.connectNetwork(true);
    expect(sink.lastStatus?.type).toBe("open");
    expect(environment.alive).toHaveLength(1);
    environment.show(true);
    expect(sink.lastStatus?.type).toBe("connecting");
    expect(environment.sockets).toHaveLength(2);
  });

  test("replaces a connection that has received nothing since", () => {
    const { environment, sink } = connectLiveSource(REMOTE);
    environment.socket.send("{}");
    environment.pass(10);
    environment.connectNetwork(false);
    environment.connectNetwork(true);
    expect(sink.lastStatus).toMatchObject({ type: "connecting", attempt: 1 });
    expect(environment.alive).toHaveLength(1);
  });

  test("keeps a connection that lived through it, and one to this machine", () => {
    const remote = connectLiveSource(REMOTE);
    remote.environment.connectNetwork(false);
    remote.environment.pass(10);
    remote.environment.socket.send("{}");
    remote.environment.connectNetwork(true);
    expect(remote.environment.sockets).toHaveLength(1);
    expect(remote.sink.statuses).toHaveLength(2);

    const near = connectLiveSource(LOOPBACK);
    near.environment.connectNetwork(false);
    near.environment.connectNetwork(true);
    expect(near.environment.sockets).toHaveLength(1);
  });
});

describe("asked to try now", () => {
  test("it does not wait, and starts the back-off anew", () => {
    const { environment, sink, open } = openLiveSource();
    environment.socket.close();
    environment.pass(5);
    open.retry();
    open.retry();
    expect(sink.lastStatus).toEqual({ type: "connecting", at: 5, attempt: 1 });
    expect(environment.alive).toHaveLength(1);
  });

  test("it replaces a connection gone quiet, which takes the stream back", () => {
    const { environment, sink, open } = connectLiveSource();
    environment.socket.send("{}");
    open.retry();
    expect(environment.sockets).toHaveLength(1);
    environment.pass(20_000);
    open.retry();
    expect(environment.sockets).toHaveLength(2);
    expect(environment.alive).toHaveLength(1);
    expect(sink.lastStatus?.type).toBe("connecting");
  });
});

test("closed while it connects, it leaves nothing behind", () => {
  const { environment, sink, open } = openLiveSource();
  const count = sink.statuses.length;
  open.close();
  expect(environment.alive).toHaveLength(0);
  expect(environment.timers.size).toBe(0);
  environment.pass(60_000);
  expect(sink.statuses).toHaveLength(count);
});

test("closed by a sink on a failure, it does not try again", () => {
  const environment = new FakeEnvironment();
  const open = liveSource(LOOPBACK, environment).open({
    ...createFakeSink(),
    onStatus(status) {
      if (status.type === "offline") open.close();
    },
  });

  environment.pass(0);
  environment.socket.close();
  environment.pass(5);
  expect(environment.timers.size).toBe(0);
  environment.pass(60_000);
  expect(environment.sockets).toHaveLength(1);
});

test("asked to retry by a sink on a failure, it opens one socket and no more", () => {
  const environment = new FakeEnvironment();
  const sink = createFakeSink();

  const open = liveSource(LOOPBACK, environment).open({
    ...sink,
    onStatus(status) {
      sink.onStatus(status);
      if (status.type === "offline" && environment.sockets.length === 1) open.retry();
    },
  });

  environment.pass(0);
  environment.socket.close();
  environment.pass(2_000);
  expect(environment.sockets).toHaveLength(2);
  expect(environment.alive).toHaveLength(1);
  expect(sink.lastStatus?.type).toBe("connecting");
});
