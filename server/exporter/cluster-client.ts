/** Connects to the exporters of one cluster, and hands their merged stream to a recorder. */
import { type Instant, instant, listOf } from "#viewer/core/base/index.ts";
import { type LinkHandlers, Merger, outsidersAmong } from "#workbench/core/stream/merge/index.ts";
import { type Past, readPast } from "#viewer/core/relay/index.ts";
import { systemClock as clock } from "../shared/clock.ts";
import { type ConnectionProblem, baseUrlOf } from "./connection-problem.ts";
import {
  type ConnectionEnd,
  type ExporterHandlers,
  type RecorderHandlers,
  connectToExporter,
} from "./exporter-client.ts";
import { measureDelay } from "./measure-delay.ts";
import { type ReconnectOptions, ReconnectingClient } from "./reconnecting-client.ts";

interface ClusterOptions {
  /**
   * Set by commands that listen only briefly, such as `status`. The stream then begins with the
   * exporter's past, and the client gives up if no message comes within `timeoutMs`.
   */
  readonly look?: {
    readonly timeoutMs: number;
    /**
     * Called with the exporter in use, before any handler. `failed` explains each URL listed before
     * it.
     */
    onFound(url: string, failed: readonly ConnectionProblem[]): void;
    /**
     * Called instead of any handler if no exporter sent a message. `failed` has a problem for each
     * URL.
     */
    onNone(failed: readonly ConnectionProblem[]): void;
  };
  /**
   * Gives the handlers that see an exporter's own frames, before they are merged. With it, the
   * stream has no past, so that both cover the same time.
   */
  readonly tap?: (url: string) => ExporterHandlers;
}

/**
 * The shortest delay before reconnecting. It leaves the merger time to switch to another exporter.
 */
const MIN_RETRY_MS = 2_000;
const OFFERS_NAMED = 3;
/** With `look`, this many exporters are connected at once. Further ones follow only when needed. */
const ASKED_LIMIT = 9;
/**
 * Addresses that are safe to suggest. They come from the stream, and users paste them into a shell.
 */
const PLAIN_ADDRESS = /^[\w:/.~%[\]-]+$/;
const now = (): Instant => instant(clock.now());

/**
 * Presents several exporters as one connection, which ends when none of them can continue the
 * stream.
 */
export class ClusterClient {
  readonly #urls: readonly string[];
  readonly #handlers: RecorderHandlers;
  readonly #look: ClusterOptions["look"];
  readonly #tap: ClusterOptions["tap"];
  readonly #merger: Merger;
  readonly #stalls = measureDelay(clock);
  readonly #opened = new Set<string>();
  readonly #ends = new Map<string, ConnectionEnd>();
  readonly #cancelDeadline: (() => void) | undefined;
  readonly #foreign = new Set<string>();
  #offers: readonly string[] = [];
  #outsiders: readonly string[] = [];
  #hasBegun = false;
  #isClosed = false;

  constructor(
    urls: readonly string[],
    handlers: RecorderHandlers,
    { look, tap }: ClusterOptions = {},
  ) {
    this.#urls = urls;
    this.#handlers = handlers;
    this.#look = look;
    this.#tap = tap;
    this.#cancelDeadline = look && clock.after(look.timeoutMs, () => this.#giveUp());

    this.#merger = new Merger(urls[0] ?? "", {
      now,
      delay: this.#stalls.delay,
      timer: (milliseconds, fire) => clock.after(milliseconds, fire),
      ...(look && { headStartMs: look.timeoutMs / 4 }),
      connect: (url, events) => this.#connect(url, events),
      onPast: (past, at) => this.#tellPast(past, at),
      onFrame: ({ at, wire }) => this.#begin(at).onText(wire, at),
      onSwitch: ({ gapSince }) => {
        if (this.#hasBegun && gapSince !== undefined) handlers.onGap(gapSince);
      },
      onLost: () => this.#endIfLost(),
    });

    // With `look`, connect to all exporters: a cut between two followers is visible only to those
    // two.
    this.#merger.setExporters(urls, look === undefined ? [] : urls.slice(0, ASKED_LIMIT));
  }

  /** The exporters that were not found to belong to another cluster. */
  get usable(): readonly string[] {
    return this.#urls.filter((url) => !this.#foreign.has(url));
  }

  /** The exporters whose streams were merged. */
  get merged(): readonly string[] {
    return this.usable.filter((url) => this.#merger.mergedUrls.has(url));
  }

  /** Says whose streams were merged. */
  get viewNote(): string {
    return `This is the view from ${listOf([...new Set(this.merged.map(baseUrlOf))])}.`;
  }

  /** Notes for the user about unused or missing exporters. They are complete after `close`. */
  get notes(): readonly string[] {
    const notes = [...this.#foreign].map(
      (url) => `${baseUrlOf(url)} lists no member of this cluster.`,
    );
    for (const url of this.#outsiders) {
      notes.push(`The node at ${baseUrlOf(url)} is no member of this cluster.`);
    }

    // Mention an exporter that refused us, because the stream shows only members that are down.
    const refusal = [...this.#ends.values()].find(({ problem }) => problem.mayBeExporter)?.problem;
    if (refusal !== undefined && this.#hasBegun) notes.push(refusal.found, refusal.advice);
    const offers = this.#offers
      .filter((url) => URL.canParse(url) && PLAIN_ADDRESS.test(url))
      .map((url) => url.replace(/^(\w+:\/\/[^/]+)\/$/, "$1"));
    if (offers.length === 0) return notes;

    const named = [...new Set(offers)].slice(0, OFFERS_NAMED);
    return [...notes, `To see the unreachable members too, add ${named.join(" ")}.`];
  }

  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#offers = this.#merger.findOffers();
    this.#outsiders = outsidersAmong(this.#merger.sources());

    for (const [url, state] of this.#merger.others()) {
      if (state === "other-cluster") this.#foreign.add(url);
    }

    this.#cancelDeadline?.();
    this.#stalls.stop();
    this.#merger.close();
  };

  #connect(url: string, events: LinkHandlers): () => void {
    // A single exporter is recorded verbatim: its frames, or the lines of the recording that it
    // plays.
    const isVerbatim = this.#look === undefined && this.#urls.length === 1;
    const isWatched = (): boolean => url === this.#merger.watched;
    const tap = this.#tap?.(url);

    const options: ReconnectOptions = {
      url,
      asksPast: events.asksPast && !isVerbatim,
      minRetryMs: MIN_RETRY_MS,
      connect: (address, handlers) => {
        const onClose = (end: ConnectionEnd): void => {
          handlers.onClose(end);
          // The other exporters need not wait while this one is tried again without our query.
          const isRetrying = !this.#opened.has(url) && !this.#ends.has(url);
          if (end.hasHungUp === true && isRetrying) events.onLost();
        };
        return connectToExporter(address, { ...handlers, onClose }, { rawLines: isVerbatim });
      },
      clock,
      random: Math.random,
    };

    let hasLines = false;
    const client = new ReconnectingClient(options, {
      onOpen: (lines) => {
        tap?.onOpen(lines);
        hasLines = lines;
        this.#opened.add(url);
        this.#ends.delete(url);
        events.onOpen();
        if (isVerbatim) this.#begin(now(), lines);
      },
      onText: (wire) => {
        if (tap !== undefined && readPast(wire) === undefined) tap.onText(wire);
        if (hasLines) {
          this.#handlers.onText(wire);
        } else {
          events.onFrame({ at: now(), wire });
        }
      },
      onBinary: (bytes) => {
        tap?.onBinary(bytes);
        if (isWatched()) this.#begin(now()).onBinary(bytes);
      },
      onTooLong: (limit) => {
        tap?.onTooLong(limit);
        if (isWatched()) this.#begin(now()).onTooLong(limit);
      },
      onClose: (end) => {
        tap?.onClose(end);
        this.#ends.set(url, end);
        if (!(end.isGoodbye && isWatched() && this.#hasBegun)) events.onLost();
        this.#endIfLost();
      },
    });

    return () => client.close();
  }

  #begin(at: number, lines = false): RecorderHandlers {
    if (this.#hasBegun) return this.#handlers;
    this.#hasBegun = true;
    this.#cancelDeadline?.();
    const { watched } = this.#merger;
    this.#look?.onFound(watched, this.#problems().slice(0, this.#urls.indexOf(watched)));
    this.#handlers.onOpen(lines, at);
    return this.#handlers;
  }

  #tellPast(past: Past, at: Instant): void {
    if (this.#look === undefined || this.#tap !== undefined || this.#hasBegun) return;
    for (const frame of past.frames) {
      const time = at - past.now + frame.at;
      this.#begin(time).onText(frame.wire, time);
    }
  }

  #endIfLost(): void {
    const end = this.#ends.get(this.#merger.watched);
    if (end === undefined || this.#isClosed || this.#merger.isAwaitingFailover) return;
    if (!this.#hasBegun && this.#ends.size < this.#urls.length) return;
    if (!this.#hasBegun && this.#look !== undefined) return this.#giveUp();
    this.close();
    this.#handlers.onClose(end);
  }

  #giveUp(): void {
    this.close();
    this.#look?.onNone(this.#problems());
  }

  #problems(): readonly ConnectionProblem[] {
    return this.#urls.map((url) => {
      const end = this.#ends.get(url);
      const hasOpened = this.#opened.has(url);
      if (end !== undefined) return { ...end.problem, ...(hasOpened && { mayBeExporter: true }) };
      return {
        found: `No message came from ${baseUrlOf(url)}.`,
        advice: "",
        mayBeExporter: hasOpened,
      };
    });
  }
}
