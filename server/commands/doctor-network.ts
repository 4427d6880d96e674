/** The doctor's network steps: host name, port and certificate. */
import { lookup } from "node:dns/promises";
import { type Socket, connect, isIP } from "node:net";
import { connect as connectTls } from "node:tls";
import { countOf, displayText } from "#viewer/core/base/index.ts";
import { certificateAdvice, connectionProblemOf } from "../exporter/connection-problem.ts";
import type { DoctorStep } from "./doctor-step.ts";

interface ProbeTarget {
  /** The exporter's scheme, host and port, without a path or query. */
  readonly baseUrl: string;
  readonly host: string;
  readonly port: number;
  readonly secure: boolean;
}

const CONNECT_TIMEOUT_MS = 5_000;
const ADDRESSES_SHOWN = 4;
const DAY_MS = 86_400_000;
/** A certificate that expires within this many days gets a warning. */
const SOON_DAYS = 14;

export function probeTargetOf(url: string, baseUrl: string): ProbeTarget {
  const { hostname, port, protocol } = new URL(url);
  const secure = protocol === "wss:";
  const host = hostname.replace(/^\[|\]$/g, "");
  return { baseUrl, host, port: port === "" ? (secure ? 443 : 80) : Number(port), secure };
}

export async function checkName({ host, baseUrl }: ProbeTarget): Promise<DoctorStep> {
  if (isIP(host) !== 0) {
    return { step: "name", verdict: "good", found: `${host} is an IP address.` };
  }

  try {
    const all = await lookup(host, { all: true });
    const addresses = all.slice(0, ADDRESSES_SHOWN).map(({ address }) => address);
    return { step: "name", verdict: "good", found: `${host} resolves to ${addresses.join(", ")}.` };
  } catch (error) {
    const { found, advice } = connectionProblemOf(errorOf(error), baseUrl);
    return { step: "name", verdict: "bad", found, advice };
  }
}

export async function checkPort({ host, port, baseUrl }: ProbeTarget): Promise<DoctorStep> {
  const began = performance.now();
  const socket = connect({ host, port });
  const error = await untilEvent(socket, "connect");
  socket.destroy();
  if (error !== undefined) {
    return { step: "port", verdict: "bad", ...connectionProblemOf(error, baseUrl) };
  }
  const took = Math.round(performance.now() - began);
  return { step: "port", verdict: "good", found: `Port ${port} is open (${took} ms).` };
}

/** Checks the certificate of a `wss:` address and its expiry. */
export async function checkCertificate(target: ProbeTarget): Promise<DoctorStep> {
  const { host, port, baseUrl } = target;
  // Connects even if the certificate is not trusted, to read it. Nothing is sent.
  const servername = isIP(host) === 0 ? { servername: host } : {};
  const socket = connectTls({ host, port, rejectUnauthorized: false, ...servername });
  const error = await untilEvent(socket, "secureConnect");
  const certificate = error === undefined ? socket.getPeerCertificate() : undefined;
  const why = socket.authorizationError as Error | string | null | undefined;
  socket.destroy();

  if (error !== undefined || certificate === undefined) {
    const problem = connectionProblemOf(error ?? new Error("no certificate"), baseUrl);
    return { step: "certificate", verdict: "bad", ...problem };
  }

  if (why != null) {
    const reason = displayText(typeof why === "string" ? why : why.message, 80);
    const found = `The certificate of ${baseUrl} is not trusted: ${reason}.`;
    const advice = certificateAdvice(reason);
    return { step: "certificate", verdict: "bad", found, advice };
  }

  const days = Math.floor((Date.parse(certificate.valid_to) - Date.now()) / DAY_MS);
  const found = `The certificate is trusted and valid for ${countOf(days, "more day")}.`;
  if (days >= SOON_DAYS) return { step: "certificate", verdict: "good", found };

  return { step: "certificate", verdict: "noted", found, advice: "Renew it soon." };
}

/** Waits for the event. Resolves with the error, if there was one. */
function untilEvent(socket: Socket, word: "connect" | "secureConnect"): Promise<Error | undefined> {
  return new Promise((resolve) => {
    socket.setTimeout(CONNECT_TIMEOUT_MS, () => {
      resolve(Object.assign(new Error("no answer"), { code: "ETIMEDOUT" }));
    });
    socket.once("error", resolve);
    socket.once(word, () => resolve(undefined));
  });
}

function errorOf(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
