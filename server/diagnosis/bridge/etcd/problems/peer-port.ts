// Asks a member's peer port whether it runs, for which cluster, and with which certificate. It
// answers there while it waits to join, and serves no client.
import { type ClientRequest, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { type PeerCertificate, TLSSocket, checkServerIdentity } from "node:tls";
import { displayText } from "../../../../../src/core/base/index.ts";
import { validate } from "../../client/json.ts";
import { HEX_ID } from "../etcd-responses.ts";

export interface ShownCertificate {
  readonly issuer: string;
  /** The id of the issuer's key, since two authorities may have one name; empty without one. */
  readonly issuerKey: string;
  readonly isSelfSigned: boolean;
  readonly coversHost: boolean;
  readonly names: string;
  readonly validFrom: string;
  readonly validTo: string;
}

export interface PeerAnswer {
  readonly clusterId?: string;
  readonly certificate?: ShownCertificate;
}

const TIMEOUT_MS = 2_000;

/**
 * Undefined if no etcd answers. The certificate is looked at, not trusted, so nothing secret is
 * sent. Only the head of the response is read.
 */
export function askPeerPort(url: string, signal: AbortSignal): Promise<PeerAnswer | undefined> {
  const target = URL.parse("/members", url);
  if (target === null || !/^https?:$/.test(target.protocol)) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    let answer: PeerAnswer | undefined;
    const options = { agent: false, signal, auth: null, rejectUnauthorized: false };
    const send = target.protocol === "https:" ? requestHttps : requestHttp;
    const asking: ClientRequest = send(target, options);
    const timer = setTimeout(() => asking.destroy(), TIMEOUT_MS);
    asking.on("socket", (socket) => {
      if (!(socket instanceof TLSSocket)) return;
      socket.once("secureConnect", () => {
        const certificate = certificateOf(socket.getPeerCertificate(), target.hostname);
        answer = certificate && { certificate };
      });
    });
    asking.on("response", ({ headers }) => {
      const clusterId = validate(HEX_ID, headers["x-etcd-cluster-id"]);
      if (clusterId !== undefined) answer = { ...answer, clusterId };
      asking.destroy();
    });
    // A port that wants a client certificate has shown its own by then.
    asking.on("error", () => {});
    asking.on("close", () => {
      clearTimeout(timer);
      resolve(answer);
    });
    asking.end();
  });
}

function certificateOf(shown: PeerCertificate, host: string): ShownCertificate | undefined {
  const { raw, issuer, subject, subjectaltname = "" } = shown as Partial<PeerCertificate>;
  if (raw === undefined) return undefined;
  const textOf = (name: object = {}): string =>
    displayText(
      Object.entries(name)
        .map((pair) => pair.join("="))
        .join(", "),
      200,
    );
  return {
    issuer: textOf(issuer),
    issuerKey: issuerKeyIn(raw),
    isSelfSigned: textOf(issuer) === textOf(subject),
    coversHost: checkServerIdentity(host.replaceAll(/^\[|\]$/g, ""), shown) === undefined,
    names: displayText(subjectaltname, 200),
    validFrom: displayText(shown.valid_from),
    validTo: displayText(shown.valid_to),
  };
}

/** The extension 2.5.29.35 in DER, and in it a key id of 20 bytes (RFC 5280, section 4.2.1.1). */
const ISSUER_KEY = /0603551d2304(?:..){1,3}30(?:..){1,3}8014(.{40})/;

function issuerKeyIn(raw: Buffer): string {
  return ISSUER_KEY.exec(raw.toString("hex"))?.[1] ?? "";
}
