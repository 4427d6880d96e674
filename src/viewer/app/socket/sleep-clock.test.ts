import { expect, it } from "vitest";
import { SleepClock } from "./sleep-clock.ts";

const HOUR = 3_600_000;
const START = 1_764_060_000_000;

/** Heartbeats have come for 5 s. `ts` says whose clock stamps them. */
function watch(ts?: "this machine" | "another machine") {
  let own = 0;
  let shift = 0;
  const clock = new SleepClock(
    () => own,
    () => START + own + shift,
  );

  const data = { source: "a", target: "b", details: "heartbeat" };
  const send = (): void => {
    const stamp = ts && { ts: START + own + (ts === "this machine" ? shift : 0) };
    clock.noteFrame(JSON.stringify({ type: "event", data, ...stamp }));
  };

  const pass = (ms: number, onStep?: () => void): void => {
    for (let gone = 0; gone < ms; gone += 500) {
      own += 500;
      clock.now();
      onStep?.();
    }
  };

  const jump = (ms: number): void => {
    shift += ms;
    clock.now();
  };

  pass(5_000, send);
  return { clock, send, pass, jump };
}

it.each([undefined, "another machine"] as const)(
  "takes a jump for no sleep if frames go on through it (ts: %s)",
  (ts) => {
    const { clock, send, pass, jump } = watch(ts);
    jump(HOUR);
    pass(6_000, send);
    pass(60_000);

    expect(clock.now()).toBe(71_000);
    expect(clock.sleeps).toEqual([]);
  },
);

it("counts a sleep after the frames that were on their way", () => {
  const { clock, send, pass, jump } = watch();
  jump(HOUR);
  pass(500, send);
  pass(2_500);

  expect(clock.now()).toBe(8_000 + HOUR);
  expect(clock.sleeps).toEqual([{ from: 5_500, to: 5_500 + HOUR }]);
});

it("counts a sleep before it dates a frame whose ts has jumped too", () => {
  const { clock, send, jump } = watch("this machine");
  jump(HOUR);
  send();

  expect(clock.now()).toBe(5_000 + HOUR);
});

it("counts a sleep if only a relay's packets go on", () => {
  const { clock, pass, jump } = watch();
  jump(HOUR);
  pass(6_000, () => clock.noteFrame('{"relay":1}'));

  expect(clock.now()).toBe(11_000 + HOUR);
});

it("counts a short sleep at once, since the connection may outlast it", () => {
  const { clock, jump } = watch();
  jump(20_000);

  expect(clock.now()).toBe(25_000);
});

it("counts a sleep at once if the exporter was quiet", () => {
  const { clock, pass, jump } = watch();
  pass(3_000);
  jump(HOUR);

  expect(clock.now()).toBe(8_000 + HOUR);
});
