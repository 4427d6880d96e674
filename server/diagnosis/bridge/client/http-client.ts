/** Sends requests to one HTTP(S) server, one at a time over one connection, and never throws. */
import { Agent, type ClientRequest, type IncomingMessage, request as requestHttp } from "node:http";
import { Agent as TlsAgent, request as requestHttps } from "node:https";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  CONNECTION_LOST,
  NO_ANSWER,
  type RequestFailure,
  TOO_LARGE,
  failureOf,
} from "./failure.ts";
import type { Socket } from "node:net";

interface HttpRequest {
  readonly path: string;
  /** JSON to send. A request with a body is a POST. */
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The response is long and may be compressed. */
  readonly isLong?: boolean;
}

interface HttpResponse {
  readonly status: number;
  readonly text: string;
}

/** Certificates and key as PEM texts. */
export interface TlsKeys {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

export interface HttpClient {
  /** The response with any status, or why there is none. */
  readonly request: (question: HttpRequest) => Promise<Result<HttpResponse, RequestFailure>>;
  /** Bytes in both directions, headers included. */
  readonly bytes: () => number;
  readonly close: () => void;
}

/** After this time a request has failed. */
export const REQUEST_TIMEOUT_MS = 10_000;
/** The longest response that is read, in bytes, compressed or not. */
export const ANSWER_LIMIT = 8_388_608;

const unzip = promisify(gunzip);

/** `url` is http or https; its path is ignored. */
export function createHttpClient(url: string, tls: TlsKeys = {}): HttpClient {
  const { protocol, hostname, port } = new URL(url);
  const isTls = protocol === "https:";
  const pool = { keepAlive: true, maxSockets: 1 };
  const agent = isTls ? new TlsAgent({ ...pool, ...tls }) : new Agent(pool);
  const host = hostname.replace(/^\[|\]$/g, "");
  const where = { agent, host, port: port === "" ? undefined : Number(port) };
  const pending = new Set<ClientRequest>();
  const counter = createByteCounter();
  let isClosed = false;

  const askOnce = (question: HttpRequest): Promise<HttpAttempt> =>
    new Promise((resolve) => {
      const { path, body, headers, isLong = false } = question;
      const options = {
        ...where,
        path,
        method: body === undefined ? "GET" : "POST",
        headers: {
          ...(body !== undefined && { "Content-Type": "application/json" }),
          ...(isLong && { "Accept-Encoding": "gzip" }),
          ...headers,
        },
      };

      const asking = (isTls ? requestHttps : requestHttp)(options);
      let isLate = false;

      const timer = setTimeout(() => {
        isLate = true;
        asking.destroy();
      }, REQUEST_TIMEOUT_MS);

      pending.add(asking);
      asking.on("close", () => {
        clearTimeout(timer);
        pending.delete(asking);
      });

      asking.on("socket", counter.add);
      asking.on("response", (response) => {
        void textOf(response).then((read) =>
          resolve({ response: isLate ? fail(NO_ANSWER) : read, failedOnReusedSocket: false }),
        );
      });

      asking.on("error", (error) => {
        const response = fail(isLate ? NO_ANSWER : failureOf(error, tls.cert !== undefined));
        const failedOnReusedSocket = asking.reusedSocket && !isLate && !isClosed;
        resolve({ response, failedOnReusedSocket });
      });

      asking.end(body);
    });

  return {
    async request(question) {
      if (isClosed) return fail(CONNECTION_LOST);
      const first = await askOnce(question);
      // The server may only have closed an idle connection, so try once more on a new one.
      return first.failedOnReusedSocket ? (await askOnce(question)).response : first.response;
    },
    bytes: counter.bytes,
    close() {
      isClosed = true;
      for (const asking of pending) asking.destroy();
      agent.destroy();
    },
  };
}

interface HttpAttempt {
  readonly response: Result<HttpResponse, RequestFailure>;
  readonly failedOnReusedSocket: boolean;
}

async function textOf(response: IncomingMessage): Promise<Result<HttpResponse, RequestFailure>> {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of response as AsyncIterable<Buffer>) {
      length += part.length;
      if (length > ANSWER_LIMIT) return fail(TOO_LARGE);
      parts.push(part);
    }
    const bytes = Buffer.concat(parts);
    const isZipped = response.headers["content-encoding"] === "gzip";
    const plain = isZipped ? await unzip(bytes, { maxOutputLength: ANSWER_LIMIT }) : bytes;
    return ok({ status: response.statusCode ?? 0, text: plain.toString("utf8") });
  } catch (error) {
    return fail(failureOf(error));
  }
}

/** Counts the bytes of sockets in both directions, headers and framing included. */
function createByteCounter() {
  const open = new Set<Socket>();
  let closed = 0;
  const count = ({ bytesRead, bytesWritten }: Socket): number => bytesRead + bytesWritten;

  return {
    /** Counts all bytes of the socket. Adding it again changes nothing. */
    add: (socket: Socket) => {
      if (open.has(socket)) return;
      open.add(socket);
      socket.once("close", () => {
        open.delete(socket);
        closed += count(socket);
      });
    },
    /** The total of all sockets, closed or open. */
    bytes: () => closed + [...open].reduce((sum, socket) => sum + count(socket), 0),
  };
}
