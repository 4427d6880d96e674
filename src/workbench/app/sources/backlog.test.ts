import { describe, expect, it } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { instant } from "#viewer/core/base/index.ts";
import { Backlog } from "./backlog.ts";

/** A page that has run on time until 2,000. A frame's text is the time at which it was due. */
function page({ isMerging = true } = {}) {
  const environment = new FakeEnvironment();
  environment.measuresDelay = true;
  environment.measureDelay();
  environment.pass(1_000);
  const now = () => instant(environment.time);
  const backlog = new Backlog({ environment, now, isMerging: () => isMerging });
  const ran: string[] = [];

  const socket = (name: string) => {
    const sink = {
      onFrame: ({ at }: { at: number }) => void ran.push(`${name} ${at}`),
      onStatus: ({ at }: { at: number }) => void ran.push(`${name} opens ${at}`),
      onRefusal() {},
      onCut() {},
    };

    const front = backlog.wrap(sink, ({ wire }) => Number(wire) || undefined);
    return {
      send: (...dueAts: readonly (number | "undated")[]) => {
        for (const dueAt of dueAts) front.onFrame({ at: now(), wire: String(dueAt) });
      },
      open: () => front.onStatus({ type: "open", at: now() }),
      close: () => backlog.drop(sink),
    };
  };

  const stall = (ms: number): void => {
    environment.time += ms;
  };
  return { environment, backlog, ran, a: socket("a"), b: socket("b"), stall };
}

describe("without a stall, the backlog", () => {
  it("passes everything on at once, also late frames after a quiet time", () => {
    const { environment, backlog, ran, a, b } = page();
    backlog.timer(100, () => ran.push(`timer ${backlog.now()}`));
    environment.pass(3_000);
    a.send(4_000);
    b.send(3_000);
    expect(ran).toEqual(["timer 2100", "a 5000", "b 5000"]);
    expect(backlog.sortedUntil).toBe(0);
  });
});

describe("after a stall, the backlog", () => {
  it("runs frames and timers in the order, and at the times, at which they were due", () => {
    const { environment, backlog, ran, a, b, stall } = page();
    backlog.timer(700, () => ran.push(`timer ${backlog.now()}`));
    stall(3_000);
    a.send(2_100, 3_000, 4_900);
    environment.pass(0);
    b.send(2_500, 4_800);
    expect(ran).toEqual([]);
    environment.pass(200);
    expect(ran).toEqual(["a 2100", "b 2500", "timer 2700", "a 3000", "b 4800", "a 4900"]);
    expect(backlog.sortedUntil).toBe(5_000);
    a.send(5_000);
    expect(ran.at(-1)).toBe("a 5200");
  });

  it("keeps a socket's order, and dates what has no time by what follows it", () => {
    const { environment, ran, a, stall } = page();
    stall(3_000);
    a.open();
    a.send("undated", 3_000, 2_900, "undated");
    environment.pass(200);
    expect(ran).toEqual(["a opens 2900", "a 2900", "a 2900", "a 2900", "a 5000"]);
  });

  it("waits for a socket that is read late", () => {
    const { environment, ran, a, b, stall } = page();
    b.send(2_000);
    stall(3_000);
    a.send(4_900);
    environment.pass(600);
    b.send(2_500, 5_500);
    environment.pass(40);
    expect(ran).toEqual(["b 2000", "b 2500", "a 4900", "b 5500"]);
  });

  it("gives up on a silent socket after a second", () => {
    const { environment, ran, a, b, stall } = page();
    b.send(2_000);
    stall(3_000);
    a.send(4_900);
    environment.pass(1_000);
    expect(ran).toEqual(["b 2000", "a 4900"]);
  });

  it("discards the tasks of a closed socket and of a cancelled timer", () => {
    const { environment, backlog, ran, a, b, stall } = page();
    const cancel = backlog.timer(700, () => ran.push("timer"));

    backlog.timer(200, () => {
      cancel();
      b.close();
    });

    stall(3_000);
    b.send(2_100, 4_900);
    a.send(4_900);
    environment.pass(200);
    expect(ran).toEqual(["b 2100", "a 4900"]);
  });

  it("doesn't starve a page that stalls again, or confirm the silence of unread sockets", () => {
    const { backlog, ran, a, stall } = page();
    stall(3_000);
    a.send(2_100);
    stall(3_000);
    a.send(5_100);
    expect(ran).toEqual(["a 2100"]);
    expect(backlog.sortedUntil).toBe(0);
  });

  it("no longer confirms a silence once a frame of the stall comes after the hold", () => {
    const { environment, backlog, a, stall } = page();
    a.send(2_000);
    backlog.timer(100, () => {});
    stall(3_000);
    environment.pass(2_000);
    expect(backlog.sortedUntil).toBe(5_000);
    a.send(2_500);
    expect(backlog.sortedUntil).toBe(0);
  });

  it("holds only so many frames", () => {
    const { ran, a, stall } = page();
    stall(3_000);
    for (let count = 0; count <= 10_000; count += 1) a.send(2_100);
    expect(ran).toHaveLength(10_001);
  });

  it("holds nothing if no streams are merged", () => {
    const { ran, a, stall } = page({ isMerging: false });
    stall(3_000);
    a.send(2_100);
    expect(ran).toEqual(["a 5000"]);
  });
});
