/**
 * What a server tells the page that it has served. Anybody can get the page's files, so they hold
 * none of this. The page asks for it with the token. The Go exporter's page.go answers likewise.
 */

/** The query parameter that carries a token. */
export const TOKEN_PARAMETER = "token";
/** With this query, the page's own address answers with the facts as JSON. */
export const FACTS_QUERY = "?facts";
/** The command serves the user's files below this path. */
export const OPENED_PATH = "/opened/";

export interface ServerFacts {
  /** The exporters to show if the page's address names none. They hold no secret. */
  readonly exporter?: string | undefined;
  /** Those exporters are the server itself and its peers, so they take its token. */
  readonly isOwn?: boolean;
  readonly needsToken?: boolean;
  /** A command's token for links that go to others. It opens these facts and the stream, but no file. */
  readonly viewerToken?: string | undefined;
  /** The page's addresses for other machines, likeliest first. */
  readonly pages?: readonly string[];
  /** A daemon saw no proxy, so the page may also connect to members that join later. */
  readonly isDirect?: boolean;
  /** For each of those exporters, how the server can pass its stream on. */
  readonly through?: readonly PassedStream[] | undefined;
  /** The URL path of the log that the live view is made from. */
  readonly log?: string | undefined;
  /** The query to use if the page's address asks for nothing. */
  readonly query?: string | undefined;
  /** A local port that was taken, perhaps by an exporter. The page offers to connect to it. */
  readonly offeredPort?: number | undefined;
  /** The path for the demo's actions, if this viewer gets its buttons. */
  readonly demo?: string | undefined;
  /** The path to which the page reports that it shows the demo. */
  readonly shown?: string | undefined;
}

export interface PassedStream {
  /** Relative to the page. */
  readonly path: string;
  /** The exporter needs a secret that only the server has, so the page can't connect by itself. */
  readonly isOnlyWay: boolean;
}
