/** The cluster's other exporters: how the named ones are doing, and which else could be tried. */
import { nameOf } from "../../../core/stream/cluster/index.ts";
import { originTraits } from "../../../core/stream/protocol/index.ts";
import { hostAndPort, validExporters } from "../../sources/index.ts";
import type { AppState } from "../../store/index.ts";
import { otherExportersText } from "./alarms.text.ts";

const OFFERS_LIMIT = 3;

/** One sentence for each named exporter that can't take over. */
export function describeOtherExporters({ session }: AppState): readonly string[] {
  return [...(session?.exporters?.others() ?? [])].flatMap(([url, state]) =>
    state === "ready" || state === "reserve" ? [] : otherExportersText[state](hostAndPort(url)),
  );
}

/** These addresses come from the stream, so the page connects to one only after a click. */
export function offerExporters({ session, cluster }: AppState): readonly string[] {
  if (session?.name.type !== "live" || session.exporters === undefined) return [];
  const { url } = session.name;
  const named = new Set([url, ...session.exporters.others().keys()].map(hostAndPort));
  const urls = validExporters(cluster.origin?.exporters ?? guessExporters(cluster, url));
  return urls.filter((other) => !named.has(hostAndPort(other))).slice(0, OFFERS_LIMIT);
}

/** The other members' hosts with the watched exporter's port, and never with its token. */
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
    .toSorted((a, b) => Number(a.isInactive) - Number(b.isInactive))
    .flatMap(({ addr }) => hostnameOf(addr) ?? [])
    .map((host) => `${protocol}//${host}:${port}/`);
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
