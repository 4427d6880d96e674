/** Adds what only the server knows to the head of index.html. */

export interface IndexPageFacts {
  /** The exporter to show if the page's address names none. */
  readonly exporter: string;
  /** The browser's `Sec-Fetch-Site` header, which tells whether another site opened the page. */
  readonly fetchSite: string | undefined;
  /** Where the log is that comes in live. */
  readonly log?: string | undefined;
  /** The query to use if the page's address asks for nothing. */
  readonly query?: string | undefined;
  /** Origins that may embed the page and receive its messages. */
  readonly embedFrom?: readonly string[];
}

const SITES: ReadonlySet<string> = new Set(["none", "same-origin", "same-site", "cross-site"]);

export function indexPage(
  html: string,
  { exporter, fetchSite, log, query, embedFrom = [] }: IndexPageFacts,
): string {
  const metas = [meta("raftglass-exporter", exporter)];
  if (fetchSite !== undefined && SITES.has(fetchSite))
    metas.push(meta("raftglass-opened", fetchSite));
  if (log !== undefined) metas.push(meta("raftglass-log", log));
  if (query !== undefined) metas.push(meta("raftglass-query", query));
  if (embedFrom.length > 0) metas.push(meta("raftglass-embed-from", embedFrom.join(" ")));
  const end = html.indexOf("</head>");
  // A page without a head is not ours and stays unchanged.
  return end === -1 ? html : `${html.slice(0, end)}${metas.join("")}${html.slice(end)}`;
}

function meta(name: string, content: string): string {
  return `<meta name="${name}" content="${escaped(content)}" />`;
}

function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
