/**
 * Finds out which saved sessions are still open in some tab. Each tab holds a Web Lock for its
 * session. Plain http pages have no locks, so there the tabs ask each other over a channel.
 */

const LOCK = "raftglass.session.";
const CHANNEL = "raftglass.sessions";
/** The message that asks the other tabs for their sessions. Each replies with a session's id. */
const WHO_IS_OPEN = "?";
const ANSWER_WITHIN_MS = 300;

const mustAsk = (): boolean => "document" in globalThis && navigator.locks === undefined;

/** Marks the session as open, until this tab is closed or the returned function is called. */
export function markOpen(id: string): () => void {
  if (!mustAsk()) {
    const control = new AbortController();
    const closed = new Promise((resolve) => {
      control.signal.addEventListener("abort", resolve);
    });
    void navigator.locks?.request(LOCK + id, () => closed);
    return () => control.abort();
  }

  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener("message", ({ data }) => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has none
    if (data === WHO_IS_OPEN) channel.postMessage(id);
  });

  return () => channel.close();
}

/**
 * The name under which a tab marks the session that it has ended last. Any tab may open or delete
 * such a session, but none drops it to make room.
 */
export function endedMark(id: string): string {
  return `ended.${id}`;
}

export async function openSessions(): Promise<ReadonlySet<unknown>> {
  if (mustAsk()) return askTabs();
  const held = (await navigator.locks?.query())?.held ?? [];
  const ids = held.flatMap(({ name }) => (name?.startsWith(LOCK) ? [name.slice(LOCK.length)] : []));
  return new Set(ids);
}

async function askTabs(): Promise<ReadonlySet<unknown>> {
  const ids = new Set<unknown>();
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener("message", ({ data }) => ids.add(data));

  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has none
  channel.postMessage(WHO_IS_OPEN);
  await new Promise((resolve) => {
    setTimeout(resolve, ANSWER_WITHIN_MS);
  });
  channel.close();

  return ids;
}
