/**
 * One attempt to get an exporter's stream, for the page and the commands. It asks for the past by a
 * query that the Export API doesn't know. If that brings no message, it connects without the query.
 * Its owner sees one connection.
 */
import { decode } from "../protocol/index.ts";
import { looksLikePast } from "./past.ts";

/**
 * An exporter sends its state at once. This leaves time for a long one on a slow network. A
 * connection that closes sooner counts as a failure, so that the back-off keeps growing.
 */
export const PATIENCE_MS = 5_000;

type Stop = () => void;

/** A URL with our query, or without it. */
type Way = "query" | "plain";

/** What earlier attempts have learnt about an exporter. */
export interface AttemptMemory {
  /** It has answered the query, so its silence is no refusal. */
  acceptsQuery: boolean;
  /** The last attempt was accepted, and closed at once without a stream. */
  wasTurnedAway: boolean;
}

/** What a socket reports to its attempt. */
export interface SocketEvents<Opening, End> {
  /** `isAnswer`: the opening is itself an answer to our request, as a relay's is. */
  onOpen(opening: Opening, isAnswer?: boolean): void;
  /** Reports a frame, with its text if it has any. Returns whether to pass the frame on. */
  onFrame(text?: string): boolean;
  onClose(end: End): void;
}

/** All that differs between the page and the commands. Functions that wait return their `Stop`. */
export interface AttemptOwner<Opening, End> {
  open(way: Way, events: SocketEvents<Opening, End>): Stop;
  after(milliseconds: number, call: () => void): Stop;
  /** After this silence, a plain socket is opened beside the one with the query. */
  readonly secondSocketMs?: number;
  /** Whether a socket that brought no message may have been refused for its query. */
  mayBeRefusal(end: End, wasAccepted: boolean): boolean;
  /** The handshake with the query hangs. Calls `drop` if the query may be the cause. */
  checkHang?(drop: () => void): Stop;
  /** The last socket has failed. Answers whether another plain one is worth trying. */
  findWay?(failed: Way, wasAccepted: boolean, answer: (isFound: boolean) => void): Stop;
  onOpen(opening: Opening): void;
  /** `refusal`: if the attempt has failed, how the last socket that was accepted ended. */
  onClose(end: End, refusal?: End): void;
}

type AttemptPhase =
  /** Only the URL with the query has been tried. */
  | "asking"
  /** The plain URL has been tried. With `secondSocketMs`, the first socket may still be open. */
  | "plain"
  /** One socket has brought a message or stayed open, so its end is no refusal. */
  | "settled"
  | "over";

interface Socket<Opening> {
  readonly way: Way;
  /** Set once the handshake has succeeded. */
  accepted?: { readonly opening: Opening };
  close: Stop;
}

const nothing: Stop = () => undefined;

export class Attempt<Opening, End> {
  readonly #owner: AttemptOwner<Opening, End>;
  readonly #memory: AttemptMemory;
  #phase: AttemptPhase = "asking";
  /** The oldest first. */
  #sockets: readonly Socket<Opening>[] = [];
  #isReportedOpen = false;
  #refusal: End | undefined;
  #stopWaiting = nothing;
  readonly #cancelSecondSocket = nothing;

  /** Throws if `owner.open` does. */
  constructor(way: Way, owner: AttemptOwner<Opening, End>, memory: AttemptMemory) {
    this.#owner = owner;
    this.#memory = memory;
    this.#open(way);
    const { secondSocketMs } = owner;
    if (way === "query" && !memory.acceptsQuery && secondSocketMs !== undefined) {
      this.#cancelSecondSocket = owner.after(secondSocketMs, () => this.#open("plain"));
    }
  }

  /** Ends the attempt or its connection, without calling `onClose`. */
  readonly close: Stop = () => {
    this.#phase = "over";
    this.#keepOnly([]);
  };

  #open(way: Way): void {
    const socket: Socket<Opening> = { way, close: nothing };
    if (way === "plain") this.#phase = "plain";
    this.#sockets = [...this.#sockets, socket];

    socket.close = this.#owner.open(way, {
      onOpen: (opening, isAnswer) => this.#onOpen(socket, opening, isAnswer),
      // Called tens of thousands of times a second: do nothing else once it is settled.
      onFrame: (text) => this.#phase === "settled" || this.#onEarlyFrame(socket, text),
      onClose: (end) => this.#onClose(socket, end),
    });

    this.#awaitMessage(socket);
  }

  /** Stops all waiting, and closes the other sockets. */
  #keepOnly(kept: readonly Socket<Opening>[]): void {
    this.#stopWaiting();
    this.#cancelSecondSocket();
    const others = this.#sockets.filter((socket) => !kept.includes(socket));
    this.#sockets = kept;
    for (const socket of others) socket.close();
  }

  /** Closes first, because browsers queue a second handshake behind a pending one. */
  #dropQuery(): void {
    this.#keepOnly([]);
    this.#open("plain");
  }

  #awaitMessage(socket: Socket<Opening>): void {
    this.#stopWaiting();
    this.#stopWaiting = this.#owner.after(PATIENCE_MS, () => this.#onSilence(socket));
  }

  #onOpen(socket: Socket<Opening>, opening: Opening, isAnswer = false): void {
    socket.accepted = { opening };
    if (isAnswer) {
      this.#isReportedOpen = true;
      this.#onMessage(socket);
      this.#owner.onOpen(opening);
      return;
    }

    this.#awaitMessage(socket);
    // An exporter that accepts and closes again and again is one outage, not one each time.
    if (!this.#memory.wasTurnedAway) this.#reportOpen(socket);
  }

  #reportOpen({ accepted }: Socket<Opening>): void {
    if (this.#isReportedOpen || accepted === undefined) return;
    this.#isReportedOpen = true;
    this.#owner.onOpen(accepted.opening);
  }

  /** A frame that is no message may be a server's words for refusing the query. */
  #onEarlyFrame(socket: Socket<Opening>, text: string | undefined): boolean {
    if (socket.way === "plain" || isMessage(text)) {
      this.#onMessage(socket);
    } else {
      this.#cancelSecondSocket();
      this.#reportOpen(socket);
    }
    // The owner may have closed the attempt when it opened.
    return this.#phase !== "over";
  }

  #onMessage(socket: Socket<Opening>): void {
    this.#memory.acceptsQuery = socket.way === "query";
    this.#settle(socket);
  }

  #settle(socket: Socket<Opening>): void {
    this.#phase = "settled";
    this.#memory.wasTurnedAway = false;
    this.#keepOnly([socket]);
    this.#reportOpen(socket);
  }

  /** A server may ignore a URL that it doesn't know, before or after the handshake. */
  #onSilence(socket: Socket<Opening>): void {
    const mayBeIgnored = this.#phase === "asking" && !this.#memory.acceptsQuery;
    // A silent exporter may only be slow, so two sockets stay open until one has a message.
    if (this.#sockets.length > 1) {
      this.#reportOpen(socket);
    } else if (socket.accepted === undefined) {
      if (mayBeIgnored) {
        this.#stopWaiting = this.#owner.checkHang?.(() => this.#dropQuery()) ?? nothing;
      }
    } else if (mayBeIgnored) {
      this.#reportOpen(socket);
      if (this.#phase !== "over") this.#dropQuery();
    } else {
      this.#settle(socket);
    }
  }

  #onClose(socket: Socket<Opening>, end: End): void {
    if (this.#phase === "settled") return this.#owner.onClose(end);
    if (socket.accepted !== undefined) this.#refusal = end;
    const wasAccepted = this.#refusal !== undefined;
    this.#keepOnly(this.#sockets.filter((other) => other !== socket));
    const [other] = this.#sockets;
    if (other !== undefined) return this.#awaitMessage(other);

    if (this.#phase === "asking" && this.#owner.mayBeRefusal(end, wasAccepted)) {
      return this.#dropQuery();
    }

    if (this.#owner.findWay === undefined) return this.#fail(end);
    this.#stopWaiting = this.#owner.findWay(socket.way, wasAccepted, (isFound) => {
      if (isFound) {
        this.#open("plain");
      } else {
        this.#fail(end);
      }
    });
  }

  #fail(end: End): void {
    this.close();
    this.#memory.wasTurnedAway = this.#refusal !== undefined;
    this.#owner.onClose(end, this.#refusal);
  }
}

function isMessage(text: string | undefined): boolean {
  return text !== undefined && (looksLikePast(text) || decode(text).some(({ ok }) => ok));
}
