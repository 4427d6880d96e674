/** Finds the members that no connected exporter reaches, and the exporters that might reach them. */
import { guessMember } from "./connections.ts";
import { type ExporterStream, saysUnreachable } from "./exporter-stream.ts";
import { addressOf } from "./membership.ts";

/** The members that the watched exporter calls unreachable, and for which no source has a role. */
export function findMissedMembers(
  watched: ExporterStream,
  sources: readonly ExporterStream[],
): readonly string[] {
  return [...watched.unheard].filter(
    (uuid) => saysUnreachable(watched.nodes.get(uuid)) && !sources.some((each) => each.hears(uuid)),
  );
}

/**
 * The exporters that the watched one lists, that are not among `knownUrls`, and that may belong to
 * a missed member.
 */
export function findExportersToOffer(
  watched: ExporterStream,
  sources: readonly ExporterStream[],
  knownUrls: readonly string[],
): readonly string[] {
  const missed = findMissedMembers(watched, sources);
  const known = new Set(knownUrls.map(addressOf));

  return (watched.origin?.exporters ?? []).filter((url) => {
    if (missed.length === 0 || known.has(addressOf(url))) return false;
    const member = guessMember(url, watched);
    return member === undefined || missed.includes(member);
  });
}
