/**
 * Makes the link with which others watch the live cluster. It is the only link that holds a token,
 * and it is made only when the viewer asks for it.
 */
import { type ServerFacts, joinAddresses } from "#viewer/core/base/index.ts";
import { withParameters } from "../browser/index.ts";
import { exportersIn, isLoopbackUrl, withToken } from "#viewer/app/socket/index.ts";

export interface LiveLinkFacts {
  /** The page's address as this viewer reaches it. */
  readonly page: string;
  readonly server: ServerFacts;
  /** The exporters that the viewer has named instead of the server's, with their tokens. */
  readonly named: readonly string[] | undefined;
  /** The server's token for viewers, if the streams need it. */
  readonly token: string | undefined;
}

export interface LiveLinks {
  /** The links that open on other machines, likeliest first. There may be none. */
  readonly forOthers: readonly string[];
  /** The link that opens on this machine. */
  readonly own: string;
}

export function liveLinksOf({ page, server, named, token }: LiveLinkFacts): LiveLinks {
  const linkAt = (address: string): string => {
    const { origin, pathname } = new URL(address);
    const exporter = named && joinAddresses(named);
    return withToken(withParameters(origin + pathname, { exporter }), token);
  };

  // A browser connects to an exporter by itself, unless the server passes that stream on.
  const served = exportersIn(server.exporter);
  const isPassedOn = (url: string): boolean =>
    server.through?.[served.indexOf(url)]?.isOnlyWay === true;
  const hasLocalStream = (named ?? served).some((url) => isLoopbackUrl(url) && !isPassedOn(url));

  // The server names its own stream by the host under which each viewer has reached it.
  const isStreamAtPage = named === undefined && server.isOwn === true;
  const pages = new Set([
    ...(hasLocalStream ? [] : [page]),
    ...(hasLocalStream && !isStreamAtPage ? [] : (server.pages ?? [])),
  ]);

  const links = [...pages].filter((address) => !isLoopbackUrl(address)).map(linkAt);
  return { forOthers: [...new Set(links)], own: linkAt(page) };
}
