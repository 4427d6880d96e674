/** The clock and timers of this process. Tests replace them with a manual clock. */
export interface ProcessClock {
  /** A monotonic time in milliseconds. */
  now(): number;
  /** Calls once, after at least that many milliseconds. Returns a function that cancels it. */
  after(milliseconds: number, callback: () => void): () => void;
}

export const systemClock: ProcessClock = {
  now: () => performance.now(),
  after(milliseconds, callback) {
    const timer = setTimeout(callback, milliseconds);
    return () => clearTimeout(timer);
  },
};
