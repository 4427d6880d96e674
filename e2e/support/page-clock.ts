/**
 * The page's clock belongs to the test, so that a slow machine changes no outcome. While an
 * exporter is connected, the clock halts shortly before its silence would count. Longer times pass
 * only when the test says so, and take no real time.
 */
import type { BrowserContext, Page } from "@playwright/test";
import { TURN_END } from "#viewer/app/socket/socket-load.ts";
import { DELAY_TICK_MS } from "#viewer/core/base/index.ts";

/** A wire fades after 2 s, and no source is called quiet before 2.5 s. */
const HALTS_AFTER_MS = 2_200;
/** Begins a frame that is meant for the clock. The page never sees it. */
const LATER = "the test lets time pass: ";

export interface ClockControls {
  stop(): void;
  pass(ms: number): void;
  shiftDate(ms: number): void;
}

declare const window: { testClock: ClockControls };

/** Runs in the page, before its own scripts. Frames and timers keep their real pace. */
function replaceClock([haltsAfter, later]: readonly [number, string]): void {
  /** A halted clock still creeps: the page stops looking at one that has not moved. */
  const CREEP = 1e-6;
  const own = performance;
  const realNow = own.now.bind(own);
  const realDate = Date.now;
  const { setTimeout: setReal, clearTimeout: clearReal } = globalThis;
  const exporters = new Set<WebSocket>();
  const timers = new Map<unknown, { readonly due: number; readonly run: () => void }>();
  let readAt = realNow();
  let ahead = 0;
  let passed = 0;
  let allowed = 0;
  let dateShift = 0;
  let isStopped = false;

  const now = (): number => {
    const gone = realNow() - readAt;
    readAt += gone;
    // Playwright's clock, where a test installs it, replaces `performance` and runs on this one.
    const mayHalt = exporters.size > 0 && performance === own;
    const run = isStopped ? 0 : Math.min(gone, mayHalt ? allowed : Infinity);
    allowed = Math.max(0, allowed - run);
    ahead -= (gone - run) * (1 - CREEP);
    return readAt + ahead;
  };

  const pass = (ms: number): void => {
    ahead += ms;
    passed += ms;
    const due = [...timers].filter(([, timer]) => timer.due <= realNow() + passed);
    for (const [id, { run }] of due) {
      if (!timers.delete(id)) continue;
      clearReal(id as number);
      run();
    }
  };

  const stop = (): void => {
    now();
    isStopped = true;
  };

  const shiftDate = (ms: number): void => {
    dateShift += ms;
    // This makes the page read its clock, before the test lets more time pass.
    document.dispatchEvent(new Event("visibilitychange"));
  };

  class HeardSocket extends WebSocket {
    constructor(url: string, protocols?: string[]) {
      super(url, protocols);
      const heard = (): void => {
        now();
        allowed = haltsAfter;
        // A relay has a sub-protocol, and tells the time by its own clock.
        if (this.protocol === "") exporters.add(this);
      };

      this.addEventListener("open", heard);
      this.addEventListener("close", () => {
        now();
        exporters.delete(this);
      });

      this.addEventListener("message", (message: MessageEvent<unknown>) => {
        const { data } = message;
        if (typeof data !== "string" || !data.startsWith(later)) return heard();
        message.stopImmediatePropagation();
        pass(Number(data.slice(later.length)));
      });
    }
  }

  own.now = now;
  Date.now = () => Math.round(realDate() + now() - readAt) + dateShift;

  Object.assign(globalThis, {
    testClock: { stop, pass, shiftDate } satisfies ClockControls,
    WebSocket: HeardSocket,
    setTimeout(run: () => void, delay = 0) {
      const id = setReal(() => {
        timers.delete(id);
        run();
      }, delay);
      timers.set(id, { due: realNow() + passed + delay, run });
      return id;
    },
    clearTimeout(id: number) {
      timers.delete(id);
      clearReal(id);
    },
  });
}

/**
 * Runs in the page, and stops both of its measures of its own delay: how late its timers fire, and
 * how much each turn of the event loop brings. The machine decides how many frames share a turn, so
 * the page would count the time that `later` lets pass among them as time spent behind.
 */
function hideDelay([delayTick, turnEnd]: readonly [number, string]): void {
  const repeatReal = globalThis.setInterval;

  class UnmeasuredChannel extends MessageChannel {
    constructor() {
      super();
      const post = this.port2.postMessage.bind(this.port2);
      this.port2.postMessage = (message: unknown): void => {
        if (message !== turnEnd) post(message);
      };
    }
  }

  // The page also ticks when it begins to measure, and when it is shown. `resume` makes it forget that.
  const forgetTick = (): void => void document.dispatchEvent(new Event("resume"));

  Object.assign(globalThis, {
    MessageChannel: UnmeasuredChannel,
    setInterval(run: () => void, every: number) {
      if (every !== delayTick) return repeatReal(run, every);

      queueMicrotask(() => {
        forgetTick();
        // It must come after the page's own listener.
        document.removeEventListener("visibilitychange", forgetTick);
        document.addEventListener("visibilitychange", forgetTick);
      });
      return repeatReal(() => {}, every);
    },
  });
}

/** For every page of the context. */
export async function ownClock(context: BrowserContext): Promise<void> {
  await context.addInitScript(replaceClock, [HALTS_AFTER_MS, LATER] as const);
  await context.addInitScript(hideDelay, [DELAY_TICK_MS, TURN_END] as const);
}

/** For an exporter to send: that much time passes between the frames before and after it. */
export const later = (ms: number): string => `${LATER}${ms}`;

export class PageClock {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  /**
   * Until the next page is loaded, nothing but `pass` and `later` moves the clock. Tables show a
   * change only once 200 ms have passed, so follow it with that much time.
   */
  stop(): Promise<void> {
    return this.#page.evaluate(() => window.testClock.stop());
  }

  /** Jumps ahead, and fires the timeouts that are due by then. */
  pass(ms: number): Promise<void> {
    return this.#page.evaluate((by) => window.testClock.pass(by), ms);
  }

  /** Moves only the time of day, as a sleep or a correction by NTP does. */
  shiftDate(ms: number): Promise<void> {
    return this.#page.evaluate((by) => window.testClock.shiftDate(by), ms);
  }
}
