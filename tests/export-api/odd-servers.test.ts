/** The page and the commands against one table of odd servers, on a simulated clock. */
import { expect, test } from "vitest";
import type { ConnectExporter } from "#server/exporter/exporter-client.ts";
import { ReconnectingClient } from "#server/exporter/reconnecting-client.ts";
import type { RelayMemory, SocketHandlers } from "#viewer/app/socket/environment.ts";
import { liveSource } from "#viewer/app/socket/live.ts";
import { withPast } from "#viewer/core/relay/index.ts";
import { FakeEnvironment } from "../support/app/fake-environment.ts";
import { createFakeSink } from "../support/app/fake-sink.ts";
import { LOOPBACK } from "../support/app/live-fixture.ts";
import { brokenEnd } from "../support/relay/simulated-exporter.ts";
import { createManualClock } from "../support/server/manual-clock.ts";
import {
  ODD_SERVERS,
  type OddServer,
  SECOND_STATE_MS,
  playServer,
} from "../support/server/odd-servers.ts";

const WATCHED_MS = 120_000;

interface Received {
  readonly at: number;
  readonly wire: string;
}

/** Says which URL brought the stream and when, in the table's words. */
function outcomeOf(frames: readonly Received[]): string {
  const found = frames.flatMap(({ at, wire }) => {
    const way = /way-(\w+)/.exec(wire)?.[1];
    return way === undefined ? [] : `${way} ${Math.round((at - SECOND_STATE_MS) / 500) / 2}`;
  });
  return found.join(", ") || "never";
}

function watchInPage(server: OddServer) {
  const play = playServer(server);
  class Browser extends FakeEnvironment {
    override openSocket(address: string, handlers: SocketHandlers, memory?: RelayMemory) {
      const close = super.openSocket(memory?.asksPast ? withPast(address) : address, handlers);
      const { socket } = this;

      play(socket.url, {
        accept: () => socket.accept(),
        refuse: () => socket.close(),
        send: (text) => socket.send(text),
        close: (code, reason) => socket.close(code, reason),
        after: (ms, call) => this.timer(ms, () => socket.state === "closed" || call()),
      });

      return close;
    }
  }

  const browser = Object.assign(new Browser(), { answersHttp: !server.answersNoHttp });
  const sink = createFakeSink();
  liveSource(LOOPBACK, browser, { asksPast: true }).open(sink);
  browser.pass(WATCHED_MS);
  const openings = sink.statuses.filter(({ type }) => type === "open").length;

  return { outcome: outcomeOf(sink.frames), openings, browser };
}

function watchInCommand(server: OddServer) {
  const play = playServer(server);
  const clock = createManualClock();
  const alive = new Set<object>();

  const connect: ConnectExporter = (url, handlers) => {
    alive.add(handlers);
    const end = (how: Parameters<typeof handlers.onClose>[0]): void => {
      if (alive.delete(handlers)) handlers.onClose(how);
    };

    play(url, {
      accept: () => handlers.onOpen(false),
      refuse: (how) => end({ ...brokenEnd(how, how === "403" ? 403 : undefined), hasHungUp: true }),
      send: (text) => alive.has(handlers) && handlers.onText(text),
      close: (code, reason) => end({ ...brokenEnd(reason), code, hasHungUp: true }),
      after: (ms, call) => clock.after(ms, () => alive.has(handlers) && call()),
    });

    return () => alive.delete(handlers);
  };

  const frames: Received[] = [];
  let openings = 0;

  const client = new ReconnectingClient(
    { url: LOOPBACK, asksPast: true, connect, clock, random: () => 0.5 },
    {
      onOpen() {
        openings += 1;
      },
      onText: (wire) => frames.push({ at: clock.now(), wire }),
      onBinary() {},
      onTooLong() {},
      onClose() {},
    },
  );

  clock.advance(WATCHED_MS);
  const sockets = alive.size;
  client.close();
  return { outcome: outcomeOf(frames), openings, sockets };
}

test.each(ODD_SERVERS)("the page, and a server that $name", (server) => {
  const { outcome, openings, browser } = watchInPage(server);
  expect({ outcome, openings }).toEqual({
    outcome: server.page,
    openings: Number(server.page !== "never"),
  });
  // Browsers queue a second handshake behind a pending one.
  expect(browser.mostSocketsAtOnce).toBe(1);
});

test.each(ODD_SERVERS)("the commands, and a server that $name", (server) => {
  expect(watchInCommand(server)).toMatchObject({
    outcome: server.commands,
    openings: 1,
    sockets: 1,
  });
});
