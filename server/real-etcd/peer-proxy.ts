/**
 * The port that a member advertises to its peers. It passes requests on to where the member
 * really listens, decodes the Raft messages in it, and holds back those of a cut link.
 *
 * A stream's messages flow from this member to the one that asked for the stream. A POST carries
 * one message the other way.
 */
import {
  type ClientRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type ServerResponse,
  createServer,
  request as requestHttp,
} from "node:http";
import { connect } from "node:net";
import { type Result, ok } from "#viewer/core/base/index.ts";
import type { DeliveryOutcome } from "#viewer/core/protocol/index.ts";
import { createAccessGuard } from "../http/access-guard.ts";
import { SERVER_LIMITS } from "../http/limits.ts";
import { listen } from "../http/listen.ts";
import { sendPlainResponse } from "../http/plain-response.ts";
import { type PeerSocket, openTunnel } from "./stream-tunnel.ts";
import { WireDecoder, type WireFormat, type WireMessage } from "./wire-decoder.ts";

export const LOOPBACK = "127.0.0.1";

export type MessageLoss = Exclude<DeliveryOutcome, "delivered">;

/** One direction between two members. */
export interface PeerLink {
  /** Why a message can't pass now; undefined if it can. */
  obstacle(): MessageLoss | undefined;
  /** Called for each decoded message. `loss` is undefined if the message was forwarded. */
  onMessage(message: WireMessage, loss: MessageLoss | undefined): void;
  onUndecodable(): void;
  /** Bytes came from the sender. */
  onSenderHeard(): void;
  /** The receiver asked for a stream. */
  onReceiverHeard(): void;
}

export interface ProxiedMember {
  clusterId(): string;
  /**
   * Where the member really listens. Undefined while it is down, because another program may then
   * have taken a port.
   */
  peerSocket(): PeerSocket | undefined;
  /** The links to and from another member; undefined for an id that is not one of our members. */
  linkTo(id: string): PeerLink | undefined;
  linkFrom(id: string): PeerLink | undefined;
}

export interface PeerProxy {
  readonly port: number;
  /**
   * Opens or closes each stream to match its link. Call this when a link may have been cut or
   * healed.
   */
  readonly review: () => void;
  readonly close: () => void;
}

const STREAM_PATH = /^\/raft\/stream\/(message|msgapp)\/([0-9a-f]{1,16})$/;
/**
 * Hop-by-hop headers, which a proxy must not forward. `Transfer-Encoding` is forwarded all the
 * same, because Node frames the body by it.
 */
const HOP_HEADER = /^(?:connection|expect|keep-alive|proxy-.*|te|trailer|upgrade)$/;

/** etcd checks no host name on a peer port, so a site could reach it by DNS rebinding. */
const GUARD = createAccessGuard({ host: LOOPBACK, hosts: [], origins: [] });
const WRONG_HOST = { status: 403, sentence: `This peer port answers only as ${LOOPBACK}.` };

export async function openPeerProxy(member: ProxiedMember): Promise<Result<PeerProxy, string>> {
  const reviews = new Set<() => void>();
  // No timeouts, because streams never end and a snapshot may take long.
  const server = createServer({ requestTimeout: 0, keepAliveTimeout: 0 }, (request, response) => {
    const exchange = { member, request, response };
    const [, format, receiver = ""] = STREAM_PATH.exec(request.url ?? "") ?? [];
    const outgoing = request.method === "GET" ? member.linkTo(receiver) : undefined;
    const incoming = member.linkFrom(String(request.headers["x-server-from"]));
    const posted = postedFormat(request);

    if (GUARD.hostOf(request.headers.host) === undefined) {
      sendPlainResponse(response, WRONG_HOST);
    } else if (request.headers["x-etcd-cluster-id"] !== member.clusterId()) {
      // etcd rejects requests with a wrong cluster id, so forward them without reporting a message.
      forward(exchange);
    } else if (outgoing) {
      passStream(exchange, outgoing, format === "msgapp" ? format : "message", reviews);
    } else if (incoming && posted !== undefined) {
      passPost(exchange, incoming, posted);
    } else {
      forward(exchange);
    }
  });

  server.maxConnections = SERVER_LIMITS.connections;
  const opened = await listen(server, { host: LOOPBACK, port: 0, portOption: "--port" });
  if (!opened.ok) return opened;

  return ok({
    port: opened.value,
    review() {
      for (const review of reviews) review();
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  });
}

interface Exchange {
  readonly member: ProxiedMember;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

function postedFormat({ method, url, headers }: IncomingMessage): WireFormat | undefined {
  if (method !== "POST") return undefined;
  if (url === "/raft/snapshot") return "snapshot";
  return url === "/raft" ? Number(headers["content-length"]) : undefined;
}

/** Passes the request on as it is, and its response. If it can't, it closes the connection. */
function forward(exchange: Exchange): ClientRequest | undefined {
  const socket = exchange.member.peerSocket();
  try {
    if (socket !== undefined) return forwardTo(socket, exchange);
  } catch {
    // Node's client throws at some paths and headers that its server accepts.
  }
  exchange.response.destroy();
  return undefined;
}

function forwardTo(socket: PeerSocket, { request, response }: Exchange): ClientRequest {
  const { method, url: path } = request;
  // Otherwise etcd hangs up on a request that it refuses, and writing the body fails before we have
  // read the refusal.
  const headers = { ...endToEnd(request.headers), connection: "keep-alive" };
  const upstream = requestHttp({ createConnection: () => connect(socket), method, path, headers });
  response.on("close", () => upstream.destroy());
  upstream.on("error", () => response.destroy());

  upstream.on("response", (answer) => {
    answer.on("error", () => response.destroy());
    response.writeHead(answer.statusCode ?? 502, endToEnd(answer.headers)).flushHeaders();
    answer.pipe(response);
  });

  // Flush now, so that invalid headers throw here, where the caller catches the error.
  upstream.flushHeaders();
  request.pipe(upstream);
  return upstream;
}

function endToEnd(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_HEADER.test(name)));
}

/**
 * Forwards and decodes a stream. Appends depend on earlier ones, so single messages can't be
 * dropped. A cut closes the receiver's connection instead, and its next request waits until the
 * link is healed.
 *
 * The sender's connection stays open, as it would behind a real cut, so we see its lost messages.
 * The sender closes that connection itself when the receiver is back.
 */
function passStream(
  exchange: Exchange,
  link: PeerLink,
  format: WireFormat,
  reviews: Set<() => void>,
): void {
  const { member, request, response } = exchange;
  const decoder = new WireDecoder(format);

  const onBytes = (bytes: Buffer, isPassedOn: boolean): void => {
    // If bytes can't be forwarded although the link isn't cut, the receiver has died or has not
    // reconnected yet. That counts as "refused".
    const loss = isPassedOn ? undefined : (link.obstacle() ?? "refused");
    link.onSenderHeard();
    for (const message of decoder.push(bytes)) link.onMessage(message, loss);
    if (decoder.isBroken) link.onUndecodable();
  };

  let isForwarded = false;
  const review = (): void => {
    const isOpen = link.obstacle() === undefined;
    if (isForwarded && !isOpen) {
      response.destroy();
    } else if (!isForwarded && isOpen) {
      isForwarded = true;
      const socket = member.peerSocket();
      if (socket === undefined) {
        response.destroy();
      } else {
        openTunnel(request, socket, onBytes);
      }
    }
  };

  link.onReceiverHeard();
  reviews.add(review);
  response.on("close", () => reviews.delete(review));
  review();
}

/** Forwards a POST and decodes its one message. A snapshot's database is streamed, not buffered. */
function passPost(exchange: Exchange, link: PeerLink, format: WireFormat): void {
  const { request, response } = exchange;
  const decoder = new WireDecoder(format);
  link.onSenderHeard();
  const obstacle = link.obstacle();
  const upstream = obstacle === undefined ? forward(exchange) : undefined;
  let message: WireMessage | undefined;

  const report = (loss: MessageLoss | undefined): void => {
    if (message !== undefined) link.onMessage(message, loss);
    message = undefined;
  };

  request.on("data", (chunk: Buffer) => {
    message ??= decoder.push(chunk)[0];
    if (message !== undefined && upstream === undefined) {
      response.destroy();
    }
    // A snapshot may still be on its way when the link is cut.
    else if (upstream !== undefined && link.obstacle() !== undefined) {
      response.destroy();
    }
  });

  if (upstream === undefined) {
    request.on("end", () => response.destroy());
  } else {
    upstream.on("finish", () => report(upstream.destroyed ? "refused" : undefined));
  }

  upstream?.on("response", ({ statusCode = 0 }) => {
    // Undecodable bytes count as a missed message only if etcd accepted them.
    if (decoder.isBroken && statusCode < 300) link.onUndecodable();
  });

  response.on("close", () => report(obstacle ?? link.obstacle() ?? "refused"));
}
