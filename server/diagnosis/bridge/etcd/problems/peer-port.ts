/**
 * Probes a member's peer port for its cluster id and its certificate. That port already answers
 * while the member waits to join, when its client port doesn't.
 */
import { type ClientRequest, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { type PeerCertificate, TLSSocket, checkServerIdentity } from "node:tls";
import { displayText } from "#viewer/core/base/index.ts";
import { validate } from "#viewer/core/base/schemas.ts";
import { HEX_ID } from "../etcd-responses.ts";

export interface ShownCertificate {
  readonly issuer: string;
  /** The id of the issuer's key, or empty. It tells apart two authorities with the same name. */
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
 * Gives undefined if no etcd answers. The certificate is inspected but not verified, so nothing
 * secret is sent. Only the response's headers are read.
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

    // Ignore errors: a port that demands a client certificate has already shown its own.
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

/**
 * Matches the authority key identifier (2.5.29.35) in DER, with its 20-byte key id. See RFC 5280,
 * section 4.2.1.1.
 */
const ISSUER_KEY = /0603551d2304(?:..){1,3}30(?:..){1,3}8014(.{40})/;

function issuerKeyIn(raw: Buffer): string {
  return ISSUER_KEY.exec(raw.toString("hex"))?.[1] ?? "";
}
