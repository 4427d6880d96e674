/** The rules for markers that the timeline and the playback controls share. */
import type { TimelineMarker } from "#workbench/core/picture/timeline/index.ts";

export const MARKER_LIMIT = 100;

/**
 * The marker that the viewer sets at an instant. Its name is its number, or the next higher one if
 * that name is taken, as it may be after a marker was removed. Returns undefined if the instant has
 * a marker already, or the limit is reached. The markers of two compared recordings don't count for
 * either.
 */
export function newMarker<At extends number>(
  markers: readonly TimelineMarker[],
  at: At,
): { readonly at: At; readonly name: string } | undefined {
  const own = markers.filter(({ recording }) => recording === undefined);
  if (own.length >= MARKER_LIMIT || own.some((marker) => marker.at === at)) return undefined;
  const taken = new Set(markers.map(({ name }) => name));
  let number = own.length + 1;
  while (taken.has(`${number}`)) number += 1;
  return { at, name: `${number}` };
}

/** The next marker after the instant, or the last one before it. */
export function adjacentMarker<Marker extends TimelineMarker>(
  markers: readonly Marker[],
  at: number,
  direction: 1 | -1,
): Marker | undefined {
  return direction === 1
    ? markers.find((marker) => marker.at > at)
    : markers.findLast((marker) => marker.at < at);
}
