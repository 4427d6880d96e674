/** The script of the worker that counts the time for a page: it is sent the interval. */
self.addEventListener("message", ({ data }: MessageEvent<number>) => {
  setInterval(() => self.postMessage(undefined, { transfer: [] }), data);
});
