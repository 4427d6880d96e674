import { describe, expect, test } from "vitest";
import {
  RELAY_PROTOCOL,
  writeBookmark,
  writeFramesHeader,
  writeState,
} from "#viewer/core/relay/index.ts";
import type { RelayMemory, SocketHandlers } from "./environment.ts";
import { FakeEnvironment, FakeSocket } from "#tests/support/app/fake-environment.ts";
import { CONNECT_MS } from "./reconnection.ts";
import { SILENCE_LIMIT_MS, HANDSHAKE_MS, RelayedSocket } from "./relayed-socket.ts";

const URL = "ws://relay.example/?token=x";
const STATE = '{"type":"state","data":{"nodes":[]}}';
const exporter = { connected: true };
const frames = (seq: number, ...texts: string[]): string =>
  writeFramesHeader(
    { epoch: "e", seq },
    texts.map(({ length }) => length),
  ) + texts.join("");
const state = (seq: number, why: "joined" | "resumed" | "slow", dropped = 0): string =>
  writeState({ epoch: "e", seq, why, dropped, text: STATE, exporter });

function relayed(memory: RelayMemory = { isRelay: true }, { notesLinks = false } = {}) {
  const environment = new FakeEnvironment();
  const calls: unknown[] = [];
  let socket: FakeSocket | undefined;

  const open = (url: string, handlers: SocketHandlers, protocols: string[]): (() => void) => {
    expect(protocols).toEqual([RELAY_PROTOCOL]);
    socket = new FakeSocket(url, handlers);
    return () => socket?.drop();
  };

  const { close } = new RelayedSocket(
    {
      open,
      now: () => environment.now(),
      timer: (after, fire) => environment.timer(after, fire),
    },
    URL,
    {
      onOpen: () => calls.push("opened"),
      onText: (wire) => calls.push(wire),
      onRefusal: ({ reason, sentence }) => calls.push(`${reason}: ${sentence}`),
      ...(notesLinks && { onExporterLink: (link) => calls.push(link) }),
      onClose: ({ code }) => calls.push(code),
    },
    memory,
  );
  if (socket === undefined) throw new Error("no socket was opened");

  return { environment, calls, socket, close, memory };
}

describe("a connection to a relay", () => {
  test("receives the exporter's frames one by one, and remembers its position", () => {
    const { calls, socket, memory } = relayed();
    expect(socket.url).toBe(URL);
    socket.accept();
    socket.send(state(4, "joined"));
    socket.send(frames(5, "{}", "[1]", " é"));
    expect(calls).toEqual(["opened", STATE, "{}", "[1]", " é"]);
    expect(memory.position).toEqual({ epoch: "e", seq: 7 });
  });

  test("asks for what it missed, and keeps the rest of the address", () => {
    const { socket } = relayed({ isRelay: true, position: { epoch: "e", seq: 7 } });
    expect(socket.url).toBe("ws://relay.example/?token=x&since=e%3A7");
  });

  test("reports that it was too slow, and how much it missed", () => {
    const { calls, socket } = relayed();
    socket.accept();
    socket.send(state(1, "joined"));
    socket.send(state(9, "slow", 8));
    const sentence = "The relay left out 8 events: this page was too slow, or a frame too long.";
    expect(calls.slice(2)).toEqual([`left-out: ${sentence}`, STATE]);
  });

  test("reports how old the relay's state is, and when the relay loses its exporter", () => {
    const { calls, socket } = relayed({ isRelay: true }, { notesLinks: true });
    const at = { epoch: "e", seq: 1 };
    const joined = { ...at, why: "joined", dropped: 0, text: STATE } as const;
    const quiet = { connected: true, quietMs: 40_000, usualPauseMs: 500 };
    const lost = { connected: false };
    const back = { connected: true };
    socket.accept();
    socket.send(writeState({ ...joined, exporter: quiet }));
    socket.send(writeBookmark({ ...at, exporter: { connected: true, quietMs: 45_000 } }));
    expect(calls).toEqual(["opened", STATE, quiet]);
    socket.send(writeBookmark({ ...at, exporter: lost }));
    socket.send(writeBookmark({ ...at, exporter: lost }));
    socket.send(writeBookmark({ ...at, exporter: back }));
    expect(calls.slice(3)).toEqual([lost, back]);
    socket.send(writeBookmark({ ...at, exporter: lost }));
    socket.send(frames(2, "{}"));
    expect(calls.slice(5)).toEqual([lost, back, "{}"]);
  });

  test.each([
    ["joined", 0, [STATE]],
    ["lost", 0, []],
    ["resumed", 0, []],
    ["lost", 1, [STATE]],
  ] as const)("passes on a state only if it may say something: %s at %i", (why, seq, texts) => {
    const position = why === "joined" ? undefined : { epoch: why === "lost" ? "d" : "e", seq };
    const { calls, socket, memory } = relayed({ isRelay: true, position });
    socket.accept();
    expect(calls).toEqual([]);
    socket.send(writeState({ epoch: "e", seq, why, dropped: 0, text: STATE, exporter }));
    expect(calls).toEqual(["opened", ...texts]);
    expect(memory.position).toEqual({ epoch: "e", seq });
  });

  test("takes silence for the end, unless a bookmark says that nothing happened", () => {
    const { environment, calls, socket } = relayed();
    socket.accept();
    socket.send(state(1, "joined"));

    for (let minute = 0; minute < 12; minute++) {
      environment.pass(5_000);
      socket.send(writeBookmark({ epoch: "e", seq: 1, exporter }));
    }

    expect(calls).toEqual(["opened", STATE]);
    environment.pass(SILENCE_LIMIT_MS);
    expect(calls.at(-1)).toBe(1_006);
    expect(socket.state).toBe("closed");
    expect(environment.timers.size).toBe(0);
  });

  test.each([
    ["a gap", frames(6, "{}")],
    ["a frame again", frames(4, "{}")],
    ["a bookmark of something else", writeBookmark({ epoch: "e", seq: 5, exporter })],
    ["no packet", "{}"],
    ["a header that counts wrong", frames(5, "{}").replace("[2]", "[3]")],
  ])("breaks off at %s, says why, and asks for everything next time", (_, wire) => {
    const { calls, socket, memory } = relayed();
    socket.accept();
    socket.send(state(4, "joined"));
    socket.send(wire);
    expect(calls.slice(2)).toEqual([expect.stringContaining("wrong-shape: "), 1_006]);
    expect(memory.position).toBeUndefined();
  });

  test("goes back to the plain stream where it is not taken up", () => {
    const { calls, socket, memory } = relayed();
    socket.close();
    expect(calls).toEqual([1_006]);
    expect(memory).toMatchObject({ isRelay: false, failures: 1 });
  });

  test("goes back to the plain stream where nothing answers, before an attempt is given up", () => {
    const { environment, calls, socket, memory } = relayed();
    environment.pass(HANDSHAKE_MS);
    expect(HANDSHAKE_MS).toBeLessThan(CONNECT_MS);
    expect([calls, socket.state, environment.timers.size]).toEqual([[1_006], "closed", 0]);
    expect(memory).toMatchObject({ isRelay: false, failures: 1 });
  });

  test("closed from our side while nothing answers, it leaves no alarm behind", () => {
    const { environment, calls, close, memory } = relayed();
    close();
    environment.pass(HANDSHAKE_MS);
    expect([calls, environment.timers.size, memory]).toEqual([[], 0, { isRelay: true }]);
  });

  test("sends nothing after a handler closed it, and keeps its position", () => {
    const all = relayed({ isRelay: true, position: { epoch: "e", seq: 4 } });
    all.socket.accept();
    all.socket.send(writeBookmark({ epoch: "e", seq: 4, exporter }));
    const { calls } = all;
    const push = calls.push.bind(calls);

    calls.push = (...items) => {
      all.close();
      return push(...items);
    };

    all.socket.send(frames(5, "{}", "[]"));
    expect([...calls]).toEqual(["opened", "{}"]);
    expect(all.memory.position?.seq).toBe(4);
  });
});
