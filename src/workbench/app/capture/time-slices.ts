/** Divides long work into tasks, so that the page can draw and respond in between. */

const SLICE_MS = 40;

export class TimeSlices {
  readonly #now: () => number;
  #end: number;

  constructor(now: () => number) {
    this.#now = now;
    this.#end = now() + SLICE_MS;
  }

  get isUsedUp(): boolean {
    return this.#now() >= this.#end;
  }

  /** Waits for a new task. It posts a message, since a hidden tab's timers fire once a second. */
  async next(): Promise<void> {
    const { port1, port2 } = new MessageChannel();
    await new Promise((resolve) => {
      port1.addEventListener("message", resolve);
      port1.start();
      port2.postMessage(undefined);
    });
    port1.close();
    this.#end = this.#now() + SLICE_MS;
  }
}
