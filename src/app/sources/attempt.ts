/**
 * One attempt to get an exporter's stream, which its handlers see as one socket. Browsers hide why
 * a handshake failed, so after a socket without a frame it tries what else may work: the URL without
 * our query, and the way through the command. It needs a sign that a server is there, because
 * browsers delay the sockets of a page on which many have failed.
 */
import {
  BROKEN,
  type BrowserEnvironment,
  type PassThrough,
  type RelayMemory,
  type SocketClosed,
  type SocketHandlers,
} from "./environment.ts";
import type { Close } from "./source.ts";

/** The ways to an exporter, and what earlier attempts have learnt about them. */
export interface Route {
  readonly url: string;
  readonly asksPast: boolean;
  readonly passThrough: PassThrough | undefined;
  readonly relay: RelayMemory;
  /** The stream comes through the command. */
  isThrough: boolean;
  /** The last socket with a frame was a direct one with our query. */
  acceptsQuery: boolean;
  /** The last attempt was accepted, and closed at once without a frame. */
  wasTurnedAway: boolean;
}

interface AttemptFacts {
  /** The number of consecutive attempts, including this one. */
  readonly attempt: number;
  /** The last attempt failed, although the server answers HTTP. */
  readonly isSecondTry?: true;
}

/** An exporter sends its state at once. This leaves time for a long one on a slow network. */
const FIRST_FRAME_MS = 5_000;
/** Some servers answer no HTTP, so these attempts drop the query without any sign of a server. */
const BLIND_TRIES = { first: 2, every: 4 };

const nothing: Close = () => undefined;

export class Attempt {
  readonly #route: Route;
  readonly #environment: BrowserEnvironment;
  readonly #handlers: SocketHandlers;
  readonly #facts: AttemptFacts;
  #hasQuery = false;
  #hasAskedCommand = false;
  #isSocketOpen = false;
  #isReportedOpen = false;
  #hasFrame = false;
  /** The socket has brought a frame or stayed open, so its end is no refusal. */
  #isSettled = false;
  #isClosed = false;
  /** How the last socket that was accepted ended. It says more than a failed handshake. */
  #refusal: SocketClosed | undefined;
  #closeSocket = nothing;
  #stopWaiting = nothing;

  /** Throws if the browser blocks the URL. */
  constructor(
    route: Route,
    environment: BrowserEnvironment,
    handlers: SocketHandlers,
    facts: AttemptFacts,
  ) {
    this.#route = route;
    this.#environment = environment;
    this.#handlers = handlers;
    this.#facts = facts;
    this.#open(route.asksPast && (route.acceptsQuery || !facts.isSecondTry));
  }

  readonly close: Close = () => {
    this.#isClosed = true;
    this.#release();
  };

  #release(): void {
    this.#stopWaiting();
    this.#closeSocket();
  }

  #open(hasQuery: boolean): void {
    const { url, relay, passThrough, isThrough, asksPast } = this.#route;
    const environment = this.#environment;
    this.#release();
    this.#isSocketOpen = false;
    // The command drops a refused query by itself.
    this.#hasQuery = hasQuery && !isThrough;
    relay.asksPast = hasQuery;
    const handlers = this.#socketHandlers();
    this.#closeSocket =
      isThrough && passThrough
        ? passThrough.open(handlers, asksPast)
        : environment.openSocket(url, handlers, relay);
    this.#awaitFrame();
  }

  #awaitFrame(): void {
    const environment = this.#environment;
    const timer = environment.timer.bind(environment);
    this.#stopWaiting();
    this.#stopWaiting = environment.delay.timeout(timer, FIRST_FRAME_MS, () => this.#onSilence());
  }

  #socketHandlers(): SocketHandlers {
    const handlers = this.#handlers;
    return {
      ...handlers,
      onOpen: (link) => {
        this.#isSocketOpen = true;
        // A relay's socket opens with its first packet.
        if (link !== undefined || (this.#route.relay.isRelay && !this.#route.isThrough)) {
          this.#isReportedOpen = true;
          this.#onFirstFrame();
          handlers.onOpen(link);
          return;
        }
        this.#awaitFrame();
        // An exporter that accepts and closes again and again is one outage, not one each time.
        if (!this.#route.wasTurnedAway) this.#reportOpen();
      },
      onText: (wire) => {
        if (!this.#hasFrame) this.#onFirstFrame();
        if (!this.#isClosed) handlers.onText(wire);
      },
      onRefusal: (...refused) => {
        if (!this.#hasFrame) this.#onFirstFrame();
        if (!this.#isClosed) handlers.onRefusal(...refused);
      },
      onClose: (details) => this.#onClose(details),
    };
  }

  #reportOpen(): void {
    if (this.#isReportedOpen) return;
    this.#isReportedOpen = true;
    this.#handlers.onOpen();
  }

  #onFirstFrame(): void {
    this.#hasFrame = true;
    this.#route.acceptsQuery = this.#hasQuery;
    this.#settle();
  }

  #settle(): void {
    this.#stopWaiting();
    this.#isSettled = true;
    this.#route.wasTurnedAway = false;
    this.#reportOpen();
  }

  /** A server may ignore a URL that it doesn't know, before or after the handshake. */
  #onSilence(): void {
    const mayBeIgnored = this.#hasQuery && !this.#route.acceptsQuery;
    if (this.#isSocketOpen) {
      if (!mayBeIgnored) return this.#settle();
      this.#open(false);
      this.#reportOpen();
    } else if (this.#isReportedOpen) this.#fail();
    else if (mayBeIgnored) {
      this.#stopWaiting = this.#environment.probe(this.#route.url, (hasAnswered) => {
        if (hasAnswered) this.#open(false);
      });
    }
  }

  #onClose(details: SocketClosed): void {
    if (this.#isSettled) return this.#handlers.onClose(details);
    this.#stopWaiting();
    if (this.#isSocketOpen) this.#refusal = { ...details, wasAccepted: true };
    const { attempt, isSecondTry = false } = this.#facts;
    const isThere = this.#refusal !== undefined || isSecondTry;
    // The way that worked before fails only because the exporter is down.
    if (this.#route.acceptsQuery && !isThere) return this.#fail();
    const isBlindTry = attempt % BLIND_TRIES.every === BLIND_TRIES.first;
    if (this.#hasQuery && (isThere || isBlindTry)) this.#open(false);
    else this.#askCommand();
  }

  #askCommand(): void {
    const route = this.#route;
    if (route.passThrough === undefined || this.#hasAskedCommand) return this.#fail();
    this.#hasAskedCommand = true;
    this.#stopWaiting = route.passThrough.ask((access) => {
      if (access === "through") {
        route.isThrough = true;
        this.#open(route.asksPast);
      } else if (access === "direct" && this.#hasQuery) this.#open(false);
      else {
        if (access === "direct") route.isThrough = false;
        this.#fail();
      }
    });
  }

  #fail(): void {
    this.#release();
    this.#route.wasTurnedAway = this.#refusal !== undefined;
    this.#handlers.onClose(this.#refusal ?? BROKEN);
  }
}
