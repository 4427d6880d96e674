/**
 * Chooses which server's page a shared link opens. The daemon that served this page may have died,
 * so the link points to the member that is being watched now.
 */
import { readMetaTag } from "../browser/index.ts";
import { serverFacts } from "../sources/index.ts";
import { exportersIn } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "../store/index.ts";

export interface LinkPage {
  /** The page's URL, which anybody can open without a token. */
  readonly href: string;
  /** Whether that page is unreachable now: its daemon doesn't answer, nor does any other member. */
  readonly isDown: boolean;
}

export interface LinkFacts {
  readonly href: string;
  /** If a daemon served the page: its exporter and those of its peers. */
  readonly served: string | undefined;
  /** The exporter in view, if the source is live. */
  readonly watched: string | undefined;
  /**
   * The exporters that the stream lists. These include members that joined after the page loaded.
   */
  readonly listed: readonly string[];
  readonly isConnected: boolean;
}

export function linkPageOf(state: AppState): LinkPage {
  const { href } = window.location;
  const isOfDaemon = readMetaTag("raftglass-server") === "daemon";
  const streamState = state.session?.journal.streamState;

  return linkPage({
    href,
    served: isOfDaemon ? serverFacts().exporter : undefined,
    watched: watchedUrl(state),
    listed: streamState?.cluster.origin?.exporters ?? [],
    isConnected: streamState?.status?.type === "open",
  });
}

export function linkPage({ href, served, watched, listed, isConnected }: LinkFacts): LinkPage {
  const members = exportersIn(served);
  const isSameCluster = listed.some((url) => members.includes(url));
  const isMember =
    watched !== undefined &&
    (members.includes(watched) || (isSameCluster && listed.includes(watched)));

  // Keep the current URL unless the watched exporter is a member: only members serve the page.
  if (!isMember) return { href, isDown: false };
  const page = watched === members[0] ? href : watched.replace(/^ws/, "http");
  return { href: page, isDown: !isConnected };
}
