/** Calls the methods of one gRPC server over one persistent connection, and never throws. */
import { isIP } from "node:net";
import { type PeerCertificate, checkServerIdentity, createSecureContext } from "node:tls";
import type { Client } from "@grpc/grpc-js";
import type { TlsKeys } from "./http-client.ts";

interface GrpcCall {
  /** The method to call, as `/package.Service/Method`. */
  readonly path: string;
  /** The request, encoded as protobuf. May be empty. */
  readonly message: Buffer;
  readonly metadata: Readonly<Record<string, string>>;
  /** After this time the call has failed. */
  readonly timeoutMs: number;
}

export interface GrpcReply {
  /** The gRPC status, such as 0 for success, 4 for a timeout or 14 for a failed connection. */
  readonly status: number;
  /** For a failed call: the server's error text, or why there is no connection. */
  readonly statusText: string;
  readonly message: Buffer;
}

export interface GrpcClient {
  readonly call: (call: GrpcCall) => Promise<GrpcReply>;
  readonly close: () => void;
}

const CANCELLED: GrpcReply = { status: 1, statusText: "", message: Buffer.alloc(0) };

const OPTIONS = {
  // Our HTTP requests use no proxy, and a password must not take a different route.
  "grpc.enable_http_proxy": 0,
  "grpc.service_config_disable_resolution": 1,
  "grpc.enable_retries": 0,
  "grpc.enable_channelz": 0,
  // Otherwise a second client of the same server would get the connection of the first.
  "grpc.use_local_subchannel_pool": 1,
  "grpc.initial_reconnect_backoff_ms": 100,
  "grpc.max_reconnect_backoff_ms": 1_000,
  "grpc.max_receive_message_length": 1_048_576,
};

/** `url` is http or https; its path is ignored. */
export function createGrpcClient(url: string, tls: TlsKeys = {}): GrpcClient {
  let opening: Promise<Client> | undefined;
  let isClosed = false;

  return {
    async call({ path, message, metadata, timeoutMs }) {
      opening ??= connect(url, tls);
      const client = await opening;
      if (isClosed) return CANCELLED;

      const { Metadata } = await import("@grpc/grpc-js");
      const sent = new Metadata();
      for (const [name, value] of Object.entries(metadata)) sent.set(name, value);
      const deadline = Date.now() + timeoutMs;

      return new Promise((resolve) => {
        client.makeUnaryRequest(path, same, same, message, sent, { deadline }, (error, reply) => {
          resolve(
            error === null
              ? { status: 0, statusText: "", message: reply ?? CANCELLED.message }
              : { ...CANCELLED, status: error.code, statusText: error.details },
          );
        });
      });
    },
    close() {
      isClosed = true;
      void opening?.then((client) => client.close());
    },
  };
}

/** The library is loaded on first use, so that the command line starts sooner. */
async function connect(url: string, tls: TlsKeys): Promise<Client> {
  const { Client, credentials } = await import("@grpc/grpc-js");
  const { protocol, hostname, port } = new URL(url);
  if (protocol === "http:") {
    return new Client(`${hostname}:${port || "80"}`, credentials.createInsecure(), OPTIONS);
  }

  const host = hostname.replace(/^\[|\]$/g, "");
  const verify = {
    checkServerIdentity: (_: string, certificate: PeerCertificate) =>
      checkServerIdentity(host, certificate),
  };

  const secure = credentials.createFromSecureContext(createSecureContext(tls), verify);
  const options = isIP(host) === 0 ? OPTIONS : { ...OPTIONS, ...NO_NAME };
  return new Client(`${hostname}:${port || "443"}`, secure, options);
}

/**
 * A dummy TLS server name. The library always sends one, and RFC 6066 forbids an IP address there.
 */
const NO_NAME = { "grpc.ssl_target_name_override": "address.invalid" };

function same(bytes: Buffer): Buffer {
  return bytes;
}
