/** Why a request failed: a few words that fit beside a node, and a kind for code to act on. */
import { displayText } from "#viewer/core/base/index.ts";
import type { LinkFault } from "#viewer/core/protocol/index.ts";

export interface RequestFailure {
  readonly text: string;
  /** Absent for failures that no code handles specially. */
  readonly kind?: RequestFailureKind;
  /** The server has answered an earlier request, so its address is right. */
  readonly hasAnswered?: true;
}

export type RequestFailureKind =
  /** The host is up, but nothing listens on the port. */
  | "refused"
  | "lost"
  | "timeout"
  | "no-route"
  | "unknown-host"
  | "not-http"
  /** We used http on a TLS port, or https on a plain one. */
  | "scheme"
  | "certificate"
  | "login"
  // Only from etcd.
  | "learner"
  | "other-member"
  // Only from NATS.
  | "client-port"
  | "no-jetstream"
  | "no-replica"
  | "several-accounts"
  // Only from RabbitMQ.
  | "no-queue"
  | "unusable-queue";

export const NO_ANSWER: RequestFailure = { text: "no answer in time", kind: "timeout" };
export const CONNECTION_REFUSED: RequestFailure = { text: "connection refused", kind: "refused" };
export const CONNECTION_LOST: RequestFailure = { text: "connection lost", kind: "lost" };
export const TOO_LARGE: RequestFailure = { text: "its response is too large" };
export const NEEDS_USER: RequestFailure = {
  text: "it requires a user name and password",
  kind: "login",
};

const FAULTS: Readonly<Partial<Record<RequestFailureKind, LinkFault>>> = {
  refused: "refused",
  lost: "closed",
  timeout: "timed out",
  "no-route": "no route",
  "unknown-host": "unknown host",
};

/** How the connection failed. Undefined for other failures, such as a refused login. */
export function faultOf(failure: RequestFailure | undefined): LinkFault | undefined {
  return failure?.kind && FAULTS[failure.kind];
}

const NO_NETWORK: RequestFailure = { text: "network can't be reached", kind: "no-route" };
const NO_TLS: RequestFailure = { text: "it does not speak TLS", kind: "scheme" };
const UNTRUSTED = certificateFailure("its certificate is not trusted");
const NEEDS_CERTIFICATE = certificateFailure("it requires a client certificate");

/** The failure for each of Node's error codes. */
const FAILURES: Readonly<Record<string, RequestFailure>> = {
  ABORT_ERR: NO_ANSWER,
  ETIMEDOUT: NO_ANSWER,
  ECONNREFUSED: CONNECTION_REFUSED,
  ECONNRESET: CONNECTION_LOST,
  EPIPE: CONNECTION_LOST,
  ECONNABORTED: CONNECTION_LOST,
  EHOSTUNREACH: { text: "host can't be reached", kind: "no-route" },
  ENETUNREACH: NO_NETWORK,
  ENETDOWN: NO_NETWORK,
  ENOTFOUND: { text: "unknown host name", kind: "unknown-host" },
  EAI_AGAIN: { text: "DNS lookup failed" },
  EPROTO: NO_TLS,
  ERR_SSL_WRONG_VERSION_NUMBER: NO_TLS,
  CERT_HAS_EXPIRED: certificateFailure("its certificate has expired"),
  ERR_TLS_CERT_ALTNAME_INVALID: certificateFailure("its certificate is for a different host name"),
  DEPTH_ZERO_SELF_SIGNED_CERT: UNTRUSTED,
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED,
  ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED: NEEDS_CERTIFICATE,
  ERR_SSL_SSLV3_ALERT_HANDSHAKE_FAILURE: NEEDS_CERTIFICATE,
  ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: certificateFailure("it rejected our client certificate"),
  ERR_SSL_TLSV1_ALERT_UNKNOWN_CA: certificateFailure("it does not trust our client certificate"),
  ERR_BUFFER_TOO_LARGE: TOO_LARGE,
};

const NATS_GREETING = 'INFO {"server_id"';

/** Longer texts from a server or a library are cut. */
export const MAX_TEXT_LENGTH = 80;

/** Describes a request's error. `hasCertificate` says whether we had a client certificate. */
export function failureOf(error: unknown, hasCertificate = true): RequestFailure {
  if (!(error instanceof Error)) return { text: "unknown error" };
  if (error.name === "TimeoutError" || error.name === "AbortError") return NO_ANSWER;

  const code = codeOf(error);
  // Older servers in Go send this alert for a missing certificate, too.
  if (code?.endsWith("ALERT_BAD_CERTIFICATE") && !hasCertificate) return NEEDS_CERTIFICATE;

  if ("rawPacket" in error && String(error.rawPacket).startsWith(NATS_GREETING)) {
    return { text: "it speaks the NATS protocol, not HTTP", kind: "client-port" };
  }

  if (code?.startsWith("HPE_") === true) {
    return { text: "it does not speak HTTP", kind: "not-http" };
  }

  const known = code === undefined ? undefined : FAILURES[code];
  return known ?? { text: displayText(code ?? error.message, MAX_TEXT_LENGTH) };
}

/** Looks for a known error code in a library's message. */
export function failureIn(message: string): RequestFailure | undefined {
  return Object.entries(FAILURES).find(([code]) => message.includes(code))?.[1];
}

/** What a server written in Go replies to plain HTTP on a TLS port. */
const GO_NEEDS_TLS = "HTTP request to an HTTPS server";

/** Describes a response with an unexpected HTTP status. */
export function statusFailure(status: number, body: string): RequestFailure {
  if (body.includes(GO_NEEDS_TLS)) return { text: "it requires https", kind: "scheme" };
  return { text: `it returned HTTP status ${status}` };
}

function certificateFailure(text: string): RequestFailure {
  return { text, kind: "certificate" };
}

/** Node's code for an error. If several addresses were tried, it is the last one's. */
function codeOf(error: Error): string | undefined {
  if (error instanceof AggregateError) {
    const last: unknown = error.errors.at(-1);
    return last instanceof Error ? codeOf(last) : undefined;
  }
  const { code } = error as { readonly code?: unknown };
  return typeof code === "string" ? code : undefined;
}
