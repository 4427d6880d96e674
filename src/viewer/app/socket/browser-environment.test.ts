import { afterEach, expect, test, vi } from "vitest";
import { createBrowserEnvironment } from "./browser-environment.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** What a browser answers of this permission, on a page that is secure or not. */
function permission(isSecure: boolean, state: PermissionState): Promise<string> {
  vi.stubGlobal("location", { protocol: "http:", hostname: "build-host" });
  vi.stubGlobal("isSecureContext", isSecure);
  vi.stubGlobal("navigator", { permissions: { query: () => Promise.resolve({ state }) } });
  const environment = createBrowserEnvironment();
  return new Promise((resolve) => void environment.localNetworkPermission("local", resolve));
}

test("a page from http:// has no permission that a user could have denied", async () => {
  expect(await permission(false, "denied")).toBe("insecure");
  expect(await permission(true, "denied")).toBe("denied");
  expect(await permission(true, "granted")).toBe("granted");
});

test.each([
  ["visible", 59_950],
  ["hidden", 0],
])("a minute without timers in a %s page is a delay of %i ms", (visibilityState, lost) => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const page = Object.assign(new EventTarget(), { visibilityState: "visible" });
  let time = 0;
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("document", page);
  vi.stubGlobal("performance", { now: () => time });
  const environment = createBrowserEnvironment(() => false);
  const stop = environment.measureDelay();
  vi.advanceTimersToNextTimer();
  Object.assign(page, { visibilityState }).dispatchEvent(new Event("visibilitychange"));
  vi.advanceTimersToNextTimer();
  time += 60_000;
  expect(environment.delay.lostWithin(60_000)).toBe(lost);
  stop();
});

test.each(["visible", "hidden"])("a stall counts at once when a %s page is shown", (first) => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const page = Object.assign(new EventTarget(), { visibilityState: first });
  let time = 500_000;
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("document", page);
  vi.stubGlobal("performance", { now: () => time });
  const environment = createBrowserEnvironment(() => false);
  const stop = environment.measureDelay();
  if (first === "hidden") {
    time += 10_000;
    page.visibilityState = "visible";
    page.dispatchEvent(new Event("visibilitychange"));
  }

  time += 3_000;
  expect(environment.delay.ageOfStall(0)).toBe(2_950);
  stop();
});

test("a hidden page rests, unless it has something to do", () => {
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("document", { visibilityState: "hidden" });
  expect(createBrowserEnvironment().isHidden()).toBe(true);
  expect(createBrowserEnvironment(() => false).isHidden()).toBe(false);
});

test("time in which only the time of day went on counts as sleep, and is never taken back", () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("performance", { now: () => 60_000 });
  const environment = createBrowserEnvironment();
  const start = environment.now();
  const earlier = environment.sleeps.length;

  const passed = [1_000, 35_000, -3_600_000].map((jump) => {
    vi.setSystemTime(Date.now() + jump);
    return environment.now() - start;
  });

  expect(passed).toEqual([0, 35_000, 35_000]);
  expect(environment.sleeps.slice(earlier)).toEqual([{ from: start, to: start + 35_000 }]);
});

test("a hidden page has slept if its timer is later than throttling explains", () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  let time = 2_000_000;
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("document", Object.assign(new EventTarget(), { visibilityState: "hidden" }));
  vi.stubGlobal("performance", { now: () => time });
  const environment = createBrowserEnvironment();
  const stop = environment.measureDelay();
  const earlier = environment.sleeps.length;

  for (const ms of [61_000, 1_800_000]) {
    time += ms;
    vi.advanceTimersToNextTimer();
  }

  const lengths = environment.sleeps.slice(earlier).map(({ from, to }) => Math.round(to - from));
  expect(lengths).toEqual([1_800_000]);
  stop();
});

test("the time for which a hidden page was suspended is a delay", () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  const page = Object.assign(new EventTarget(), { visibilityState: "hidden" });
  let time = 1_000_000;
  vi.stubGlobal("location", { protocol: "http:", hostname: "127.0.0.1" });
  vi.stubGlobal("document", page);
  vi.stubGlobal("performance", { now: () => time });
  const environment = createBrowserEnvironment();
  const stop = environment.measureDelay();
  for (const type of ["freeze", "resume"]) {
    page.dispatchEvent(new Event(type));
    time += 10_000;
  }

  expect(environment.delay.lostWithin(20_000)).toBe(9_950);
  stop();
});

test.each([[["error"]], [["error", "close"]]])("a socket that fails with %j ends once", (types) => {
  const socket = new EventTarget();
  vi.stubGlobal("location", { protocol: "https:", hostname: "raftglass.example" });

  vi.stubGlobal(
    "WebSocket",
    class {
      addEventListener = socket.addEventListener.bind(socket);
    },
  );

  const codes: number[] = [];
  createBrowserEnvironment().openSocket(
    "ws://127.0.0.1:10100/",
    { onOpen() {}, onText() {}, onRefusal() {}, onClose: ({ code }) => codes.push(code) },
    {},
  );

  for (const type of types) socket.dispatchEvent(new Event(type));
  expect(codes).toEqual([1006]);
});
