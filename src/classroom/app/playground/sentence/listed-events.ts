/** The rows of the list of earlier events. */
import type { TimedExplanation } from "../../simulation-view.ts";

/**
 * Gives each event a unique key, and keeps their order. It drops only an event that repeats the one
 * just before it, as when a button is pressed twice while paused.
 */
export function listedEvents(
  events: readonly TimedExplanation[],
): readonly (TimedExplanation & { readonly key: string })[] {
  const counts = new Map<string, number>();
  let previous = "";

  return events.flatMap((event) => {
    const words = [event.at, event.text, event.why, event.sequel, event.request].join(" ");
    if (words === previous) return [];
    previous = words;
    const count = counts.get(words) ?? 0;
    counts.set(words, count + 1);
    return { ...event, key: `${words} ${count}` };
  });
}
