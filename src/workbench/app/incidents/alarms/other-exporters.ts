/** Describes how the cluster's other exporters are doing, and finds further ones to try. */
import { type ClusterNode, nameOf } from "#viewer/core/cluster/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { hasNewToken } from "../../sources/index.ts";
import { hostAndPort, validExporters } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "../../store/index.ts";
import { otherExportersText } from "./alarms.text.ts";

const OFFERS_LIMIT = 3;

/** Returns a sentence for each other known exporter that can't take over from the watched one. */
export function describeOtherExporters({ session }: AppState): readonly string[] {
  return [...(session?.exporters?.others() ?? [])].flatMap(([url, state]) =>
    state === "ready" || state === "reserve" ? [] : otherExportersText[state](hostAndPort(url)),
  );
}

/**
 * Returns the URLs of further exporters that the viewer could try. They come from the stream, which
 * is not trusted, so the page connects to one only after a click.
 */
export function offerExporters(state: AppState): readonly string[] {
  const { session, cluster } = state;
  const url = watchedUrl(state);
  if (url === undefined || session?.exporters === undefined) return [];
  // The exporter is not gone then, and the page asks for the new link instead.
  if (hasNewToken()) return [];
  const named = new Set([url, ...session.exporters.others().keys()].map(hostAndPort));
  const urls = validExporters(cluster.origin?.exporters ?? guessExporters(cluster, url));
  return urls.filter((other) => !named.has(hostAndPort(other))).slice(0, OFFERS_LIMIT);
}

/**
 * Guesses the other members' exporters from their hosts and the watched exporter's port. Its token
 * is never passed on.
 */
function guessExporters(
  { nodes, origin }: AppState["cluster"],
  watched: string,
): readonly string[] {
  const { isDirect, isDemo, reportsEachChange } = originTraits(origin);
  // The members behind a bridge, logs or a demo have no exporters.
  if (!isDirect || isDemo || reportsEachChange || origin?.kind === "recording") return [];
  const { protocol, port } = new URL(watched);
  return [...nodes.values()]
    .filter(({ isExporter }) => !isExporter)
    .toSorted((a, b) => Number(isMissing(a)) - Number(isMissing(b)))
    .flatMap(({ addr }) => hostnameOf(addr) ?? [])
    .map((host) => `${protocol}//${host}:${port}/`);
}

function isMissing(node: ClusterNode): boolean {
  return node.isInactive || node.inferred.absence !== undefined || node.inferred.isUnheard === true;
}

/** The name of the member on that exporter's host, if there is exactly one. */
export function findMemberAt({ nodes }: AppState["cluster"], url: string): string | undefined {
  const { hostname } = new URL(url);
  const [member, other] = [...nodes.values()].filter(({ addr }) => hostnameOf(addr) === hostname);
  return member === undefined || other !== undefined ? undefined : nameOf(member);
}

function hostnameOf(addr: string): string | undefined {
  return /^(\[[\da-f:.]+\]|[\w.-]+)(?::\d+)?$/i.exec(addr)?.[1];
}
