/** The client for one address of an etcd: its HTTP pages, its API and its errors. */
import { type Result, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import type { EndpointKind } from "../client/endpoint.ts";
import { createGrpcClient } from "../client/grpc-client.ts";
import {
  type HttpClient,
  REQUEST_TIMEOUT_MS,
  type TlsKeys,
  createHttpClient,
} from "../client/http-client.ts";
import { type EtcdRefusal, gatewayRefusal, grpcRefusal } from "./etcd-refusal.ts";

export const ETCD_ENDPOINT: EndpointKind = { server: "an etcd", port: "2379" };

export interface EtcdClient extends HttpClient {
  readonly maySendPassword: boolean;
  /**
   * Set when the address turns out to speak only gRPC, because etcd serves HTTP on another port
   * (`--listen-client-http-urls`). Each further HTTP request would waste a connection.
   */
  isGrpcOnly?: boolean;
  /** Returns the response as unvalidated JSON. */
  readonly call: (
    method: EtcdMethod,
    request: object,
    token: string | undefined,
  ) => Promise<Result<unknown, EtcdRefusal>>;
}

/** Each method with its service and its path at the gateway. */
const METHODS = {
  Status: { service: "Maintenance", gateway: "/v3/maintenance/status" },
  MemberList: { service: "Cluster", gateway: "/v3/cluster/member/list" },
  Authenticate: { service: "Auth", gateway: "/v3/auth/authenticate" },
} as const;

export type EtcdMethod = keyof typeof METHODS;

/** The timeout until gRPC has worked once. It is short, since a proxy may drop gRPC silently. */
const FIRST_REPLY_TIMEOUT_MS = 1_000;

/**
 * Calls etcd's API at one address: over gRPC, or over its HTTP gateway if gRPC is blocked.
 * `written` has all URLs that the user gave, for any member.
 */
export function createEtcdClient(
  url: string,
  tls: TlsKeys,
  written: readonly string[],
): EtcdClient {
  const http = createHttpClient(url, tls);
  const rpc = createGrpcClient(url, tls);

  /** The transport that worked last. A failure resets it, since the server may have changed. */
  let transport: "grpc" | "gateway" | undefined;

  const callGrpc: EtcdClient["call"] = async (method, request, token) => {
    const { encodeMessage, decodeMessage } = await import("./etcd-messages.ts");
    const reply = await rpc.call({
      path: `/etcdserverpb.${METHODS[method].service}/${method}`,
      message: encodeMessage(`${method}Request`, request),
      metadata: token === undefined ? {} : { token },
      timeoutMs: transport === undefined ? FIRST_REPLY_TIMEOUT_MS : REQUEST_TIMEOUT_MS,
    });

    return reply.status === 0
      ? ok(decodeMessage(`${method}Response`, reply.message))
      : fail(grpcRefusal(reply));
  };

  const callGateway: EtcdClient["call"] = async (method, request, token) => {
    const headers = token === undefined ? {} : { Authorization: token };
    const body = JSON.stringify(request);
    const answer = await http.request({ path: METHODS[method].gateway, body, headers });
    if (!answer.ok) return answer;
    const { status, text } = answer.value;
    return status === 200 ? ok(parseJson(text)) : fail(gatewayRefusal(status, text));
  };

  const passes = (answer: Result<unknown, EtcdRefusal>): boolean =>
    answer.ok ? answer.value !== undefined : answer.error.isFromEtcd === true;

  return {
    ...http,
    maySendPassword: maySendPassword(url, written),
    async call(method, request, token) {
      if (transport !== "gateway") {
        const answer = await callGrpc(method, request, token);
        const wasProven = transport === "grpc";
        transport = passes(answer) ? "grpc" : undefined;
        if (transport === "grpc" || wasProven) return answer;
      }
      const answer = await callGateway(method, request, token);
      transport = passes(answer) ? "gateway" : undefined;
      return answer;
    },
    close() {
      http.close();
      rpc.close();
    },
  };
}

/**
 * Whether the password may go to `url`, which a member may have advertised. An https server must
 * show its certificate first. Plain http is allowed only if the user gave this URL, or gave only
 * http URLs.
 */
export function maySendPassword(url: string, written: readonly string[]): boolean {
  if (written.includes(url) || url.startsWith("https:")) return true;
  return written.every((other) => other.startsWith("http:"));
}
