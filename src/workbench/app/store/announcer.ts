/** Paces the announcements for screen readers: at most one in 2 s, with the newest news. */
interface Announcer {
  say(sentence: string): void;
  /** Says something less important, which doesn't take the place of what is waiting. */
  add(sentence: string): void;
  /** Returns the sentence to announce now, if any, and the milliseconds until the next is due. */
  due(now: number): { readonly text: string | undefined; readonly nextMs: number };
}

const PAUSE_MS = 2_000;
const ADDED_LIMIT = 3;

export function createAnnouncer(): Announcer {
  let waiting: string | undefined;
  let added: readonly string[] = [];
  let saidAt = -Infinity;

  return {
    say(sentence) {
      waiting = sentence;
      // The news may have made them false.
      added = [];
    },
    add(sentence) {
      added = [...added, sentence].slice(-ADDED_LIMIT);
    },
    due(now) {
      if (waiting === undefined && added.length === 0) return { text: undefined, nextMs: Infinity };
      const left = saidAt + PAUSE_MS - now;
      if (left > 0) return { text: undefined, nextMs: left };
      const text = [...(waiting === undefined ? [] : [waiting]), ...added].join(". ");
      waiting = undefined;
      added = [];
      saidAt = now;
      return { text, nextMs: Infinity };
    },
  };
}
