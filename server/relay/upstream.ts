/** The relay's connections to its exporters: their log events, counters and health. */
import { duration, instant } from "#viewer/core/base/index.ts";
import { HeartbeatPace, freshnessOf } from "#workbench/core/stream/failure-detector/index.ts";
import { type Handover, type LinkHandlers, Merger } from "#workbench/core/stream/merge/index.ts";
import { type DecodeResult, decode } from "#viewer/core/protocol/index.ts";
import type { ExporterLink, Past } from "#viewer/core/relay/index.ts";
import { measureDelay } from "../exporter/measure-delay.ts";
import { type ConnectExporter, connectToExporter } from "../exporter/exporter-client.ts";
import { type ReconnectOptions, ReconnectingClient } from "../exporter/reconnecting-client.ts";
import { hideSecrets } from "../http/address.ts";
import type { RelayLog } from "./relay-log.ts";

interface UpstreamDeps extends ReconnectOptions {
  /** The URL for the log, without a token. */
  readonly loggedUrl: string;
  readonly log: RelayLog;
  readonly onFrame: (wire: string) => void;
  readonly onConnected: () => void;
  /** An open connection was lost. */
  readonly onLost: () => void;
  /** An attempt to connect has failed. */
  readonly onNotReached?: () => void;
}

/**
 * A busy connection is reopened after being silent for this long. The host may be gone, or another
 * client may have taken over pfsd's only stream.
 */
export const UPSTREAM_SILENCE_MS = 60_000;
/**
 * A connection counts as busy after this many frames. Until then, silence doesn't cause a
 * reconnect.
 */
export const BUSY_FRAMES = 20;

export class Upstream {
  isOpen = false;
  /** How many connections have opened. */
  connections = 0;
  /** The number of frames that were binary or too long. */
  refusedFrames = 0;
  readonly #deps: UpstreamDeps;
  readonly #client: ReconnectingClient;
  #openedAt = 0;
  #lastFrameAt: number | undefined;
  /** Frames on this connection. */
  #frames = 0;
  /** Advice is logged once, and not at each attempt that fails in the same way. */
  #lastAdvice = "";
  readonly #pace = new HeartbeatPace();
  #cancelTimer = (): void => {};

  constructor(deps: UpstreamDeps) {
    this.#deps = deps;
    this.#client = this.#connect();
  }

  /** Milliseconds since the last frame; undefined before the first. */
  lastFrameAge(): number | undefined {
    return this.#lastFrameAt === undefined ? undefined : this.#deps.clock.now() - this.#lastFrameAt;
  }

  /** The state of this connection, as it is reported to viewers. */
  link(): ExporterLink {
    const quietMs = this.lastFrameAge();
    const { usualInterval } = this.#pace;
    return {
      connected: this.isOpen,
      ...(quietMs !== undefined && { quietMs }),
      ...(usualInterval !== undefined && { usualPauseMs: usualInterval }),
    };
  }

  /** Whether the exporter is connected, has sent something, and keeps to its pace. */
  isSound(): boolean {
    const quietMs = this.lastFrameAge();
    if (!this.isOpen || quietMs === undefined || this.#frames === 0) return false;
    const { isRegular, usualInterval } = this.#pace;
    return !isRegular || freshnessOf(duration(quietMs), usualInterval) !== "silent";
  }

  close(): void {
    this.#cancelTimer();
    this.#client.close();
    this.isOpen = false;
  }

  #connect(): ReconnectingClient {
    const { loggedUrl, clock, log, onFrame, onConnected } = this.#deps;
    let isLogged = false;

    return new ReconnectingClient(this.#deps, {
      onOpen: () => {
        isLogged = false;
        this.#frames = 0;
        this.isOpen = true;
        this.connections += 1;
        this.#openedAt = clock.now();
        this.#pace.reset();
        log.info("exporter connected", { url: loggedUrl });
        this.#cancelTimer = clock.after(UPSTREAM_SILENCE_MS, () => this.#checkSilence());
        onConnected();
      },
      onText: (wire) => {
        this.#onFrame();
        if (!this.#pace.isRegular) this.#lookForHeartbeats(wire);
        onFrame(wire);
      },
      onTooLong: () => {
        this.refusedFrames += 1;
      },
      onBinary: (bytes) => {
        this.#lastFrameAt = clock.now();
        this.refusedFrames += 1;
        // Logged once per connection, so that it can't fill the log.
        if (!isLogged) log.warn("binary frames refused", { bytes: bytes.length });
        isLogged = true;
      },
      onClose: ({ why, problem }, waitMs) => this.#ended(why, waitMs, problem.advice),
    });
  }

  #onFrame(): void {
    const now = this.#deps.clock.now();
    this.#lastFrameAt = now;
    this.#frames += 1;
    this.#pace.record(instant(now));
  }

  #lookForHeartbeats(wire: string): void {
    const at = instant(this.#deps.clock.now());
    for (const read of decode(wire)) if (read.ok) this.#pace.note(read.value, at);
  }

  /** Reconnects if a busy connection has fallen silent. */
  #checkSilence(): void {
    const { clock } = this.#deps;
    const silence = clock.now() - Math.max(this.#openedAt, this.#lastFrameAt ?? 0);
    if (silence >= UPSTREAM_SILENCE_MS && this.#frames >= BUSY_FRAMES) {
      const waitMs = this.#client.reconnect();
      this.#ended(`no frames for ${UPSTREAM_SILENCE_MS / 1_000} s`, waitMs);
    } else {
      const left =
        silence >= UPSTREAM_SILENCE_MS ? UPSTREAM_SILENCE_MS : UPSTREAM_SILENCE_MS - silence;
      this.#cancelTimer = clock.after(left, () => this.#checkSilence());
    }
  }

  #ended(why: string, waitMs: number, step = ""): void {
    const { loggedUrl, log, onLost } = this.#deps;
    this.#cancelTimer();
    const wasOpen = this.isOpen;
    this.isOpen = false;
    const event = wasOpen ? "exporter lost" : "exporter not reached";
    const advice = step !== "" && step !== this.#lastAdvice && { advice: step };
    this.#lastAdvice = step;
    log.warn(event, { url: loggedUrl, why, "next-try-ms": Math.round(waitMs), ...advice });

    if (wasOpen) {
      onLost();
    } else {
      this.#deps.onNotReached?.();
    }
  }
}

/** A frame with more bytes ends the connection. A state of 20,000 nodes has about 4 MB. */
const FRAME_BYTES_LIMIT = 16_777_216;

export const connectUpstream: ConnectExporter = (url, handlers) =>
  connectToExporter(url, handlers, { frameBytesLimit: FRAME_BYTES_LIMIT });

// The relay's connections to the exporters of one cluster, whose streams it merges.

export type RelaySource = Pick<Upstream, keyof Upstream>;

interface SharedDeps extends Omit<UpstreamDeps, "url" | "loggedUrl" | "onFrame"> {
  readonly onFrame: (bytes: Buffer, decoded: DecodedFrame) => void;
  /**
   * Called with an exporter's past. `now` is the time on the relay's clock that matches `past.now`.
   */
  readonly onPast: (past: Past, now: number) => void;
}

export interface DecodedFrame {
  readonly wire: string;
  readonly messages: readonly DecodeResult[];
  /** When the frame's content happened, which may be before the frame arrived. */
  readonly at: number;
}

export class Upstreams implements RelaySource {
  isOpen = false;
  connections = 0;
  /** Refused frames on connections that have been closed. */
  #earlierRefusedFrames = 0;
  readonly #deps: SharedDeps;
  readonly #merger: Merger;
  readonly #stopMeasuring: () => void;
  readonly #upstreams = new Map<string, Upstream>();

  constructor(urls: readonly string[], deps: SharedDeps) {
    this.#deps = deps;
    const { delay, stop } = measureDelay(deps.clock);
    this.#stopMeasuring = stop;

    this.#merger = new Merger(urls[0] ?? "", {
      delay,
      now: () => instant(deps.clock.now()),
      timer: (milliseconds, fire) => deps.clock.after(milliseconds, fire),
      connect: (url, events) => this.#connect(url, events),
      onFrame: ({ at, wire }, messages) => deps.onFrame(Buffer.from(wire), { at, wire, messages }),
      onPast: deps.onPast,
      onLost: () => this.#setOpen(this.#watched?.isOpen === true),
      onSwitch: (handover) => this.#switch(handover),
    });

    this.#merger.setExporters(urls);
  }

  get #watched(): Upstream | undefined {
    return this.#upstreams.get(this.#merger.watched);
  }

  get refusedFrames(): number {
    const open = [...this.#upstreams.values()];
    return open.reduce((sum, { refusedFrames }) => sum + refusedFrames, this.#earlierRefusedFrames);
  }

  lastFrameAge(): number | undefined {
    return this.#watched?.lastFrameAge();
  }

  link(): ExporterLink {
    return { ...this.#watched?.link(), connected: this.isOpen };
  }

  isSound(): boolean {
    return this.#watched?.isSound() ?? false;
  }

  close(): void {
    this.#stopMeasuring();
    this.#merger.close();
    this.isOpen = false;
  }

  #connect(url: string, events: LinkHandlers): () => void {
    const deps = this.#deps;
    const isWatched = (): boolean => url === this.#merger.watched;

    const onLost = (): void => {
      events.onLost();
      if (isWatched() && !this.#merger.isAwaitingFailover) this.#setOpen(false);
    };

    const upstream = new Upstream({
      ...deps,
      url,
      loggedUrl: hideSecrets(url),
      asksPast: events.asksPast,
      onFrame: (wire) => events.onFrame({ at: instant(deps.clock.now()), wire }),
      onConnected: () => {
        events.onOpen();
        if (!isWatched()) return;
        // If the exporter returns before another has taken over, report the loss first: frames are
        // missing.
        if (this.#merger.isAwaitingFailover) this.#setOpen(false);
        this.#setOpen(true);
      },
      onLost,
      onNotReached: onLost,
    });

    this.#upstreams.set(url, upstream);
    return () => {
      this.#earlierRefusedFrames += upstream.refusedFrames;
      this.#upstreams.delete(url);
      upstream.close();
    };
  }

  #switch({ from, to, gapSince }: Handover): void {
    this.#deps.log.warn("exporter switched", { from: hideSecrets(from), to: hideSecrets(to) });
    if (gapSince !== undefined) this.#setOpen(false);
    if (this.isOpen) {
      this.connections += 1;
    } else {
      this.#setOpen(true);
    }
  }

  #setOpen(isOpen: boolean): void {
    if (isOpen === this.isOpen) return;
    this.isOpen = isOpen;
    if (!isOpen) return this.#deps.onLost();
    this.connections += 1;
    this.#deps.onConnected();
  }
}
