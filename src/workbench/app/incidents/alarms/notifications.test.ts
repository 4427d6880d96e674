import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";

const WORDS = {
  title: "No leader for 5 s",
  advice: "Check whether a majority is up.",
};

interface ShownNotification {
  readonly title: string;
  readonly body: string;
  readonly tag: string;
  readonly clicks: (() => void)[];
}

/** A browser of which only these parts exist, with a fresh module under test. */
async function page(given: {
  permission?: NotificationPermission;
  answer?: NotificationPermission;
  hidden?: boolean;
  focused?: boolean;
  refuses?: boolean;
  secure?: boolean;
}) {
  const { answer = "denied", hidden = false, focused = true, secure = true } = given;
  const notifications: ShownNotification[] = [];
  const focus = vi.fn();

  const requestPermission = vi.fn(() => {
    FakeNotification.permission = answer;
    return Promise.resolve(answer);
  });

  class FakeNotification {
    static permission = given.permission ?? "default";
    static readonly requestPermission = requestPermission;
    readonly #clicks: (() => void)[] = [];

    constructor(title: string, { body, tag }: { body: string; tag: string }) {
      if (given.refuses === true) throw new TypeError("Illegal constructor");
      notifications.push({ title, body, tag, clicks: this.#clicks });
    }

    addEventListener(_type: "click", listener: () => void): void {
      this.#clicks.push(listener);
    }
  }

  vi.stubGlobal("Notification", FakeNotification);
  vi.stubGlobal("window", { Notification: FakeNotification, focus, isSecureContext: secure });
  vi.stubGlobal("document", { hidden, hasFocus: () => focused });
  return { alerts: await import("./notifications.ts"), notifications, focus, requestPermission };
}

beforeEach(() => vi.resetModules());
afterEach(() => vi.unstubAllGlobals());

describe("a notification", () => {
  it.each([
    ["the page is hidden", { hidden: true, focused: false }],
    ["another window has the focus", { focused: false }],
  ])("appears when it is allowed and %s; a click on it focuses the page", async (_, seen) => {
    const { alerts, notifications, focus } = await page({ permission: "granted", ...seen });
    alerts.notify(WORDS, "leaderless");
    expect(notifications).toMatchObject([
      { title: "Raftglass: No leader for 5 s", body: WORDS.advice, tag: "leaderless" },
    ]);
    notifications[0]?.clicks.forEach((click) => click());
    expect(focus).toHaveBeenCalledOnce();
  });

  it.each([
    ["the page is in view", { permission: "granted" }],
    ["the browser has not asked yet", { permission: "default", hidden: true, focused: false }],
    ["the viewer refused", { permission: "denied", hidden: true, focused: false }],
  ] as const)("does not appear when %s", async (_, given) => {
    const { alerts, notifications, requestPermission } = await page(given);
    alerts.notify(WORDS, "leaderless");
    expect(notifications).toEqual([]);
    expect(requestPermission).not.toHaveBeenCalled();
  });

  it("breaks nothing in a browser that allows it only in service workers", async () => {
    const { alerts } = await page({ permission: "granted", focused: false, refuses: true });
    expect(() => alerts.notify(WORDS, "leaderless")).not.toThrow();
  });
});

describe("the permission for notifications", () => {
  it.each(["granted", "denied"] as const)("is requested once, and may be %s", async (answer) => {
    const { alerts, requestPermission } = await page({ answer });
    expect([await alerts.askPermission(), await alerts.askPermission()]).toEqual([answer, answer]);
    expect(requestPermission).toHaveBeenCalledOnce();
  });

  it("is no user's answer on a page from http://, where browsers say denied", async () => {
    const { alerts, requestPermission } = await page({ permission: "denied", secure: false });
    expect([alerts.notificationPermission(), await alerts.askPermission()]).toEqual([
      "insecure",
      "insecure",
    ]);
    expect(requestPermission).not.toHaveBeenCalled();
  });

  it("is missing when the browser has no notifications", async () => {
    vi.stubGlobal("window", {});
    const alerts = await import("./notifications.ts");
    expect([alerts.notificationPermission(), await alerts.askPermission()]).toEqual([
      "missing",
      "missing",
    ]);
  });
});

describe("the alarm sound", () => {
  const tones: { frequency: number; start: number; stop: number }[] = [];

  /** `state`: of the audio after a click. */
  function stubAudio(state: "running" | "suspended"): void {
    tones.length = 0;
    const node = { connect: (to: unknown) => to };

    class FakeContext {
      state = "suspended";
      readonly currentTime = 10;
      readonly destination = node;

      resume(): Promise<void> {
        this.state = state;
        return Promise.resolve();
      }
    }

    class FakeOscillator {
      readonly #tone = { frequency: 0, start: 0, stop: 0 };

      constructor(_context: unknown, { frequency }: { frequency: number }) {
        this.#tone.frequency = frequency;
        tones.push(this.#tone);
      }

      connect<To>(to: To): To {
        return to;
      }

      start(at: number): void {
        this.#tone.start = at;
      }

      stop(at: number): void {
        this.#tone.stop = at;
      }
    }

    class FakeGain {
      readonly gain = { setValueAtTime: vi.fn(), linearRampToValueAtTime: vi.fn() };

      connect<To>(to: To): To {
        return to;
      }
    }

    vi.stubGlobal("AudioContext", FakeContext);
    vi.stubGlobal("OscillatorNode", FakeOscillator);
    vi.stubGlobal("GainNode", FakeGain);
  }

  it("is two tones, one after the other, once a click has allowed it", async () => {
    stubAudio("running");
    const { alerts } = await page({});
    alerts.playAlarmSound();
    expect(tones).toEqual([]);
    alerts.allowSound();
    alerts.playAlarmSound();
    const [high, low] = tones;
    expect(tones).toHaveLength(2);
    expect([high?.frequency, low?.frequency]).toEqual([880, 660]);
    expect(high?.start).toBe(10);
    expect(low?.start).toBeGreaterThanOrEqual(high?.stop ?? Infinity);
  });

  it("is silent when the browser blocks or lacks it", async () => {
    stubAudio("suspended");
    const { alerts } = await page({});
    alerts.allowSound();
    alerts.playAlarmSound();
    expect(tones).toEqual([]);
    vi.resetModules();
    vi.stubGlobal("AudioContext", undefined);
    const { alerts: mute } = await page({});
    expect(() => mute.allowSound()).not.toThrow();
    expect(() => mute.playAlarmSound()).not.toThrow();
  });
});
