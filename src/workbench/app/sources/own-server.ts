/**
 * The server that has served the page: what it tells the page, and who gets its token. The token
 * is added only here, as a request leaves, so no address that the page shows or stores holds it.
 */
import { createStore } from "zustand/vanilla";
import { FACTS_QUERY, OPENED_PATH, type ServerFacts } from "#viewer/core/base/index.ts";
import { exportersIn, isUrl, placeOf, withToken } from "#viewer/app/socket/address.ts";
import { daemonExporters } from "./daemon-exporters.ts";
import { readMetaTag } from "./meta-tag.ts";

export interface TokenStorage {
  read(): string | undefined;
  write(token: string): void;
}

interface ServerAccess {
  /** Undefined on a static host, and until the server has admitted this tab. */
  readonly facts: ServerFacts | undefined;
  readonly token: string | undefined;
  /** The server wants a token that the page doesn't have. */
  readonly isRefused: boolean;
  /** The page has begun without the server, which has not answered since. */
  readonly isAwaited: boolean;
}

/** What a page leaves for the next one in its tab: the facts, and a token that is yet to be tried. */
export type LastAccess = Partial<Pick<ServerAccess, "facts" | "token">>;

export type Admission = "admitted" | "refused" | "no-answer";

export const serverAccess = createStore<ServerAccess>(() => ({
  facts: undefined,
  token: undefined,
  isRefused: false,
  isAwaited: false,
}));

const UNAUTHORIZED = 401;
const ANSWER_TIMEOUT_MS = 10_000;
/** Once the page has begun without its server, a slow answer holds nothing up. */
const AWAITED_TIMEOUT_MS = 120_000;
/** Any other text is no server's token, and a header might not be able to hold it. */
const TOKEN_FORM = /^[\w-]{1,128}$/;

let storage: TokenStorage | undefined;
/** The members that a daemon has named in its stream, after the page was loaded. */
let peers: readonly string[] = [];
let isRechecking = false;

export function serverFacts(): ServerFacts {
  return serverAccess.getState().facts ?? {};
}

/** `command` or `daemon`, also in the offline copy; undefined on a static host. */
export function serverKind(): string | undefined {
  return readMetaTag("raftglass-server") ?? readMetaTag("raftglass-copy");
}

/**
 * Asks the server what to show, and goes on with what the tab last knew if it doesn't answer. A
 * wrong token in a link doesn't replace the stored one.
 */
export async function meetServer(
  inLink: string | undefined,
  stored: TokenStorage,
  last: LastAccess,
): Promise<void> {
  if (serverKind() === undefined) return;
  storage = stored;
  const offered = inLink ?? last.token;

  // The offline copy is shown only after the server has failed to answer.
  const isCopy = readMetaTag("raftglass-copy") !== undefined;
  if (!isCopy && (await admitFirstOf(offered, stored.read())) !== "no-answer") return;

  // A daemon is expected back at the page's own address.
  const facts = isDaemon() ? asSeenByPage({ isOwn: true }) : last.facts;
  serverAccess.setState({ facts, token: validToken(offered) ?? stored.read(), isAwaited: true });
}

/** Finds out whether the server has restarted with another token, which another tab may have stored. */
export async function recheckToken(): Promise<void> {
  if (isRechecking) return;
  isRechecking = true;
  await admitFirstOf(currentToken(), storage?.read());
  isRechecking = false;
}

async function admitFirstOf(
  first: string | undefined,
  second: string | undefined,
): Promise<Admission> {
  const before = currentToken();
  let admission = await admitToken(first ?? second);
  if (admission === "refused" && first !== undefined && second !== undefined && second !== first) {
    admission = await admitToken(second);
  }

  // The viewer may have entered the new link meanwhile.
  if (admission === "refused" && currentToken() === before) {
    serverAccess.setState({ isRefused: true, isAwaited: false });
  }
  return admission;
}

/** Asks the server for its facts. If it accepts that token, the page uses it from then on. */
export async function admitToken(offered: string | undefined): Promise<Admission> {
  const candidate = validToken(offered);
  const { isAwaited } = serverAccess.getState();
  try {
    const response = await fetch(window.location.origin + window.location.pathname + FACTS_QUERY, {
      headers: bearer(candidate),
      signal: AbortSignal.timeout(isAwaited ? AWAITED_TIMEOUT_MS : ANSWER_TIMEOUT_MS),
    });
    if (!response.ok) return response.status === UNAUTHORIZED ? "refused" : "no-answer";

    // This throws if something else has taken the server's place, and answers with a page.
    const facts = (await response.json()) as ServerFacts;
    const token = facts.needsToken === true ? candidate : undefined;

    // A viewer's token gives way to another stored one that still works, since that is the owner's.
    const stored = storage?.read() ?? token;
    if (token !== undefined && token === facts.viewerToken && token !== stored) {
      const admission = await admitToken(stored);
      if (admission !== "refused") return admission;
    }

    if (token !== undefined) storage?.write(token);
    serverAccess.setState({
      facts: asSeenByPage(facts),
      token,
      isRefused: false,
      isAwaited: false,
    });
    return "admitted";
  } catch {
    return "no-answer";
  }
}

function currentToken(): string | undefined {
  return serverAccess.getState().token;
}

function validToken(text: string | undefined): string | undefined {
  return text !== undefined && TOKEN_FORM.test(text) ? text : undefined;
}

function isDaemon(): boolean {
  return serverKind() === "daemon";
}

/** A proxy that a daemon can't see still shows in the page's address. */
function asSeenByPage(facts: ServerFacts): ServerFacts {
  if (!isDaemon()) return facts;
  const exporter = daemonExporters(facts.exporter, window.location.href);
  return { ...facts, exporter, isDirect: facts.isDirect === true && exporter === facts.exporter };
}

function bearer(sent: string | undefined): Record<string, string> {
  return sent === undefined ? {} : { Authorization: `Bearer ${sent}` };
}

/** Fetches a path that the server has named, with the token. */
export function fetchFromServer(path: string | URL, init: RequestInit = {}): Promise<Response> {
  return fetch(path, { ...init, headers: bearer(currentToken()) });
}

/** Whether the URL, which may be relative to `page`, is that of a file which the command serves. */
export function isServedFile(url: string, page: string): boolean {
  return isUrl(url, page) && new URL(url, page).href.startsWith(new URL(page).origin + OPENED_PATH);
}

export function addPeers(urls: readonly string[]): void {
  peers = urls;
}

/** Adds the token to a WebSocket's URL, if that is the server's stream or one of its peers. */
export function withServerToken(url: string): string {
  return takesServerToken(url) ? withToken(url, currentToken()) : url;
}

export function takesServerToken(url: string): boolean {
  const { exporter, isOwn } = serverFacts();
  const members = isOwn === true ? [...exportersIn(exporter), ...peers] : [];
  return isAmong(url, [...ownStreams(), ...members]);
}

/** Whether the server, which has admitted the page before, now wants another token. */
export function hasNewToken(): boolean {
  const { facts, isRefused } = serverAccess.getState();
  return isRefused && facts !== undefined;
}

/** Whether the command that has named this exporter has not answered since the page was loaded. */
export function awaitsCommandOf(url: string): boolean {
  const { facts, isAwaited } = serverAccess.getState();
  return isAwaited && !isDaemon() && isAmong(url, exportersIn(facts?.exporter));
}

/** Whether the page has only the token of a live link, which opens no file. */
export function isViewer(): boolean {
  return currentToken() !== undefined && currentToken() === serverFacts().viewerToken;
}

/** Browsers hide why a handshake failed. If the server's own did, it may have a new token. */
export function onSocketFailed(url: string): void {
  if (isAmong(url, ownStreams())) void recheckToken();
}

/** The streams that the server itself sends: its own exporter's, or those that it passes on. */
function ownStreams(): readonly string[] {
  const { exporter, isOwn, through = [] } = serverFacts();
  if (isOwn === true) return exportersIn(exporter).slice(0, 1);
  return through.map(({ path }) => new URL(path, window.location.href).href.replace(/^http/, "ws"));
}

function isAmong(url: string, streams: readonly string[]): boolean {
  return streams.map(placeOf).includes(placeOf(url));
}
