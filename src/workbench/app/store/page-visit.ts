/** Decides what the page does when it is opened: connect, ask, or wait. */
import { joinAddresses, splitAddresses } from "#viewer/core/base/index.ts";
import { exportersIn, isLoopbackUrl, isUrl, parseExporters } from "#viewer/app/socket/index.ts";

export interface PageVisit {
  /** The address's `?exporter=`. Like every URL here, it may be a list of several. */
  readonly requestedExporter: string | undefined;
  readonly servedExporter: string | undefined;
  /** A daemon served the page, and neither it nor the page's address shows a proxy in between. */
  readonly isDirect?: boolean;
  /** Sec-Fetch-Site of the request for the page, where the server reports it. */
  readonly fetchSite: string | undefined;
  readonly referrer: string;
  readonly ownOrigin: string;
  readonly recent: readonly string[];
  /** The URL that the viewer last approved in this tab, so that a reload does not ask again. */
  readonly approvedUrl: string | undefined;
  /** Another page embeds this one, and may trick the viewer into a click. */
  readonly isFramed: boolean;
}

type VisitDecision =
  | { readonly type: "wait"; readonly errorMessage?: string }
  | { readonly type: "connect"; readonly url: string }
  | { readonly type: "ask"; readonly url: string };

export function decideVisit(visit: PageVisit): VisitDecision {
  const decision = decideUnframedVisit(visit);
  return visit.isFramed && decision.type === "connect"
    ? { type: "ask", url: decision.url }
    : decision;
}

/**
 * The exporters that a daemon has named to the page that it serves. Any other server's exporter may
 * play a stranger's recording, so the addresses in its stream are not trusted. A daemon that names
 * no peers is either alone or behind a proxy, which the page must not go around.
 */
export function trustedExporters(
  visit: Pick<PageVisit, "servedExporter" | "ownOrigin" | "isDirect">,
): readonly string[] {
  const served = exportersIn(visit.servedExporter);
  const isOwn = served[0] === `${visit.ownOrigin.replace(/^http/, "ws")}/`;
  return isOwn && (served.length > 1 || visit.isDirect) ? served : [];
}

function decideUnframedVisit(visit: PageVisit): VisitDecision {
  const { requestedExporter, servedExporter, recent } = visit;
  const served = exportersIn(servedExporter);
  if (requestedExporter === undefined || requestedExporter.trim() === "") {
    return served.length > 0 ? { type: "connect", url: joinAddresses(served) } : { type: "wait" };
  }

  const parsed = parseExporters(requestedExporter);
  if (!parsed.ok) return { type: "wait", errorMessage: parsed.error };

  const approved = new Set([...served, ...exportersIn(visit.approvedUrl)]);
  const earlier = new Set(recent.flatMap(splitAddresses));

  // Even an address that seems typed may be a link from a chat, which a browser can't tell from
  // typing. So it connects unasked only to the viewer's own machine and to earlier exporters.
  const isTyped = !isFromElsewhere(visit) && !isFromNowhere(visit);
  const isAllowed = (url: string): boolean =>
    approved.has(url) || (isTyped && (isLoopbackUrl(url) || earlier.has(url)));
  const url = parsed.value;

  return { type: splitAddresses(url).every(isAllowed) ? "connect" : "ask", url };
}

/**
 * Whether a link on another site opened the page. Then the page asks before it connects, because
 * some exporters serve only their newest viewer.
 */
function isFromElsewhere({ fetchSite, referrer, ownOrigin }: PageVisit): boolean {
  if (fetchSite === "cross-site" || fetchSite === "same-site") return true;
  if (referrer === "") return false;
  return !isUrl(referrer) || new URL(referrer).origin !== ownOrigin;
}

/** Whether nothing says how the page was opened. It may then be a link that hides its origin. */
function isFromNowhere({ fetchSite, referrer }: PageVisit): boolean {
  return fetchSite === undefined && referrer === "";
}
