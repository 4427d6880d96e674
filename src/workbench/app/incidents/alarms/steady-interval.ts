/// <reference types="vite/client" />
/**
 * An interval that keeps its pace in a hidden page: there browsers run the page's own timers as
 * seldom as once a minute, but not those of its workers
 * (https://developer.chrome.com/blog/timer-throttling-in-chrome-88).
 */
import { default as workerUrl } from "./interval-worker.ts?worker&url";
import { workerOpener } from "../../ui/open-worker.ts";

const openWorker = workerOpener("raftglass-interval", workerUrl);

/**
 * Calls `tick` at each interval, and returns a function that stops it. Falls back to `setInterval`
 * if the worker can't start.
 */
export function steadyInterval(milliseconds: number, tick: () => void): () => void {
  let stop: () => void;
  const startTimer = (): void => {
    const timer = setInterval(tick, milliseconds);
    stop = () => clearInterval(timer);
  };
  try {
    const worker = openWorker(() => {
      worker.terminate();
      startTimer();
    });
    stop = () => worker.terminate();
    worker.addEventListener("message", tick);
    worker.postMessage(milliseconds, []);
  } catch {
    startTimer();
  }

  return () => stop();
}
