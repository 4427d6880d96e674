import { afterEach, expect, it, vi } from "vitest";
import { encode } from "#viewer/core/protocol/index.ts";
import { FakeCanvas, FakeImageData } from "#tests/support/app/fake-canvas.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instantFormat } from "../../store/index.ts";
import { timelineSourceOf } from "../timeline-source.ts";
import { mountTimeline } from "./timeline-stage.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Provides as much of a browser as the timeline needs, and returns the element for it. */
function stubBrowser(): HTMLElement {
  vi.useFakeTimers();
  const target = <Fields extends object>(fields: Fields) =>
    Object.assign(new EventTarget(), fields);

  const window = target({
    devicePixelRatio: 1,
    setTimeout,
    clearTimeout,
    matchMedia: () => target({ matches: false }),
    requestAnimationFrame: (run: (now: number) => void) => setTimeout(() => run(Date.now()), 16),
  });

  vi.stubGlobal("window", window);
  vi.stubGlobal("document", target({ createElement: () => new FakeCanvas() }));
  vi.stubGlobal("getComputedStyle", () => ({ fontSize: "16px" }));
  vi.stubGlobal("ImageData", FakeImageData);

  vi.stubGlobal(
    "ResizeObserver",
    class {
      observe = vi.fn<() => void>();
    },
  );

  const ignore = vi.fn<() => void>();
  const methods = { append: ignore, setAttribute: ignore, getAttribute: ignore };
  const host = target({ clientWidth: 500, clientHeight: 120, style: {}, ...methods });
  return host as unknown as HTMLElement;
}

it("draws nothing while a reload's past is replayed, and begins by itself afterwards", () => {
  const { store, live, advance } = fakePage();
  advance(1_000, encode({ type: "state", nodes: [{ uuid: "a", state: "leader" }] }));
  let isReplaying = true;
  const session = { ...live, isReplaying: () => isReplaying };
  const source = timelineSourceOf(store, session, instantFormat(store.getState()));
  const onDraw = vi.fn<() => void>();
  const ignore = vi.fn<() => void>();
  const controls = { seek: ignore, goLive: ignore, setLoop: ignore, openProblem: ignore };
  const deps = { ...controls, onChange: ignore, onHint: ignore, onDescribe: ignore, onDraw };
  mountTimeline(stubBrowser(), { source, theme: "light", loop: undefined }, deps);
  vi.advanceTimersByTime(5_000);
  expect(onDraw).not.toHaveBeenCalled();
  isReplaying = false;
  vi.advanceTimersByTime(300);
  expect(onDraw).toHaveBeenCalled();
});
