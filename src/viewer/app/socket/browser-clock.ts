/** The browser's clock and timers, which all connections of a page share. */
import { DELAY_TICK_MS, OwnDelay } from "#viewer/core/base/index.ts";
import type { Close } from "./connection.ts";
import type { EnvironmentChange } from "./environment.ts";
import { SleepClock } from "./sleep-clock.ts";

export const clock = new SleepClock(
  () => performance.now(),
  () => Date.now(),
);
export const { now, sleeps } = clock;
export const delay = new OwnDelay(now);

/** A hidden page's timers may fire only once a minute. This is half a minute more. */
const HIDDEN_STALL_MS = 90_000;

/** Measures how late the page's timers fire, which shows for how long the page was stalled. */
export function measureDelay(): Close {
  // A stall is measured from a tick, so the first one doesn't wait for the timer.
  const follow = (): void => {
    if (document.visibilityState === "visible") delay.tick();
    else delay.pause();
  };
  follow();

  let firedAt = now();
  const id = setInterval(() => {
    if (document.visibilityState === "visible") delay.tick();

    // A locked screen hides the page, and on Windows its clock then runs on through a sleep.
    const from = firedAt;
    firedAt = now();
    if (firedAt - from >= HIDDEN_STALL_MS) sleeps.push({ from, to: firedAt });
  }, DELAY_TICK_MS);

  // A hidden page's timers say nothing, but the browser may tell when it suspends the page. If it
  // doesn't, the stall goes unnoticed, and only a long silence counts as a gap.
  const onFreeze = (): void => delay.tick();
  const onResume = (): void => {
    delay.tick();
    delay.pause();
  };

  const listening = new AbortController();
  const { signal } = listening;
  document.addEventListener("visibilitychange", follow, { signal });
  document.addEventListener("freeze", onFreeze, { signal });
  document.addEventListener("resume", onResume, { signal });

  return () => {
    listening.abort();
    clearInterval(id);
    delay.pause();
  };
}

export function on(change: EnvironmentChange, listener: () => void): Close {
  const isNetwork = change === "online" || change === "offline";
  const [target, type] = isNetwork ? [window, change] : [document, "visibilitychange"];
  const handle = (): void => {
    if (isNetwork || document.visibilityState === change) listener();
  };
  target.addEventListener(type, handle);
  return () => target.removeEventListener(type, handle);
}

/** The longest delay for `setTimeout`. A longer one overflows 32 bits and fires immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

export function timer(milliseconds: number, fire: () => void): Close {
  const id = setTimeout(fire, Math.min(LONGEST_TIMER_MS, Math.max(0, milliseconds)));
  return () => clearTimeout(id);
}
