/** The live source against servers that refuse our query, answer no HTTP, or restart. */
import { describe, expect, test } from "vitest";
import { FakeEnvironment, type FakeSocket } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import { LOOPBACK } from "#tests/support/app/live-fixture.ts";
import { withPast } from "#viewer/core/relay/index.ts";
import type { RelayMemory, SocketHandlers } from "#viewer/app/socket/environment.ts";
import { liveSource } from "#viewer/app/socket/live.ts";
import type { Close } from "#viewer/app/socket/connection.ts";

type Serve = (socket: FakeSocket) => void;

const greet: Serve = (socket) => {
  socket.accept();
  socket.send('{"type":"state","data":{"nodes":[]}}');
};
const drop: Serve = (socket) => socket.close();
const closeWith =
  (code: number): Serve =>
  (socket) => {
    socket.accept();
    socket.close(code, "go away");
  };

class ServedEnvironment extends FakeEnvironment {
  serve = greet;

  override openSocket(url: string, handlers: SocketHandlers, memory?: RelayMemory): Close {
    const close = super.openSocket(memory?.asksPast ? withPast(url) : url, handlers);
    const { socket } = this;
    this.timer(1, () => this.serve(socket));
    return close;
  }
}

function watch(serve: Serve, answersHttp: boolean) {
  const environment = Object.assign(new ServedEnvironment(), { serve, answersHttp });
  const sink = createFakeSink();
  const source = liveSource(LOOPBACK, environment, { asksPast: true }).open(sink);
  environment.pass(6_000);
  const openings = (): number => sink.statuses.filter(({ type }) => type === "open").length;
  return { environment, sink, source, openings };
}

test.each<[string, Serve, boolean]>([
  ["drops the socket", drop, true],
  ["drops the socket, and answers no HTTP", drop, false],
  ["closes with 1008", closeWith(1008), false],
  ["closes with 1000", closeWith(1000), false],
  ["accepts, and says nothing", (socket) => socket.accept(), false],
  ["never answers", () => {}, true],
])("the query is dropped if the server %s", (_, refuse, answersHttp) => {
  const serve: Serve = (socket) => (socket.url === LOOPBACK ? greet(socket) : refuse(socket));
  const { environment, sink, openings } = watch(serve, answersHttp);
  expect([sink.frames.length, openings()]).toEqual([1, 1]);
  environment.socket.close();
  environment.pass(30_000);
  expect([sink.frames.length, openings()]).toEqual([2, 2]);
  expect(environment.mostSocketsAtOnce).toBe(1);
});

test("an exporter that took the query keeps getting it while it is down", () => {
  const { environment } = watch(greet, false);
  environment.serve = drop;
  environment.socket.close();
  environment.pass(300_000);
  expect(new Set(environment.sockets.map(({ url }) => url))).toEqual(new Set([withPast(LOOPBACK)]));
});

test("a server that accepts and closes again and again is one outage", () => {
  const { environment, sink, openings } = watch(closeWith(1008), true);
  environment.pass(60_000);
  expect(openings()).toBe(1);
  expect(sink.lastStatus).toMatchObject({ reason: "closed", code: 1008, closeText: "go away" });
  environment.serve = (socket) => socket.accept();
  environment.pass(60_000);
  expect(sink.lastStatus?.type).toBe("open");
});

describe.each([true, false])("after a goodbye of a server that answers HTTP: %s", (answersHttp) => {
  test("nothing is replayed while it listens", () => {
    const { environment, sink, source } = watch(greet, answersHttp);
    environment.socket.close(1000, "done");
    environment.pass(600_000);
    expect([sink.frames.length, sink.lastStatus?.type]).toEqual([1, "ended"]);
    source.close();
    expect(environment.timers.size).toBe(0);
  });

  test.each([300, 2_000, 3_600_000])("the page goes on after an absence of %i ms", (awayMs) => {
    const { environment, sink } = watch(greet, false);
    environment.socket.close(1000, "server shutting down");
    environment.serve = drop;
    environment.pass(awayMs);
    expect(sink.lastStatus?.type).toBe("ended");
    Object.assign(environment, { serve: greet, answersHttp }).pass(20_000);
    expect([sink.frames.length, sink.lastStatus?.type]).toEqual([2, "open"]);
  });
});

test("a hidden page notices the restart, and connects when it is shown", () => {
  const { environment, sink } = watch(greet, false);
  environment.show(false);
  environment.socket.close(1000, "server shutting down");
  environment.pass(2_000);
  environment.answersHttp = true;
  environment.pass(60_000);
  environment.show(true);
  environment.pass(10);
  expect([sink.frames.length, environment.attemptsWhileHidden]).toEqual([2, 0]);
});
