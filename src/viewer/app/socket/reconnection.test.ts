/** Random lives of a live source: what must hold whatever the network, the user and chance do. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import { liveSource } from "./live.ts";
import type { Connection, SourceStatus } from "./connection.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

type Act = (environment: FakeEnvironment, open: Connection) => void;

/** What the network, the exporter and the user can do, in words for a failing run. */
const ACTS: Record<string, Act> = {
  accept: ({ alive }) => alive[0]?.accept(),
  say: ({ alive }) => alive[0]?.send("{}"),
  break: ({ alive }) => alive[0]?.close(),
  close: ({ alive }) => alive[0]?.close(1_001, "restarting"),
  "close normally": ({ alive }) => alive[0]?.close(1_000),
  end: ({ alive }) => alive[0]?.close(1_000, "end of recording"),
  "go offline": (environment) => environment.connectNetwork(false),
  "go online": (environment) => environment.connectNetwork(true),
  hide: (environment) => environment.show(false),
  show: (environment) => environment.show(true),
  retry: (_, open) => open.retry(),
  "wait a moment": (environment) => environment.pass(300),
  wait: (environment) => environment.pass(16_000),
  // Time passes, and no timer fires until later.
  sleep: (environment) => {
    environment.time += 3_600_000;
  },
  "answer http": (environment) => {
    environment.answersHttp = !environment.answersHttp;
  },
  deny: (environment) => {
    environment.permission = "denied";
  },
  ask: (environment) => {
    environment.permission = "prompt";
  },
  throw: (environment) => {
    environment.throws = !environment.throws;
  },
};

const PAGES = [
  { protocol: "http:", hostname: "127.0.0.1" },
  { protocol: "https:", hostname: "raftglass.example" },
];
const URLS = ["ws://127.0.0.1:10100/", "ws://192.168.1.7:10100/", "wss://raft.example/"];

const life = fc.record({
  page: fc.constantFrom(...PAGES),
  url: fc.constantFrom(...URLS),
  hidden: fc.boolean(),
  mayRest: fc.boolean(),
  mute: fc.boolean(),
  chance: fc.double({ min: 0, max: 0.999, noNaN: true }),
  acts: fc.array(fc.constantFrom(...Object.keys(ACTS)), { maxLength: 60 }),
});

/** Whether the last status says why there is neither a socket nor a timer. */
function explains(status: SourceStatus | undefined, hidden: boolean): boolean {
  if (status?.type === "blocked" || status?.type === "ended") return true;
  return status?.type === "offline" && hidden && status.retryAt === undefined;
}

test("never two sockets, nor an attempt while hidden, nor rest without a stated reason", async () => {
  await fc.assert(
    fc.property(life, ({ acts, url, ...prepared }) => {
      const environment = Object.assign(new FakeEnvironment(), prepared);
      const sink = createFakeSink();
      const open = liveSource(url, environment).open(sink);
      let wasClosedAtOnce = false;
      let spoken: unknown;
      for (const act of acts) {
        const socket = environment.alive.find(({ state }) => state === "open");
        ACTS[act]?.(environment, open);
        if (act === "say") spoken = socket;
        if (socket?.state === "closed") wasClosedAtOnce = socket !== spoken;
        expect(environment.alive.length).toBeLessThanOrEqual(1);
        const busy = environment.alive.length + environment.timers.size > 0;
        expect(busy || explains(sink.lastStatus, environment.isHidden())).toBe(true);

        // The state is true: "open" means that a socket is open, and the other way round.
        // After one that was closed without a frame, a socket must first bring one or last.
        const isOpen = environment.alive[0]?.state === "open";
        const isProven = environment.alive[0] === spoken || !wasClosedAtOnce;
        if (!isOpen || isProven) expect(sink.lastStatus?.type === "open").toBe(isOpen);

        // A countdown is shown only while it runs.
        if (sink.lastStatus?.type === "offline") {
          expect(sink.lastStatus.retryAt === undefined).toBe(environment.timers.size === 0);
        }
      }

      expect(environment.mostSocketsAtOnce).toBeLessThanOrEqual(1);
      expect(environment.attemptsWhileHidden).toBe(0);
      const back = sink.instants.some((at, i) => at < (sink.instants[i - 1] ?? 0));
      expect(back).toBe(false);
      open.close();
      expect(environment.alive.length + environment.timers.size + environment.listeners).toBe(0);
    }),
    { numRuns: shortOrLong(300, 2_000) },
  );
});

test("an exporter that comes back is found within 20 s, whatever went before", async () => {
  await fc.assert(
    fc.property(life, fc.boolean(), ({ acts, url, ...prepared }, isSilent) => {
      const environment = Object.assign(new FakeEnvironment(), prepared);
      const sink = createFakeSink();
      const open = liveSource(url, environment).open(sink);
      for (const act of acts) ACTS[act]?.(environment, open);

      // From here on all is well.
      environment.throws = false;
      environment.permission = "granted";
      environment.connectNetwork(true);
      environment.show(true);
      if (sink.lastStatus?.type === "blocked" || sink.lastStatus?.type === "ended") open.retry();

      // One that sends nothing may first have to keep its socket open for 5 s.
      const seconds = isSilent ? 25 : 20;
      for (let i = 0; i < seconds && sink.lastStatus?.type !== "open"; i++) {
        environment.pass(1_000);
        environment.alive[0]?.accept();
        if (!isSilent) environment.alive[0]?.send("{}");
      }

      expect(sink.lastStatus?.type).toBe("open");
      open.close();
    }),
    { numRuns: 500 },
  );
});
