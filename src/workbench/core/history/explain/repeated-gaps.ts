/** Short gaps that change nothing share a card, since an idle timeout may make one every minute. */
import type { Incident } from "../detect/incidents/index.ts";
import { type Gap, SHORT_GAP_MS } from "../detect/tracks/gaps.ts";
import { type Episode, episodeOf } from "./episode.ts";

/** A gap this long after the last one begins a new card. It leaves room for a timeout of 1 h. */
const REPEAT_MS = 3_900_000;

export function isHarmlessGap(incident: Incident): incident is Gap {
  if (incident.type !== "gap" || incident.isUnchanged !== true) return false;
  return (incident.end ?? Infinity) - incident.begin <= SHORT_GAP_MS;
}

/** The gaps that share this card; empty for any other card. */
export function repeatedGapsOf({ incidents }: Episode): readonly Gap[] {
  return incidents.length > 1 && incidents.every(isHarmlessGap) ? incidents : [];
}

/** The shared card keeps the id and the place of its first gap. */
export function mergeGaps(episodes: readonly Episode[]): readonly Episode[] {
  const runs = new Map<Episode, Gap[]>();
  const merged = new Set<Episode>();
  let run: Gap[] = [];
  for (const episode of episodes) {
    const { cause, incidents } = episode;
    if (incidents.length > 1 || !isHarmlessGap(cause)) continue;
    if (cause.begin - (run.at(-1)?.begin ?? -Infinity) <= REPEAT_MS) {
      merged.add(episode);
    } else {
      run = [];
      runs.set(episode, run);
    }
    run.push(cause);
  }

  if (merged.size === 0) return episodes;
  return episodes
    .filter((episode) => !merged.has(episode))
    .map((episode) => {
      const gaps = runs.get(episode);
      return gaps === undefined ? episode : { ...episode, incidents: gaps, end: gaps.at(-1)?.end };
    });
}

/** Gives each gap its own card again, for those who ask what happened at a certain time. */
export function separateGaps(cards: readonly Episode[]): readonly Episode[] {
  return cards.flatMap((card) => {
    const gaps = repeatedGapsOf(card);
    return gaps.length === 0 ? card : gaps.map((gap) => episodeOf(gap, [gap], []));
  });
}
