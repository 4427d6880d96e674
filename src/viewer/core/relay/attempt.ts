/**
 * One attempt to get an exporter's stream, for the page and the commands. It asks for the *past*
 * (the last elections) by adding a query to the URL. The Export API doesn't know that query, so a
 * server may refuse or ignore it. Then the attempt falls back to the plain URL.
 *
 * For example, a server accepts the URL with the query, but sends nothing. After 5 s we close that
 * socket and open the plain URL, which brings a `state`. The attempt's owner sees one connection.
 */
import { decode } from "../protocol/index.ts";
import { looksLikePast } from "./past.ts";

/**
 * An exporter sends its state at once. This leaves time for a long one on a slow network. A
 * connection that closes sooner counts as a failure.
 */
export const FIRST_MESSAGE_TIMEOUT_MS = 5_000;

/** An exporter that keeps closing after its `state` is worth watching: this waits up to a second. */
const FLAPPING_FAILURES_LIMIT = 2;

/** How many failures the back-off counts, once the connection of this attempt has closed. */
export function failuresAfter(attempt: number, lastedMs: number, broughtState: boolean): number {
  if (lastedMs >= FIRST_MESSAGE_TIMEOUT_MS) return 1;
  return broughtState ? Math.min(attempt, FLAPPING_FAILURES_LIMIT) : attempt;
}

export function holdsState(wire: string): boolean {
  return (
    wire.includes('"state"') && decode(wire).some((each) => each.ok && each.value.type === "state")
  );
}

type Stop = () => void;

/** A URL with our query, or without it. */
type UrlForm = "query" | "plain";

/** What earlier attempts have learnt about an exporter. */
export interface AttemptMemory {
  /** It has answered the query, so its silence is no refusal. */
  acceptsQuery: boolean;
  /** In the last attempt the handshake succeeded, but the server closed before any message. */
  wasClosedAtOnce: boolean;
}

/** What a socket reports to its attempt. */
export interface SocketEvents<Opening, End> {
  /** `isAnswer`: the opening counts as a first message, as a relay's greeting does. */
  onOpen(opening: Opening, isAnswer?: boolean): void;
  /** Reports a frame, with its text if it has any. Returns whether to pass the frame on. */
  onFrame(text?: string): boolean;
  onClose(end: End): void;
}

/** All that differs between the page and the commands. Functions that wait return their `Stop`. */
export interface AttemptOwner<Opening, End> {
  open(form: UrlForm, events: SocketEvents<Opening, End>): Stop;
  after(milliseconds: number, callback: () => void): Stop;
  /** After this silence, a plain socket is opened beside the one with the query. */
  readonly secondSocketMs?: number;
  /** Whether a socket that brought no message may have been refused for its query. */
  mayBeRefusal(end: End, wasAccepted: boolean): boolean;
  /** The handshake with the query hangs. Calls `drop` if the query may be the cause. */
  checkHang?(drop: () => void): Stop;
  /** The last socket has failed. Answers whether another plain one is worth trying. */
  findFallback?(failed: UrlForm, wasAccepted: boolean, answer: (isFound: boolean) => void): Stop;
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
  readonly form: UrlForm;
  /** Set once the handshake has succeeded. */
  accepted?: { readonly opening: Opening };
  close: Stop;
}

const noop: Stop = () => undefined;

export class Attempt<Opening, End> {
  readonly #owner: AttemptOwner<Opening, End>;
  readonly #memory: AttemptMemory;
  #phase: AttemptPhase = "asking";
  /** The oldest first. */
  #sockets: readonly Socket<Opening>[] = [];
  #isReportedOpen = false;
  /** How the last socket ended that the server accepted, and closed before any message. */
  #refusal: End | undefined;
  #stopWaiting = noop;
  readonly #cancelSecondSocket = noop;

  /** Throws if `owner.open` does. */
  constructor(form: UrlForm, owner: AttemptOwner<Opening, End>, memory: AttemptMemory) {
    this.#owner = owner;
    this.#memory = memory;
    this.#open(form);

    const { secondSocketMs } = owner;
    if (form === "query" && !memory.acceptsQuery && secondSocketMs !== undefined) {
      this.#cancelSecondSocket = owner.after(secondSocketMs, () => this.#open("plain"));
    }
  }

  /** Ends the attempt or its connection, without calling `onClose`. */
  readonly close: Stop = () => {
    this.#phase = "over";
    this.#keepOnly([]);
  };

  #open(form: UrlForm): void {
    const socket: Socket<Opening> = { form, close: noop };
    if (form === "plain") this.#phase = "plain";
    this.#sockets = [...this.#sockets, socket];

    socket.close = this.#owner.open(form, {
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
    this.#stopWaiting = this.#owner.after(FIRST_MESSAGE_TIMEOUT_MS, () => this.#onSilence(socket));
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
    if (!this.#memory.wasClosedAtOnce) this.#reportOpen(socket);
  }

  #reportOpen({ accepted }: Socket<Opening>): void {
    if (this.#isReportedOpen || accepted === undefined) return;
    this.#isReportedOpen = true;
    this.#owner.onOpen(accepted.opening);
  }

  /** A frame that is no message may be a server's words for refusing the query. */
  #onEarlyFrame(socket: Socket<Opening>, text: string | undefined): boolean {
    if (socket.form === "plain" || isMessage(text)) {
      this.#onMessage(socket);
    } else {
      this.#cancelSecondSocket();
      this.#reportOpen(socket);
    }

    // The owner may have closed the attempt when it opened.
    return this.#phase !== "over";
  }

  #onMessage(socket: Socket<Opening>): void {
    this.#memory.acceptsQuery = socket.form === "query";
    this.#settle(socket);
  }

  /** Makes this socket the connection, and closes any other. */
  #settle(socket: Socket<Opening>): void {
    this.#phase = "settled";
    this.#memory.wasClosedAtOnce = false;
    this.#keepOnly([socket]);
    this.#reportOpen(socket);
  }

  /** A server may ignore a URL that it doesn't know, before or after the handshake. */
  #onSilence(socket: Socket<Opening>): void {
    const mayBeIgnored = this.#phase === "asking" && !this.#memory.acceptsQuery;

    if (this.#sockets.length > 1) {
      // A silent exporter may only be slow, so two sockets stay open until one has a message.
      this.#reportOpen(socket);
    } else if (socket.accepted === undefined) {
      // The handshake hangs.
      if (mayBeIgnored) {
        this.#stopWaiting = this.#owner.checkHang?.(() => this.#dropQuery()) ?? noop;
      }
    } else if (mayBeIgnored) {
      this.#reportOpen(socket);
      if (this.#phase !== "over") this.#dropQuery();
    } else {
      // The query can't be the cause, so this is just a quiet exporter.
      this.#settle(socket);
    }
  }

  #onClose(socket: Socket<Opening>, end: End): void {
    if (this.#phase === "settled") return this.#owner.onClose(end);

    if (socket.accepted !== undefined) this.#refusal = end;
    const wasAccepted = this.#refusal !== undefined;

    // If a second socket is still open, wait for that one.
    this.#keepOnly(this.#sockets.filter((other) => other !== socket));
    const [other] = this.#sockets;
    if (other !== undefined) return this.#awaitMessage(other);

    if (this.#phase === "asking" && this.#owner.mayBeRefusal(end, wasAccepted)) {
      return this.#dropQuery();
    }

    // The owner may know another route, such as a proxy.
    if (this.#owner.findFallback === undefined) return this.#fail(end);
    this.#stopWaiting = this.#owner.findFallback(socket.form, wasAccepted, (isFound) => {
      if (isFound) {
        this.#open("plain");
      } else {
        this.#fail(end);
      }
    });
  }

  #fail(end: End): void {
    this.close();
    this.#memory.wasClosedAtOnce = this.#refusal !== undefined;
    this.#owner.onClose(end, this.#refusal);
  }
}

function isMessage(text: string | undefined): boolean {
  return text !== undefined && (looksLikePast(text) || decode(text).some(({ ok }) => ok));
}
