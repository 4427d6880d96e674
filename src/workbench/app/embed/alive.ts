/**
 * Answers `alive` from before the frame's `load` event, so that the page around can tell a frame
 * that is still starting from one that will never answer. The answer is the request itself.
 */
import { isObject } from "#viewer/core/base/index.ts";

export function answerAlive(): void {
  window.addEventListener("message", ({ source, origin, data }: MessageEvent<unknown>) => {
    // A page without an origin gets no other answers either.
    const isAsked = source === window.parent && origin.startsWith("http") && asksAlive(data);
    if (isAsked) window.parent.postMessage(data, origin);
  });
}

export function asksAlive(data: unknown): boolean {
  return isObject(data) && data["raftglass"] === 1 && data["type"] === "alive";
}
