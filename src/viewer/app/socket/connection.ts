/** A connection to an exporter as its user sees it: frames, a clock and a status. */
import type { Duration, Instant } from "#viewer/core/base/index.ts";
import type { DecodeError, Frame } from "#viewer/core/protocol/index.ts";

/** Stops whatever returned this function. It is safe to call twice. */
export type Close = () => void;

export interface Connection {
  readonly close: Close;
  /** The newest instant, in milliseconds since the source was opened. */
  now(): Instant;
  /** Connects at once, or plays a recording again. */
  retry(): void;
}

/** Receives all that a connection brings. */
export interface FrameSink {
  onFrame(frame: Frame): void;
  onStatus(status: SourceStatus): void;
  /** Something other than text arrived, or was left out; `data`: its content, if complete. */
  onRefusal?(at: Instant, refusal: DecodeError, bytes: number, data?: ArrayBuffer): void;
}

/** Why there is no connection, as far as a browser can tell. */
export type OfflineReason =
  /** Nothing answered at that address. */
  | "refused"
  /** Something answered HTTP there, but not the WebSocket handshake. */
  | "no-websocket"
  /** Like `no-websocket`, but the page is a file: pfsd refuses its `null` origin with 403. */
  | "file-page"
  /** The page's server has restarted with another token. */
  | "new-token"
  | "timeout"
  /** The relay is there, but has lost its exporter. */
  | "exporter-lost"
  | "lost"
  | "closed"
  | "no-network"
  /** No response, and the browser may be blocking this http:// page from the local network. */
  | "http-page"
  /** No response, and the browser may be blocking ws:// on this https:// page. */
  | "https-page"
  /** No response, and the browser has not been allowed to reach the local network. */
  | "no-permission"
  /** Not tried yet: the page is hidden, and no attempt is made until someone looks. */
  | "hidden";

export type BlockedReason =
  /** An https page may not open `ws://`. */
  | "mixed-content"
  | "local-network"
  /** Browsers keep the port for another protocol. */
  | "port"
  /** The page's own policy, or the browser, refused the address. */
  | "policy";

/** The state of the connection, in a user's words. */
export type SourceStatus =
  | {
      readonly type: "connecting";
      readonly at: Instant;
      /** The number of consecutive attempts, including this one. */
      readonly attempt: number;
      /** The attempt is slow, possibly because the browser is asking the user for permission. */
      readonly asking?: true;
      /** Nothing has failed: the connection ended because the page was left or reloaded. */
      readonly isReload?: true;
      /** No attempt has begun yet: the tab's saved past is being read and replayed. */
      readonly isRestoring?: true;
    }
  /** Connected. The age of the last message decides whether it is live, quiet or silent. */
  | {
      readonly type: "open";
      readonly at: Instant;
      /** The relay's record of its exporter's last message and pace, which overrides ours. */
      readonly relayed?: {
        readonly lastMessageAt?: Instant;
        readonly usualInterval?: Duration;
        readonly hasEvents?: true;
      };
    }
  | {
      readonly type: "offline";
      readonly at: Instant;
      readonly reason: OfflineReason;
      /** When the next attempt starts; absent while the page is hidden. */
      readonly retryAt?: Instant;
      readonly attempt: number;
      /** The reason that the exporter gave for closing. It is untrusted text. */
      readonly closeText?: string;
      readonly code?: number;
    }
  | { readonly type: "blocked"; readonly at: Instant; readonly reason: BlockedReason }
  /** Nothing more will come: a recording is over, or its exporter said so. */
  | { readonly type: "ended"; readonly at: Instant; readonly closeText?: string };

/** Whether the page has tried to connect, and could not. */
export function isFailedAttempt(status: SourceStatus): boolean {
  if (status.type === "offline") return status.reason !== "hidden";
  return status.type === "blocked" || status.type === "ended";
}
