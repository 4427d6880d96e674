/** Feeds the live region for screen readers: the newest sentence, at most one in `PAUSE_MS`. */
interface Announcer {
  say(sentence: string): void;
  /** The sentence that is due, and the milliseconds until a waiting one is. */
  due(now: number): { readonly text: string | undefined; readonly nextMs: number };
}

const PAUSE_MS = 2_000;

export function createAnnouncer(): Announcer {
  let waiting: string | undefined;
  let saidAt = -Infinity;
  return {
    say(sentence) {
      waiting = sentence;
    },
    due(now) {
      if (waiting === undefined) return { text: undefined, nextMs: Infinity };
      const left = saidAt + PAUSE_MS - now;
      if (left > 0) return { text: undefined, nextMs: left };
      const text = waiting;
      waiting = undefined;
      saidAt = now;
      return { text, nextMs: Infinity };
    },
  };
}
