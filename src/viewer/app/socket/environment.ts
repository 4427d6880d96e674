/** The parts of the browser that the page uses (clock, network, sockets); tests replace them. */
import type { OwnDelay } from "#viewer/core/base/index.ts";
import { type DecodeError, notTextSentence } from "#viewer/core/protocol/index.ts";
import type { ExporterLink, PageAccess, StreamPosition } from "#viewer/core/relay/index.ts";
import type { PageLocation, AddressSpace } from "./address-space.ts";
import type { Close } from "./connection.ts";

export interface SocketClosed {
  readonly code: number;
  readonly isClean: boolean;
  /** The reason that the other side gave for closing. It is untrusted text. */
  readonly closeText: string;
  /** The handshake had succeeded, even if `onOpen` was not called. */
  readonly wasAccepted?: boolean;
}

/** The end of a connection without a closing handshake. */
export const BROKEN: SocketClosed = { code: 1006, isClean: false, closeText: "" };

/** A socket's callbacks. None is called before `openSocket` returns, or after we have closed it. */
export interface SocketHandlers {
  /** The socket has opened. A relay may add `link`, the state of its connection to the exporter. */
  onOpen(link?: ExporterLink): void;
  onText(wire: string): void;
  /** Reports data that could not be decoded or was skipped. `bytes` is its length. */
  onRefusal(refusal: DecodeError, bytes: number, data?: ArrayBuffer): void;
  /** Reports a relay's connection to its exporter, after each `state` and whenever it changes. */
  onExporterLink?(link: ExporterLink): void;
  /** The connection is over, or could not be made. Called once. */
  onClose(how: SocketClosed): void;
}

/** What a source knows about a relay, from one connection to the next. */
export interface RelayMemory {
  /**
   * A relay has answered at this address, so its sub-protocol may be offered. An exporter would
   * refuse it.
   */
  isRelay?: boolean;
  /** Handshakes in a row that failed with the sub-protocol. */
  failures?: number;
  position?: StreamPosition | undefined;
  /** The next attempt asks for the last elections, unless it resumes from a position. */
  asksPast?: boolean;
}

/**
 * Whether the browser lets the page reach the local network. `insecure` means that the page was
 * loaded over http://, where browsers neither prompt nor grant.
 */
export type LocalNetworkPermission = "granted" | "denied" | "prompt" | "unknown" | "insecure";

/** Changes of the network and of the page's visibility. */
export type EnvironmentChange = "online" | "offline" | "visible" | "hidden";

/** The way to one exporter through the command that serves the page. */
export interface StreamProxy {
  /** Only the command has the exporter's token. */
  readonly isOnlyWay?: boolean;
  /** Asks the command to test the exporter. Answers within `PROBE_MS`. */
  ask(answer: (access: PageAccess) => void): Close;
  open(handlers: SocketHandlers, asksPast: boolean): Close;
}

/** A stretch of time on the clock of `BrowserEnvironment.now`. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

export interface BrowserEnvironment {
  readonly page: PageLocation;
  /** Monotonic time in milliseconds. It includes the time in which the machine slept. */
  now(): number;
  /** The times in which the machine or a hidden page slept. It grows in place. */
  readonly sleeps: readonly TimeSpan[];
  /** Milliseconds since 1970, by the machine's own clock, which can be corrected. */
  unixTime(): number;
  /** A number in [0, 1). */
  random(): number;
  timer(milliseconds: number, fire: () => void): Close;
  /** Says how much time the page itself has lost by being busy or stalled. */
  readonly delay: OwnDelay;
  /** Keeps `delay` up to date while the page is visible. */
  measureDelay(): Close;
  /** For how long a socket has brought all that the page can read, unless it has caught up since. */
  findOverload?(): TimeSpan | undefined;
  /** Opens a WebSocket, and returns the function that closes it. Throws if the URL is blocked. */
  openSocket(url: string, handlers: SocketHandlers, memory: RelayMemory): Close;
  /** Undefined unless the exporter is on the command line of the page's server. */
  findProxy?(url: string): StreamProxy | undefined;
  /** Names further members of the daemon that served the page. They share its token. */
  addPeers?(urls: readonly string[]): void;
  /** Whether the page's server has a new token, which this exporter or the way to it needs. */
  lacksToken?(url: string, isProxied: boolean): boolean;
  isOnline(): boolean;
  /** The page is hidden and has no background work. */
  isHidden(): boolean;
  on(change: EnvironmentChange, listener: () => void): Close;
  /** Whether anything answers HTTP at the WebSocket's address. Answers within `PROBE_MS`. */
  probe(url: string, answer: (answered: boolean) => void): Close;
  /** Queries the page's permission to reach this address space. */
  localNetworkPermission(
    target: AddressSpace,
    answer: (state: LocalNetworkPermission) => void,
  ): Close;
}

export const PROBE_MS = 3_000;

const BYTES_SHOWN = 16;

/** Describes a frame that holds no text, so that the exporter's author can find what sends it. */
export function binaryFrameError(bytes: ArrayBuffer): DecodeError {
  const head = new Uint8Array(bytes, 0, Math.min(BYTES_SHOWN, bytes.byteLength));
  return {
    reason: "not-text",
    sentence: notTextSentence(bytes.byteLength),
    excerpt: Array.from(head, (byte) => byte.toString(16).padStart(2, "0")).join(" "),
  };
}
