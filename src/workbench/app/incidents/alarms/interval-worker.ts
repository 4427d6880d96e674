/** A worker that acts as a timer: it is sent an interval, and posts a message after each one. */
self.addEventListener("message", ({ data }: MessageEvent<number>) => {
  setInterval(() => self.postMessage(undefined, { transfer: [] }), data);
});
