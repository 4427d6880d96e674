/** Explains why a connection to an exporter failed, and what to do about it. */
import type { IncomingMessage } from "node:http";
import { TOKEN_PARAMETER, displayText, maskSecrets } from "#viewer/core/base/index.ts";
import { closeAdvice } from "#viewer/core/relay/index.ts";
import { TOKEN_VARIABLE } from "../http/access-guard.ts";
import { EXPORTER_TOKEN_VARIABLE, withExporterToken } from "./exporter-token.ts";

export interface ConnectionProblem {
  /** What happened, as a sentence. */
  readonly found: string;
  /** What the user should do, as a sentence. */
  readonly advice: string;
  /** The server speaks WebSocket, or refuses a viewer as an exporter would. */
  readonly mayBeExporter?: boolean;
  readonly isRedirect?: boolean;
  readonly isUnknownHost?: boolean;
}

/**
 * Explains an error from Node or the package `ws`. `where` is the address to name in the sentence.
 */
export function connectionProblemOf(
  error: Error,
  where: string,
  platform = process.platform,
): ConnectionProblem {
  const code = "code" in error ? String(error.code) : "";
  const known =
    PROBLEMS[code.replace(/^HPE_.*/, "HPE")] ?? (isCertificate(code) ? CERTIFICATE : undefined);
  if (known !== undefined) {
    const [found, advice] = known;
    const mayLackPermission = platform === "darwin" && code === "EHOSTUNREACH";
    return {
      found: found.replace("WHERE", () => where),
      advice: mayLackPermission ? `${advice} ${ALLOW_LOCAL_NETWORK}` : advice,
      ...(found === UNKNOWN && { isUnknownHost: true }),
    };
  }

  return {
    found: `${where} can't be reached: ${displayText(error.message, 200)}.`,
    advice: "Run raftglass doctor to check it step by step.",
  };
}

/** Explains an HTTP response that refused the WebSocket handshake, and closes the connection. */
export async function handshakeRefusal(
  response: IncomingMessage,
  url: string,
): Promise<ConnectionProblem> {
  const { statusCode: status = 0, socket } = response;
  const found = `${baseUrlOf(url)} answered HTTP ${status} instead of opening a WebSocket.`;
  const reason = [403, 429, 503].includes(status) ? await reasonIn(response) : "";
  socket.destroy();
  const redirect = redirectAdvice(response, url);
  if (redirect !== undefined) return { found, advice: redirect, isRedirect: true };
  const advice = reason === "" ? adviceOn(status, url) : `It says: “${reason}”`;
  return { found, advice, ...((reason !== "" || status === 401) && { mayBeExporter: true }) };
}

/** Names the address to which a response redirects, without its query, which may hold a secret. */
function redirectAdvice(
  { statusCode = 0, headers }: IncomingMessage,
  url: string,
): string | undefined {
  const { location } = headers;
  const isRedirect = statusCode >= 300 && statusCode < 400;
  if (!isRedirect || location === undefined || !URL.canParse(location, url)) return undefined;
  const { protocol, host, pathname } = new URL(location, url);
  if (!/^(?:http|ws)s?:$/.test(protocol)) return undefined;
  const target = maskSecrets(`${protocol.replace("http", "ws")}//${host}${pathname}`);
  return `WebSockets follow no redirect. Use the address that it points to, unless that is a login page: ${displayText(target, 200)}`;
}

const REASON = { ms: 1_000, read: 4_096, shown: 300 };

/**
 * Reads the start of a plain-text response. HTML is ignored, since a proxy's error page adds
 * nothing.
 */
function reasonIn(response: IncomingMessage): Promise<string> {
  if (!/^text\/plain/i.test(response.headers["content-type"] ?? "")) return Promise.resolve("");
  return new Promise((resolve) => {
    let text = "";
    const end = (): void => {
      clearTimeout(timer);
      resolve(displayText(maskSecrets(text).replaceAll(/\s+/g, " ").trim(), REASON.shown));
    };

    const timer = setTimeout(end, REASON.ms);
    response.setEncoding("utf8").on("end", end).on("error", end);

    response.on("data", (part: string) => {
      text += part;
      if (text.length > REASON.read) end();
    });
  });
}

/** The advice for HTTP 401. It shows no example of a token, which would be masked as a secret. */
function tokenAdvice(url: string): string {
  const which = `pfsd has it in PFSD_EXPORT_TOKEN. A raftglass command has it in ${TOKEN_VARIABLE}, or else prints a new one in its link at each start.`;
  if (new URL(url).searchParams.has(TOKEN_PARAMETER)) {
    return `It refused the token in the address, or needs a login. Leave it out, and put the exporter's token into ${EXPORTER_TOKEN_VARIABLE}. ${which}`;
  }
  if (withExporterToken(url) !== url) {
    return `It refused the token in ${EXPORTER_TOKEN_VARIABLE}, or needs a login. Put the exporter's token there. ${which}`;
  }
  return `It needs a token or a login. Put the exporter's token into ${EXPORTER_TOKEN_VARIABLE}. ${which}`;
}

function adviceOn(status: number, url: string): string {
  if (status === 401) return tokenAdvice(url);
  if (status === 403) return "It rejects this Origin or this client: ask its operator.";
  return [502, 503, 504].includes(status)
    ? "The proxy can't reach the exporter. Is the exporter running?"
    : "Check the port and the path: another program may be listening there.";
}

const REFUSED = "Nothing listens at WHERE.";
const SLOW = "WHERE did not answer in time.";
const UNKNOWN = "Can't resolve WHERE: there is no such host name.";
const BROKEN = "WHERE reset the connection.";
const CHECK_ROUTE = "Is the host up, and does the firewall allow the connection?";
/** Since macOS 15, a program without this permission has no route to the local network. */
const ALLOW_LOCAL_NETWORK =
  "On macOS, also allow your terminal or editor in System Settings, Privacy & Security, Local Network.";
/**
 * The advice for a reset connection. Tunnels accept a connection first, and reset it if nothing
 * listens at their far end.
 */
const CHECK_FAR_END =
  "Is the exporter running? A tunnel such as ssh -L hangs up when nothing listens at its far end. If it runs, check whether its port uses TLS.";

const PROBLEMS: Readonly<Record<string, readonly [found: string, advice: string]>> = {
  ECONNREFUSED: [REFUSED, "Is the exporter running (pfsd: -enable-export), and on that port?"],
  ENOTFOUND: [UNKNOWN, "Check the spelling, or use its IP address."],
  EAI_AGAIN: [UNKNOWN, "Check the spelling, and that DNS works on this machine."],
  ETIMEDOUT: [SLOW, CHECK_ROUTE],
  EHOSTUNREACH: ["There is no route to WHERE.", CHECK_ROUTE],
  ENETUNREACH: ["There is no route to WHERE.", CHECK_ROUTE],
  ECONNRESET: [BROKEN, CHECK_FAR_END],
  HPE: ["WHERE does not speak HTTP.", "Check the port: another program is listening there."],
  CERT_HAS_EXPIRED: [
    "The certificate of WHERE has expired.",
    "Renew it, or correct this machine's clock.",
  ],
  CERT_NOT_YET_VALID: ["The certificate of WHERE is not valid yet.", "Check this machine's clock."],
  ERR_TLS_CERT_ALTNAME_INVALID: [
    "The certificate of WHERE is for another name.",
    "Use a host name that the certificate covers.",
  ],
  EPROTO: ["WHERE does not speak TLS.", "Use ws:// instead of wss://."],
  ERR_SSL_WRONG_VERSION_NUMBER: ["WHERE does not speak TLS.", "Use ws:// instead of wss://."],
};

const CERTIFICATE = [
  "The certificate of WHERE is not trusted.",
  "Set NODE_EXTRA_CA_CERTS=ca.pem to trust its CA.",
] as const;

/** What to do about a certificate that was rejected with this error code. */
export function certificateAdvice(code: string): string {
  const [, advice] = PROBLEMS[code] ?? CERTIFICATE;
  return advice;
}

function isCertificate(code: string): boolean {
  return /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/.test(code);
}

/** Scheme, host and port, without a path or query that may hold a secret. */
export function baseUrlOf(url: string): string {
  const { protocol, host } = new URL(url);
  return `${protocol}//${host}`;
}

/** Explains the end of a connection that was open. `words` is the exporter's reason. */
export function closeProblem(code: number, words: string, where: string): ConnectionProblem {
  const said = words === "" ? "" : `: “${displayText(maskSecrets(words), 120)}”`;
  const how = code === 1006 ? "unexpectedly" : `with code ${code}${said}`;
  const advice = closeAdvice(code) ?? "Is the exporter running?";
  return { found: `${where} closed the connection ${how}.`, advice };
}
