/** Paces the announcements for screen readers: only the newest is read, at most one in 2 s. */
interface Announcer {
  say(sentence: string): void;
  /** Returns the sentence to announce now, if any, and the milliseconds until the next is due. */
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
